package chain

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storecard"
)

// updatesShown is how many of its latest updates a server's card lists.
const updatesShown = 3

// stage draws the chain from left to right, with the master above it.
func stage(s *engine.Scene) {
	servers, ids := s.Group("Chain"), s.OfRole("server")
	servers.Columns = min(len(ids), 4)
	var members []engine.NodeID
	for id, m := range engine.Each[*master](&s.Global) {
		for _, l := range m.chain {
			members = append(members, l.ID)
		}
		c := s.Card(id, "Master", engine.ControllerIcon, 1)
		c.Control, c.Facts().Chars = true, 3*len(ids)
		c.Fact("chain", "%", string(engine.AppendIDs(nil, members, ' ')))
		s.Link(c.End, servers.End(), engine.ControlLink, "health checks")
	}
	link := func(from, to engine.NodeID, label string) {
		if s.Member(from).ID != 0 && s.Member(to).ID != 0 {
			s.Link(engine.At(from), engine.At(to), engine.DataLink, label)
		}
	}
	for id, n := range engine.Each[*client](&s.Global) {
		c := storecard.Client(s, id)
		storecard.Request(s, c, id, n.op, describe)
		switch storecard.Latest(s, id, n.op).In.(type) {
		case Update:
			link(id, n.head, "updates")
		case Query:
			link(id, n.tail, "queries")
		}
		s.Link(c.End, servers.End(), engine.DataLink, "").State = engine.QuietLink
		for _, m := range s.OfRole("master") {
			s.Link(engine.At(m), c.End, engine.ControlLink, "").State = engine.QuietLink
		}
	}
	for id, n := range engine.Each[*server](&s.Global) {
		c := s.Card(id, "Server", engine.DatabaseIcon, 1).In(servers).NodeStatus()
		if c.Excluded = !n.joining && !slices.Contains(members, id); c.Excluded {
			c.Status(engine.Dashed, "removed")
		} else {
			link(id, n.next, "")
		}
		table := c.Table(updatesShown, engine.Column{Name: "no.", Chars: 3}, engine.Column{Name: "update", Chars: 7})
		table.Text = "no updates"
		for i := max(0, len(n.hist)-updatesShown); i < len(n.hist); i++ {
			cell := &table.Row(strconv.Itoa(i+1), n.hist[i].text()).Cells[1]
			if cell.Mark = engine.Doubtful; i < n.committed {
				cell.Mark, cell.Epoch = engine.Committed, storecard.Settled
			}
		}
	}
	s.Link(servers.End(), servers.End(), engine.PeerLink, "").State = engine.QuietLink
	s.Legend(engine.Sample(engine.Committed), "committed at the tail").Ink = storecard.Settled
	s.Legend(engine.Sample(engine.Doubtful), "forwarded, not yet acknowledged")
}

func describe(op engine.Op) (request, response string) {
	if v, ok := op.Out.(Value); ok {
		response = textOf(v.Value)
	}
	if u, ok := op.In.(Update); ok {
		return "update " + u.Key + "=" + u.Value, response
	}
	return "query " + op.In.(Query).Key, response
}
