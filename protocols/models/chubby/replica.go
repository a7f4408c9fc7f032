package chubby

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lease"
	"quorumlab/protocols/kit/locks"
	raftsmall "quorumlab/protocols/models/raft-small"
)

// A replica is a member of the cell. Changes are replicated through a Raft log, except in a single-replica cell, which needs none.
type replica struct {
	engine.Config[Params]
	cell Cell
	master

	raft       *raftsmall.Server // nil in a single-replica cell
	applied    int               // log entries applied
	leaderHint engine.NodeID     // the sender of the last AppendEntries
}

const (
	scope   = "raft/" // of the embedded Raft server
	cellKey = "cell"
)

// Saved is the durable state of a single-replica cell.
type Saved struct {
	Master int // the epoch, incremented at each start
	Cell   Cell
}

func (n *replica) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		n.start(e, in, out)
	case KeepAlive:
		n.keepAlive(in.From, e, out)
	case Call:
		n.onCall(in.From, e, out)
	case lease.Over:
		n.onLeaseExpiry(e, out)
	case delayed:
		if n.isMaster {
			out.Note("% makes lock % available again: its lock-delay has elapsed.", n.ID, e.Lock)
			n.propose(&entry{Do: openLock, Lock: e.Lock}, out)
		}
	case kept:
		if slices.Contains(n.held, e) { // ignore timers from an earlier epoch
			n.answerKeepAlive(e, out)
		}
	default:
		if _, leads := e.(raftsmall.AppendEntries); leads {
			n.leaderHint = in.From
		}
		out.Quietly(scope, n.raft, in)
	}
	if n.raft != nil {
		n.applyCommitted(out)
	}
}

func (n *replica) start(e engine.Start, in engine.Input, out *engine.Out) {
	if len(n.Peers()) > 0 {
		n.raft = raftsmall.NewServer(n.Birth, n.Params.raftParams())
		out.Quietly(scope, n.raft, in)
		return
	}
	saved := Saved{}
	e.Disk.Get(cellKey, &saved)
	n.cell = saved.Cell
	n.becomeMaster(saved.Master+1, out)
	n.save(out)
}

func (n *replica) save(out *engine.Out) { out.Persist(cellKey, Saved{n.epoch, n.cell}) }

// propose submits an entry, which is applied once a majority has stored it.
func (n *replica) propose(e *entry, out *engine.Out) {
	if n.raft != nil {
		out.Quietly(scope, n.raft, engine.Input{Event: raftsmall.Propose{Value: string(engine.AppendForm(nil, *e)[1:])}, From: n.ID})
		return
	}
	n.apply(e, out)
	n.save(out)
}

// applyCommitted applies newly committed entries. The Raft leader becomes master when an entry from its own term commits, because only then is
// its state up to date.
func (n *replica) applyCommitted(out *engine.Out) {
	if n.isMaster && !n.raft.Leads() {
		out.Note("% steps down as master.", n.ID)
		n.master = master{}
	}
	for committed := n.raft.Committed(); n.applied < len(committed); committed = n.raft.Committed() {
		e := &committed[n.applied]
		n.applied++
		if e.Value != "" {
			n.applyText(e.Value, out)
		}
		if !n.isMaster && n.raft.Leads() && e.Term == n.raft.Term {
			n.becomeMaster(e.Term, out)
		}
	}
}

func (n *replica) applyText(text string, out *engine.Out) {
	words, err := engine.Words(text)
	if err == nil {
		var what any
		if what, err = engine.ParseForm(entry{}, "entry", words); err == nil {
			e := what.(entry)
			n.apply(&e, out)
			return
		}
	}
	panic(say.Sprintf("chubby: the log has %q: %v", text, err))
}

// apply applies an entry to the cell. The master also notifies the affected clients.
func (n *replica) apply(e *entry, out *engine.Out) {
	switch e.Do {
	case keepAlive:
		opened, freed := n.cell.keepAlive(e)
		if n.isMaster {
			n.extend(e, opened, out)
		}
		n.free(freed, out)
	case endSession:
		ended, freed := n.cell.end(e)
		if ended && n.isMaster {
			if e.Waited { // only now has it expired: a deposed master's proposal never commits
				remember(memoExpired, e.By, "", e.Session, out)
			}
			n.dropCacher(e.By, out)
			n.ackFailover(e.By)
		}
		n.free(freed, out)
	case openLock:
		n.grant(n.cell.Locks.Open(e.Lock), out)
	default:
		n.applyCall(e, out)
	}
}

// free starts the lock-delay for the locks of a failed holder, or grants them to waiters.
func (n *replica) free(f locks.Freed, out *engine.Out) {
	if !n.isMaster {
		return
	}
	for _, k := range f.Closed {
		out.Note("% withholds lock % for a lock-delay of %, because requests from its last holder may still be in flight.", n.ID, k.Name, k.Delay)
		out.SetTimer(delayed{k.Name}, k.Delay)
	}
	n.grant(f.Granted, out)
}

// grant notifies waiters that they have acquired a lock.
func (n *replica) grant(all []locks.Grant, out *engine.Out) {
	if !n.isMaster {
		return
	}
	for _, g := range all {
		n.granted(g.To, g.Sequencer, out)
		s := n.cell.session(g.To)
		out.Send(g.To, Answer{Do: acquire, Session: s.No, N: s.Last, OK: true, Lock: g.Sequencer.Lock, Generation: g.Sequencer.Generation})
	}
}

func (n *replica) granted(to engine.NodeID, s locks.Sequencer, out *engine.Out) {
	out.Note("% grants lock % to % with generation %.", n.ID, s.Lock, to, s.Generation)
	out.Chapter("% gets the lock", to)
	remember(memoGranted, to, s.Lock, s.Generation, out)
	out.Observe(Granted{s.Lock, s.Generation, to})
}

// applyCall applies a call, and responds if this replica is the master.
func (n *replica) applyCall(e *entry, out *engine.Out) {
	if e.Do == setContents && n.isMaster {
		n.writing--
	}
	if e.Do != checkSequencer && !n.cell.isLive(e.By, e.Session) {
		if n.isMaster {
			out.Send(e.By, Expired{e.Session})
		}
		return
	}
	had := n.cell.held(e.By, e.Lock)
	a, answers, granted := n.cell.call(e)
	if n.isMaster && answers {
		switch {
		case e.Do == getContents:
			a.Keep = n.allowCaching(e.By)
		case e.Do == setContents:
			out.Note("% commits the write. The file now contains %.", n.ID, Contents{e.Value}.Text())
		case (e.Do == acquire || e.Do == tryAcquire) && a.OK && !had:
			n.granted(e.By, locks.Sequencer{Lock: a.Lock, Generation: a.Generation}, out)
		}
		out.Send(e.By, a)
	}
	n.grant(granted, out)
}
