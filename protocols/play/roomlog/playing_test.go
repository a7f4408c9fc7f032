package roomlog

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

const equals = CanWatch | CanAct | CanDrive

func together(t testing.TB, lines ...string) *lesson {
	text := strings.Join(append([]string{"cluster mutex seed=1"}, lines...), "\n")
	return begin(t, 2, Entry{V: PlayingVersion, Can: equals, Auto: true, Num: 1, Den: 10, Scenario: text})
}

// runTo computes the branch shown up to a time.
func (l *lesson) runTo(us int) *Run {
	l.t.Helper()
	run, err := l.Run(l.Branch())
	if err != nil {
		l.t.Fatal(err)
	}
	for run.Step(at(us)) {
	}
	return run
}

func linesOf(run *Run) (lines []string) {
	for _, a := range run.Recording().Actions() {
		lines = append(lines, fmt.Sprint(a.At.At, " ", sim.Line(a.Action)))
	}
	return lines
}

func (l *lesson) did(us int, want ...string) *Run {
	l.t.Helper()
	run := l.runTo(us)
	if got := linesOf(run); !slices.Equal(got, want) {
		l.t.Fatalf("the run has %q, want %q", got, want)
	}
	return run
}

func TestAScenarioPlaysOnAroundWhatPeopleDo(t *testing.T) {
	l := together(t, "at 5ms crash n1", `chapter "n2 falls"`, "at 9ms crash n2", "expect inside n3", "at 12ms deliver n1.1", "at 15ms restart n2")
	l.must(2, Entry{Is: "seek", At: saw(3_000)})
	l.must(2, crash("n1"))
	live := l.did(second, "3ms crash n1", "9ms crash n2").Live()
	notes := live.Notes()
	if len(notes) != 2 || notes[0].Kind != scenario.Skipped || notes[0].Why == "" || notes[1].Kind != scenario.Stopped || notes[1].From != 12_000 {
		t.Errorf("want the first crash skipped and the script stopped at its numbered message, got %+v", notes)
	}
	if r := live.Runner(); !live.Changed() || len(r.Outcomes()) > 0 || len(r.Marks()) > 0 {
		t.Errorf("a changed run judges %v and has the chapters %v", r.Outcomes(), r.Marks())
	}
}

func TestAGoalThatIsMissedCanBeSkippedOrTheScenarioStopped(t *testing.T) {
	for command, want := range map[string][]string{"": {"1000ms crash n2"}, SkipGoal: {"7ms crash n2"}, StopScript: nil} {
		l := together(t, "run until=inside limit=1s", "crash n2")
		if command != "" {
			l.must(2, Entry{Is: "seek", At: saw(7_000)})
			l.must(3, Entry{Is: "script", Do: command})
		}
		notes := l.did(2*second, want...).Live().Notes()
		if waited := []scenario.Note{{Kind: scenario.Waiting, Line: "inside", To: second}}; (command == "") != reflect.DeepEqual(notes, waited) {
			t.Errorf("%q: the notes are %+v", command, notes)
		}
	}
}

func TestOfTwoSimultaneousEditsOneWins(t *testing.T) {
	l := together(t)
	l.must(1, Entry{Is: "own", Node: "n1", P: 3})
	l.must(3, Entry{Is: "act", Do: "manual n1 on", Node: "n1"})
	l.must(1, Entry{Is: "ask", Text: "Who?", Free: true})
	edit := Entry{Is: "revise", Upto: l.Len(), Scenario: "cluster mutex nodes=4 seed=1\nat 2ms crash n4", Who: []int{3}}
	l.refused(Stale, 2, Entry{Is: "revise", Scenario: edit.Scenario})
	l.must(2, edit)
	if o := l.refused(Stale, 3, edit); !strings.Contains(o.Say, "Someone else") {
		t.Errorf("the second author is told %q", o.Say)
	}
	l.refused(Stale, 1, Entry{Is: "show", B: 0})
	run := l.did(second, "0ms manual n1 on", "2ms crash n4")
	if o, _ := l.Origin(l.Branch()); l.Owner(engine.ID('n', 1)) != 3 || l.Questions()[0].Closed != 0 || o.N != 1 || run.Authors()[1].By != 3 || !l.Running() {
		t.Errorf("want the owner, the poll, the origin and the author kept, got %v, %+v, %+v and %+v", l.Owned(), l.Questions(), o, run.Authors())
	}
	for range 2 * BranchesMax {
		edit.B, edit.Upto = l.Branch(), l.Len()
		l.must(2, edit)
	}
	l.must(2, Entry{Is: "branch", From: l.Branch(), At: saw(0)})
}

func TestOnlyThoseWithEveryRightChangeTheWholeRun(t *testing.T) {
	for _, grant := range []Entry{{Can: CanWatch | CanAct}, {Can: CanWatch | CanDrive}, {Can: equals, Lock: []string{Nodes}}, {Can: equals, Net: 2}} {
		l := together(t)
		grant.Is, grant.To = "grant", Participants{2}
		l.must(1, grant)
		for _, is := range []string{"incident", "revise", "script"} {
			l.refused(NoRight, 2, Entry{Is: is, Do: StopScript, At: saw(0), Scenario: "cluster mutex"})
		}
	}
	l := together(t)
	l.refused(NoRight, 2, Entry{Is: "grant", To: Participants{2}, Can: CanTeach})
	l.refused(NoRight, 2, Entry{Is: "name", P: 3, Name: "Bo"})
	l.must(2, Entry{Is: "name", P: 2, Name: "Bo"})
}

func TestAnOwnerCannotPassOffAnotherNodesActionAsTheirOwn(t *testing.T) {
	l := begin(t, 1, Entry{V: PlayingVersion})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	forged := Entry{Is: "act", By: 2, K: 1, Do: "manual n2 on", Node: "n1"}
	if o := l.Try(forged); o.Reason != NoRight {
		t.Errorf("the server would answer %+v", o)
	}
	l.must(2, forged)
	l.did(second)
}

func TestActingInThePastBeginsABranchUnlessItLostARace(t *testing.T) {
	l := together(t)
	l.must(2, Entry{Is: "seek", At: saw(9_000)})
	first := l.must(2, crash("n1")).N
	l.must(2, Entry{Is: "seek", At: saw(4_000)})
	l.must(3, Entry{Is: "act", Do: "crash n2", Upto: first - 1})
	l.did(second, "9ms crash n1", "9ms crash n2")
	l.must(3, Entry{Is: "act", Do: "crash n3", Upto: l.Len()})
	l.did(second, "4ms crash n3")
	l.must(3, Entry{Is: "show", B: 0})
	l.did(second, "9ms crash n1", "9ms crash n2")
}

func TestTheClockFollowsThePaceAndStopsAtItsEnd(t *testing.T) {
	l := together(t)
	l.must(2, Entry{Is: "play"})
	l.later(paceWait)
	pace := Entry{Is: "pace", At: saw(0), Spans: []int{1_000, 1000, 900_000, 500}, Hold: true, Upto: l.Len()}
	l.must(3, pace)
	for _, step := range [][2]int{{0, 0}, {500_000, 500}, {750_000, 451_000}, {second, 901_000}} {
		l.later(int64(step[0]))
		l.must(0, Entry{Is: "beat"})
		l.stands(sim.Position{At: engine.Time(step[1]), Place: l.now().Place})
	}
	if l.Running() {
		t.Error("the clock runs on at the end of its pace")
	}
	l.must(2, Entry{Is: "play"})
	l.later(second)
	l.must(2, crash("n1"))
	l.stands(at(1_001_000))
	l.refused(Stale, 3, pace)
	l.later(paceWait + second) // nobody has sent a new pace
	l.must(0, Entry{Is: "beat"})
	l.stands(at(1_101_000))
	l.refused(Malformed, 3, Entry{Is: "pace", At: saw(0), Spans: []int{5, 0}, Upto: l.Len()})
	longest, err := ParseEntry((&Entry{Is: "pace", At: saw(0), Spans: slices.Repeat([]int{1}, 2*SpansMax), Upto: l.Len()}).Append(nil))
	if err != nil {
		t.Fatal(err)
	}
	l.must(3, longest)
}

func TestOlderLogsDoNotKnowTheNewEntries(t *testing.T) {
	l := begin(t, 0, Entry{V: LatestVersion, Auto: true})
	for _, is := range playingKinds {
		l.refused(Malformed, 1, Entry{Is: is, At: saw(0), Do: StopScript, Scenario: "cluster mutex"})
	}
	if l.Auto() {
		t.Error("a log of version 4 has automatic speed")
	}
}

func TestAFoldWithoutTheProtocolAgreesWithOneThatHasIt(t *testing.T) {
	counts := map[string]int{}
	rapid.Check(t, func(t *rapid.T) {
		server, page := New(lookup), New(func(string) *engine.Protocol { return nil })
		stamp := int64(0)
		write := func(e Entry) {
			if p := server.participant(e.By); p != nil {
				e.K = p.K + 1
			}
			if checked, v := server.Check(e); v.Reason == "" {
				e = checked
			}
			e.T = stamp
			want := server.Apply(e)
			if got := page.Apply(e); got != want || !reflect.DeepEqual(page.Acts(page.Branch()), server.Acts(server.Branch())) || page.bytes != server.bytes {
				t.Fatalf("%+v gives %+v without the protocol, and %+v with it", e, got, want)
			}
			if acts := server.Acts(server.Branch()); !slices.IsSortedFunc(acts, func(a, b Act) int { return order(a.At, b.At) }) {
				t.Fatalf("%+v puts the acts out of order: %v", e, acts)
			}
			if s := server.clock(); s.stop.Before(s.base) {
				t.Fatalf("%+v leaves the clock at %v, past its stop at %v", e, s.base, s.stop)
			}
			if want.Reason == "" {
				counts[e.Is]++
			}
		}
		write(Entry{Is: "open", V: PlayingVersion, Can: equals, Auto: true, Rules: []string{Adopt, Freeze}, Scenario: "cluster mutex\nat 3ms command n1 acquire"})
		for _, name := range []string{"Ana", "Bo", "Chi"} {
			write(Entry{Is: "join", U: name, Name: name})
		}
		for range rapid.IntRange(1, 100).Draw(t, "entries") {
			stamp += rapid.Int64Range(0, 2*second).Draw(t, "gap")
			e := anyEntry(t, server)
			if rapid.IntRange(0, 3).Draw(t, "new") == 0 {
				e.Is, e.Spans = rapid.SampledFrom(playingKinds).Draw(t, "kind"), []int{e.Limit, 700}
			}
			switch e.Is {
			case "script":
				e.Do = SkipGoal
			case "annotate":
				o, _ := server.Origin(server.Branch())
				e.Of, e.Scenario = o.Text, server.shown().source.text+"\n# moved"
			case "publish":
				e.Q, e.Options, e.Counts = len(server.Questions())+1, []string{"because"}, []int{1}
				write(Entry{Is: "ask", By: 1, Text: "Why?", Free: true, Review: true})
				write(Entry{Is: "close", By: 1, Q: e.Q})
				write(Entry{Is: "reveal", Q: e.Q, Who: []int{2}})
			case "tables", "deal", "choice":
				if server.Tables().N == 0 {
					write(Entry{Is: "tables", By: 1, Do: "saga", Limit: 3, Free: true})
				}
				e.Table, e.Of, e.Limit, e.Q = 1, server.Tables().N, 3, server.Len()
			}
			write(e)
		}
	})
	for _, is := range append([]string{"act", "branch", "own", "seek", "scenario"}, playingKinds...) {
		if counts[is] < 10 {
			t.Errorf("%s has counted %d times", is, counts[is])
		}
	}
}
