package broadcast

import (
	"cmp"

	"quorumlab/protocols/engine"
)

func (p *process) View(v *engine.View) {
	switch {
	case p.stopped:
		v.Status("stopped")
	case p.Params.Algorithm == sequencer && p.ID == p.sequencer():
		v.Status("sequencer")
	case len(p.holdBack) > 0:
		v.Status("holding")
	default:
		v.Status("running")
	}
	if v.Brief() {
		return
	}
	v.Field("broadcast", p.sent)
	v.Field("delivered", p.count)
	v.Field("held back", len(p.holdBack))
	v.Widget(p.drawLog(new(engine.Card)))
}

// tag is what the algorithm's delivery rule reads in a message.
func (p *process) tag(h *held) string {
	switch p.Params.Algorithm {
	case causal:
		return h.Deps.text(len(p.Members))
	case sequencer:
		return engine.Sprint("#%", h.position)
	}
	return engine.Sprint("% #%", h.Sender, h.Seq)
}

func stage(s *engine.Scene) {
	group := s.Group("Group")
	group.Columns = 3
	for i, node := range s.Nodes {
		if p, ok := node.(*process); ok {
			p.draw(s.Card(s.IDs[i], "Process", engine.ServerIcon, 0).NodeStatus().In(group))
		}
	}
	s.Link(group.End(), group.End(), engine.PeerLink, "")
	s.Legend(engine.Sample(engine.Committed), "delivered, colored by sender").Ink = 1
	s.Legend(engine.Sample(engine.Doubtful), "received, but held back")
}

func (p *process) draw(c *engine.Card) {
	tag := "number"
	c.Facts().Chars = 12
	c.Fact("last value", "%", cmp.Or(p.value(), "none"))
	switch p.Params.Algorithm {
	case fifo:
		c.Fact("delivered per sender", "%", p.delivered.Prefix.text(len(p.Members)))
	case causal:
		c.Fact("vector clock", "%", p.delivered.Prefix.text(len(p.Members)))
		tag = "depends on"
	case sequencer:
		c.Fact("next position", "%", p.count+1)
		tag = "position"
	}
	queue := c.Table(2, engine.Column{Name: "held back", Chars: 9}, engine.Column{Name: tag, Chars: 11})
	queue.Text = "empty"
	for i := range p.holdBack {
		h := &p.holdBack[i]
		queue.Row(h.Value, p.tag(h)).Cells[0].Mark = engine.Doubtful
	}
	p.drawLog(c)
}

// drawLog draws the latest deliveries, for the stage and the panel. They count from 1, as a sequencer's positions do.
func (p *process) drawLog(c *engine.Card) *engine.Widget {
	log, first := c.Log(1, "delivery"), p.count-len(p.log)
	log.Chars, log.Panel, log.PanelTail = 5, "delivered", len(p.log)
	log.Entries("delivered", first+1, p.count+1, func(i int) engine.Cell {
		m := p.log[i-first-1]
		return engine.Cell{Text: engine.Plain(m.Value), Epoch: m.Epoch(), Mark: engine.Committed}
	})
	return log
}
