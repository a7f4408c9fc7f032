package recorded

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/replog"
)

const (
	cardFieldsMax = 6 // the inspector has all of them
	cardCharsMax  = 28
	tierMax       = 4
	denseLinks    = 30 // more links than this are drawn only while they carry a message
)

// A link joins two hosts that exchanged messages. from sent the first.
type link struct{ from, to *host }

// addLinks finds the links that were used, and gives each server a tier by its distance from the clients.
func (r *replay) addLinks() {
	used := map[link]bool{}
	for i := range r.Messages {
		l := link{r.byName[r.Messages[i].From], r.byName[r.Messages[i].To]}
		if l.from != l.to && !used[l] {
			used[l], used[link{l.to, l.from}] = true, true
			r.links = append(r.links, l)
		}
	}
	var reached []*host
	for _, h := range r.hosts {
		if h.Client {
			reached = append(reached, h)
		}
	}
	for i := 0; i < len(reached); i++ {
		for _, h := range r.hosts {
			if !h.Client && h.tier == 0 && used[link{reached[i], h}] {
				h.tier, reached = min(reached[i].tier+1, tierMax), append(reached, h)
			}
		}
	}
	for _, h := range r.hosts {
		if !h.Client {
			h.tier = max(h.tier, 1)
		}
	}
}

func (r *replay) stage(s *engine.Scene) {
	for _, h := range r.hosts {
		icon := engine.ServerIcon
		if h.Client {
			icon = engine.ClientIcon
		}
		card := s.Card(h.id, h.Name, icon, h.tier).Named()
		for _, f := range h.fields[:min(len(h.fields), cardFieldsMax)] {
			value, _ := h.value(f, s.Now)
			card.Fact(f.name, "%", value)
			card.Facts().Chars = max(card.Facts().Chars, min(f.chars, cardCharsMax))
		}
	}
	for _, g := range r.groups {
		r.drawLogs(s, g)
	}
	if len(r.groups) > 0 {
		replog.Raft().Legend(s)
	}
	for _, l := range r.links {
		drawn := s.Link(engine.At(l.from.id), engine.At(l.to.id), engine.DataLink, "")
		if l.from.tier == l.to.tier {
			drawn.Kind = engine.PeerLink
		}
		if len(r.links) > denseLinks {
			drawn.State = engine.QuietLink
		}
	}
}
