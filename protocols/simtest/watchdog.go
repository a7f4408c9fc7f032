package simtest

import (
	"iter"
	"time"
)

// How long a run may make no progress, in real time.
const (
	tick         = 100 * time.Millisecond
	mutexLimit   = 3 * tick         // while a goroutine waits for a mutex; a false alarm only costs a rerun in exact mode
	blockedLimit = 2 * time.Second  // while no goroutine runs
	busyLimit    = 10 * time.Second // otherwise
)

// idleTimes yields, at every tick until done is closed, for how long progress has returned the same number. A long gap between ticks
// does not count, so that a suspended laptop or a debugger's breakpoint is not taken for a stall.
func idleTimes(done <-chan struct{}, progress func() int64) iter.Seq[time.Duration] {
	longGap := 5 * time.Second
	if *inProcessFlag {
		longGap = 3 * tick
	}
	return func(yield func(time.Duration) bool) {
		ticker := time.NewTicker(tick)
		defer ticker.Stop()
		for last, idle, before := int64(0), time.Duration(0), time.Now(); yield(idle); before = time.Now() {
			select {
			case <-done:
				return
			case <-ticker.C:
			}
			if gap := time.Since(before); gap < longGap {
				idle += gap
			}
			if now := progress(); now != last {
				last, idle = now, 0
			}
		}
	}
}
