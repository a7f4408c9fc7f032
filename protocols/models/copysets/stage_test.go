package copysets

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageTellsLostChunksFromOfflineOnes(t *testing.T) {
	const placed = "cluster copysets placement=copysets latency=10ms seed=1\nrun until=placed\n"
	s := stagetest.Text(t, &Protocol, placed+"lose n1\nlose n5\ncrash n7\n")
	stagetest.Shows(t, s, "@copysets", "Copysets 3 in use", "n1[lost] n5[lost] n7[doubt] 35 offline[doubt]")
	s = stagetest.Text(t, &Protocol, placed+"lose n1\nlose n5\nlose n7\n")
	stagetest.Shows(t, s, "@copysets", "n1[lost] n5[lost] n7[lost] 35 lost[lost]")
}
