package eureka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
)

// stage draws the peers above the data path from the callers to the instances. Each peer has its own registry, because they may differ.
func stage(s *engine.Scene) {
	params := s.Params.(Params)
	peers, instances := s.Group("Eureka peers"), s.Group(discovery.Instances)
	peers.Note, peers.Columns, instances.Columns = "no leader, no quorum", 3, 4
	for _, n := range engine.Each[*caller](&s.Global) {
		c := discovery.Caller(s, n.ID, engine.ClientIcon, 0, n.List())
		if n.stale {
			c.Fact("last fetch", "failed").Mark = engine.Doubtful
		} else if n.server == 0 {
			c.Fact("last fetch", "pending")
		} else {
			c.Fact("last fetch", "from %", n.server)
		}
	}
	for _, n := range engine.Each[*server](&s.Global) {
		serverCard(s, n, &params).In(peers).Control = true
	}
	for id := range engine.Each[*instance](&s.Global) {
		s.Card(id, "Instance", engine.ServerIcon, 1).In(instances).NodeStatus()
	}
	s.Link(instances.End(), peers.End(), engine.ControlLink, "renew")
	s.Link(peers.End(), engine.AtName(discovery.Callers), engine.ControlLink, "fetch")
	s.Link(peers.End(), peers.End(), engine.PeerLink, "replicate")
	discovery.Calls(s, instances, nil)
	s.Legend(engine.Sample(engine.Committed), "listed")
	s.Legend(engine.Sample(engine.Doubtful), "listed, but down or its lease has expired")
	if servers := s.OfRole("server"); len(servers) > 0 {
		s.Thumbnail = []engine.End{engine.At(servers[0])}
	}
}

// serverCard shows a server's leases, and its renewals against the threshold for self-preservation.
func serverCard(s *engine.Scene, n *server, p *Params) *engine.Card {
	c := s.Card(n.ID, "Server", engine.DatabaseIcon, 1).NodeStatus()
	name := "registry"
	if expired := len(n.expired()); expired > 0 {
		name = engine.Sprint("registry, % expired", expired)
	}
	discovery.List(s, c, name, n.snapshot().Instances, func(i int) engine.Mark {
		if n.leases[i].Expired || discovery.Gone(s, n.leases[i].Instance) {
			return engine.Doubtful
		}
		return engine.Committed
	})
	expected := p.renewals(n.expected)
	m := c.Meter("renews (last min)", n.last, max(1, expected, n.last))
	m.Text = engine.Sprint("% of %", n.last, expected)
	if p.SelfPreservation {
		m.Limit = p.threshold(n.expected)
	}
	m.Label = engine.Sprint("threshold %", p.threshold(n.expected))
	if n.phase != syncing && n.preserves(p) {
		m.Mark = engine.Doubtful
	}
	return c
}
