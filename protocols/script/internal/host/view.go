package host

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/program"
	"quorumlab/protocols/script/internal/value"
)

// What is shown of a node's fields.
const (
	factsMax     = 7    // fields on a card
	factChars    = 18   // characters of a value on a card
	inspectorMax = 2000 // bytes of a value in the inspector
	entryChars   = 5    // characters of a log entry
)

// View implements [engine.Viewer]. It runs none of the program.
func (n *node) View(v *engine.View) {
	status := statusOf(n.state, n.Protocol)
	if name, _ := status.Text(); declares(n.Protocol, name) {
		v.Status(name)
	} else if v.Status(n.class.RoleName()); status != "" {
		v.Tally("%", status.Str(factChars))
	}
	if term, ok := n.state.get("term").Int(); ok {
		v.Epoch(term)
	}
	if v.Brief() {
		return
	}
	for _, f := range n.state.fields {
		v.Field(f.name, n.state.get(f.name).Repr(inspectorMax))
	}
}

// statusOf returns self.status. A member of an enum stands for its value, if that is a declared status, or else for its name in lower
// case.
func statusOf(s state, p *engine.Protocol) value.Value {
	status := s.shown("status")
	name, v, ok := status.Member()
	if !ok {
		return status
	}
	if text, _ := v.Text(); declares(p, text) {
		return v
	}
	return value.Of(strings.ToLower(name))
}

func declares(p *engine.Protocol, status string) bool {
	return slices.ContainsFunc(p.Statuses, func(s engine.Status) bool { return s.Name == status })
}

// Stage implements [program.Runtime]. It draws a column of cards for each class, clients first.
func (r *runtime) Stage(s *engine.Scene) {
	roles := slices.Clone(r.Roles)
	slices.SortStableFunc(roles, func(a, b *program.Class) int { return a.Side() - b.Side() })
	var previous engine.End
	for tier, c := range roles {
		ids := s.OfRole(c.RoleName())
		if len(ids) == 0 {
			continue
		}
		end, group := engine.At(ids[0]), (*engine.Group)(nil)
		if len(ids) > 1 {
			group = s.Group(c.Name + " nodes")
			end = group.End()
		}
		if len(ids) > 2 {
			group.Columns = max(1, min(len(ids), 4-len(roles)))
		}
		for _, id := range ids {
			card := s.Card(id, c.Name, []engine.Icon{engine.ClientIcon, engine.ServerIcon}[c.Side()], tier)
			if card.Title = c.Name; group != nil { // the ID is drawn beside it
				card.In(group)
			}
			r.drawFields(card, c, shownState(s, id))
		}
		if previous != "" {
			s.Link(previous, end, engine.PeerLink, "")
		}
		previous = end
	}
	if slices.ContainsFunc(roles, func(c *program.Class) bool { return len(c.Durable) > 0 }) {
		s.Legend(engine.Sample(engine.Committed), "durable field")
	}
}

// shownState returns what a card shows: the fields after a node's last step, even if they are not yet on disk, so that they match the
// lines that ran. Of a crashed node it is the durable fields.
func shownState(s *engine.Scene, id engine.NodeID) (shown state) {
	if n, ok := engine.Find[*node](s.Running, id); ok {
		return n.state
	}
	if n, ok := engine.Find[*node](&s.Global, id); ok {
		for _, f := range n.state.fields {
			if slices.Contains(n.class.Durable, f.name) {
				shown.fields = append(shown.fields, field{name: f.name, data: n.state.get(f.name)})
			}
		}
	}
	return shown
}

// drawFields fills a card. Which widgets it has depends only on the class, so that it keeps its size during a run.
func (r *runtime) drawFields(card *engine.Card, c *program.Class, s state) {
	facts, chars := 0, factChars
	if c.Count == 1 { // a single card has the room
		chars = 2 * factChars
	}
	for _, name := range c.Fields {
		switch data := s.get(name); {
		case name == "status":
			if card.NodeStatus(); data != "" {
				card.Activity(card.StatusShape, "%", engine.Plain(statusOf(s, r.Protocol).Str(factChars)))
			}
		case name != "log" && facts < factsMax:
			facts++
			card.Facts().Chars = chars
			cell := card.Fact(name, "–")
			if data != "" {
				cell.Text = engine.Plain(data.Repr(chars - 1))
			}
			if slices.Contains(c.Durable, name) {
				cell.Mark = engine.Committed
			}
		}
	}
	if slices.Contains(c.Fields, "log") {
		entries := entriesOf(s.shown("log"))
		log := card.Log(1, "index")
		log.Chars = entryChars
		log.Entries("log", 0, len(entries), func(i int) engine.Cell {
			cell := entryCell(entries[i])
			if slices.Contains(c.Durable, "log") {
				cell.Mark = engine.Committed
			}
			return cell
		})
	}
}

// entriesOf returns the entries of self.log. If that is a helper object, they are in its first list.
func entriesOf(log value.Value) []value.Value {
	items := log.Items()
	if log.Like() != value.Object {
		return items
	}
	if i := slices.IndexFunc(items, func(v value.Value) bool { return v.Like() == value.List }); i >= 0 {
		return items[i].Items()
	}
	return nil
}

// entryCell draws an entry of self.log. Its term is the field of that name, or else the integer that a sequence starts with. The first
// other part, apart from an index, is its text.
func entryCell(entry value.Value) engine.Cell {
	var term int64
	parts, fields := entry.Items(), entry.Fields()
	at := slices.Index(fields, "term")
	if like := entry.Like(); at < 0 && (like == value.Tuple || like == value.List) {
		at = 0
	}
	if at >= 0 && len(parts) > 1 {
		if n, ok := parts[at].Int(); ok {
			term = n
			for i := len(parts) - 1; i >= 0; i-- {
				if i != at && (fields == nil || fields[i] != "index") {
					entry = parts[i]
				}
			}
		}
	}
	if entry.Tag() == value.None {
		return engine.Cell{Text: "–", Epoch: term}
	}
	return engine.Cell{Text: engine.Plain(entry.Str(entryChars - 1)), Epoch: term}
}
