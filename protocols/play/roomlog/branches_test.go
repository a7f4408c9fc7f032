package roomlog

import (
	"strings"
	"testing"

	"quorumlab/protocols/sim"
)

func TestTheSixtyFifthBranchIsOneTooMany(t *testing.T) {
	l := begin(t, 0, Entry{})
	for range BranchesMax - 1 {
		l.must(1, Entry{Is: "branch", At: saw(second)})
	}
	for range 36 {
		l.refused(Limit, 1, Entry{Is: "branch", At: saw(second)})
	}
}

func TestABranchOfABranchAtItsForkSharesWhatThatShares(t *testing.T) {
	l := begin(t, 0, Entry{})
	first := l.must(1, crash("n1")).N
	l.must(1, crash("n2"))
	l.must(1, Entry{Is: "branch", At: saw(0), Upto: first})
	l.must(1, Entry{Is: "act", B: 1, Do: "crash n3"})
	l.must(1, Entry{Is: "branch", From: 1, At: saw(0)})
	l.must(1, Entry{Is: "branch", From: 2, At: &sim.Position{}})
	for b, want := range []string{"crash n1, crash n2", "crash n1, crash n3", "crash n1, crash n3", "crash n1"} {
		var lines []string
		for _, a := range l.Acts(b) {
			lines = append(lines, sim.Line(a.Action))
		}
		if got := strings.Join(lines, ", "); got != want {
			t.Errorf("branch %d: expected %q, got %q", b, want, got)
		}
	}
}

func TestShowingAnotherBranchEndsWhatTheRoomWaitedFor(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.must(1, Entry{Is: "branch", At: saw(second)})
	of := l.must(1, Entry{Is: "until", Cond: "inside", Limit: 10 * second}).N
	l.later(second)
	l.must(1, Entry{Is: "show", B: 0})
	l.stands(sim.Position{})
	l.refused(Stale, 1, Entry{Is: "stop", Of: of, Upto: of, At: saw(2 * second)})
	l.must(1, Entry{Is: "show", B: 1})
	l.stands(at(2 * second))
}

func TestAnActOnABranchThatIsNoLongerShownIsVoid(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.must(1, Entry{Is: "branch", At: saw(second)})
	l.refused(Stale, 1, crash("n1"))
}
