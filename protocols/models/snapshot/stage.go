package snapshot

import "quorumlab/protocols/engine"

// stage draws the processes with the state of their incoming channels, and the global snapshot that their records add up to.
func stage(s *engine.Scene) {
	ids, last := s.OfRole("process"), latest(&s.Global)
	for i, id := range ids {
		if p, ok := engine.Find[*process](&s.Global, id); ok {
			// Three processes form a triangle, which leaves room for the messages on each channel.
			c := s.Card(id, "Process", engine.ServerIcon, i%3)
			c.Control = i == 1 && len(ids) == 3
			p.draw(c, p.local(last))
		}
		for _, earlier := range ids[:i] {
			s.Link(engine.At(earlier), engine.At(id), engine.PeerLink, "")
		}
	}
	drawTotal(s, last)
	s.Thumbnail = []engine.End{engine.AtName("snapshot")}
}

// draw fills a process's card. own is its part of the latest snapshot, or nil.
func (p *process) draw(c *engine.Card, own *localSnapshot) {
	switch {
	case own == nil:
		c.Activity(engine.Circle, "not recording")
	case own.complete():
		c.Status(engine.Square, "recorded")
	default:
		c.Activity(engine.Diamond, "recording")
	}
	c.Fact("balance now", "%", dollars(p.money))
	markers := 0
	if own != nil {
		for _, channel := range own.Channels {
			if !channel.Open {
				markers++
			}
		}
	}
	c.Meter("markers", markers, len(p.Peers())).Slots = true
}

// drawTotal adds the card with snapshot number last, or with the balances that were recorded without markers if those are more recent.
func drawTotal(s *engine.Scene, last int) {
	c, naive := s.Inset("snapshot", "Snapshot", engine.EyeIcon, 3), lastRecordedWithoutMarkers(&s.Snapshot, last)
	count := len(s.Members)
	table := c.Table(count, engine.Column{Chars: 3}, engine.Column{Name: "balance", Chars: 6}, engine.Column{Name: "in flight to it", Chars: 6})
	total, done := 0, 0
	for id, p := range engine.Each[*process](&s.Global) {
		switch own := p.local(last); {
		case naive && p.noted >= 0:
			table.Row(id.String(), dollars(p.noted), "–")
			total, done = total+p.noted, done+1
		case naive || own == nil:
			table.Row(id.String(), "–", "–")
		default:
			row := table.Row(id.String(), dollars(own.Money), dollars(own.inFlight()))
			total += own.Money + own.inFlight()
			if own.complete() {
				done++
			} else {
				row.Cells[2].Mark = engine.Doubtful
			}
		}
	}
	c.Facts().Chars = 12
	sum := c.Fact("total", "% of %", dollars(total), dollars(initialBalance*count))
	if done == count {
		if sum.Mark = engine.Committed; total != initialBalance*count {
			sum.Mark = engine.Undone
		}
	}
	switch {
	case naive:
		c.Status(engine.Dashed, "without markers")
	case last == 0:
		c.Status("", "none yet")
	case done < count:
		c.Status(engine.Diamond, "no. % in progress", last)
	default:
		c.Status(engine.Square, "no. % complete", last)
	}
}

// opsSearched is how far back lastRecordedWithoutMarkers looks.
const opsSearched = 500

// lastRecordedWithoutMarkers reports whether the latest recording came from the note command. last is the latest snapshot's number.
func lastRecordedWithoutMarkers(s *engine.Snapshot, last int) bool {
	for op := range s.Recent(opsSearched) {
		switch op.In.(type) {
		case Note:
			return true
		case Snapshot:
			return false
		}
	}
	for _, p := range engine.Each[*process](&s.Global) {
		if last == 0 && p.noted >= 0 {
			return true
		}
	}
	return false
}
