package roomlog

import (
	"strconv"
	"testing"

	"quorumlab/protocols/sim"
)

func TestAnOwnerActsForHisOwnNodeOnly(t *testing.T) {
	l := begin(t, 2, Entry{})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	l.must(1, Entry{Is: "own", Node: "n2", P: 3})
	deliver := Entry{Is: "act", Do: "deliver n3.1", Node: "n2"}
	l.must(3, deliver)
	l.refused(NoRight, 2, deliver)
	l.refused(NoRight, 2, crash("n1"))
	l.refused(NoRight, 2, Entry{Is: "act", Do: "fire n2 leave"})
	l.must(2, Entry{Is: "act", Do: "fire n1 leave"})
	if a := l.Acts(0)[0]; a.For.String() != "n2" {
		t.Errorf("expected an act for n2, got one for %v", a.For)
	}
}

func TestTheNodeOfAnOwnerWhoIsGoneIsAutomaticUntilHeIsBack(t *testing.T) {
	l := begin(t, 1, Entry{})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	l.must(2, Entry{Is: "act", Do: "manual n1 on patience=600ms"})
	l.must(1, Entry{Is: "own", Node: "n2", P: 2})
	l.must(2, act("manual n2 off"))
	l.must(0, Entry{Is: "away", P: 2})
	l.refused(Duplicate, 0, Entry{Is: "away", P: 2})
	l.must(0, Entry{Is: "back", P: 2})
	l.must(0, Entry{Is: "away", P: 2})
	l.must(1, Entry{Is: "own", Node: "n1", P: 1})
	want := []string{"manual n1 on patience=600ms", "manual n2 off", "manual n1 off", "manual n1 on patience=600ms", "manual n1 off", "manual n1 on patience=600ms"}
	for i, a := range l.Acts(0) {
		if i >= len(want) || sim.Line(a.Action) != want[i] {
			t.Fatalf("act %d is %s, expected %q", i, sim.Line(a.Action), want)
		}
	}
	if n := len(l.Acts(0)); n != len(want) {
		t.Errorf("expected %d acts, got %d", len(want), n)
	}
}

func TestWhoIsSentOutLeavesHisNodeToTheRun(t *testing.T) {
	l := begin(t, 1, Entry{})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	l.must(2, act("manual n1 on"))
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: 0})
	l.must(1, Entry{Is: "own", Node: "n1", P: 0})
	if acts := l.Acts(0); len(acts) != 2 || sim.Line(acts[1].Action) != "manual n1 off" {
		t.Errorf("expected n1 taken, and given back, got %v", acts)
	}
}

func TestANodeIsAutomaticOnEveryBranchThatIsShownWhileItsOwnerIsGone(t *testing.T) {
	l := begin(t, 1, Entry{})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	l.must(2, act("manual n1 on"))
	l.must(1, Entry{Is: "branch", At: saw(0)})
	l.must(0, Entry{Is: "away", P: 2})
	l.must(1, Entry{Is: "show", B: 0})
	l.must(1, Entry{Is: "show", B: 1})
	for b := range 2 {
		if acts := l.Acts(b); len(acts) != 2 || sim.Line(acts[1].Action) != "manual n1 off" {
			t.Errorf("branch %d: expected n1 taken, and given back, got %v", b, acts)
		}
	}
}

func TestAnOwnerWhoComesAndGoesDoesNotFillTheMemory(t *testing.T) {
	l := begin(t, 0, Entry{})
	for i := range OwnedMax {
		node := "n" + strconv.Itoa(i+1)
		l.must(1, Entry{Is: "own", Node: node, P: 1})
		l.must(1, act("manual "+node+" on"))
	}
	n := 0
	for kinds := []string{"away", "back"}; l.put(0, Entry{Is: kinds[n%2], P: 1}).Reason == ""; n++ {
	}
	if most := BytesMax / actBytes / OwnedMax; n > most {
		t.Errorf("expected the log to be full after %d times, not %d", most, n)
	}
}
