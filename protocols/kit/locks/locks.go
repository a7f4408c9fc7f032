package locks

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
)

// A Sequencer is a fencing token: it identifies one acquisition of a lock by the lock's name and generation.
type Sequencer struct {
	Lock       string
	Generation int
}

// A Lock is an exclusive lock. Holder is 0 while it is not held.
type Lock struct {
	Name       string
	Generation int // incremented on every acquisition
	Holder     engine.NodeID
	Delay      engine.Duration // the lock-delay that applies if the holder fails
	Closed     bool            // the lock-delay is in effect
	Waiting    []Request
}

// A Request is a queued attempt to acquire a lock.
type Request struct {
	By    engine.NodeID
	Delay engine.Duration
}

// A Grant reports that a waiting client has acquired a lock.
type Grant struct {
	To        engine.NodeID
	Sequencer Sequencer
}

// Freed describes what happened to the locks of a session that ended.
type Freed struct {
	Granted []Grant // locks passed to a waiting client
	Closed  []Lock  // locks that are unavailable until their lock-delay expires
}

// Locks is the state of a lock service. The zero value has no sessions and no locks.
type Locks struct {
	Sessions []engine.NodeID // sorted
	Locks    []Lock          // sorted by name
}

// Begin opens a session for a client, unless it already has one.
func (l *Locks) Begin(by engine.NodeID) {
	if at, has := slices.BinarySearch(l.Sessions, by); !has {
		l.Sessions = slices.Insert(l.Sessions, at, by)
	}
}

// Lives reports whether a client has a session.
func (l *Locks) Lives(id engine.NodeID) bool {
	_, has := slices.BinarySearch(l.Sessions, id)
	return has
}

// End ends the session of a client that has failed or is presumed to have failed, and releases its locks.
func (l *Locks) End(by engine.NodeID) (f Freed) {
	if at, has := slices.BinarySearch(l.Sessions, by); has {
		l.Sessions = slices.Delete(l.Sessions, at, at+1)
	}
	for i := range l.Locks {
		k := &l.Locks[i]
		k.Waiting = slices.DeleteFunc(k.Waiting, func(r Request) bool { return r.By == by })
		switch {
		case k.Holder != by:
		case k.Delay > 0:
			k.Holder, k.Closed = 0, true
			f.Closed = append(f.Closed, Lock{Name: k.Name, Generation: k.Generation, Delay: k.Delay})
		default:
			k.Holder = 0
			f.Granted = append(f.Granted, k.grantNext()...)
		}
	}
	return f
}

// TryAcquire acquires a lock, creating it if necessary. It fails if another client holds the lock, a lock-delay is in effect, or the caller has no
// session. The current holder gets the same sequencer again.
func (l *Locks) TryAcquire(name string, by engine.NodeID, delay engine.Duration) (Sequencer, bool) {
	if !l.Lives(by) {
		return Sequencer{}, false
	}
	k := l.findOrCreate(name)
	if k.Holder == 0 && !k.Closed {
		k.take(Request{by, delay})
	}
	if k.Holder != by {
		return Sequencer{}, false
	}
	return Sequencer{name, k.Generation}, true
}

// Acquire is like TryAcquire, but queues the request if the lock is unavailable. A later call returns the Grant.
func (l *Locks) Acquire(name string, by engine.NodeID, delay engine.Duration) (Sequencer, bool) {
	s, got := l.TryAcquire(name, by, delay)
	if k := l.findOrCreate(name); !got && l.Lives(by) && !slices.ContainsFunc(k.Waiting, func(r Request) bool { return r.By == by }) {
		k.Waiting = append(k.Waiting, Request{by, delay})
	}
	return s, got
}

// Release releases a lock and grants it to the next waiter. No lock-delay applies, because the holder has no requests in flight.
func (l *Locks) Release(name string, by engine.NodeID) []Grant {
	k := l.Lock(name)
	if k == nil || k.Holder != by {
		return nil
	}
	k.Holder = 0
	return k.grantNext()
}

// Open ends a lock's lock-delay and grants it to the next waiter.
func (l *Locks) Open(name string) []Grant {
	k := l.Lock(name)
	if k == nil || !k.Closed {
		return nil
	}
	k.Closed = false
	return k.grantNext()
}

// Delete removes a lock, which invalidates its sequencers. A new lock with the same name restarts from generation 0.
func (l *Locks) Delete(name string) {
	l.Locks = slices.DeleteFunc(l.Locks, func(k Lock) bool { return k.Name == name })
}

// Valid reports whether the client that obtained the sequencer still holds the lock.
func (l *Locks) Valid(s Sequencer) bool {
	k := l.Lock(s.Lock)
	return k != nil && k.Holder != 0 && k.Generation == s.Generation
}

// Lock returns the lock with the given name, or nil.
func (l *Locks) Lock(name string) *Lock {
	if at, has := l.find(name); has {
		return &l.Locks[at]
	}
	return nil
}

func (l *Locks) find(name string) (int, bool) {
	return slices.BinarySearchFunc(l.Locks, name, func(k Lock, name string) int { return cmp.Compare(k.Name, name) })
}

func (l *Locks) findOrCreate(name string) *Lock {
	at, has := l.find(name)
	if !has {
		l.Locks = slices.Insert(l.Locks, at, Lock{Name: name})
	}
	return &l.Locks[at]
}

func (k *Lock) take(r Request) {
	k.Holder, k.Delay = r.By, r.Delay
	k.Generation++
}

// grantNext grants a free lock to the client that has waited longest.
func (k *Lock) grantNext() []Grant {
	if len(k.Waiting) == 0 {
		return nil
	}
	k.take(k.Waiting[0])
	k.Waiting = slices.Delete(k.Waiting, 0, 1)
	return []Grant{{k.Holder, Sequencer{k.Name, k.Generation}}}
}
