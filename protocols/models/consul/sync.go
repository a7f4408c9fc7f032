package consul

import (
	"slices"

	"quorumlab/protocols/engine"
)

// startFullSync starts anti-entropy by fetching this node's catalog entry with a stale read.
func (a *agent) startFullSync(out *engine.Out) {
	out.SetTimerIn(antiEntropy{}, engine.Between(a.Params.AntiEntropy, 2*a.Params.AntiEntropy))
	if !a.inFlight(nodeServices) {
		a.ask(&a.Birth, request{change: change{Do: nodeServices, Node: a.ID}, Mode: stale}, out)
	}
}

// diffCatalog compares the catalog entry with the local state, which is authoritative, and pushes any difference.
func (a *agent) diffCatalog(m machine, out *engine.Out) {
	want := a.status
	if a.gone {
		want = ""
	}
	if a.Params.CatalogWins && m.Service != "" && m.Service != want {
		a.setStatus(m.Service, out)
		want = m.Service
	}
	if a.synced = m.Service == want; a.synced {
		out.Aside("%'s anti-entropy sync finds the catalog up to date.", a.ID)
		return
	}
	if m.Service != "" {
		out.Note("Anti-entropy finds that the catalog still lists % as %. The agent's local state is authoritative, so it updates the catalog.", a.ID, m.Service)
	}
	a.fullSync = true
	a.push(out)
}

// push syncs the local state to the catalog, with at most one write in flight.
func (a *agent) push(out *engine.Out) {
	if a.synced || a.inFlight(register) || a.inFlight(deregister) {
		return
	}
	c := change{Do: register, Node: a.ID, Check: serviceCheck, Status: a.status}
	if a.gone {
		c.Do, c.Status = deregister, ""
	} else {
		out.Observe(Says{a.status})
	}
	a.ask(&a.Birth, request{change: c}, out)
}

// handleReply handles a completed request.
func (a *agent) handleReply(r request, e *reply, out *engine.Out) {
	if e.Error == eof && r.reads() {
		a.send(r, a.server(&a.Birth), out)
		return
	}
	failed := e.Error != ""
	switch r.Do {
	case nodeServices:
		if failed {
			out.Note("%'s anti-entropy sync fails: %. It will retry.", a.ID, e.Error)
			out.SetTimerIn(antiEntropy{}, engine.Between(retryFailInterval, 2*retryFailInterval))
			return
		}
		a.diffCatalog(e.Machine, out)
	case register, deregister:
		if failed && a.fullSync {
			out.SetTimerIn(antiEntropy{}, engine.Between(retryFailInterval, 2*retryFailInterval))
		}
		a.fullSync = false
		if failed { // best effort: not retried until the next change or full sync
			out.Note("% fails to sync its % status to the catalog: %.", a.ID, a.status, e.Error)
			return
		}
		if a.synced = a.gone == (r.Do == deregister) && (a.gone || r.Status == a.status); a.synced && a.gone {
			a.Leave(out)
		}
		a.push(out)
	case createSession, acquire, keyGet:
		a.continueLock(r, e, out)
	}
}

// session starts a lock acquisition by creating a session that is tied to the node's health.
func (a *agent) session(key string, out *engine.Out) {
	a.ask(&a.Birth, request{change: change{Do: createSession, Node: a.ID}, For: key}, out)
}

// continueLock follows Consul's Go client: wait until the lock is free, try to acquire it, and then monitor it.
func (a *agent) continueLock(r request, e *reply, out *engine.Out) {
	lock := r.lock()
	has := slices.Contains(a.holds, lock)
	switch {
	case has && (e.Error != "" || e.Holder != a.ID):
		if e.Error != "" {
			out.Note("% treats lock \"%\" as lost, because its blocking query failed: %.", a.ID, lock, e.Error)
		} else {
			out.Note("% learns that it has lost lock \"%\".", a.ID, lock)
		}
		a.holds = slices.DeleteFunc(a.holds, func(key string) bool { return key == lock })
	case e.Error == noSession:
		a.session(lock, out)
	case e.Error != "", r.Do != keyGet && !e.Done:
		out.SetTimer(again{lock}, lockRetryTime)
	case r.Do == keyGet && e.Holder == 0:
		a.ask(&a.Birth, request{change: change{Do: acquire, Node: a.ID, Key: lock, Delay: a.Params.LockDelay}}, out)
	default:
		if !has && r.Do == keyGet && e.Holder != a.ID {
			out.Note("% waits for lock \"%\", which % holds.", a.ID, lock, e.Holder)
		}
		if !has && (r.Do == acquire || e.Holder == a.ID) {
			a.acquired(lock, out)
		}
		a.watchLock(lock, e.Index, out)
	}
}

// watchLock reads a lock's holder, blocking until it has changed since index.
func (a *agent) watchLock(key string, index int, out *engine.Out) {
	a.ask(&a.Birth, request{change: change{Do: keyGet, Key: key}, Mode: consistent, Index: index, Wait: a.Params.Wait}, out)
}

// acquired completes the Lock commands that were waiting for a lock.
func (a *agent) acquired(key string, out *engine.Out) {
	out.Note("% acquires lock \"%\".", a.ID, key)
	out.Chapter("% gets the lock", a.ID)
	a.holds = append(a.holds, key)
	a.lockRequests = slices.DeleteFunc(a.lockRequests, func(w lockRequest) bool {
		if w.Lock == key {
			out.Return(w.Op, Locked{})
		}
		return w.Lock == key
	})
}
