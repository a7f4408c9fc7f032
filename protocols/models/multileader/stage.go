package multileader

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/storecard"
)

// rowsShown is the height of a leader's table.
const rowsShown = 4

// stage draws one site for each leader, with its clients.
func stage(s *engine.Scene) {
	for id, n := range engine.Each[*leader](&s.Global) {
		site, tier := storecard.Site(s, id)
		var local []engine.NodeID
		for client, c := range engine.Each[*client](&s.Global) {
			if c.leader() == id {
				card := s.Card(client, "Client", engine.ClientIcon, tier).In(site)
				storecard.Request(s, card, client, c.op, describe)
				s.Link(card.End, engine.At(id), engine.DataLink, "")
				local = append(local, client)
			}
		}
		c := n.draw(s, tier, local).In(site)
		if len(s.Thumbnail) < 1 {
			s.Thumbnail = append(s.Thumbnail, c.End)
		}
	}
	storecard.Mesh(s, s.OfRole("leader"), "async merge")
	s.Legend(engine.Sample(engine.Committed), "on every leader").Ink = storecard.Settled
	s.Legend(engine.Sample(engine.Doubtful), "not yet replicated")
	s.Legend(engine.Sample(engine.Lost), "acknowledged, then lost")
}

// draw adds the leader's card: its clock, its values, and the lost writes of its local clients.
func (n *leader) draw(s *engine.Scene, tier int, local []engine.NodeID) *engine.Card {
	c := s.Card(n.ID, "Leader", engine.DatabaseIcon, tier).Activity(engine.Double, "accepts writes")
	if len(n.pending) > 0 {
		c.Activity(engine.Double, "% to replicate", say.Count(len(n.pending), "key", "keys"))
	}
	c.Facts().Chars = 18
	storecard.Clock(s, c, n.ID)
	table := c.Table(rowsShown, engine.Column{Name: "key", Chars: 7}, engine.Column{Name: "value", Chars: 11}, engine.Column{Name: "version", Chars: 14})
	table.Text = "no keys"
	if !storecard.Wiped(&s.Snapshot, n.ID) {
		for _, o := range n.objects {
			o.rows(table)
		}
	}
	for _, h := range s.Lost {
		if op := s.History.Op(h.Op); slices.Contains(local, op.Client) {
			table.Row(key(op.In), argument(op.In), "discarded").Cells[1].Mark = engine.Lost
		}
	}
	return c
}

// rows adds a row for the register or each of its siblings, for the set and for the counter, as far as they have been written.
func (o *entry) rows(table *engine.Widget) {
	row := func(value, version string) {
		cell := &table.Row(o.Key, value, version).Cells[1]
		if cell.Mark = engine.Doubtful; o.Unacked == 0 {
			cell.Mark, cell.Epoch = engine.Committed, storecard.Settled
		}
	}
	if o.Last.Write.Name.N > 0 {
		row(formatValues(o.Last.Write.Values), "at "+storecard.Time(o.Last.Stamp))
	}
	for _, w := range o.Siblings {
		if len(o.Siblings) > 1 {
			row(formatValues(w.Values), "sibling "+w.Name.String())
		} else {
			row(formatValues(w.Values), w.Name.String())
		}
	}
	if o.sets("") != "" {
		row(formatValues(o.items()), o.Seen.String())
	}
	if o.hasCounter() {
		var counts []string
		for _, p := range o.Counter.Up {
			counts = append(counts, p.At.String()+"+"+strconv.Itoa(p.N))
		}
		for _, p := range o.Counter.Down {
			counts = append(counts, p.At.String()+"−"+strconv.Itoa(p.N))
		}
		row(strconv.Itoa(o.Counter.Value()), strings.Join(counts, " "))
	}
}

// argument returns what a write does to its key, or "" for a read.
func argument(command any) string {
	switch c := command.(type) {
	case Put:
		return c.Value
	case Delete:
		return "delete"
	case Add:
		return "+" + c.Item
	case Remove:
		return "−" + c.Item
	case Increment:
		return "+" + strconv.Itoa(c.By)
	case Decrement:
		return "−" + strconv.Itoa(c.By)
	}
	return ""
}

func describe(op engine.Op) (request, response string) {
	switch arg := argument(op.In); {
	case arg != "":
		return key(op.In) + ": " + arg, ""
	case op.Out != nil:
		response = engine.TextOf(op.Out)
	}
	return "read " + key(op.In), response
}
