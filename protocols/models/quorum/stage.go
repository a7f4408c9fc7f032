package quorum

import (
	"cmp"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storecard"
	"quorumlab/protocols/kit/register"
)

// stage draws the clients with their progress toward a quorum, and the replicas with their values.
func stage(s *engine.Scene) {
	p := s.Params.(Params)
	homes := s.Group("Replicas")
	homes.Note = engine.Sprint("N=%, R=%, W=%", p.N, p.R, p.W)
	copyOf := func(r *replica) Copy {
		if storecard.Wiped(&s.Snapshot, r.ID) {
			return Copy{}
		}
		return r.copy
	}
	var newest Number
	for _, r := range engine.Each[*replica](&s.Global) {
		if n := copyOf(r).Number; n.compare(newest) > 0 {
			newest = n
		}
	}
	for id, n := range engine.Each[*client](&s.Global) {
		n.draw(s, p)
		for to, r := range engine.Each[*replica](&s.Global) {
			if l := s.Link(engine.At(id), engine.At(to), engine.DataLink, ""); r.spare() && (n.open == nil || !n.open.Extended) {
				l.State = engine.IdleLink
			}
		}
	}
	for id, r := range engine.Each[*replica](&s.Global) {
		c, stored := s.Card(id, "Replica", engine.DatabaseIcon, 1).In(homes), copyOf(r)
		if r.spare() {
			c.In(s.Group("Fallback nodes"))
		}
		table := c.Table(1, engine.Column{Name: "value", Chars: 5}, engine.Column{Name: "version", Chars: 7})
		value := &table.Row(cmp.Or(stored.Value, storecard.None), versionText(stored.Number, p)).Cells[0]
		switch {
		case stored.Number == Number{} && (newest == Number{} || r.spare()):
			c.Status("", "empty")
		case stored.Number == newest:
			value.Mark, value.Epoch = engine.Committed, storecard.Settled
			c.Status(engine.Circle, "newest")
		default:
			value.Mark = engine.Doubtful
			c.Status(engine.Diamond, "stale")
		}
		if len(s.Thumbnail) < 3 {
			s.Thumbnail = append(s.Thumbnail, c.End)
		}
	}
	s.Legend(engine.Sample(engine.Committed), "newest version").Ink = storecard.Settled
	s.Legend(engine.Sample(engine.Doubtful), "stale")
}

func versionText(n Number, p Params) string {
	switch {
	case n == Number{}:
		return storecard.None
	case p.Numbers == byClock:
		return storecard.Time(engine.Time(n.Count))
	}
	return strconv.Itoa(n.Count) + " by " + n.By.String()
}

// draw adds the client's card, with a slot for each response that its quorum needs.
func (c *client) draw(s *engine.Scene, p Params) {
	card := storecard.Client(s, c.ID)
	var open engine.OpID
	if c.open != nil {
		open = c.open.Op
	}
	storecard.Request(s, card, c.ID, open, describe)
	last := storecard.Latest(s, c.ID, open)
	_, writing := last.In.(register.Put)
	have, need := 0, p.R
	if writing {
		need = p.W
	}
	if o := c.open; o != nil {
		writing, have, need = o.Writing, len(o.Responses), o.quorumSize()
	} else if last.Acknowledged() {
		have = need
	}
	name := "read quorum"
	if writing {
		name = "write quorum"
	}
	meter := card.Meter(name, have, need)
	meter.Slots = true
	if c.open == nil && have == 0 {
		meter.Text = storecard.None
	}
}

func describe(op engine.Op) (request, response string) {
	if v, ok := op.Out.(register.Value); ok {
		response = register.Text(v.Value)
	}
	if p, ok := op.In.(register.Put); ok {
		return "put " + p.Value, response
	}
	return "get", response
}
