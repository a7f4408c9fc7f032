package hooks

import (
	"os"
	"runtime"
	"slices"
	"syscall"
	"time"

	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/gotest/internal/guest/kernel"
)

const (
	// timeLimit is go test's default.
	timeLimit = 10 * time.Minute

	// A test that ends while a goroutine has waited for so many seconds is kept alive to see whether it ever stops waiting.
	suspectSeconds = 2

	stacksBytesMax = 64 << 20
)

// suspects are the goroutines that waited for a mutex at the latest look.
var suspects []*kernel.Goroutine

// watch ends a run that can't end by itself.
func watch(parent int) {
	for {
		time.Sleep(time.Second)
		if os.Getppid() != parent {
			syscall.Exit(2)
		}
		findSuspects()
		for _, g := range suspects {
			if g.Waited >= event.DeadlockSeconds {
				stop(deadlock(g))
			}
		}
		if now() >= timeLimit && !exiting {
			stop(&event.Event{Kind: event.TimedOut})
		}
	}
}

// findSuspects counts a second for each goroutine that waits for a mutex. What a crashed server does is of no interest, and neither is
// a wait that begins as the test cleans up.
func findSuspects() {
	suspects = suspects[:0]
	kernel.EachGoroutine(func(g *kernel.Goroutine, forMutex bool) {
		owner, _ := g.Server.(*server)
		interesting := owner.id() != event.Gone
		if exiting {
			interesting = g.Waited >= suspectSeconds
		}
		if forMutex && interesting && !g.Process.Dead() {
			g.Waited++
			suspects = append(suspects, g)
		} else {
			g.Waited = 0
		}
	})
}

func awaitSuspects() {
	for slices.ContainsFunc(suspects, func(g *kernel.Goroutine) bool { return g.Waited >= suspectSeconds }) {
		time.Sleep(time.Second)
	}
}

// deadlock follows the holders of mutexes to one that waits for something else, or to the end of a cycle.
func deadlock(waiter *kernel.Goroutine) *event.Event {
	owner, _ := waiter.Server.(*server)
	for chain := []*kernel.Goroutine{waiter}; ; chain = append(chain, waiter) {
		holder := waiter.Wants.Holder
		if holder == nil || holder.ID != waiter.Wants.HolderID || holder.Waited == 0 || slices.Contains(chain, holder) {
			break
		}
		waiter = holder
		if s, ok := waiter.Server.(*server); ok {
			owner = s
		}
	}
	e := &event.Event{Kind: event.Deadlocked, Index: int(waiter.ID), Peer: int(waiter.Wants.HolderID), Text: waiter.Wants.Place}
	if owner != nil {
		e.Host = owner.host.id
	}
	return e
}

func stop(e *event.Event) {
	stacks := make([]byte, stacksBytesMax)
	e.Detail = string(stacks[:runtime.Stack(stacks, true)])
	emit(e)
	flush()
	syscall.Exit(1)
}
