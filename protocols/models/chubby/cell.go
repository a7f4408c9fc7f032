package chubby

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/locks"
)

// A Cell is the replicated state machine. It changes only by applying entries in order.
type Cell struct {
	Locks    locks.Locks
	Sessions []Session // the latest session of each client
	File     string
}

// A Session is the cell's record of a client's session.
type Session struct {
	Client  engine.NodeID
	No      int // session number, counted per client
	Last    int // ID of the client's last call
	Live    bool
	Waited  bool // the session ended after the master waited out a full lease
	Renewed int  // ID of the last KeepAlive
}

// Entry types other than client calls.
const (
	keepAlive  Do = "KeepAlive"
	endSession Do = "End"  // ends a session
	openLock   Do = "Open" // makes a lock available after its lock-delay
)

// An entry is a command in the replicated log.
type entry struct {
	Do         Do            `arg:"true"`
	By         engine.NodeID `arg:"true" optional:"true"`
	Session    int
	N          int  // ID of the KeepAlive or call; for End, the last KeepAlive that the master had seen
	Now        bool // respond to the KeepAlive immediately
	Lock       string
	Generation int
	Value      string
	Delay      engine.Duration
	Waited     bool
}

// session returns a client's latest session, or nil.
func (c *Cell) session(of engine.NodeID) *Session {
	for i := range c.Sessions {
		if c.Sessions[i].Client == of {
			return &c.Sessions[i]
		}
	}
	return nil
}

// isLive reports whether session no is the client's latest and has not ended.
func (c *Cell) isLive(client engine.NodeID, no int) bool {
	s := c.session(client)
	return s != nil && s.No == no && s.Live
}

// keepAlive renews a session or opens a new one, which ends the client's previous session.
func (c *Cell) keepAlive(e *entry) (opened bool, freed locks.Freed) {
	s := c.session(e.By)
	if s == nil {
		c.Sessions = append(c.Sessions, Session{Client: e.By})
		s = &c.Sessions[len(c.Sessions)-1]
	}
	if e.Session > s.No {
		freed = c.Locks.End(e.By)
		*s = Session{Client: e.By, No: e.Session, Live: true}
		c.Locks.Begin(e.By)
		opened = true
	}
	if e.Session == s.No {
		s.Renewed = max(s.Renewed, e.N)
	}
	return opened, freed
}

// end ends a session and frees its locks, unless a newer KeepAlive was applied first.
func (c *Cell) end(e *entry) (ended bool, freed locks.Freed) {
	s := c.session(e.By)
	if !c.isLive(e.By, e.Session) || s.Renewed > e.N {
		return false, freed
	}
	s.Live, s.Waited = false, e.Waited
	return true, c.Locks.End(e.By)
}

// call applies a client's call at most once: a retry only gets the response again, and a superseded call is dropped. answers is false for a
// dropped call and for an Acquire that has to wait.
func (c *Cell) call(e *entry) (a Answer, answers bool, granted []locks.Grant) {
	a = Answer{Do: e.Do, Session: e.Session, N: e.N, OK: true, Lock: e.Lock, Generation: e.Generation}
	if e.Do == checkSequencer {
		a.OK = c.Locks.Valid(locks.Sequencer{Lock: e.Lock, Generation: e.Generation})
		return a, true, nil
	}
	s := c.session(e.By)
	again := e.N == s.Last
	if e.N < s.Last {
		return a, false, nil
	}
	s.Last = e.N
	var got locks.Sequencer
	switch e.Do {
	case acquire:
		got, a.OK = c.Locks.Acquire(e.Lock, e.By, e.Delay)
		a.Generation = got.Generation
		return a, a.OK, nil
	case tryAcquire:
		if a.OK = !again || c.holder(e.Lock) == e.By; a.OK { // a retry must not succeed where the first attempt may have returned Busy
			got, a.OK = c.Locks.TryAcquire(e.Lock, e.By, e.Delay)
		}
		a.Generation = got.Generation
	case release:
		if c.Locks.Valid(locks.Sequencer{Lock: e.Lock, Generation: e.Generation}) {
			granted = c.Locks.Release(e.Lock, e.By)
		}
	case getContents:
		a.Value = c.File
	case setContents:
		if !again {
			c.File = e.Value
		}
	}
	return a, true, granted
}

// holder returns a lock's holder, or 0.
func (c *Cell) holder(lock string) engine.NodeID {
	if k := c.Locks.Lock(lock); k != nil {
		return k.Holder
	}
	return 0
}

// held reports whether a client holds a lock. A zero client or an empty lock name matches any.
func (c *Cell) held(by engine.NodeID, lock string) bool {
	return slices.ContainsFunc(c.Locks.Locks, func(k locks.Lock) bool {
		return k.Holder != 0 && (by == 0 || k.Holder == by) && (lock == "" || k.Name == lock)
	})
}
