package etcd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/kit/lives"
)

// Timers of an instance's lease.
type (
	keepAlive struct{} // sends the next keepalive
	// deadline fires when no keepalive has been acknowledged for a full TTL.
	deadline struct{}
)

// An instance serves calls and keeps its key alive with a lease.
type instance struct {
	engine.Config[Params]
	fleet.Service
	client
	status string // its own view of its registration
	lease  int
	ttl    engine.Duration
	until  engine.Time // when the lease expires, on its own clock
}

func key(id engine.NodeID) string { return fleet.Path + "/" + id.String() }

func (i *instance) Step(in engine.Input, out *engine.Out) {
	if i.Service.Step(i.ID, in, out) {
		return
	}
	if done, reconnected := i.client.step(&i.Birth, &i.Params, in, out); done {
		if i.status == fleet.Listed && i.dialing != 0 {
			out.Note("% loses its connection to etcd but keeps serving calls.", i.ID)
			i.status = fleet.Doubted
		}
		if reconnected {
			i.resume(out)
		}
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		i.status, i.request = fleet.Starting, lives.Begin(e, out)
		i.connect(&i.Birth, &i.Params, out)
	case LeaseGrantResponse:
		if i.answered(e.Request, out) {
			i.lease, i.ttl = e.Lease, e.TTL
			i.restartTTL(in.Now, out)
			out.Send(i.server, Put{key(i.ID), fleet.Address(i.ID), i.lease, i.startRequest(&i.Params, out)})
		}
	case PutResponse:
		if !i.answered(e.Request, out) {
			return
		}
		if e.Error != "" {
			i.expired("its lease has expired", out)
			return
		}
		i.status = fleet.Listed
	case keepAlive:
		out.Send(i.server, LeaseKeepAlive{i.lease})
		out.SetTimer(keepAlive{}, retryWait)
		out.Stays()
	case LeaseKeepAliveResponse:
		i.handleKeepAlive(in, e, out)
	case deadline:
		i.expired("it received no keepalive response within the TTL", out)
	case timeout:
		i.connect(&i.Birth, &i.Params, out)
	case fleet.Stop:
		i.leave(out)
	case LeaseRevokeResponse:
		switch {
		case !i.answered(e.Request, out):
		case i.registered():
			i.Leave(out)
		default: // the key may still belong to an earlier lease
			i.Abandon(out)
		}
	}
}

// registered reports whether the put of its key with its current lease was acknowledged.
func (i *instance) registered() bool { return i.status == fleet.Listed || i.status == fleet.Doubted }

// register requests a new lease. The put follows once it is granted.
func (i *instance) register(out *engine.Out) {
	i.lease = 0
	out.Send(i.server, LeaseGrant{i.Params.TTL, i.startRequest(&i.Params, out)})
}

// resume continues on a new connection. A request that was in flight may still be applied, which is harmless because an orphaned lease expires.
func (i *instance) resume(out *engine.Out) {
	switch {
	case i.Stops():
		i.leave(out)
	case i.lease == 0 || i.inFlight:
		i.register(out)
	default:
		out.SetTimer(keepAlive{}, 0)
	}
}

// restartTTL restarts the local lease deadline and schedules the next keepalive.
func (i *instance) restartTTL(now engine.Time, out *engine.Out) {
	i.until = now + engine.Time(i.ttl)
	out.SetTimer(keepAlive{}, i.ttl/3)
	out.SetTimer(deadline{}, i.ttl)
}

func (i *instance) handleKeepAlive(in engine.Input, e LeaseKeepAliveResponse, out *engine.Out) {
	switch {
	case e.Lease != i.lease || i.Stops():
		out.Stays()
	case e.TTL == 0:
		i.expired("its lease has expired", out)
	default:
		i.restartTTL(in.Now, out)
		if i.status == fleet.Doubted {
			out.Note("% reconnects to % and renews its lease.", i.ID, i.server)
			i.status = fleet.Listed
		}
	}
}

// expired registers again, because the key has been or will be deleted.
func (i *instance) expired(why string, out *engine.Out) {
	out.CancelTimer(keepAlive{})
	out.CancelTimer(deadline{})
	if i.Stops() {
		i.Abandon(out)
		return
	}
	out.Note("% registers again: %.", i.ID, why)
	i.status = fleet.Expired
	i.register(out)
}

// leave revokes the lease, which deletes the key.
func (i *instance) leave(out *engine.Out) {
	out.CancelTimer(keepAlive{})
	if i.lease == 0 {
		i.giveUp(out)
		i.Abandon(out)
		return
	}
	out.Send(i.server, LeaseRevoke{i.lease, i.startRequest(&i.Params, out)})
}

// View draws the instance as it sees itself.
func (i *instance) View(v *engine.View) {
	i.Service.View(v, i.status)
	v.Field("server", i.server)
	if i.lease != 0 {
		v.Field("lease", i.lease)
	}
}
