package consul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/kit/lives"
)

// Timers of agents.
type (
	// check polls /health, or makes the instance renew its TTL. unanswered is the HTTP timeout or the expiry of the TTL.
	check      struct{}
	unanswered struct{}
	// antiEntropy starts a full sync with the catalog.
	antiEntropy struct{}
	// tooLong marks an instance that has been critical for DeregisterCriticalServiceAfter. reap periodically deregisters such an instance.
	tooLong struct{}
	reap    struct{}
	// again retries a lock acquisition.
	again struct {
		Lock string `arg:"true"`
	}
)

// An agent runs on a node next to a service instance. It checks the instance's health and syncs the result to the catalog.
type agent struct {
	engine.Config[Params]
	fleet.Service // the instance
	client
	gossip

	checkKind string // Params.Check, read at start-up
	health    string // the instance's response to /health
	status    string // the check's current status
	late      bool   // critical for longer than DeregisterCriticalServiceAfter
	gone      bool   // removed from the agent's local state
	synced    bool   // the catalog matches the local state, as far as the agent knows

	fullSync bool // the push in flight completes a round of anti-entropy

	lockRequests []lockRequest
	holds        []string // the locks that the instance believes it holds
}

// A lockRequest is a pending Lock command.
type lockRequest struct {
	Lock string
	Op   engine.OpID
}

func (a *agent) Step(in engine.Input, out *engine.Out) {
	if _, mine := a.gossip.step(&a.Birth, in, out); mine {
		out.Stays()
		return
	}
	if ended, mine := a.client.step(&a.Birth, in, out); mine {
		for _, e := range ended {
			a.handleReply(e.request, &e.reply, out)
		}
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		a.calls = lives.Begin(e, out)
		a.start(in, out)
	case check:
		a.check(out)
	case unanswered:
		a.recordCheck(critical, out)
		if a.checkKind == byHTTP {
			out.SetTimer(check{}, a.Params.Interval)
		}
	case antiEntropy:
		a.startFullSync(out)
	case tooLong:
		a.late = true
	case reap:
		a.reap(out)
	case Health:
		a.health = e.Answer
		out.Return(in.Op, Told{})
	case Lock:
		if a.Stops() {
			out.Note("% has shut down, so it does not request the lock.", a.ID)
			out.Return(in.Op, fleet.NoAnswer{})
			return
		}
		if slices.Contains(a.holds, e.Key) {
			out.Return(in.Op, Locked{})
			return
		}
		if a.lockRequests = append(a.lockRequests, lockRequest{e.Key, in.Op}); !slices.ContainsFunc(a.lockRequests[:len(a.lockRequests)-1], func(w lockRequest) bool { return w.Lock == e.Key }) {
			a.session(e.Key, out)
		}
	case again:
		a.watchLock(e.Lock, 0, out)
	default:
		a.serve(in, out)
	}
}

// start registers the instance again after every restart, because it is defined in the agent's configuration.
func (a *agent) start(in engine.Input, out *engine.Out) {
	if a.Params.Serf {
		a.gossip.begin(a.Birth, in, out)
	}
	a.checkKind, a.health, a.status = a.Params.Check, "200", a.Params.Status
	out.Observe(Checked{a.status})
	if a.checkKind == byTTL {
		out.SetTimer(unanswered{}, a.Params.TTL)
	}
	out.SetTimerIn(check{}, engine.Between(0, a.checkInterval()))
	if a.Params.DeregisterCriticalServiceAfter > 0 {
		out.SetTimer(reap{}, checkReapInterval)
	}
	a.startFullSync(out)
}

// checkInterval returns the time between checks.
func (a *agent) checkInterval() engine.Duration {
	if a.checkKind == byTTL {
		return a.Params.TTL / 2
	}
	return a.Params.Interval
}

// serve passes an input to the instance. A hung instance ignores calls.
func (a *agent) serve(in engine.Input, out *engine.Out) {
	if _, called := in.Event.(fleet.Request); called && a.health == hangs {
		out.Aside("% is hung and does not respond.", a.ID)
		out.Stays()
		return
	}
	if !a.Service.Step(a.ID, in, out) { // a graceful shutdown begins
		for _, lock := range a.holds {
			out.Note("% still holds lock \"%\": its session is tied to the node, which is still running.", a.ID, lock)
		}
		a.leave(out)
	}
}

// Ended returns false, because the node and its agent keep running after the instance stops.
func (a *agent) Ended() bool { return false }

// check runs an HTTP check, or has the instance renew its TTL unless it is hung.
func (a *agent) check(out *engine.Out) {
	switch {
	case a.health != hangs:
		if a.checkKind == byTTL {
			out.SetTimer(unanswered{}, a.Params.TTL)
		}
		a.recordCheck(statusOf(a.health), out)
	case a.checkKind == byHTTP:
		out.SetTimer(unanswered{}, a.Params.Timeout)
		return
	}
	out.SetTimer(check{}, a.checkInterval())
}

// recordCheck records a check's result and syncs it to the catalog if the status has changed.
func (a *agent) recordCheck(status string, out *engine.Out) {
	out.Observe(Checked{status})
	if status == a.status {
		out.Aside("%'s health check is still %.", a.ID, status)
		out.Stays()
		return
	}
	out.Note("%'s health check changes from % to %.", a.ID, a.status, status)
	if status == critical {
		out.Chapter("% turns critical", a.ID)
		out.Remember(discovery.Noticed, a.ID.String(), 0)
	}
	a.setStatus(status, out)
	a.synced = false
	a.push(out)
}

// setStatus sets the check's status and restarts or cancels the deregistration timer.
func (a *agent) setStatus(status string, out *engine.Out) {
	a.status, a.late = status, false
	if after := a.Params.DeregisterCriticalServiceAfter; status == critical && after > 0 {
		out.SetTimer(tooLong{}, max(after, deregisterMin))
	} else {
		out.CancelTimer(tooLong{})
	}
}

// reap deregisters an instance that has been critical for too long.
func (a *agent) reap(out *engine.Out) {
	out.SetTimer(reap{}, checkReapInterval)
	if a.late && !a.gone {
		out.Note("% has been critical for %, so its agent deregisters it.", a.ID, max(a.Params.DeregisterCriticalServiceAfter, deregisterMin))
		a.leave(out)
	}
}

// leave deregisters the instance and stops its checks.
func (a *agent) leave(out *engine.Out) {
	a.gone, a.synced = true, false
	out.CancelTimer(check{})
	out.CancelTimer(unanswered{})
	a.push(out)
}
