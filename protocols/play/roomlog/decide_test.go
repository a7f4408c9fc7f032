package roomlog

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/twophase"
	"quorumlab/protocols/scenario"
)

const (
	transfer = "cluster twophase participant=2 client=0 latency=20ms\ndisk n2 accounts=alice:100\ndisk n3 accounts=bob:100\n" +
		"command n1 begin tx=t1 from=n2.alice to=n3.bob amount=10\n"
	votesNo = "decide n2 vote no"
)

func onlyTwoPhase(string) *engine.Protocol { return &twophase.Protocol }

// committing opens a room of a version, in which participants 2 and 3 may only watch.
func committing(t *testing.T, version int) *lesson {
	l := &lesson{Room: New(onlyTwoPhase), t: t}
	l.must(0, Entry{Is: "open", V: version, Scenario: transfer})
	for _, name := range []string{"Ana", "Bo", "Chi"} {
		l.must(0, Entry{Is: "join", U: name, Name: name})
	}
	return l
}

// checked is an entry as a server writes it.
func (l *lesson) checked(e Entry) Entry {
	l.t.Helper()
	e, v := l.Check(e)
	if v.Reason != "" {
		l.t.Fatal(v.Say)
	}
	return e
}

func TestAnOwnerDecidesOnlyForTheirNode(t *testing.T) {
	l := committing(t, PlayingVersion)
	l.must(1, Entry{Is: "own", Node: "n2", P: 2})
	l.must(2, l.checked(act(votesNo)))
	l.refused(NoRight, 3, l.checked(act(votesNo)))
	other := Entry{Is: "act", Do: "decide n3 vote no", Node: "n2"}
	l.refused(NoRight, 2, l.checked(other))
	l.must(2, other) // if a writer skips Check, the run refuses it
	if deeds := l.runTo(second).Deeds(); deeds[0].Err != nil || deeds[1].Err == nil {
		t.Errorf("got %+v, want only the second act refused", deeds)
	}
	l.must(1, Entry{Is: "grant", To: Participants{3}, Can: equals, Lock: []string{Nodes}})
	l.refused(NoRight, 3, l.checked(act(votesNo)))
	if _, v := l.Check(act("decide n2 vote maybe")); v.Reason != Malformed || !strings.Contains(v.Say, "yes") {
		t.Errorf("an unknown option: %+v", v)
	}
}

func TestARoomWithDecisionsHasTheSoloHash(t *testing.T) {
	solo := func(lines string) uint64 {
		s, err := scenario.Parse(transfer+lines, onlyTwoPhase)
		if err != nil {
			t.Fatal(err)
		}
		live, err := s.Play()
		if err != nil {
			t.Fatal(err)
		}
		for live.Step(at(second)) {
		}
		return live.Runner().Recording().Head().Hash()
	}
	l := committing(t, PlayingVersion)
	ahead := l.runTo(second)
	l.must(1, Entry{Is: "own", Node: "n2", P: 2})
	l.must(1, Entry{Is: "seek", At: saw(5_000)})
	l.must(2, l.checked(act(votesNo)))
	l.must(1, l.checked(act("decide n1 one-no abort about=t1")))
	if err := ahead.Sync(); err != nil {
		t.Fatal(err)
	}
	for ahead.Step(at(second)) {
	}
	want := solo("at 5ms " + votesNo + "\ndecide n1 one-no abort about=t1\n")
	for name, run := range map[string]*Run{"a late reader": l.runTo(second), "a reader that had computed ahead": ahead} {
		if got := run.Recording().Head().Hash(); got != want || got == solo("") {
			t.Errorf("%s has the hash %x, want %x", name, got, want)
		}
	}
}

func TestALogBeforeVersion5HasNoDecisions(t *testing.T) {
	for version := 1; version <= PlayingVersion; version++ {
		l := committing(t, version)
		for _, e := range []Entry{
			act(votesNo),
			{Is: "branch", At: saw(0), Acts: []string{"at 5ms " + votesNo}},
			{Is: "challenge", At: saw(0), Goal: "crashed n1", Allow: "crash=1 decide=1"},
			{Is: "scenario", Scenario: transfer + votesNo},
			{Is: "open", V: version, Scenario: transfer + votesNo},
		} {
			by := 1
			if e.Is == "open" {
				l, by = &lesson{Room: New(onlyTwoPhase), t: t}, 0
			}
			if version == PlayingVersion {
				l.must(by, l.checked(e))
			} else if o := l.refused(Malformed, by, e); !strings.Contains(o.Say, "log version 5") {
				t.Errorf("version %d, %s: %s", version, e.Is, o.Say)
			}
		}
	}
}

func TestAnOldChallengeMayStillBudgetACommandNamedDecide(t *testing.T) {
	type Decide struct{}
	p := twophase.Protocol
	p.Roles = append([]engine.Role{}, p.Roles...)
	p.Roles[0].Commands = append([]any{Decide{}}, p.Roles[0].Commands...)
	l := committing(t, LatestVersion)
	l.Scenario(0).Cluster.Protocol = &p
	l.must(1, Entry{Is: "challenge", At: saw(0), Goal: "crashed n1", Allow: "decide=1"})
}
