package replication

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsTheWriteThatAFailoverLost(t *testing.T) {
	const split = "cluster replication latency=5ms seed=1\ncommand c1 put key=x value=a\nrun 50ms\n" +
		"partition n1 c1 | n2 n3 c2\ncommand n2 promote\ncommand c1 put key=y value=b\nrun 50ms\n"
	s := stagetest.Text(t, &Protocol, split)
	stagetest.Shows(t, s, "n1", "Server stale leader", "log x=a[committed] y=b[lost] epoch 1")
	stagetest.Shows(t, s, "c1", "sent put y=b", "got ok, but lost[lost]")
	s = stagetest.Text(t, &Protocol, split+"heal\nrun 2s\n")
	stagetest.Shows(t, s, "n1", "Server follower", "log x=a[committed] epoch 2")
	if gone := stagetest.Card(t, s, "n2").Widgets[0].Lines[0].Gone; len(gone) != 1 || gone[0].Text != "y=b" || gone[0].At != 2 {
		t.Errorf("the new leader lacks %v, want y=b as record 2", gone)
	}
}
