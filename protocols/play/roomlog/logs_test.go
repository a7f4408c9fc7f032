package roomlog

import (
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"quorumlab/protocols/sim"
)

// anyLog draws a log of a room with three participants: clocks that step back, leap and stand still, counters that repeat,
// values that make no sense. It folds what it has drawn, so that most entries find something to do.
func anyLog(t *rapid.T) []Entry {
	stamp := int64(1_700_000_000 * second)
	log := []Entry{
		{Is: "open", Scenario: "cluster mutex seed=1\nat 3ms command n1 acquire", Can: CanWatch | CanAct, Rules: []string{Adopt, Freeze}, V: rapid.IntRange(1, LatestVersion).Draw(t, "version")},
		{Is: "join", U: "1", Name: "Ana"}, {Is: "join", U: "2", Name: "Bo"}, {Is: "join", U: "3", Name: "Chi"},
	}
	r := New(lookup)
	for i := range log {
		log[i].T = stamp
		r.Apply(log[i])
	}
	for range rapid.IntRange(1, 100).Draw(t, "entries") {
		switch rapid.IntRange(0, 19).Draw(t, "clock") {
		case 19:
			stamp -= rapid.Int64Range(1, 3600*second).Draw(t, "back")
		case 18:
			stamp += rapid.Int64Range(1, 360_000*second).Draw(t, "leap")
		case 17: // a tie
		default:
			stamp += rapid.Int64Range(0, 3*second).Draw(t, "gap")
		}
		e := anyEntry(t, r)
		if e.T = stamp; e.By > 0 {
			if e.K = r.participant(e.By).K + 1; rapid.IntRange(0, 19).Draw(t, "repeats") == 19 {
				e.K = rapid.Int64Range(0, e.K).Draw(t, "k")
			}
		}
		r.Apply(e)
		log = append(log, e)
	}
	return log
}

// anyEntry draws an entry for a room, of somebody who mostly may write it.
func anyEntry(t *rapid.T, r *Room) Entry {
	e := Entry{
		By: rapid.SampledFrom([]int{1, 1, 1, 2, 3, 0}).Draw(t, "by"),
		Is: rapid.SampledFrom([]string{"act", "until", "stop", "play", "pause", "branch", "show", "speed", "seek", "own", "away", "back", "act",
			"grant", "stop", "act", "beat", "scenario", "a later kind"}).Draw(t, "is"),
		B:    r.clock().branch,
		From: rapid.IntRange(0, r.Branches()).Draw(t, "from"),
		Upto: r.n, Cond: "inside", Limit: rapid.IntRange(0, 20*second).Draw(t, "limit"), Again: rapid.Bool().Draw(t, "again"),
		Hold: rapid.IntRange(0, 3).Draw(t, "hold") == 3,
		Do:   rapid.SampledFrom([]string{"manual n1 on", "deliver n1.1", "crash n1", "manual n2 on", "drop n1.1", "heal", "nonsense"}).Draw(t, "do"),
		Node: rapid.SampledFrom([]string{"n1", "n2", ""}).Draw(t, "node"),
		P:    rapid.IntRange(0, 4).Draw(t, "p"), To: Participants{rapid.SampledFrom([]int{2, 3, Everyone}).Draw(t, "to")},
		Can: rapid.SampledFrom([]Can{0, 1, 1, 2, 3, 4, 5, 6, 7, 8, CanWatch | CanOwn}).Draw(t, "can"), Net: rapid.IntRange(0, 2).Draw(t, "net"),
		Scenario: rapid.SampledFrom([]string{"cluster mutex seed=2", "cluster mutex nodes=2\nat 1ms manual n1 on", "cluster nonsense"}).Draw(t, "scenario"),
	}
	switch e.Is {
	case "beat":
		e.By = 0
	case "away", "back":
		e.By, e.P = 0, max(1, min(e.P, 3))
		e.Is = "away"
		if r.participant(e.P).Away {
			e.Is = "back"
		}
	case "show":
		e.B = rapid.IntRange(0, r.Branches()).Draw(t, "b")
	}
	speed := rapid.SampledFrom([][2]int{{1, 1}, {1, 100}, {1, 10}, {3, 7}, {10, 1}, {100, 1}, {0, 1}}).Draw(t, "speed")
	e.Num, e.Den = speed[0], speed[1]
	if rapid.IntRange(0, 4).Draw(t, "says where") > 0 {
		e.At = saw(int(r.now().At) + rapid.IntRange(-5*second, 5*second).Draw(t, "at"))
		if rapid.IntRange(0, 4).Draw(t, "between") == 4 {
			e.At.Place = rapid.IntRange(0, 5).Draw(t, "place")
		}
	}
	if u := r.until; u.N > 0 {
		e.Of = u.N
		if e.Is == "stop" {
			e.At = saw(int(u.From.At) + rapid.IntRange(0, u.span).Draw(t, "found"))
		}
	}
	if e.At != nil && rapid.IntRange(0, 4).Draw(t, "brings") == 4 {
		e.Acts = []string{"run 1s", "crash n2", "run 1s", "restart n2"}
	}
	return e
}

// fold is a log's outcomes, and its room.
func fold(log []Entry) ([]Outcome, *Room) {
	r := New(lookup)
	out := make([]Outcome, len(log))
	for i, e := range log {
		out[i] = r.Apply(e)
	}
	return out, r
}

// actsOf are the acts of all branches.
func actsOf(r *Room) [][]Act {
	all := make([][]Act, r.Branches())
	for b := range all {
		all[b] = slices.Clone(r.Acts(b))
	}
	return all
}

// begins tells whether some acts begin with others.
func begins(first, all []Act) bool {
	return len(first) <= len(all) && slices.EqualFunc(first, all[:len(first)], func(a, b Act) bool { return reflect.DeepEqual(a, b) })
}

func TestEveryReaderFoldsTheSameHoweverOftenHeLooks(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		log := anyLog(t)
		want, calm := fold(log)
		r := New(lookup)
		for i, e := range log {
			for range rapid.IntRange(0, 2).Draw(t, "looks") {
				r.Shown(r.Horizon(e.T+rapid.Int64Range(-10*second, 10*second).Draw(t, "ahead")) - rapid.Int64Range(0, second).Draw(t, "lag"))
				r.Try(log[rapid.IntRange(0, len(log)-1).Draw(t, "tries")])
			}
			if got := r.Try(e); got != want[i] {
				t.Fatalf("entry %d: %+v, and %+v when it is tried", i+1, want[i], got)
			}
			if got := r.Apply(e); got != want[i] {
				t.Fatalf("entry %d: %+v, then %+v", i+1, want[i], got)
			}
		}
		if got, want := actsOf(r), actsOf(calm); !slices.EqualFunc(got, want, begins) {
			t.Fatalf("expected the acts %v, got %v", want, got)
		}
	})
}

func TestWhatHasBeenDoneOnABranchStaysDone(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := New(lookup)
		var was [][]Act
		for i, e := range anyLog(t) {
			r.Apply(e)
			is := actsOf(r)
			for b := range was {
				if !begins(was[b], is[b]) {
					t.Fatalf("entry %d changes branch %d from %v to %v", i+1, b, was[b], is[b])
				}
			}
			was = is
		}
	})
}

func TestActsNeverGoBackAndTheClockNeverStandsBeforeOne(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := New(lookup)
		for i, e := range anyLog(t) {
			r.Apply(e)
			for b := range r.Branches() {
				acts := r.Acts(b)
				if !slices.IsSortedFunc(acts, func(a, b Act) int { return order(a.At, b.At) }) {
					t.Fatalf("entry %d: the acts of branch %d are out of order: %v", i+1, b, acts)
				}
				if len(acts) > 0 && r.Stands(b).Before(acts[len(acts)-1].At) {
					t.Fatalf("entry %d: branch %d stands at %v, before its last act: %v", i+1, b, r.Stands(b), acts)
				}
			}
		}
	})
}

func order(p, q sim.Position) int {
	switch {
	case p.Before(q):
		return -1
	case q.Before(p):
		return 1
	}
	return 0
}

func TestNoGapBetweenEntriesAddsMoreThanALeaseOrGoesBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := New(lookup)
		for i, e := range anyLog(t) {
			if i > 0 {
				was, c := r.now(), *r.clock()
				is := c.at(r.Horizon(e.T))
				if is.Before(was) || int64(is.At-was.At) > LeaseMax*int64(c.num)/int64(c.den)+1 {
					t.Fatalf("entry %d: the gap before it moves the room from %v to %v at speed %d/%d", i+1, was, is, c.num, c.den)
				}
			}
			r.Apply(e)
		}
	})
}

func TestBeatsBetweenEntriesMoveNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		log := anyLog(t)
		for i := range log { // no gap is longer than a lease: there beats are what keeps the room going
			log[i].Upto, log[i].Of = 0, 0 // these count entries
			if i == 0 {
				continue
			}
			if gap := log[i].T - log[i-1].T; gap < 0 || gap > LeaseMax {
				for j := i; j < len(log); j++ {
					log[j].T -= gap - second
				}
			}
		}
		want, _ := fold(log)
		r := New(lookup)
		for i, e := range log {
			if i > 0 {
				r.Apply(Entry{Is: "beat", T: log[i-1].T + rapid.Int64Range(0, e.T-log[i-1].T).Draw(t, "beat")})
			}
			got := r.Apply(e)
			if got.N = want[i].N; got != want[i] {
				t.Fatalf("entry %d: %+v, with beats %+v", i+1, want[i], got)
			}
		}
	})
}

// takesBack tells whether an entry may show a display that it had gone too far.
func takesBack(e *Entry) bool {
	return slices.Contains([]string{"pause", "seek", "stop", "act", "branch", "show", "scenario"}, e.Is)
}

func TestADisplayBehindTheHorizonIsRightAndRunsSmoothly(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		log := anyLog(t)
		lag := rapid.Int64Range(0, 2*second).Draw(t, "lag")
		r := New(lookup)
		r.Apply(log[0])
		for i, e := range log[1:] {
			here, gone := r.e, r.Horizon(e.T)-r.e
			branch, was := r.Shown(here - lag)
			for part := range int64(4) {
				b, p := r.Shown(here + gone*(part+1)/4 - lag)
				if b == branch && p.Before(was) {
					t.Fatalf("before entry %d the display goes back from %v to %v", i+2, was, p)
				}
				branch, was = b, p
			}
			o := r.Apply(e)
			b, p := r.Shown(r.e - lag)
			if b != branch {
				continue
			}
			if p.Before(was) && !(o.Reason == "" && takesBack(&e) && o.At.Before(was)) {
				t.Fatalf("entry %d, %s %q: the display leaps back from %v to %v", i+2, e.Is, o.Reason, was, p)
			}
			if was.Before(p) && !takesBack(&e) {
				t.Fatalf("entry %d, %s: the display leaps ahead from %v to %v", i+2, e.Is, was, p)
			}
		}
	})
}

func TestAnActThatDoesNotHoldIsAheadOfEveryDisplay(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := New(lookup)
		for i, e := range anyLog(t) {
			e.Hold = false
			branch, shown := r.Shown(r.Horizon(e.T))
			stopped := r.until.N > 0 && !r.Running() || r.clock().num > FreezeSpeed*r.clock().den
			o := r.Apply(e)
			if e.Is == "act" && o.Reason == "" && !stopped && o.Branch == branch && o.At.Before(shown) {
				t.Fatalf("entry %d acts at %v, where a display has shown %v", i+1, o.At, shown)
			}
		}
	})
}

// If this fails, the properties above say little.
func TestInDrawnLogsEveryKindCountsNowAndThen(t *testing.T) {
	counts := map[string]int{}
	rapid.Check(t, func(t *rapid.T) {
		log := anyLog(t)
		out, _ := fold(log)
		for i, o := range out {
			if o.Reason == "" {
				counts[log[i].Is]++
			}
		}
	})
	for _, is := range []string{"act", "until", "stop", "play", "pause", "branch", "show", "speed", "seek", "own", "away", "back", "grant", "beat", "scenario"} {
		if counts[is] < 10 {
			t.Errorf("%s has counted %d times", is, counts[is])
		}
	}
}
