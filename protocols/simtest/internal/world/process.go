package world

import (
	"context"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"net"
	"runtime/debug"
	"runtime/pprof"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/stacks"
)

type host struct {
	recording.Host
	index    int
	main     func(*Process)
	process  *Process // nil while it is down
	silent   bool     // its machine is down too
	starts   uint64
	disk     map[string][]byte
	durable  bool    // a process of it has saved at two different times, so it saves more than a mark of its start
	orphans  []*conn // of crashed processes; the kernel still delivers what they wrote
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
	id        string // see stacks.ProcessID
	ctx       context.Context
	cancel    context.CancelFunc
	random    engine.Rand
	disk      map[string][]byte // the host's; after the crash a private one, so that leftover goroutines see no corruption
	shown     map[string]string
	listeners map[int]*listener
	conns     []*conn // those whose peer would have to learn of a crash
	dials     throttle

	firstSave     *engine.Time
	crashedAtSave bool
	lostSave      bool // it has called Save since then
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
	h.process, h.silent, h.starts = p, false, h.starts+1
	p.id = stacks.ProcessID(h.Name, int(h.starts))
	p.ctx, p.cancel = context.WithCancel(stacks.WithProcess(p.id))
	go func() {
		pprof.SetGoroutineLabels(p.ctx)
		defer func() {
			if value := recover(); value != nil {
				p.Record(Panicked(fmt.Sprint("panic: ", value), string(debug.Stack())))
			}
		}()
		h.main(p)
	}()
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

// Record adds an event to the recording. It returns the ID of the operation that a read or write begins.
func (p *Process) Record(e recording.Event) int {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	return p.record(e)
}

func (p *Process) record(e recording.Event) int {
	if p.crashed() {
		p.checkStaleUse()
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
