package roomlog

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

func act(do string) Entry { return Entry{Is: "act", Do: do} }

func TestEveryActionHasAClass(t *testing.T) {
	r := begin(t, 0, Entry{}).Room
	for class, lines := range map[string][]string{
		Clients: {"command n1 acquire", "load n1 acquire every=1s"},
		Network: {"deliver n1.1", "drop n1.1", "drop held", "duplicate n1.1", "delay n1.1 by=1s", "hold", "release", "partition n1 | n2", "cut n1 n2",
			"heal", "link n1 n2 latency=1ms", "link n1,n2 n3 latency=1ms", "isolate n1"},
		Nodes:   {"crash n1", "restart n1", "pause n1", "pause n1 for=1s", "resume n1", "skew n1 rate=50%", "slow n1 speed=20%", "fail n1 every=1s for=1s", "lose n1", "manual n1 on", "fire n1 leave", "choose n1 0"},
		Cluster: {"set loss=1%", "reseed 2", "add process", "remove n1"},
	} {
		for _, line := range lines {
			if a, err := action(r.Scenario(0), line); err != nil || Class(a) != class {
				t.Errorf("%s: expected an action of the class %s, got %v (%v)", line, class, a, err)
			}
		}
	}
}

func TestEveryVerbIsOfOneClass(t *testing.T) {
	for _, verb := range sim.Verbs() {
		var of []string
		for _, class := range Classes() {
			if slices.Contains(Verbs(class), verb) {
				of = append(of, class)
			}
		}
		if verb != "disk" && len(of) != 1 { // which is no action of a room
			t.Errorf("%s is of %q", verb, of)
		}
	}
}

func TestALockedClassStaysClosedToWhoMayDoActions(t *testing.T) {
	l := begin(t, 1, Entry{Can: CanWatch | CanAct})
	l.must(1, Entry{Is: "grant", To: Participants{Everyone}, Can: CanWatch | CanAct, Lock: []string{Nodes, Cluster}})
	l.must(2, act("cut n1 n2"))
	l.refused(NoRight, 2, act("crash n1"))
	l.must(1, act("crash n1"))
	l.refused(Malformed, 1, Entry{Is: "grant", To: Participants{2}, Lock: []string{"crash"}})
}

func TestATeamSharesItsActionsOnTheNetwork(t *testing.T) {
	l := begin(t, 3, Entry{})
	l.must(1, Entry{Is: "grant", To: Participants{2, 3}, Can: CanWatch, Net: 2})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	l.must(2, Entry{Is: "act", Do: "deliver n2.1", Node: "n1"}) // as an owner, which costs nothing
	l.must(2, act("cut n1 n2"))
	l.refused(NoRight, 2, act("crash n1"))
	l.refused(NoRight, 4, act("heal"))
	l.must(3, act("heal"))
	l.refused(Limit, 2, act("cut n1 n2"))
	if left := l.Left(3); left != 0 {
		t.Errorf("expected nothing left, got %d", left)
	}
}

func TestAGrantToEveryoneSparesTeachersAndWhoHasBeenSentOut(t *testing.T) {
	l := begin(t, 2, Entry{})
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: 0})
	l.must(1, Entry{Is: "grant", To: Participants{Everyone}, Can: CanWatch | CanAct})
	l.must(0, Entry{Is: "join", U: "late", Name: "Late"})
	l.refused(NoRight, 2, act("heal"))
	for _, p := range []int{1, 3, 4} {
		l.must(p, act("heal"))
	}
	l.must(1, Entry{Is: "pause"})
}

func TestWhoMayNotDriveStopsTheRoomWithAnActOnlyWhereItStopsAnyway(t *testing.T) {
	l := begin(t, 1, Entry{Can: CanWatch | CanAct})
	hold := Entry{Is: "act", Do: "heal", Hold: true}
	l.must(1, play)
	l.refused(NoRight, 2, hold)
	l.must(1, Entry{Is: "until", Cond: "inside", Limit: second})
	l.must(2, hold)
	if l.Running() {
		t.Error("expected the room to stop at the act")
	}
}

func TestAFastRoomStopsAtAnActIfTheRulesSaySo(t *testing.T) {
	for _, x := range []struct {
		rules []string
		speed int
		stops bool
	}{{nil, 10, false}, {[]string{Freeze}, FreezeSpeed, false}, {[]string{Freeze}, 10, true}} {
		l := begin(t, 1, Entry{Can: CanWatch | CanAct, Rules: x.rules})
		l.must(1, fast(x.speed))
		l.must(1, play)
		l.later(second)
		l.must(2, Entry{Is: "act", Do: "heal", At: saw(3 * second)})
		if l.Running() == x.stops {
			t.Errorf("rules %v at speed %d: expected the room to stop: %v", x.rules, x.speed, x.stops)
		}
		if x.stops {
			l.stands(at(3 * second))
			l.must(1, Entry{Is: "until", Cond: "inside", Limit: second, Again: true})
			l.later(second)
			l.must(2, act("heal")) // the room stands at the limit
			if _, waits := l.Until(); !waits {
				t.Error("expected an act to leave a room that stands as it is")
			}
		}
	}
}

func TestWhereNodesAreFreeToAdoptNobodyTakesAnothers(t *testing.T) {
	l := begin(t, 2, Entry{Rules: []string{Adopt}})
	own := func(node string, p int) Entry { return Entry{Is: "own", Node: node, P: p} }
	l.must(2, own("n1", 2))
	l.refused(Stale, 3, own("n1", 3))
	l.refused(Stale, 3, own("n1", 0))
	l.refused(NoRight, 3, own("n2", 2))
	l.must(2, own("n1", 0))
	l.must(3, own("n1", 3))
	l.must(1, own("n1", 2))
	if p := l.Owner(engine.ID('n', 1)); p != 2 {
		t.Errorf("expected n1 with participant 2, got %d", p)
	}
	strict := begin(t, 1, Entry{})
	strict.refused(NoRight, 2, own("n1", 2))
}

func TestWhoMayNotDoEveryActionShowsNoAttempt(t *testing.T) {
	l := begin(t, 1, Entry{})
	attempt := Entry{Is: "branch", At: saw(0), Acts: []string{"at 1s crash n1"}}
	for _, given := range []Entry{{Can: CanWatch | CanDrive}, {Can: CanWatch | CanDrive | CanAct, Lock: []string{Nodes}}, {Can: CanWatch | CanDrive | CanAct, Net: 5}} {
		given.Is, given.To = "grant", Participants{2}
		l.must(1, given)
		l.refused(NoRight, 2, attempt)
	}
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch | CanDrive | CanAct})
	l.must(2, attempt)
	l.stands(sim.Position{At: second})
}

func TestEveryLimitIsNamedToWhoMeetsIt(t *testing.T) {
	l := begin(t, ParticipantsMax-1, Entry{})
	l.refused(Duplicate, 0, Entry{Is: "join", U: "u1", Name: "Again"})
	says := []string{l.refused(Limit, 0, Entry{Is: "join", U: "one more", Name: "One more"}).Say}
	for i := range OwnedMax {
		l.must(1, Entry{Is: "own", Node: "n" + strconv.Itoa(i+1), P: 1})
	}
	says = append(says,
		l.refused(Limit, 1, Entry{Is: "own", Node: "n99", P: 1}).Say,
		l.refused(Limit, 1, Entry{Is: "branch", At: saw(0), Acts: make([]string, ActsMax+1)}).Say,
		l.refused(Limit, 1, Entry{Is: "ask", Text: "Which?", Options: make([]string, OptionsMax+1)}).Say)
	for i, limit := range []int{ParticipantsMax, OwnedMax, ActsMax, OptionsMax} {
		if !strings.Contains(says[i], strconv.Itoa(limit)) {
			t.Errorf("expected %d in %q", limit, says[i])
		}
	}
	l.refused(Malformed, 1, act("crash n1 #"+strings.Repeat("x", LineMax)))
	l.refused(Malformed, 1, act("set limit=10000000"))
	l.refused(Malformed, 1, act("disk n1 log=x"))
}
