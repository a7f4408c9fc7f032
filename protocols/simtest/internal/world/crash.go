package world

import (
	"fmt"
	"maps"
	"net"
	"runtime"
	"slices"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stacks"
)

// crash ends a host's process, in a step that the caller has recorded.
func (w *World) crash(h *host, silent bool) {
	p := h.process
	h.process, h.silent, h.disk = nil, silent, maps.Clone(h.disk)
	if silent {
		for _, c := range slices.Concat(h.orphans, p.conns) {
			c.fail(p.crashError())
		}
		h.orphans = nil
	} else {
		p.closeSockets()
		h.orphans = append(h.orphans, p.conns...)
	}
	w.flush()
	p.cancel()
}

// closeSockets does what Linux does for a killed process. A connection with unread data, or that was never accepted, is reset. Any
// other delivers what was written, and then ends as after Close.
func (p *Process) closeSockets() {
	for _, c := range slices.Clone(p.conns) {
		switch l := p.listeners[c.local.Port]; {
		case !c.established:
			c.fail(p.crashError())
		case l != nil && slices.Contains(l.backlog, c):
			c.abort()
		case !c.closed:
			c.close()
		}
		c.changed.Broadcast()
	}
}

func (p *Process) crashed() bool { return p.host.process != p }

// CrashMark is in the text of every error that a process gets because it has crashed.
const CrashMark = "simtest crashed"

func (p *Process) crashError() error {
	return fmt.Errorf("%w (%s %s)", net.ErrClosed, CrashMark, p.host.Name)
}

// checkStaleUse aborts the run if this crashed process is used to handle its successor's message. Its saves and failures would be
// ignored, so the test would pass whatever the code does.
func (p *Process) checkStaleUse() {
	if p.w.receiver != p.host {
		return
	}
	// In a synctest bubble, only the message can have woken this goroutine. Without one, a timer may have fired in the same instant.
	if runtime.GOOS == "wasip1" && stacks.Process() != p.host.process.id {
		return
	}
	e := Misuse(fmt.Errorf("a Node from before %s's crash served a request", p.host.Name))
	e.Text = "Its saves and failures are ignored, and its memory has survived the crash. Create the server's state inside its main\n" +
		"function, and register nothing globally: use rpc.NewServer instead of rpc.Register, for example."
	p.w.Recorder.event(p.w.now(), p.host.Name, e)
	p.w.wake()
}

// A throttle counts the calls that have failed in one instant.
type throttle struct {
	at    engine.Time
	calls int
}

// slowDown keeps a crashed process's retry loop from spinning, which would stop time. The first calls fail at once, because their
// callers may hold a mutex, and sleeping with it would stop time too.
func (p *Process) slowDown(t *throttle) {
	const burst = 100
	if !p.crashed() {
		return
	}
	p.freeze()
	if now := p.w.now(); t.at != now {
		*t = throttle{at: now}
	}
	t.calls++
	if t.calls > burst {
		p.w.mu.Unlock()
		defer p.w.mu.Lock()
		time.Sleep(time.Minute)
	}
}

// Freeze blocks forever if the process has crashed and [Plan.Freeze] is set.
func (p *Process) Freeze() {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	p.freeze()
}

func (p *Process) freeze() {
	if p.w.Freeze && p.crashed() {
		p.w.mu.Unlock()
		select {}
	}
}

// Running returns the process with this stacks.ProcessID, or nil if none is running.
func (w *World) Running(id string) *Process {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, h := range w.hosts {
		if h.process != nil && h.process.id == id {
			return h.process
		}
	}
	return nil
}

// HasCrashed reports whether the process with this stacks.ProcessID has crashed.
func (w *World) HasCrashed(id string) bool { return id != "" && w.Running(id) == nil }
