package espresso

import "quorumlab/protocols/engine"

// A router forwards requests and responses, using the routing table from Helix.
type router struct {
	engine.Config[Params]
	view ExternalView
}

func (o *router) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		o.view = firstView(&o.Params, o.Of('n'))
		if e.Restart {
			out.Send(o.Of('h')[0], Spectate{})
		}
	case ExternalView:
		if e.Version > o.view.Version {
			o.view = e
		}
	case PutMsg:
		o.forward(e.Key, e.Write, false, e.Again, e, out)
	case GetMsg:
		o.forward(e.Key, e.Write, e.Slave, e.Again, e, out)
	case NotMaster:
		out.Note("% routed a request to the wrong node, so it refreshes its routing table from Helix.", o.ID)
		out.Send(o.Of('h')[0], Spectate{})
	case DoneMsg:
		out.Send(e.Write.Client, e)
	case ValueMsg:
		out.Send(e.Write.Client, e)
	}
}

// forward sends a request to the key's master or one of its slaves. A retry also refreshes the routing table, which may be stale.
func (o *router) forward(key string, w Write, slave, again bool, m any, out *engine.Out) {
	if again {
		out.Send(o.Of('h')[0], Spectate{})
	}
	p := o.Params.partition(key)
	place := &o.view.Places[p-1]
	to := place.Master
	if count := len(place.Slaves); slave && count > 0 {
		turn := w.N
		if o.Params.Slaves == same {
			turn = w.Client.Index()
		}
		to = place.Slaves[(turn-1)%count]
	}
	if to == 0 {
		out.Note("Partition % has no master, so % drops %'s request.", p, o.ID, w.Client)
		return
	}
	out.Send(to, m)
}

// firstView returns the initial routing table.
func firstView(p *Params, nodes []engine.NodeID) ExternalView {
	v := ExternalView{Version: 1, Places: make([]Place, p.Partitions)}
	for i := range v.Places {
		all := p.nodesOf(i+1, nodes)
		v.Places[i] = Place{all[0], all[1:]}
	}
	return v
}
