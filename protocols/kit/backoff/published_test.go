package backoff

import (
	"container/heap"
	"testing"

	"quorumlab/protocols/engine"
)

// A step is the next event of one writer that contends for a row: a read of its version, a write, or the response to either.
type step struct {
	at      engine.Duration
	writer  int
	action  int
	version int
}

const (
	reads = iota
	readReturns
	writes
	writeRejected
)

type steps []step

func (s steps) Len() int           { return len(s) }
func (s steps) Less(i, j int) bool { return s[i].at < s[j].at }
func (s steps) Swap(i, j int)      { s[i], s[j] = s[j], s[i] }
func (s *steps) Push(x any)        { *s = append(*s, x.(step)) }
func (s *steps) Pop() any {
	last := (*s)[len(*s)-1]
	*s = (*s)[:len(*s)-1]
	return last
}

// contend runs 100 writers until each has updated the row once. It returns the number of write attempts and the elapsed time.
func contend(r Rules, out *engine.Out) (calls int, took engine.Duration) {
	net := func() engine.Duration { return out.Draw(engine.Normal(10*ms, 2*ms)) }
	var next steps
	pauses := make([]Pauses, 100)
	for w := range pauses {
		heap.Push(&next, step{net(), w, reads, 0})
	}
	version := 0
	for len(next) > 0 {
		s := heap.Pop(&next).(step)
		took = s.at
		switch s.action {
		case reads:
			heap.Push(&next, step{s.at + net(), s.writer, readReturns, version})
		case readReturns:
			heap.Push(&next, step{s.at + net(), s.writer, writes, s.version})
		case writes:
			calls++
			if s.version == version {
				version++
				continue
			}
			heap.Push(&next, step{s.at + net(), s.writer, writeRejected, 0})
		case writeRejected:
			heap.Push(&next, step{s.at + net() + out.Draw(pauses[s.writer].Next(r, out)), s.writer, reads, 0})
		}
	}
	return calls, took
}

// This reproduces the article's simulation. The expected means are what its code prints for 100 writers.
func TestContendingWritersMatchThePublishedCallsAndTimes(t *testing.T) {
	for _, x := range []struct {
		jitter string
		first  engine.Duration
		calls  float64
		took   float64 // s
		within float64 // relative tolerance for took
	}{
		{None, 0, 2425, 2.0, .05},
		{Exponential, 10 * ms, 1852, 63.5, .05},
		{Equal, 10 * ms, 811, 6.7, .1},
		{Full, 10 * ms, 795, 4.9, .1},
		{Decorrelated, 5 * ms, 1008, 4.7, .1},
	} {
		const seeds = 100
		out, calls, took := seededOut(1), 0, engine.Duration(0)
		for range seeds {
			c, d := contend(Rules{Jitter: x.jitter, First: x.first, Cap: 2 * engine.Second}, out)
			calls, took = calls+c, took+d
		}
		relativeError := func(got, want float64) float64 { return max(got/want, want/got) - 1 }
		mean, meanSeconds := float64(calls)/seeds, float64(took)/seeds/float64(engine.Second)
		if relativeError(mean, x.calls) > .03 || relativeError(meanSeconds, x.took) > x.within {
			t.Errorf("%s: %.0f calls in %.1f s, the published values are %.0f in %.1f s", x.jitter, mean, meanSeconds, x.calls, x.took)
		}
	}
}
