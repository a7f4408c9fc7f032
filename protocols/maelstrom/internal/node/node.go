// Package node is the contract between the event loop, which starts no processes, and the host that runs a user's program.
package node

import (
	"context"
	"errors"
	"time"
)

// An Output is what a node did. Its streams are raw bytes, which can end in the middle of a line.
type Output struct {
	Stdout, Stderr []byte

	// Exit is "" while the node runs. Otherwise it completes a sentence that starts with the node's name: "exited with status 2".
	Exit string

	// Wake is when a guest next wants to run without input, or trace.Never. It is not before the time of the step.
	Wake time.Duration
}

// A Module is a program that runs in virtual time. It serves one run at a time, from one goroutine.
type Module interface {
	// Reset stops all guests, and empties the file system that they share.
	Reset(ctx context.Context) error

	// Start adds a guest, which does not run until its first step. The seed determines all its random bytes, and its wall clock
	// shows epoch at time 0.
	Start(ctx context.Context, seed [32]byte, epoch time.Time) (Guest, error)
}

// ErrStalled is the error of a step that took too much real time. The module is usable again after a Reset.
var ErrStalled = errors.New("a step took too long")

// A Guest is one node in virtual time. The same seed, epoch and steps always give the same outputs.
type Guest interface {
	// Step sets the clock, adds input (a line with its newline, or nothing), and runs the guest until it can only wait. A guest that
	// has printed very much also returns, with Wake set to now. now never decreases.
	Step(ctx context.Context, now time.Duration, input []byte) (Output, error)

	// Kill frees the guest. Its files stay.
	Kill(ctx context.Context) error
}

// A Program is a command that runs in real time.
type Program interface {
	// Start starts a process. It calls report from other goroutines, one call at a time, and a call can block. The last call has an
	// Exit and follows all the output, unless the process was killed.
	Start(report func(Output)) (Process, error)
}

// A Process is one node in real time, with any processes that it starts.
type Process interface {
	// Send queues a line, with its newline, for standard input. It never blocks, and returns how many bytes are queued.
	Send(line []byte) (queued int)

	Pause() error
	Resume() error

	// Kill ends the processes, and waits until the node's own is gone. It does not wait for a call of report that is in progress.
	Kill()
}
