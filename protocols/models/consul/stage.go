package consul

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/models/swim"
)

// maxNodeLines is the most nodes that a table has room for.
const maxNodeLines = 6

// stage draws the catalog with its servers on the left, the nodes as a gossip pool in the middle, and their agents' checks and the callers
// on the right.
func stage(s *engine.Scene) {
	newest := new(server)
	for id, n := range engine.Each[*server](&s.Global) {
		if newest.ID == 0 || n.applied > newest.applied || n.applied == newest.applied && n.ready && !s.Member(id).Down {
			newest = n
		}
	}
	nodes, servers := s.Group("Gossip pool"), s.Group("Servers")
	nodes.Ring = true
	checksCard(s, newest)
	for _, n := range engine.Each[*caller](&s.Global) {
		c := discovery.Caller(s, n.ID, engine.ClientIcon, 2, n.List())
		if cell := c.Fact("queries", "%", n.server(&n.Birth)); n.failures > 0 {
			cell.Mark = engine.Doubtful
		}
	}
	for id := range engine.Each[*agent](&s.Global) {
		s.Card(id, "Node", engine.ServerIcon, 1).In(nodes).NodeStatus()
	}
	catalog := catalogCard(s, newest)
	servers.Note, servers.Columns = "Raft", 2
	for _, n := range engine.Each[*server](&s.Global) {
		c := s.Card(n.ID, "Server", engine.DatabaseIcon, 0).In(servers).NodeStatus()
		if cell := c.Fact("index", "%", n.Index); n.Index < newest.Index {
			cell.Mark = engine.Doubtful
		}
	}
	s.Link(nodes.End(), nodes.End(), engine.PeerLink, "").State = engine.QuietLink
	if s.Params.(Params).Serf {
		gossipLinks(s)
	}
	s.Link(nodes.End(), servers.End(), engine.ControlLink, "sync")
	s.Link(servers.End(), engine.AtName(discovery.Callers), engine.ControlLink, "blocking query")
	s.Link(servers.End(), servers.End(), engine.PeerLink, "")
	discovery.Calls(s, nodes, func(id engine.NodeID) bool {
		a, ok := engine.Find[*agent](&s.Global, id)
		return ok && a.health == hangs
	})
	s.Legend(engine.Sample(engine.Undone), "critical")
	s.Legend(engine.Sample(engine.Doubtful), "stale or suspect")
	s.Thumbnail = []engine.End{catalog.End}
}

// gossipLinks links every pair of nodes, or only neighbors on the ring if there are too many for that.
func gossipLinks(s *engine.Scene) {
	all, label := s.OfRole("instance"), "gossip"
	for i, a := range all {
		for k, b := range all[i+1:] {
			if len(all) <= maxNodeLines || k == 0 || k == len(all)-2 {
				s.Link(engine.At(a), engine.At(b), engine.PeerLink, label)
				label = ""
			}
		}
	}
	s.Legend(engine.Sample(engine.PeerLink), "Serf gossip between the nodes' agents")
}

// checksCard shows each agent's local state, which the catalog follows. newest is the server whose catalog is drawn.
func checksCard(s *engine.Scene, newest *server) {
	table := s.Inset("checks", "Agents' local checks", engine.EyeIcon, 2).Table(nodeLines(s), engine.Column{Name: "node", Chars: 4},
		engine.Column{Name: "/health", Chars: 7}, engine.Column{Name: "check", Chars: 8}, engine.Column{Name: "lock", Chars: 6})
	for id, a := range engine.Each[*agent](&s.Global) {
		if s.Member(id).Down {
			table.Row(id.String(), "–", "down", "–").Cells[2].Mark = engine.Undone
			continue
		}
		row := table.Row(id.String(), a.health, a.status, "–")
		health, check, lock := &row.Cells[1], &row.Cells[2], &row.Cells[3]
		health.Mark, check.Mark = checkMark(statusOf(a.health)), checkMark(a.status)
		if a.Service.Ended() {
			*health = engine.Cell{Text: "stopped", At: health.At}
		}
		if a.gone {
			*check = engine.Cell{Text: "removed", At: check.At}
		}
		if len(a.holds) > 0 {
			lock.Text, lock.Mark = engine.Plain(a.holds[0]), engine.Committed
			if k := newest.Locks.Lock(a.holds[0]); k == nil || k.Holder != id {
				lock.Mark = engine.Doubtful
			}
		}
	}
}

func nodeLines(s *engine.Scene) int { return max(1, min(len(s.OfRole("instance")), maxNodeLines)) }

func checkMark(status string) engine.Mark {
	switch status {
	case critical:
		return engine.Undone
	case warning:
		return engine.Doubtful
	}
	return engine.Unmarked
}

// catalogCard shows the checks in n's catalog, next to what gossip has told n about each node.
func catalogCard(s *engine.Scene, n *server) *engine.Card {
	c := s.Inset("catalog", "Catalog", engine.DatabaseIcon, 0).Status("", "% passing", len(n.healthy()))
	table := c.Table(nodeLines(s), engine.Column{Name: "node", Chars: 4},
		engine.Column{Name: "gossip", Chars: 7}, engine.Column{Name: "serfHealth", Chars: 9}, engine.Column{Name: "service-b", Chars: 9})
	table.Text = "no nodes"
	for _, m := range n.Machines {
		row := table.Row(m.ID.String(), "alive", orNone(m.Serf), orNone(m.Service))
		switch gossip := &row.Cells[1]; {
		case n.serf == nil:
			gossip.Text = "off"
		case n.serf.StateOf(m.ID) == swim.Suspect:
			gossip.Text, gossip.Mark = "suspect", engine.Doubtful
		case n.serf.StateOf(m.ID) == swim.Dead:
			gossip.Text, gossip.Mark = "failed", engine.Undone
		}
		row.Cells[2].Mark, row.Cells[3].Mark = checkMark(m.Serf), checkMark(m.Service)
		if m.healthy() {
			row.Cells[0].Mark = engine.Committed
		}
	}
	return c
}
