package host

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"quorumlab/protocols/maelstrom/internal/node"
)

// defaultStepLimit is how much real time a step may take. After that, Step returns [node.ErrStalled]. A busy loop that reads the clock
// takes many short steps, which count as one.
const defaultStepLimit = 10 * time.Second

// A Module is a WASI module, with the child process that runs its guests. It implements [node.Module].
//
// A call that stalls or is canceled ends the child, and with it all guests. Reset starts another.
type Module struct {
	Variables []string // the names of this process's environment variables that its guests get

	load      frame // the first request to each child; it has the code, so the file may change or go
	stepLimit time.Duration
	child     *child // nil after it ended
	lastGuest uint64 // numbers are never reused, so a guest from before a Reset is not mistaken for a new one

	busy map[uint64]time.Duration // for each guest whose last response was opBusy, the real time of such steps in a row
}

// Load compiles a module for WASI preview 1. Its guests get args after their program name. The caller must call Close.
func Load(ctx context.Context, wasmPath string, args []string) (*Module, error) {
	code, err := os.ReadFile(wasmPath)
	if err != nil {
		return nil, fmt.Errorf("cannot load the module: %w", err)
	}
	for _, arg := range args {
		if strings.Contains(arg, "\x00") {
			return nil, fmt.Errorf("the argument %q has a zero byte", arg)
		}
	}
	variables, names := variablesFor(code, os.Environ())
	m := &Module{Variables: names, stepLimit: defaultStepLimit}
	m.load = frame{op: opLoad, parts: [3][]byte{code, packStrings(args), packStrings(variables)}}
	m.busy = map[uint64]time.Duration{}
	if err := m.Reset(ctx); err != nil {
		return nil, fmt.Errorf("cannot load %s: %w", wasmPath, err)
	}
	return m, nil
}

// Close ends the child process, and waits until it is gone.
func (m *Module) Close() {
	if m.child != nil {
		m.child.close()
		m.child = nil
	}
}

// Reset stops all guests, and empties their file system.
func (m *Module) Reset(ctx context.Context) error {
	clear(m.busy)
	if m.child != nil {
		_, err := m.call(ctx, frame{op: opReset})
		if childEnded := m.child == nil; !childEnded || ctx.Err() != nil {
			return err
		}
	}
	var err error
	if m.child, err = startChild(m.stepLimit); err != nil {
		return fmt.Errorf("starting the process for virtual time: %w", err)
	}
	if _, err = m.call(ctx, m.load); err != nil {
		m.Close()
	}
	return err
}

// Start adds a guest, which does not run until its first step.
func (m *Module) Start(ctx context.Context, seed [32]byte, epoch time.Time) (node.Guest, error) {
	m.lastGuest++
	_, err := m.call(ctx, frame{op: opStart, guest: m.lastGuest, time: epoch.UnixNano(), parts: [3][]byte{seed[:]}})
	if err != nil {
		return nil, err
	}
	return remoteGuest{m, m.lastGuest}, nil
}

func (m *Module) call(ctx context.Context, request frame) (frame, error) {
	if err := ctx.Err(); err != nil {
		return frame{}, err
	}
	if m.child == nil {
		return frame{}, errors.New("the module has stopped, and was not reset")
	}
	response, err := m.child.call(ctx, request)
	if err != nil {
		m.Close()
		return frame{}, err
	}
	if response.op == opFailed {
		return frame{}, errors.New(string(response.parts[0]))
	}
	return response, nil
}

// A remoteGuest is a guest in the module's child.
type remoteGuest struct {
	module *Module
	id     uint64
}

func (g remoteGuest) Step(ctx context.Context, now time.Duration, input []byte) (node.Output, error) {
	start := time.Now()
	r, err := g.module.call(ctx, frame{op: opStep, guest: g.id, time: int64(now), parts: [3][]byte{input}})
	if err != nil {
		return node.Output{}, err
	}
	if r.op != opBusy {
		delete(g.module.busy, g.id)
	} else if err := g.module.addBusyTime(g.id, time.Since(start)); err != nil {
		return node.Output{}, err
	}
	return node.Output{Stdout: r.parts[0], Stderr: r.parts[1], Exit: string(r.parts[2]), Wake: time.Duration(r.time)}, nil
}

// addBusyTime stalls the module once its busy guests have together reached the limit, since all nodes often spin alike.
func (m *Module) addBusyTime(guest uint64, elapsed time.Duration) error {
	m.busy[guest] += elapsed
	var total time.Duration
	for _, spent := range m.busy {
		total += spent
	}
	if total < m.stepLimit {
		return nil
	}
	m.Close()
	return node.ErrStalled
}

func (g remoteGuest) Kill(ctx context.Context) error {
	delete(g.module.busy, g.id)
	if g.module.child == nil {
		return nil // the guest ended with the child
	}
	_, err := g.module.call(ctx, frame{op: opKill, guest: g.id})
	return err
}
