package eureka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/kit/lives"
)

// An instance serves calls and renews its lease.
type instance struct {
	engine.Config[Params]
	fleet.Service
	client
	status string // its own view of its registration
}

func (i *instance) Step(in engine.Input, out *engine.Out) {
	if i.Service.Step(i.ID, in, out) {
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		i.start(e, out)
	case heartbeat:
		out.SetTimer(heartbeat{}, i.Params.RenewalInterval)
		i.ask(&i.Birth, renew, out)
		out.Stays()
	case fleet.Stop:
		out.CancelTimer(heartbeat{})
		i.ask(&i.Birth, cancel, out)
	case Status:
		if !i.answered(e.Request, out) {
			out.Aside("% ignores a late response from %.", i.ID, in.From)
			out.Stays()
			return
		}
		i.handleStatus(in.From, e.Code, out)
	case timeout:
		if !i.failed(&i.Birth, out) {
			i.giveUp(out)
		}
	}
}

// start registers the instance, unless the run starts with it already registered.
func (i *instance) start(e engine.Start, out *engine.Out) {
	i.request = lives.Begin(e, out)
	if i.Params.Known && !e.Restart && !i.Joining {
		i.status = fleet.Listed
		out.SetTimerIn(heartbeat{}, engine.Between(0, i.Params.RenewalInterval))
		return
	}
	i.status = fleet.Starting
	out.SetTimer(heartbeat{}, i.Params.RenewalInterval)
	i.ask(&i.Birth, register, out)
}

func (i *instance) handleStatus(from engine.NodeID, code int, out *engine.Out) {
	switch {
	case i.action == cancel:
		i.Leave(out)
	case code == notFound:
		out.Note("%'s renewal gets a 404 from %, so it registers again.", i.ID, from)
		i.status = fleet.Expired
		i.ask(&i.Birth, register, out)
	case i.status == fleet.Listed:
		out.Stays()
	case i.status == fleet.Doubted:
		out.Note("% reaches % and resumes renewing its lease.", i.ID, from)
		i.status = fleet.Listed
	default:
		i.status = fleet.Listed
	}
}

// giveUp handles a request that failed on every server. The next heartbeat tries again.
func (i *instance) giveUp(out *engine.Out) {
	if i.action == cancel {
		i.Abandon(out)
		return
	}
	if i.status == fleet.Listed {
		out.Note("% cannot reach any Eureka server but keeps serving calls.", i.ID)
		i.status = fleet.Doubted
	}
}

// View draws the instance as it sees itself.
func (i *instance) View(v *engine.View) {
	i.Service.View(v, i.status)
	i.client.view(v)
}

func (c *client) view(v *engine.View) {
	if c.server != 0 {
		v.Field("server", c.server)
	} else {
		v.Field("server", "none")
	}
}
