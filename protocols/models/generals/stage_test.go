package generals

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsWhatBecameOfEachPlan(t *testing.T) {
	s := stagetest.Text(t, &Protocol, `cluster generals messages=3 dawn=60ms latency=10ms seed=1
command n1 attack
run 100ms
link n1 n2 kind=LastMessenger latency=50ms
command n1 attack
run 100ms
cut n1 n2
command n1 attack
run 100ms
command n1 attack
run 5ms`)
	stagetest.Shows(t, s, "@battlefield",
		"message 1 to n2 arrived[committed] arrived[committed] missing[undone] sent[doubt]",
		"message 3 to n2 arrived[committed] too late[undone] not sent[missing] not sent[missing]",
		"n1 attacks? yes[committed] yes, alone[lost] no[outlined] ?[missing]",
		"n2 attacks? yes[committed] no[outlined] no[outlined] ?[missing]")
	if keep := stagetest.Card(t, s, "@battlefield").Widgets[0].Keep; keep != 2 {
		t.Errorf("dawn %d is kept in view, not the lone attack", keep)
	}
	stagetest.Shows(t, s, "n1", "plan 4 sent 1[doubt]", "waits for message 2")
	stagetest.Shows(t, s, "n2", "plan 2 got 1[committed] sent 2[doubt]", "stayed in camp at dawn 2")
}

func TestStageNamesTheGeneralWhoCannotKnow(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster generals messages=6 dawn=1s latency=10ms seed=1\ncommand n1 attack\nrun 500ms")
	stagetest.Shows(t, s, "n2", "Attacks if message 5 arrives. It never learns whether message 6 gets through.",
		"plan 1 sent 4[committed] got 5[committed] sent 6[doubt]", "will attack at dawn")
}
