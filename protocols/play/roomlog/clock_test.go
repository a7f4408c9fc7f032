package roomlog

import (
	"math"
	"testing"

	"quorumlab/protocols/sim"
)

func TestARoomBetweenTwoEventsStaysThereUntilAMicrosecondHasPassed(t *testing.T) {
	l := begin(t, 0, Entry{})
	between := sim.Position{At: second, Place: 3}
	l.must(1, Entry{Is: "seek", At: &between})
	l.must(1, Entry{Is: "speed", Num: 1, Den: 100})
	l.must(1, play)
	l.later(99)
	l.must(0, beat)
	l.stands(between)
	l.later(1)
	l.must(0, beat)
	l.stands(at(second + 1))
}

func TestADisplayThatLagsShowsTheBranchThatTheRoomHasLeft(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.must(1, play)
	l.later(4 * second)
	l.must(1, Entry{Is: "branch", At: saw(second)})
	if branch, p := l.Shown(l.e - second); branch != 0 || p != at(3*second) {
		t.Errorf("expected branch 0 at 3s, got branch %d at %v", branch, p)
	}
}

func TestADisplayThatLagsDoesNotShowWhatAPauseHasTakenBack(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.must(1, play)
	l.later(4 * second)
	l.must(1, Entry{Is: "pause", At: saw(3 * second)})
	if _, p := l.Shown(l.e - second/2); p != at(3*second) {
		t.Errorf("expected 3s, got %v", p)
	}
}

func TestADisplayThatLagsRunsThroughAnEntry(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.must(1, play)
	began := l.stamp
	l.later(second)
	l.must(0, beat)
	for _, gone := range []int64{second / 2, second, second + 1000} {
		if _, p := l.Shown(l.Moment(began + gone)); p != at(int(gone)) {
			t.Errorf("%d µs after the start: expected %v, got %v", gone, at(int(gone)), p)
		}
	}
}

func BenchmarkFoldingAnHour(b *testing.B) {
	l := begin(b, 59, Entry{Can: CanWatch | CanAct})
	log := []byte("[")
	l.must(1, fast(1))
	for i := range 5000 {
		if i > 0 {
			log = append(log, ',')
		}
		e := Entry{T: l.stamp + int64(i)*second/2, By: i%60 + 1, K: int64(i + 10), Is: "act", Do: "deliver n3.482"}
		if i%10 == 0 {
			e.By, e.Is = 1, []string{"play", "pause"}[i/10%2]
		}
		log = e.Append(log)
	}
	log = append(log, ']')
	b.Run("read", func(b *testing.B) {
		b.SetBytes(int64(len(log)))
		for b.Loop() {
			if _, err := Parse(log); err != nil {
				b.Fatal(err)
			}
		}
	})
	es, err := Parse(log)
	if err != nil {
		b.Fatal(err)
	}
	b.Run("try", func(b *testing.B) {
		l := begin(b, 59, Entry{Can: CanWatch | CanAct})
		for _, e := range es {
			l.Apply(e)
		}
		next := Entry{T: l.stamp, By: 2, K: exactMax, Is: "act", Do: "deliver n3.482"}
		for b.Loop() {
			if o := l.Try(next); o.Reason != "" {
				b.Fatal(o.Say)
			}
		}
	})
	b.Run("fold", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			l := begin(b, 59, Entry{Can: CanWatch | CanAct})
			for _, e := range es {
				l.Apply(e)
			}
			if n := len(l.Acts(0)); n != 4500 {
				b.Fatalf("expected 4500 acts, got %d", n)
			}
		}
	})
}

func TestSpeedsThatMakeNoSenseAreVoid(t *testing.T) {
	l := begin(t, 0, Entry{})
	for _, x := range [][2]int{{0, 1}, {1, 0}, {-1, 2}, {101, 1}, {1, math.MinInt32}} {
		l.refused(Malformed, 1, Entry{Is: "speed", Num: x[0], Den: x[1]})
	}
}
