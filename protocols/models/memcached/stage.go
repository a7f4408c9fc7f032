package memcached

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/serving"
)

// itemLines is the most items that a server's card lists.
// With several servers it lists fewer, so that they fit on a screen.
const itemLines, sharedItemLines = 5, 3

func stage(s *engine.Scene) {
	var cards []*engine.Card
	for _, id := range s.OfRole("server") {
		cards = append(cards, drawServer(s, id))
	}
	servers := serving.Pool(s, "Cache", cards)
	var clients []*engine.Card
	for _, id := range s.OfRole("client") {
		c, started := engine.Find[*client](&s.Global, id)
		if !started || s.Member(id).Down {
			c = &client{}
		}
		card := s.Card(id, "Client", engine.ClientIcon, 1)
		busy := c.recomputing("")
		card.Fact("recomputing", "%", busy)
		card.Fact("recomputed", "%", c.recomputes-busy)
		serving.Failures(card, "unanswered", c.errors)
		s.Link(engine.At(id), servers, engine.DataLink, "")
		clients = append(clients, card)
	}
	if len(clients) > 1 {
		serving.Pool(s, "Clients", clients)
	}
	drawDatabase(s, clients)
	s.Legend(engine.Sample(engine.Doubtful), "leased, stale or expired")
	s.Thumbnail = []engine.End{cards[0].End}
}

func drawServer(s *engine.Scene, id engine.NodeID) *engine.Card {
	n, started := engine.Find[*server](&s.Global, id)
	if !started || s.Member(id).Down {
		n = &server{items: newLRU()}
	}
	capacity := s.Params.(Params).Capacity
	card := s.Card(id, "Server", engine.CacheIcon, 2)
	card.Meter("items", n.items.size(), capacity)
	lines, alone := sharedItemLines, len(s.OfRole("server")) == 1
	if alone {
		lines = itemLines
	}
	table := card.Table(min(lines, capacity), engine.Column{Name: "last used", Chars: 12}, engine.Column{Name: "value", Chars: 9},
		engine.Column{Name: "TTL", Chars: 8})
	table.Text = "empty"
	for key := n.items.newest(); key != "" && len(table.Lines) < lines; key = n.items[key].Older {
		drawItem(table, key, n.items[key], s.Member(id).Clock)
	}
	rate, victim := "no reads", "nothing"
	if reads(n) > 0 {
		rate = serving.Percent(hits(n), reads(n))
	}
	if n.items.size() == capacity {
		victim = n.items.oldest()
	}
	card.Facts().Chars = 12
	if alone {
		card.Fact("hit rate", "%", rate)
		card.Fact("evictions", "%", n.stats.Evictions)
	}
	card.Fact("evicts next", "%", victim)
	return card
}

func drawItem(table *engine.Widget, key string, it *item, now engine.Time) {
	value, ttl := it.Value, "none"
	if it.Placeholder {
		value = engine.Sprint("lease %", it.Token)
	}
	if it.expired(now) {
		ttl = "expired"
	} else if it.Expires != 0 {
		ttl = engine.Sprint("%", (engine.Duration(it.Expires-now)+engine.Second-1)/engine.Second*engine.Second)
	}
	cells := table.Row(key, value, ttl).Cells
	if it.Placeholder || it.Stale {
		cells[1].Mark = engine.Doubtful
	}
	if it.expired(now) {
		cells[2].Mark = engine.Doubtful
	}
}
