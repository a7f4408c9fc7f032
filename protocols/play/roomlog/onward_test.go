package roomlog

import (
	"reflect"
	"strings"
	"testing"
)

var another = Entry{Is: "scenario", Scenario: "cluster mutex nodes=4 seed=2\nat 1ms crash n4", At: saw(2_000), Num: 1, Den: 10}

func TestARoomGoesOnWithAnotherScenarioAndEverybodyInIt(t *testing.T) {
	l := begin(t, 2, Entry{Rules: []string{Adopt}, Build: "b"})
	next := another
	next.Build = "b"
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch | CanAct, Lock: []string{Clients}})
	l.must(2, Entry{Is: "own", Node: "n1", P: 2})
	l.must(1, Entry{Is: "ask", Text: "Who?", Free: true})
	l.must(1, Entry{Is: "until", Cond: "inside", Limit: second})
	l.later(5_000)
	was := l.Participants()[1].Rights

	l.refused(NoRight, 2, next)
	o := l.must(1, next)
	l.stands(at(2_000))
	if num, den := l.Speed(); num != 1 || den != 10 || l.Running() || l.Branch() != 1 || l.Root(1) != 1 {
		t.Errorf("expected a branch that stands, at 1/10, got branch %d at %d/%d", l.Branch(), num, den)
	}
	if acts := l.Acts(1); len(acts) != 1 || acts[0].N != o.N {
		t.Errorf("expected the crash of the scenario, got %v", acts)
	}
	if p := l.Participants()[1]; len(l.Participants()) != 3 || !reflect.DeepEqual(p.Rights, was) {
		t.Errorf("expected them all with their rights, %+v, got %+v", was, p)
	}
	if len(l.Owned()) != 0 || l.Questions()[0].Closed != o.N {
		t.Errorf("expected no owners and the question closed by %d, got %v and %+v", o.N, l.Owned(), l.Questions()[0])
	}

	// What was done before somebody saw it was for the other cluster, and that is still there.
	l.refused(Stale, 2, crash("n1"))
	l.must(1, Entry{Is: "act", B: 1, Do: "restart n4"})
	l.must(1, Entry{Is: "show", B: 0})
	l.stands(at(5_000))
	for branch, cluster := range []string{"cluster mutex seed=1", "cluster mutex nodes=4 seed=2"} {
		session, err := l.Session(branch)
		if err != nil || !strings.HasPrefix(session.String(), cluster) || len(session.Branches) != 1 {
			t.Errorf("branch %d: expected %s alone, got %v\n%v", branch, cluster, err, session)
		}
	}
}

func TestARoomDoesNotGoOnWithWhatItsEnginesMayNotHave(t *testing.T) {
	l := begin(t, 0, Entry{Build: "old"})
	l.refused(Stale, 1, another)
	l.refused(Malformed, 1, Entry{Is: "scenario", Build: "old", Scenario: "cluster paxos"})
	if l.Branches() != 1 {
		t.Errorf("expected one branch, got %d", l.Branches())
	}
}

func TestAnAttemptIsAtTheScenarioOfItsChallenge(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.must(1, Entry{Is: "challenge", At: saw(0), Goal: "crashed n1", Allow: "crash=1"})
	l.must(1, another)
	l.must(1, Entry{Is: "challenge", From: 1, At: saw(2_000), Goal: "crashed n3", Allow: "crash=1"})
	for c, cluster := range []string{"cluster mutex seed=1", "cluster mutex nodes=4 seed=2"} {
		s, e, err := l.Attempt(c + 1)
		if err != nil || e.From != c || !strings.HasPrefix(s.String(), cluster) {
			t.Errorf("challenge %d: expected %s, got %v\n%v", c+1, cluster, err, s)
		}
	}
}
