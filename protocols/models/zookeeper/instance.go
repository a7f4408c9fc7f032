package zookeeper

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// instances is the parent znode of all registrations.
const instances = fleet.Path

// The xids of an instance's requests.
const (
	register = 1
	closeXid = 2
)

// An instance registers itself as an ephemeral znode.
type instance struct {
	engine.Config[Params]
	fleet.Service
	handle
	registered bool
	waits      bool // blocked by the znode of its session from before a restart
	ended      bool // its session expired, and it has no new one yet
}

func (i *instance) Step(in engine.Input, out *engine.Out) {
	if i.Service.Step(i.ID, in, out) {
		return
	}
	switch i.step(&i.Birth, &i.Params, in, out) {
	case connected:
		i.ended = false
		if i.Stops() {
			out.Send(i.server, closeSession{})
		} else if !i.registered {
			i.register(out)
		}
	case expired:
		i.registered, i.ended = false, true
	}
	switch e := in.Event.(type) {
	case fleet.Stop:
		if i.connected {
			out.Send(i.server, closeSession{})
		}
	case idle:
		if i.connected && !i.registered && !i.Stops() {
			i.register(out)
		}
	case reply:
		switch {
		case e.Xid == register && e.Exists:
			out.NoteOne(!i.waits, "% cannot register yet: its old ephemeral znode exists until its previous session expires.", i.ID)
			i.waits = true
		case e.Xid == register && !i.registered:
			i.registered = true
			out.Note("% registers by creating the ephemeral znode %/%.", i.ID, instances, fleet.Address(i.ID))
		case e.Xid == closeXid && i.registered:
			i.Leave(out)
		case e.Xid == closeXid: // an earlier session's znode may still exist
			i.Abandon(out)
		}
	}
}

func (i *instance) register(out *engine.Out) {
	out.Send(i.server, create{register, instances + "/" + fleet.Address(i.ID)})
}

// View draws an instance as it sees itself.
func (i *instance) View(v *engine.View) {
	switch {
	case i.ended:
		i.Service.View(v, fleet.Expired)
	case !i.registered:
		i.Service.View(v, fleet.Starting)
	case !i.connected:
		i.Service.View(v, fleet.Doubted)
	default:
		i.Service.View(v, fleet.Listed)
	}
	i.view(v)
}
