package station

import (
	"fmt"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
)

const ms = engine.Time(engine.Millisecond)

func TestAJobIsServedQueuedOrRejected(t *testing.T) {
	var s Station[string]
	r := Rules{Workers: 2, Queue: 1}
	for _, c := range []struct {
		job     string
		worker  int
		refused string
	}{{"a", 1, "[]"}, {"b", 2, "[]"}, {"c", 0, "[]"}, {"d", 0, "[d]"}} {
		if worker, refused := s.Offer(r, c.job, 0, 0); worker != c.worker || fmt.Sprint(refused) != c.refused {
			t.Errorf("%s: got worker %d, refused %v; expected %d, %s", c.job, worker, refused, c.worker, c.refused)
		}
	}
	if next, _ := s.Done(r, 2, 0); !next || s.At(2) != "c" || s.At(1) != "a" {
		t.Errorf("expected worker 2 to take c, got next = %v, job %q", next, s.At(2))
	}
	if next, _ := s.Done(r, 2, 0); next || s.Busy() != 1 {
		t.Errorf("expected one busy worker, got %d", s.Busy())
	}
}

func TestEachQueueDisciplineServesInItsOrder(t *testing.T) {
	for order, want := range map[string]string{
		FIFO:     "b9 c1 d5 e1, refused [f1]",
		CoDel:    "b9 c1 d5 e1, refused [f1]",
		LIFO:     "e1 d5 c1 b9, refused [f1]",
		Priority: "c1 e1 f1 d5, refused [b9]",
	} {
		var s Station[string]
		r := Rules{Workers: 1, Queue: 4, Order: order}
		var gone []string
		for _, job := range []string{"a1", "b9", "c1", "d5", "e1", "f1"} {
			_, refused := s.Offer(r, job, int(job[1]-'0'), 0)
			gone = append(gone, refused...)
		}
		got := ""
		for next, _ := s.Done(r, 1, 0); next; next, _ = s.Done(r, 1, 0) {
			got += s.At(1) + " "
		}
		if got = fmt.Sprintf("%s, refused %v", got[:len(got)-1], gone); got != want {
			t.Errorf("%s: got %s, expected %s", order, got, want)
		}
	}
}

func TestTheNumberOfWorkersCanChange(t *testing.T) {
	var s Station[int]
	r := Rules{Workers: 1, Queue: 10}
	for job := range 4 {
		s.Offer(r, job, 0, 0)
	}
	r.Workers = 2
	if worker, _ := s.Offer(r, 4, 0, 0); worker != 2 || s.At(2) != 1 {
		t.Errorf("expected the new worker 2 to take job 1, the oldest; got worker %d, job %d", worker, s.At(2))
	}
	r.Workers = 1
	if next, _ := s.Done(r, 2, 0); next || s.Busy() != 1 {
		t.Error("a surplus worker took another job")
	}
}

// The expected times follow from the RFC's control law: each drop comes 100 ms ÷ √count after the previous one.
func TestCoDelFollowsTheRFCControlLaw(t *testing.T) {
	var s Station[int]
	r := Rules{Workers: 1, Queue: 1_000_000, Order: CoDel}
	for job := range 10_000 {
		s.Offer(r, job, 0, 0)
	}
	var drops []engine.Time // in tenths of a millisecond since the first drop
	first := engine.Time(0)
	for now := 10 * ms; len(drops) < 6; now++ {
		if _, refused := s.Done(r, 1, now); len(refused) > 0 {
			if len(drops) == 0 {
				first = now
			}
			drops = append(drops, (now-first+ms/20)/(ms/10))
		}
		s.Offer(r, 0, 0, now-10*ms)
	}
	if want := []engine.Time{0, 1000, 1707, 2284, 2784, 3232}; !slices.Equal(drops, want) {
		t.Errorf("dropped after %v tenths of a millisecond, expected %v", drops, want)
	}
	if first != 110*ms {
		t.Errorf("expected the first drop an interval after the first long wait, at 110ms, not %v", first)
	}
}

func TestCoDelDropsNothingBelowTheTargetDelayOrFromAQueueOfOne(t *testing.T) {
	for name, c := range map[string]struct {
		waiting int
		takes   engine.Time
	}{"waits of 4 ms": {4, ms}, "a queue of one": {1, 50 * ms}} {
		var s Station[int]
		r := Rules{Workers: 1, Queue: 100, Order: CoDel}
		for range c.waiting {
			s.Offer(r, 0, 0, 0)
		}
		for now := engine.Time(0); now < 1000*ms; now += c.takes {
			s.Offer(r, 0, 0, now)
			if _, refused := s.Done(r, 1, now+c.takes); len(refused) > 0 {
				t.Fatalf("%s: dropped at %v", name, now)
			}
		}
	}
}
