package paxos

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

// overlap has foo chosen by n1, n2 and n3, and then moves n3 to the other side of a partition, where n5 wants bar.
const overlap = `cluster paxos server=5 learn=proposer latency=500ms patience=3s..4s backoff=1s..4s seed=1
command n1 propose value=foo
run 750ms
partition n1 n2 n3 | n4 n5
run 1500ms
heal
partition n1 n2 | n3 n4 n5
run 750ms
command n5 propose value=bar
run 1250ms
`

func TestTheStageShowsWhyARivalAdoptsTheChosenValue(t *testing.T) {
	s := stagetest.Text(t, &Protocol, overlap)
	stagetest.Shows(t, s, "n1/proposer", "proposes foo its own value", "Learned that foo is chosen")
	stagetest.Shows(t, s, "n5/proposer", "wanted bar[struck] owns ballots 5, 10, 15, …", "proposes foo highest-ballot value reported",
		"Promises: n3 had foo (ballot 1) · n5 no value · n4 no value")
	stagetest.Shows(t, s, "n3", "promised 5[outlined]", "foo in ballot 1[committed]")
	stagetest.Shows(t, s, "@caption", "n3 is in both majorities, so n5 had to hear about foo.")
	stagetest.Shows(t, s, tableEnd, "ballot 5 [missing] [missing] in flight in flight foo[committed] 1 of 5")
}

func TestAChosenValueStaysInTheTableAfterItsAcceptorsMoveOn(t *testing.T) {
	s := stagetest.Text(t, &Protocol, overlap+"run 2s\nlose n1\nrestart n1\n")
	stagetest.Shows(t, s, "n3", "foo in ballot 5[committed]")
	stagetest.Shows(t, s, tableEnd, "ballot 1 foo[committed] foo[committed] foo[committed] [missing] [missing] foo is chosen 3 of 5")
}

func TestAnAcceptanceThatNeverReachedTheDiskDoesNotCount(t *testing.T) {
	const crash = "cluster paxos server=3 latency=10ms fsync=5ms\ncut n1 n3\ncommand n1 propose value=foo\nrun until=voted n1\nrun 1ms\nrun until=unsynced n2\ncrash n2\n"
	for _, text := range []string{crash, crash + "restart n2\nrun 1ms\n"} {
		stagetest.Shows(t, stagetest.Text(t, &Protocol, text), tableEnd, "ballot 1 foo[committed] [missing] [missing] 1 of 3")
	}
}

func TestHideCrashedLastsUntilARunningServerLearns(t *testing.T) {
	const takeover = "cluster paxos latency=10ms learn=proposer hide-crashed=true\ncrash n3\ncommand n1 propose value=foo\nrun 50ms\n" +
		"crash n1\nrestart n3\ncommand n3 propose value=bar\nrun 15ms\n"
	s := stagetest.Text(t, &Protocol, takeover)
	stagetest.Shows(t, s, tableEnd, "ballot 1 ?[missing] foo[committed] [missing] 1 to 2 of 3")
	stagetest.Shows(t, s, "n1/proposer", "proposes ?")
	s = stagetest.Text(t, &Protocol, takeover+"run 50ms\n")
	stagetest.Shows(t, s, tableEnd, "ballot 1 foo[committed] foo[committed] [missing] foo is chosen 2 of 3")
}
