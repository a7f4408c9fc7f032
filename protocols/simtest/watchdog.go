package simtest

import (
	"iter"
	"time"
)

// How long a run may make no progress, in real time.
const (
	tick         = 100 * time.Millisecond
	blockedLimit = 2 * time.Second  // while no goroutine runs
	busyLimit    = 10 * time.Second // otherwise
)

// idleTimes yields, at every tick until done is closed, for how long progress has returned the same number. It counts ticks instead
// of reading the clock, so that a debugger's breakpoint or a suspended laptop is not taken for a stall.
func idleTimes(done <-chan struct{}, progress func() int64) iter.Seq[time.Duration] {
	return func(yield func(time.Duration) bool) {
		ticker := time.NewTicker(tick)
		defer ticker.Stop()
		for last, idle := int64(0), time.Duration(0); yield(idle); {
			select {
			case <-done:
				return
			case <-ticker.C:
			}
			idle += tick
			if now := progress(); now != last {
				last, idle = now, 0
			}
		}
	}
}
