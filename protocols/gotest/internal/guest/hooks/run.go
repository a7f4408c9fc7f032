// Package hooks has the functions that an instrumented checkout calls. They report what happens as events, and add the delays of a
// real machine. Their callers may be as old as Go 1.15, so none is generic.
package hooks

import (
	"cmp"
	"os"
	"strconv"
	"syscall"
	"time"

	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/gotest/internal/guest/kernel"
)

const (
	bufferBytes = 64 << 10

	// Past these, what the servers print is dropped, and then what the test prints.
	serverOutputMax = 64 << 20
	outputMax       = 2 * serverOutputMax

	memoryMax = 4 << 30
)

var (
	printed int // bytes
	exiting bool
)

func init() {
	seconds, err := strconv.ParseUint(os.Getenv(kernel.CPULimitVariable), 10, 64)
	if err != nil {
		return // this is not a test binary
	}
	// Either call fails only if the limit is lower already. The runtime answers the first limit with stack traces.
	_ = syscall.Setrlimit(syscall.RLIMIT_CPU, &syscall.Rlimit{Cur: seconds, Max: seconds + 5})
	_ = syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: memoryMax, Max: memoryMax})

	seed, _ := strconv.ParseUint(os.Getenv(kernel.SeedVariable), 10, 64)
	stalls = seed%2 == 0
	kernel.Events = make([]byte, 0, 2*bufferBytes)
	kernel.Print, kernel.Fail, kernel.Exit, kernel.Die = output, fail, exit, die
	go watch(os.Getppid())
}

func now() time.Duration { return time.Duration(kernel.Elapsed()) }

func emit(e *event.Event) {
	e.At = now()
	if kernel.Events = e.Append(kernel.Events); len(kernel.Events) >= bufferBytes {
		flush()
	}
}

func flush() {
	for rest := kernel.Events; len(rest) > 0; {
		n, err := syscall.Write(kernel.EventsFD, rest)
		if err != nil {
			println("cannot save the run's events:", err.Error())
			syscall.Exit(2)
		}
		rest = rest[n:]
	}
	kernel.Events = kernel.Events[:0]
}

func output(text []byte) {
	host := running().id()
	if printed < serverOutputMax || host == event.Test && printed < outputMax {
		printed += len(text)
		emit(&event.Event{Kind: event.Printed, Host: host, Text: string(text)})
	}
}

func fail() { emit(&event.Event{Kind: event.Failed}) }

func exit(status int) {
	host := running().id()
	if process := kernel.Running.Process; process != nil && host == event.Gone { // the test is about to kill it anyway
		process.Kill()
		select {}
	}
	if !exiting {
		exiting = true
		emit(&event.Event{Kind: event.Exited, Host: host, OK: status == 0})
		awaitSuspects()
	}
	flush()
}

func die() {
	s, _ := kernel.Running.Panicked.(*server)
	e := event.Event{Kind: event.Died, At: now(), Host: cmp.Or(s, running()).id()}
	kernel.Events = e.Append(kernel.Events) // emit has left room
}
