package lab_test

import (
	"testing"
	"time"

	"quorumlab/protocols/script"
	"quorumlab/protocols/script/lab"
)

func TestTheLimitOnWorkKeepsFinishedChecksWhateverTheSizeOfTheSteps(t *testing.T) {
	l, right := counterLab(t), read(t, "counter.py")
	grade := func(limit int64, step time.Duration) *lab.Grading {
		g := l.Grade(right, "s", script.Lookup(nil))
		for g.WorkMax = limit; !g.Step(step); {
		}
		return g
	}
	all := grade(0, time.Second).Work()
	for _, step := range []time.Duration{0, time.Second} {
		if g := grade(all, step); g.Exhausted() || g.Points() != 10 || g.Work() != all {
			t.Errorf("in steps of %v, %d units give %d points for %d units", step, all, g.Points(), g.Work())
		}
		if g := grade(all-1, step); !g.Exhausted() || g.Points() != 6 || g.Results[3].Status != lab.Pending {
			t.Errorf("in steps of %v, one unit less gives %+v", step, g.Results)
		}
		if g := grade(1, step); !g.Exhausted() || g.Points() != 0 {
			t.Errorf("in steps of %v, one unit gives %+v", step, g.Results)
		}
	}
}
