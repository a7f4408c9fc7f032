// Package world simulates hosts and their TCP connections for real goroutines, and records what they do.
//
// It runs one task at a time, such as the arrival of a message, waits until every goroutine blocks, and then sends what they wrote.
// Time is whatever package time says, so the caller provides the fake clock.
//
// For example, a client's goroutine writes a request to a connection in two calls of Write, and then blocks in Read:
//
//  1. Write only buffers the bytes. Once all goroutines are blocked, the step ends, and both writes leave as one segment.
//  2. The link draws a latency, and the arrival becomes a task. If the link is cut, the segment is lost and retransmitted with
//     backoff, as in TCP.
//  3. At that time the task hands the bytes to the server's end of the connection. Its Read returns, and the server's goroutines
//     run until they block. That is the next step.
//
// A step's segments leave in a fixed order, whichever goroutine ran first, and each random choice comes from the seed. A crash
// can't end goroutines, so it fences them off instead: see [Process]. The [Recorder] writes each step as it happens.
package world

import (
	"cmp"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/stacks"
)

// heartbeatEvery is the simulated time after which an idle world shows that it is not stuck.
const heartbeatEvery = 100 * time.Millisecond

// The random streams of a seed. Each use has its own, so that one extra draw doesn't change the others.
const (
	streamFaults = iota + 1
	streamLink
	streamReads
	streamProcess
	streamSites
)

// FailedOutside is the message of the failure that is recorded when [Config.Failed] returns true.
const FailedOutside = "the test reported an error through testing.T"

// A Plan is what differs between the runs of one test.
type Plan struct {
	Seed   uint64
	Script Script // if it is not nil, RandomFaults applies it instead of drawing faults

	// Go can't end a crashed process's goroutines. These two keep more of them from running on, but may leave their mutexes locked.
	HaltAtSave bool // after a crash at a Save, a Save that has no effect ends its goroutine
	Freeze     bool // a crashed process's network calls block forever instead of failing
}

// Config is what a run depends on.
type Config struct {
	Plan
	Recorder *Recorder
	Notes    io.Writer                                         // for what a recording has no place for; may be nil
	Settle   func()                                            // returns when all other goroutines are blocked
	Failed   func() bool                                       // reports a failure that the world can't see
	Label    func(port int, data []byte) (name, detail string) // may be nil
}

// A World is one run.
type World struct {
	Config
	start time.Time
	kick  chan struct{} // wakes the loop

	mu       sync.Mutex // guards the rest, and all hosts, processes and connections
	names    []recording.Host
	hosts    []*host
	tasks    []task // the next one is last
	network  network
	faults   engine.Rand
	calls    int   // of RandomFaults
	saves    saves // what crashes at a Save need
	sends    sends // likewise for crashes after a send
	receiver *host // whose program is handling a message in the current step, or nil
	reached  map[string]bool
	ops      int
	finished bool // the test's function has ended
	returned bool // by returning
}

type task struct {
	at  engine.Time
	run func()
}

// New returns a world without hosts, at time 0.
func New(c Config) *World {
	w := &World{
		Config: c, start: time.Now(), kick: make(chan struct{}, 1),
		network: newNetwork(), faults: engine.Stream(c.Seed, streamFaults, 0, 0),
		saves: saves{sites: map[saveSite]int{}, stopped: map[string]bool{}}, sends: sends{sites: map[sendSite]int{}},
		reached: map[string]bool{},
	}
	w.schedule(keepaliveIdle, w.keepAlive)
	return w
}

// Run simulates until test returns or the run fails. It leaves the hosts' goroutines blocked where they are.
func (w *World) Run(test func()) {
	go w.runTest(test)
	timer := time.NewTimer(heartbeatEvery)
	defer timer.Stop()
	for !w.Recorder.hasEnded() {
		w.Settle()
		wait := w.advance()
		if wait <= 0 {
			continue
		}
		timer.Reset(wait)
		select {
		case <-w.kick:
		case <-timer.C:
			if wait == heartbeatEvery {
				w.Recorder.heartbeat(w.now())
			}
		}
	}
}

func (w *World) runTest(test func()) {
	returned := false
	defer func() {
		if value := recover(); value != nil {
			w.Fail(Panicked(fmt.Sprint("panic: ", value), string(debug.Stack())))
		}
		w.mu.Lock()
		defer w.mu.Unlock()
		w.finished, w.returned = true, returned
		w.wake()
	}()
	test()
	returned = true
}

// advance completes the last step, and runs a task if one is due. It returns how long there is nothing to do.
func (w *World) advance() time.Duration {
	if w.Failed() {
		w.Fail(Failure(recording.Fail, FailedOutside))
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.flush()
	select {
	case <-w.kick:
	default:
	}
	switch last := len(w.tasks) - 1; {
	case w.returned || w.Recorder.hasEnded():
		w.Recorder.finish(w.now())
	case w.finished:
		w.Recorder.event(w.now(), "", Abort("the function given to Run exited without returning; call t.Skip before Run"))
	case last < 0:
		return heartbeatEvery
	case w.tasks[last].at > w.now():
		return min(duration(w.tasks[last].at)-time.Since(w.start), heartbeatEvery)
	default:
		next := w.tasks[last]
		w.tasks = slices.Delete(w.tasks, last, last+1)
		next.run()
	}
	return 0
}

func (w *World) now() engine.Time { return engine.Time(time.Since(w.start) / time.Microsecond) }

func duration(t engine.Time) time.Duration { return time.Duration(t) * time.Microsecond }

func (w *World) wake() {
	select {
	case w.kick <- struct{}{}:
	default:
	}
}

// schedule runs a task under the lock, after those that were scheduled for the same time.
func (w *World) schedule(at engine.Time, run func()) {
	i, _ := slices.BinarySearchFunc(w.tasks, at, func(t task, at engine.Time) int { return cmp.Compare(at, t.at) })
	w.tasks = slices.Insert(w.tasks, i, task{at, run})
	w.wake()
}

// Fail ends the run with a failure of the test itself. If a host's step is open, that step led to it.
func (w *World) Fail(e recording.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.Recorder.event(w.now(), w.Recorder.openHost(), e)
	w.wake()
}

// Mute lets the hosts run on, but leaves all that they do from now on out of the recording, which will end at the current time.
func (w *World) Mute() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.flush()
	w.Recorder.setMuted(true)
}

// Misuse returns the event for an invalid call, with the line of the user's code that made it.
func Misuse(err error) recording.Event {
	if place := stacks.UserLine(string(debug.Stack())); place != "" {
		return Abort("%s: %v", place, err)
	}
	return Abort("%v", err)
}

// Panicked returns the event for a panic with this message and stack trace.
func Panicked(message, stack string) recording.Event {
	if place := stacks.UserLine(stack); place != "" {
		message = place + ": " + message
	}
	return Failure(recording.Panic, message+"\n"+stacks.FromPanic(stack))
}
