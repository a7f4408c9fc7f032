package cluster

import (
	"errors"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/node"
)

// A phase says how far a node's process has come, which decides what it is given.
type phase uint8

const (
	down      phase = iota // it has no process
	started                // it gets only init
	settingUp              // it has got init
	ready                  // it has answered init and the workload's setup
)

// A machine is one node, through all its processes.
type machine struct {
	name        string
	phase       phase
	paused      bool // only while it is ready
	incarnation int  // from 1
	held        []*packet
	lastStep    int // the latest in which its code ran

	// Unless it is down, it has one of these.
	guest   node.Guest
	process node.Process

	wake     time.Duration // the earliest wake-up that is scheduled for its guest, or trace.Never
	deferred []node.Output // what its process printed just before a pause
	unread   int           // bytes that were queued for its process at its last message

	stdout, stderr []byte // unfinished lines
	tail           tail
}

// start starts a machine's next process, in the latest step.
func (w *world) start(m *machine) {
	*m = machine{name: m.name, phase: started, incarnation: m.incarnation + 1, lastStep: len(w.run.Steps) - 1, wake: trace.Never}
	var err error
	if w.run.Virtual {
		var seed [32]byte
		for i := range seed {
			seed[i] = byte(w.births.Uint32())
		}
		m.guest, err = w.Module.Start(w.ctx, seed, w.epoch)
	} else {
		m.process, err = w.Program.Start(w.reporter(m))
	}
	if err != nil {
		w.abort(err)
		return
	}
	w.drive(m, nil)
}

// reporter returns the function through which a machine's current process reaches the loop.
func (w *world) reporter(m *machine) func(node.Output) {
	incarnation := m.incarnation
	return func(out node.Output) {
		handle := func() {
			switch {
			case m.incarnation != incarnation || m.phase == down:
			case m.paused:
				m.deferred = append(m.deferred, out)
			default:
				w.consume(m, out)
			}
		}
		select {
		case w.outside <- handle:
		case <-w.ctx.Done():
		}
	}
}

// offer delivers a packet, or holds it until the node can take it.
func (w *world) offer(m *machine, p *packet) {
	fromAdmin := p.src == w.admin.name
	// A node that restarts finds the others at work. It gets their requests only after its setup, as it did the first time.
	tooEarly := m.phase == started || m.phase == settingUp && m.incarnation > 1 && p.inReplyTo == ""
	switch {
	case m.phase == down:
		w.land(p, trace.NodeDown, trace.Step{Kind: recording.Refuse, Host: m.name})
	case m.paused || tooEarly && !fromAdmin:
		m.held = append(m.held, p)
	case m.phase == started:
		m.phase = settingUp
		w.deliver(m, p)
		w.release(m)
	default:
		w.deliver(m, p)
	}
}

// release offers the held packets again.
func (w *world) release(m *machine) {
	held := m.held
	m.held = nil
	for _, p := range held {
		if !w.done {
			w.offer(m, p)
		}
	}
}

func (w *world) deliver(m *machine, p *packet) {
	m.lastStep = w.receive(p)
	if m.process != nil {
		w.setUnread(m, m.process.Send(p.line()))
		return
	}
	w.drive(m, p.line())
}

// unreadMax is how much input all processes together may leave unread.
const unreadMax = 256 << 20

func (w *world) setUnread(m *machine, bytes int) {
	w.unread += bytes - m.unread
	m.unread = bytes
	if w.unread > unreadMax {
		w.stop(w.tooMuchUnread())
	}
}

// drive runs a guest until it can only wait. It does nothing in real time.
func (w *world) drive(m *machine, input []byte) {
	if m.guest == nil {
		return
	}
	out, err := m.guest.Step(w.ctx, w.now, input)
	if errors.Is(err, node.ErrStalled) {
		w.stop(w.stalled(m, input != nil))
		return
	}
	if err != nil {
		w.abort(err)
		return
	}
	w.consume(m, out)
	w.setAlarm(m, out.Wake)
}

// setAlarm wakes a guest no later than it asks. An alarm that turns out to be early does no harm.
func (w *world) setAlarm(m *machine, wake time.Duration) {
	if wake >= m.wake {
		return
	}
	m.wake = wake
	incarnation := m.incarnation
	w.at(wake, func() {
		if m.incarnation != incarnation || m.wake != wake {
			return
		}
		m.wake = trace.Never
		if !m.paused {
			w.drive(m, nil)
		}
	})
}

func (w *world) kill(m *machine) {
	w.inject(recording.Fault{Verb: "crash", Groups: [][]string{{m.name}}})
	if m.process != nil {
		m.process.Kill()
	} else if err := m.guest.Kill(w.ctx); err != nil {
		w.abort(err)
	}
	w.setUnread(m, 0)
	m.phase, m.guest, m.process = down, nil, nil
}

func (w *world) restart(m *machine) {
	w.step(trace.Step{Kind: recording.Inject, Host: m.name, Fault: &recording.Fault{Verb: "restart", Groups: [][]string{{m.name}}}})
	w.start(m)
	w.setUp(m, func() {})
}

func (w *world) pause(m *machine) {
	w.inject(recording.Fault{Verb: "pause", Groups: [][]string{{m.name}}})
	m.paused = true
	if m.process == nil {
		return
	}
	if err := m.process.Pause(); err != nil {
		w.abort(err)
	}
}

func (w *world) resume(m *machine) {
	w.inject(recording.Fault{Verb: "resume", Groups: [][]string{{m.name}}})
	m.paused = false
	if m.process != nil {
		if err := m.process.Resume(); err != nil {
			w.abort(err)
		}
	}
	for _, out := range m.deferred {
		w.consume(m, out)
	}
	m.deferred = nil
	w.drive(m, nil)
	w.release(m)
}

func (w *world) killProcesses() {
	for _, m := range w.machines {
		if m.process != nil {
			m.process.Kill()
		}
	}
}
