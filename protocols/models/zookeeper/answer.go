package zookeeper

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
)

// answer says how long a dead instance's znode lasted, and whether the ensemble serves clients.
func answer(a *engine.Answer) {
	p := a.Params.(Params)
	r := discovery.Registry{Entry: "znode", Store: engine.AtName("tree"), Notice: func(m engine.Moment) string {
		return engine.Sprint("%'s session has had no ping for its % timeout, so % expires it", m.Text, p.session(), m.Node)
	}}
	for id, n := range engine.Each[*server](a.Running) {
		if n.established && !a.Member(id).Paused {
			r.Serving = id
		}
	}
	for id, c := range engine.Each[*caller](a.Running) {
		if !c.connected {
			r.Detached = append(r.Detached, id)
		}
	}
	r.Answer(a)
	if a.Label == "Delisted" {
		a.Explain("The % timeout runs from when the leader last learns of a ping, and the leader checks it only every %.", p.session(), p.Tick)
	}
}
