package world

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"runtime/debug"
	"slices"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
)

type host struct {
	recording.Host
	index    int
	main     func(*Process)
	process  *Process // nil while it is down
	silent   bool     // its machine is down too
	starts   uint64
	disk     map[string][]byte
	lastPort int
}

func (h *host) addr(port int) *net.TCPAddr {
	return &net.TCPAddr{IP: net.IPv4(10, 0, 0, byte(h.index+1)), Port: port}
}

// A Process is a host from one start to the next crash. Go can't end its goroutines, so after the crash they are fenced off: nothing
// that they do through the Process has an effect.
type Process struct {
	w         *World
	host      *host
	ctx       context.Context
	cancel    context.CancelFunc
	random    engine.Rand
	disk      map[string][]byte // the host's; after the crash a private one, so that leftover goroutines see no corruption
	shown     map[string]string
	listeners map[int]*listener
	conns     []*conn // those whose peer would have to learn of a crash
	dials     throttle
}

// AddHost adds a host, which starts as soon as the caller blocks.
func (w *World) AddHost(named recording.Host, main func(*Process)) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err := recording.CheckNewHost(w.names, named.Name); err != nil {
		return err
	}
	if isLoopback(named.Name) {
		return fmt.Errorf("invalid host name %s: every host uses that name for itself", named.Name)
	}
	h := &host{Host: named, index: len(w.hosts), main: main, disk: map[string][]byte{}}
	w.names, w.hosts = append(w.names, named), append(w.hosts, h)
	w.Recorder.declare(w.now(), named)
	w.schedule(w.now(), func() {
		w.Recorder.step(w.now(), recording.Step{Kind: recording.Start, Host: h.Name})
		w.boot(h)
	})
	return nil
}

func (w *World) boot(h *host) {
	p := &Process{
		w: w, host: h, disk: h.disk, shown: map[string]string{}, listeners: map[int]*listener{},
		random: engine.Stream(w.Seed, streamProcess, uint64(h.index), h.starts),
	}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	h.process, h.silent, h.starts = p, false, h.starts+1
	go func() {
		defer func() {
			if value := recover(); value != nil {
				p.Record(Panicked(fmt.Sprint("panic: ", value), string(debug.Stack())))
			}
		}()
		h.main(p)
	}()
}

func (w *World) crash(h *host, silent bool) {
	p := h.process
	h.process, h.silent, h.disk = nil, silent, maps.Clone(h.disk)
	for _, c := range slices.Clone(p.conns) {
		if !silent {
			c.enqueue(&segment{kind: reset})
		}
		c.fail(p.crashError())
	}
	w.flush()
	p.cancel()
}

func (p *Process) crashed() bool { return p.host.process != p }

// CrashMark is in the text of every error that a process gets because it has crashed.
const CrashMark = "simtest crashed"

func (p *Process) crashError() error {
	return fmt.Errorf("%w (%s %s)", net.ErrClosed, CrashMark, p.host.Name)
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
	if now := p.w.now(); t.at != now {
		*t = throttle{at: now}
	}
	if t.calls++; t.calls > burst {
		p.w.mu.Unlock()
		defer p.w.mu.Lock()
		time.Sleep(time.Minute)
	}
}

// Name returns the host's name.
func (p *Process) Name() string { return p.host.Name }

// Context returns a context that ends with the crash.
func (p *Process) Context() context.Context { return p.ctx }

var _ rand.Source = (*Process)(nil)

// Uint64 returns the process's next random number.
func (p *Process) Uint64() uint64 {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	return p.random.Uint64()
}

// Save stores a copy of value, or deletes the key if value is nil.
func (p *Process) Save(key string, value []byte) {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	if p.disk[key] = slices.Clone(value); value == nil {
		delete(p.disk, key)
	}
}

// Load returns a copy of what was saved, or nil.
func (p *Process) Load(key string) []byte {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	return slices.Clone(p.disk[key])
}

// Record adds an event to the recording. It returns the ID of the operation that a read or write begins.
func (p *Process) Record(e recording.Event) int {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	return p.record(e)
}

func (p *Process) record(e recording.Event) int {
	if p.crashed() {
		return 0
	}
	switch e.Kind {
	case recording.Read, recording.Write:
		p.w.ops++
		e.ID, e.Name, e.Text = p.w.ops, abridged(e.Name), abridged(e.Text)
	case recording.OK:
		e.Text = abridged(e.Text)
	case recording.Show:
		if old, ok := p.shown[e.Name]; ok && old == e.Text {
			return 0
		}
		p.shown[e.Name] = e.Text
	}
	p.w.Recorder.event(p.w.now(), p.host.Name, e)
	p.w.wake()
	return e.ID
}

// abridged shortens a long key or value, but keeps different ones different.
func abridged(text string) string {
	if len(text) <= 128 {
		return text
	}
	return fmt.Sprintf("%s%.16x", recording.Clip(text, 64), sha256.Sum256([]byte(text)))
}
