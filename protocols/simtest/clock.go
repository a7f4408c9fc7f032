//go:build !wasip1

package simtest

import (
	"fmt"
	"math/rand"
	"os"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/protocols/internal/stacks"
	"quorumlab/protocols/simtest/internal/world"
)

func settle() { synctest.Wait() }

// onFakeClock calls run in a synctest bubble, and returns when the recording has ended. It ends the recording if time stops.
func onFakeClock(t *testing.T, c world.Config, run func()) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // faster, because only one host works at a time
	seedGlobalRand(c.Seed)
	bubble, ended := make(chan string, 1), make(chan struct{})
	go func() {
		defer close(ended)
		defer ignoreLeaks()
		synctest.Test(t, func(*testing.T) {
			bubble <- stacks.Bubble()
			run()
		})
	}()
	if stuck := watchBubble(<-bubble, c); stuck {
		return
	}
	select {
	case <-ended:
	case <-time.After(5 * tick): // it is stuck for good
	}
}

// seedGlobalRand makes a seed more likely to repeat with libraries that use math/rand. math/rand/v2 can't be seeded.
func seedGlobalRand(seed uint64) {
	settings := os.Getenv("GODEBUG")
	defer os.Setenv("GODEBUG", settings)
	os.Setenv("GODEBUG", settings+",randseednop=0")
	//lint:ignore SA1019 The libraries under test use the global generator.
	rand.Seed(int64(seed))
}

// ignoreLeaks recovers the panic with which synctest reports goroutines that outlive the run, as every server's do.
func ignoreLeaks() {
	if value := recover(); value != nil && !strings.Contains(fmt.Sprint(value), "blocked goroutines remain") {
		panic(value)
	}
}

// watchBubble returns when the recording has ended, and reports whether it had to end it.
func watchBubble(bubble string, c world.Config) (stuck bool) {
	limits := map[stacks.Cause]time.Duration{stacks.Mutex: mutexLimit, stacks.Outside: blockedLimit, stacks.Busy: busyLimit}
	if *inProcessFlag {
		limits[stacks.Mutex] = blockedLimit
	}
	for idle := range idleTimes(c.Recorder.Done(), c.Recorder.Progress) {
		if idle < mutexLimit {
			continue
		}
		text, cause := stacks.Stall(bubble)
		if idle < limits[cause] {
			continue
		}
		c.Recorder.Interrupt(world.Abort("%s", text))
		if cause == stacks.Mutex {
			world.NoteMutexStall(c.Notes)
		}
		return true
	}
	return false
}
