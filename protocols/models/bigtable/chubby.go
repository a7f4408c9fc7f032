package bigtable

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
	"quorumlab/protocols/kit/locks"
)

// chubby is the lock service. It holds one locked file per tablet server process, and the root tablet's location.
type chubby struct {
	engine.Config[Params]
	Directory
	leases lease.Grantor
}

// A Directory is Chubby's durable state.
type Directory struct {
	Root  Life
	Locks locks.Locks
	Lives []Life // the latest known process of each server
}

const directoryKey = "directory"

func (c *chubby) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.start(e, out)
	case lease.Over:
		c.leases.End(e)
		c.Locks.End(e.Holder)
		out.Note("% receives no KeepAlive from % before its lease expires, so it releases that server's lock.", c.ID, e.Holder)
		out.Chapter("%'s lock expires", e.Holder)
		out.Remember(memoUnlocked, e.Holder.String(), 0)
		c.persist(out)
	case KeepAlive:
		c.keepAlive(Life{in.From, e.Life}, e, out)
	case OpenFile:
		f := File{Root: c.Root}
		if e.Servers {
			for _, l := range c.Locks.Locks {
				if l.Holder == in.From {
					f.Taken = append(f.Taken, parseLife(l.Name))
				} else {
					f.Servers = append(f.Servers, parseLife(l.Name))
				}
			}
		}
		out.Send(in.From, f)
	case Acquire:
		if last := c.last(e.File.Server); last.N < e.File.N { // so that the file can't be created again
			last.N = e.File.N
		}
		_, got := c.Locks.TryAcquire(e.File.String(), in.From, 0)
		c.persist(out)
		out.Send(in.From, Acquired{e.File, got})
	case DeleteFile:
		c.Locks.Delete(e.File.String())
		c.persist(out)
		out.Send(in.From, Deleted(e))
	case WriteFile:
		c.Root = e.Root
		c.persist(out)
		out.Send(in.From, FileWritten(e))
	}
}

func (c *chubby) persist(out *engine.Out) { out.Persist(directoryKey, c.Directory) }

// start grants a full lease to every server that may have a session. The initial processes have sessions from the start of the run.
func (c *chubby) start(e engine.Start, out *engine.Out) {
	if !e.Disk.Get(directoryKey, &c.Directory) {
		c.Root = Life{c.Of('s')[0], 1}
		c.Locks.Begin(c.Of('m')[0]) // the master's session never expires
		for _, s := range c.Of('s') {
			l := Life{s, 1}
			c.Lives = append(c.Lives, l)
			c.Locks.Begin(s)
			c.Locks.TryAcquire(l.String(), s, 0)
		}
		c.persist(out)
	}
	for _, s := range c.Locks.Sessions {
		if s.Letter() == 's' {
			c.leases.Grant(s, c.Params.terms(), out)
		}
	}
}

// keepAlive extends a process's lease if its file exists and no other node holds the lock. A new process implies that the server's previous
// one is dead.
func (c *chubby) keepAlive(l Life, e KeepAlive, out *engine.Out) {
	had := c.Locks.Lives(l.Server)
	switch last := c.last(l.Server); {
	case l.N < last.N:
		out.Send(l.Server, Gone{e.Life}) // a server that lost its disk increments its incarnation until it is unused
		return
	case l.N > last.N:
		c.Locks.End(l.Server)
		last.N, had = l.N, false
	case c.Locks.Lock(l.String()) == nil:
		out.Send(l.Server, Gone{e.Life})
		return
	}
	c.Locks.Begin(l.Server)
	if _, got := c.Locks.TryAcquire(l.String(), l.Server, 0); !got {
		c.Locks.End(l.Server)
		return
	}
	if c.leases.Grant(l.Server, c.Params.terms(), out); had {
		out.Stays()
	} else {
		out.Note("% acquires the lock on its server file % in Chubby.", l.Server, l.String())
		c.persist(out)
	}
	out.Send(l.Server, KeptAlive(e))
}

// last returns the latest known process of a server.
func (c *chubby) last(server engine.NodeID) *Life {
	for i := range c.Lives {
		if c.Lives[i].Server == server {
			return &c.Lives[i]
		}
	}
	c.Lives = append(c.Lives, Life{Server: server})
	return &c.Lives[len(c.Lives)-1]
}
