package chubby

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/locks"
)

// A client is an application linked with the Chubby library. It runs one operation at a time.
type client struct {
	engine.Config[Params]
	session
	locks  []locks.Sequencer // the locks that it believes it holds
	file   string            // cached contents of the cell's file
	cached bool              // file is valid
	call   int               // ID of the latest call in this session
	task   task
}

// A task is the operation in progress.
type task struct {
	Op         engine.OpID // 0 when idle
	Do         Do
	Lock       string
	Value      string
	Generation int  // of the lock being released or written under
	Worked     bool // the work before the write is finished
	Sent       bool // the write has been sent
	NoCache    bool // the cache was invalidated during this read, so don't cache its result
}

// write is the only operation that goes to the file server.
const write Do = "Write"

// Client timers.
type (
	work  struct{ N int } // the work before a write is finished
	retry struct{}        // request timeout
)

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.start(e, out)
	case Acquire:
		c.begin(task{Op: in.Op, Do: acquire, Lock: lockOf(e.Lock)}, out)
	case TryAcquire:
		c.begin(task{Op: in.Op, Do: tryAcquire, Lock: lockOf(e.Lock)}, out)
	case Release:
		c.begin(task{Op: in.Op, Do: release, Lock: lockOf(e.Lock)}, out)
	case Write:
		c.begin(task{Op: in.Op, Do: write, Lock: lockOf(e.Lock), Value: e.Value}, out)
	case ReadFile:
		c.begin(task{Op: in.Op, Do: getContents}, out)
	case WriteFile:
		c.begin(task{Op: in.Op, Do: setContents, Value: e.Value}, out)
	case work:
		if e.N == c.call {
			c.task.Worked = true
			c.proceed(out)
		}
	case retry:
		c.proceed(out)
	case Answer:
		c.onAnswer(&e, out)
	case Reply:
		c.onReply(e, out)
	default:
		c.stepSession(in, out)
	}
}

func (c *client) begin(t task, out *engine.Out) {
	if c.task = t; c.ended() {
		c.open(out)
	}
	c.call++
	c.proceed(out)
}

// proceed takes the next step of the current operation. The library blocks it while the session is in jeopardy (§2.9).
func (c *client) proceed(out *engine.Out) {
	t := &c.task
	if t.Op == 0 || c.state != live && !(c.state == jeopardy && c.Params.IgnoresJeopardy) {
		return
	}
	i := slices.IndexFunc(c.locks, func(s locks.Sequencer) bool { return s.Lock == t.Lock })
	switch {
	case t.Do == getContents && c.cached:
		out.Note("% reads the file from its cache without contacting the master.", c.ID)
		c.finish(Contents{c.file}, out)
		return
	case t.Do == setContents:
		c.invalidate()
	case t.Do != release && t.Do != write || t.Generation > 0:
	case i < 0:
		out.Note("% does not hold lock %, so the operation fails.", c.ID, t.Lock)
		c.finish(NotHeld{}, out)
		return
	case t.Do == release:
		t.Generation = c.locks[i].Generation
		c.locks = slices.Delete(slices.Clone(c.locks), i, i+1)
	default:
		t.Generation = c.locks[i].Generation
		out.Note("% checks that it holds lock % and starts preparing its write.", c.ID, t.Lock)
		out.Work(work{c.call}, engine.Exactly(c.Params.Work))
	}
	switch {
	case t.Do != write:
		out.Send(c.master, Call{Do: t.Do, Session: c.no, N: c.call, Master: c.epoch, Lock: t.Lock, Generation: t.Generation, Value: t.Value})
	case t.Worked:
		out.NoteOne(!t.Sent, "% writes \"%\" to the file server with a sequencer for generation %.", c.ID, t.Value, t.Generation)
		t.Sent = true
		out.Send(c.Of('s')[0], WriteRequest{c.no, c.call, t.Lock, t.Generation, t.Value})
	default:
		return
	}
	if c.Params.Renew {
		out.SetTimer(retry{}, c.Params.Timeout)
	}
}

func (c *client) finish(result any, out *engine.Out) {
	out.CancelTimer(retry{})
	out.CancelTimer(work{c.call})
	out.Return(c.task.Op, result)
	c.task = task{}
}

// onAnswer handles the master's response to a call.
func (c *client) onAnswer(a *Answer, out *engine.Out) {
	if !c.awaits(a.Session, a.N) {
		return
	}
	switch {
	case a.Do == getContents:
		out.Note("% reads the file from the master and gets %.", c.ID, Contents{a.Value}.Text())
		if a.Keep && !c.task.NoCache && c.state == live {
			c.file, c.cached = a.Value, true
		}
	case a.Do == tryAcquire && !a.OK:
		out.Note("% fails to acquire lock % because it is not available.", c.ID, a.Lock)
	case (a.Do == acquire || a.Do == tryAcquire) && a.OK && !c.has(a.Lock):
		c.locks = append(slices.Clip(c.locks), locks.Sequencer{Lock: a.Lock, Generation: a.Generation})
	}
	c.finish(a.outcome(), out)
}

// onReply handles the file server's response.
func (c *client) onReply(r Reply, out *engine.Out) {
	switch {
	case !c.awaits(r.Session, r.N):
	case r.Stale:
		c.locks = slices.DeleteFunc(slices.Clone(c.locks), func(s locks.Sequencer) bool { return s.Lock == c.task.Lock })
		c.finish(Stale{}, out)
	default:
		c.finish(Written{}, out)
	}
}

// awaits reports whether a response belongs to the current operation.
func (c *client) awaits(session, n int) bool { return c.task.Op != 0 && session == c.no && n == c.call }

func (c *client) has(lock string) bool {
	return slices.ContainsFunc(c.locks, func(s locks.Sequencer) bool { return s.Lock == lock })
}

// believesHolder reports whether the client believes that it holds a lock.
func (c *client) believesHolder() bool { return c.state == live && len(c.locks) > 0 }

// invalidate flushes the cache, and keeps a read in flight from refilling it.
func (c *client) invalidate() { c.file, c.cached, c.task.NoCache = "", false, true }
