package s3

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageCountsTheShardsThatSurvive(t *testing.T) {
	const stored = "cluster s3 disk=3 data=2 parity=1 seed=1\nregion a d1\nregion b d2\nregion c d3\ncommand c1 put key=cat body=asleep\nrun 1s\n"
	s := stagetest.Text(t, &Protocol, stored+"lose d2\ncrash d3\n")
	stagetest.Shows(t, s, "i1", "Index 1 object", "cat d2[lost] d3[doubt] d1[committed] has 2, needs 2")
	stagetest.Shows(t, s, "d2", "empty")
	stagetest.Shows(t, s, "d1", "cat 3[committed]")
	if zone := stagetest.Card(t, s, "d3").Group; zone != "Zone c" {
		t.Errorf("d3 is in %q, want Zone c", zone)
	}
	stagetest.Shows(t, stagetest.Text(t, &Protocol, stored+"lose d2\nlose d3\n"), "i1", "Index 1 object lost")
}
