package quorum

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsAStaleReplicaAndAStaleRead(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster quorum r=1 w=1 latency=5ms seed=1\ncommand c1 put value=A\nrun 50ms\n"+
		"partition c1 n1 n2 | c2 n3\ncommand c1 put value=B\nrun 50ms\ncommand c2 get\nrun 50ms\n")
	stagetest.Shows(t, s, "n1", "Replica newest", "B[committed] 2 by c1")
	stagetest.Shows(t, s, "n3", "Replica stale", "A[doubt] 1 by c1")
	stagetest.Shows(t, s, "c2", "got stale: A[doubt]", "read quorum 1 of 1")
}

func TestAValueIsNotLabeledAsAVersionNumber(t *testing.T) {
	if got := (Version{Copy: Copy{Value: "9"}}).Label(); got != "with value 9" {
		t.Errorf("the label is %q", got)
	}
}
