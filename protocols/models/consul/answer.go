package consul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/kit/fleet"
)

// applyAndRemember applies a log entry. The leader remembers the instances that stop passing.
func (n *server) applyAndRemember(text string, out *engine.Out) {
	var passed []engine.NodeID
	if out.Explains() && n.ready {
		passed = n.healthy()
	}
	n.apply(text, out)
	for _, id := range passed {
		if !slices.Contains(n.healthy(), id) {
			out.Remember(discovery.Removed, id.String(), 0)
		}
	}
}

// answer says who noticed a failed instance: its own agent, or the gossip pool.
func answer(a *engine.Answer) {
	r := discovery.Registry{Entry: "catalog entry", Store: engine.AtName("catalog"), Notice: notice, Headline: whoNoticed,
		Hung: instancesThatHang(&a.Snapshot, true)}
	for id, n := range engine.Each[*server](a.Running) {
		if n.ready && n.leads() && !a.Member(id).Paused {
			r.Serving, r.Queued = id, n.queues
		}
	}
	for id, c := range engine.Each[*caller](a.Running) {
		if c.failures > 0 {
			r.Detached = append(r.Detached, id)
		}
	}
	for _, m := range a.Past.Handled(Health{}) {
		if statusOf(m.Value.(Health).Answer) != passing {
			m.Name = discovery.Unhealthy
		}
		r.Health = append(r.Health, m)
	}
	r.Keeps = func(x discovery.Removal, _ engine.NodeID) bool {
		if !a.Member(x.Instance).Down || x.Noticed.Happened() || x.Removed.Happened() {
			return false
		}
		a.Conclude(engine.Degraded, "Unnoticed", "No server has noticed that % is down", x.Instance)
		a.Explain("The agent that checks % went down with it, so only gossip can report the failure.", x.Instance)
		a.Because(a.Past.Present(), engine.AtName("checks"), "No health check fails, so the catalog still has %'s last reported status", x.Instance)
		return true
	}
	r.Answer(a)
	if a.Label != "" && a.Verdict == engine.Good && a.Params.(Params).Serf {
		explainUnreportedChecks(a, r.Store)
	}
	lookups := cause.Service(&a.Snapshot, fleet.Patience, func(op engine.Op) bool { _, is := op.In.(fleet.Lookup); return is })
	a.Count("Failed lookups", "%", lookups.Failed).Noting("of %", lookups.Sent).When(lookups.Failed > 0, engine.Degraded)
}

// queues reports whether an operation asks for a lock that another instance holds.
func (n *server) queues(op engine.Op) bool {
	request, is := op.In.(Lock)
	k := n.Locks.Lock(request.Key)
	return is && k != nil && k.Holder != 0 && k.Holder != op.Client
}

// explainUnreportedChecks concludes anew if a caller lists an instance whose agent can't reach any server.
func explainUnreportedChecks(a *engine.Answer, catalog engine.End) {
	for _, c := range engine.Each[*caller](a.Running) {
		for _, id := range c.List() {
			if cause.Runs(&a.Snapshot, c.ID) && discovery.Alone(a, id) {
				a.Detail, a.Why = "", nil
				a.Conclude(engine.Good, "Still listed", "% stays listed, because gossip has not declared it dead", id)
				a.Explain("Other nodes can relay gossip probes around a cut link, but not an agent's health check results.")
				a.Because(a.Past.Present(), engine.At(id), "%'s agent can't reach any server", id)
				a.Because(a.Past.Present(), catalog, "The catalog still has %'s last reported status", id)
				return
			}
		}
	}
}

func byOwnAgent(noticed engine.Moment) bool { return noticed.Node == cause.Subject(noticed) }

func notice(m engine.Moment) string {
	if byOwnAgent(m) {
		return engine.Sprint("%'s local health check fails, and its agent reports that to the servers", m.Node)
	}
	return engine.Sprint("A probe of % has failed and gossip reports it as dead, so the leader % marks it critical", m.Text, m.Node)
}

func whoNoticed(r discovery.Removal) string {
	if byOwnAgent(r.Noticed) {
		return engine.Sprint("%'s own agent noticed, %", r.Instance, r.After(r.Noticed))
	}
	return engine.Sprint("The other nodes noticed by probing %, %", r.Instance, r.After(r.Noticed))
}
