package roomlog

import (
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mutex"
	"quorumlab/protocols/sim"
)

const second = 1_000_000 // µs

func lookup(name string) *engine.Protocol {
	if name == mutex.Protocol.Name {
		return &mutex.Protocol
	}
	return nil
}

// A lesson is a room with a teacher, who is participant 1, and students. Entries get their stamps and counters by themselves.
type lesson struct {
	*Room
	t     testing.TB
	stamp int64
}

func begin(t testing.TB, students int, opening Entry) *lesson {
	l := &lesson{New(lookup), t, 1_700_000_000 * second}
	opening.Is = "open"
	if opening.Scenario == "" {
		opening.Scenario = "cluster mutex seed=1"
	}
	l.must(0, opening)
	for p := range students + 1 {
		l.must(0, Entry{Is: "join", U: "u" + strconv.Itoa(p+1), Name: "Student " + strconv.Itoa(p)})
	}
	return l
}

// put writes an entry of an author, at the clock's time.
func (l *lesson) put(by int, e Entry) Outcome {
	e.T, e.By = l.stamp, by
	if p := l.participant(by); p != nil && e.K == 0 {
		e.K = p.K + 1
	}
	return l.Apply(e)
}

// must is put for an entry that has to count.
func (l *lesson) must(by int, e Entry) Outcome {
	l.t.Helper()
	o := l.put(by, e)
	if o.Reason != "" {
		l.t.Fatalf("%s by %d: %s: %s", e.Is, by, o.Reason, o.Say)
	}
	return o
}

// refused is put for an entry that has to be void.
func (l *lesson) refused(why Reason, by int, e Entry) Outcome {
	l.t.Helper()
	o := l.put(by, e)
	if o.Reason != why || o.Say == "" {
		l.t.Fatalf("%s by %d: expected it void as %q, got %q: %s", e.Is, by, why, o.Reason, o.Say)
	}
	return o
}

// later lets the log's clock go on.
func (l *lesson) later(us int64) { l.stamp += us }

// stands fails unless the room stands there.
func (l *lesson) stands(want sim.Position) {
	l.t.Helper()
	if got := l.now(); got != want {
		l.t.Fatalf("the room stands at %v, expected %v", got, want)
	}
}

func at(us int) sim.Position { return sim.Position{At: engine.Time(us), Place: All} }

func saw(us int) *sim.Position { p := at(us); return &p }

func crash(node string) Entry { return Entry{Is: "act", Do: "crash " + node} }

var (
	play  = Entry{Is: "play"}
	pause = Entry{Is: "pause"}
	beat  = Entry{Is: "beat"}
)

func fast(num int) Entry { return Entry{Is: "speed", Num: num, Den: 1} }

func TestTryingAnEntryChangesNothing(t *testing.T) {
	l := begin(t, 1, Entry{})
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch, Net: 1})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	l.must(1, Entry{Is: "ask", Text: "Who?", Free: true})
	for _, e := range []Entry{{Is: "act", By: 2, Do: "heal"}, {Is: "own", By: 1, Node: "n1"}, {Is: "close", By: 1, Q: 1}} {
		e.K = 100
		for range 2 {
			if o := l.Try(e); o.Reason != "" {
				t.Errorf("%s: %s", e.Is, o.Say)
			}
		}
	}
	if l.Left(2) != 1 || l.Owner(engine.ID('n', 1)) != 2 || l.Questions()[0].Closed != 0 {
		t.Error("expected the budget, the owner and the question as they were")
	}
}
