package etcd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/internal/discovery"
)

// remember records a fact about each instance whose key is attached to a lease. Only the primary lessor does.
func (n *server) remember(topic string, lease int, out *engine.Out) {
	if !out.Explains() || n.primary == 0 {
		return
	}
	for _, k := range order.Keys(n.keys) {
		if n.keys[k].Lease == lease && isInstanceKey(k) {
			out.Remember(topic, instanceOf(k).String(), int64(n.leases[lease]))
		}
	}
}

// answerOf says how long a dead instance kept its key, and whether the cluster has a leader.
func answerOf(a *engine.Answer) {
	r := discovery.Registry{Entry: "key", Store: engine.AtName("store"), Notice: func(m engine.Moment) string {
		return engine.Sprint("%'s lease has had no keepalive for its % TTL, so % revokes it", m.Text, engine.Duration(m.N), m.Node)
	}}
	if n := currentLeader(a.Running); n != nil && !a.Member(n.ID).Paused {
		r.Serving = n.ID
	}
	for id, c := range engine.Each[*caller](a.Running) {
		if !c.watching {
			r.Detached = append(r.Detached, id)
		}
	}
	r.Answer(a)
}
