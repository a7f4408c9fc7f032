package security

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/sealed"
)

// The number of lines in the tables of the stage.
const (
	packetLines  = 6
	paymentLines = 3
	fileLines    = 3
)

// stage draws the attacker between the users and the services, because it carries every packet.
func stage(s *engine.Scene) {
	p := s.Params.(Params)
	var attacker engine.End
	for id, x := range engine.Each[*network](&s.Global) {
		attacker = engine.At(id)
		x.draw(s.Card(id, "Attacker", engine.ThreatIcon, 1))
	}
	channel := map[string]string{plain: "plaintext", tls: "TLS", mtls: "mTLS"}[p.Channel]
	for id, u := range engine.Each[*user](&s.Global) {
		u.draw(s.Card(id, "User", engine.ClientIcon, 0))
		s.Link(engine.At(id), attacker, engine.DataLink, channel)
	}
	for id, n := range engine.Each[*issuer](&s.Global) {
		n.drawStatus(s.Card(id, "Token issuer", engine.LockIcon, 0))
		if l := s.Link(engine.At(id), attacker, engine.ControlLink, ""); p.Token == noToken {
			l.State = engine.IdleLink
		}
	}
	service := func(n *endpoint, title string, icon engine.Icon) *engine.Card {
		s.Link(attacker, engine.At(n.ID), engine.DataLink, "")
		return n.drawStatus(s.Card(n.ID, title, icon, 2))
	}
	for _, n := range engine.Each[*gateway](&s.Global) {
		service(&n.endpoint, "Gateway", engine.ProxyIcon)
	}
	for _, n := range engine.Each[*payments](&s.Global) {
		n.draw(service(&n.endpoint, "Payments", engine.DatabaseIcon), s.History)
	}
	for _, n := range engine.Each[*files](&s.Global) {
		n.draw(service(&n.endpoint, "Files", engine.DatabaseIcon))
	}
	s.Legend(engine.Sample(engine.Doubtful), "readable by the attacker")
	s.Legend(engine.Sample(engine.Undone), "not authorized")
	s.Thumbnail = []engine.End{attacker}
}

func (c *endpoint) drawStatus(card *engine.Card) *engine.Card {
	if c.refused > 0 {
		return card.Status(engine.Square, "rejected %", say.Count(c.refused, "request", "requests"))
	}
	return card.Status("", "no rejections")
}

func (u *user) draw(c *engine.Card) {
	c.Facts().Chars = 9
	switch token := c.Fact("token", noToken); {
	case u.token.Claims.Certificate != 0:
		token.Text = bound
	case u.token != Token{}:
		token.Text = bearer
	}
	c.Fact("signature", yesOrNo(u.Params.Signed))
	c.Fact("nonce", yesOrNo(u.Params.Nonce))
}

func yesOrNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

func (x *network) draw(c *engine.Card) {
	c.Activity("", "carries every packet")
	table := c.Table(packetLines, engine.Column{Name: "packet", Chars: 4}, engine.Column{Name: "route", Chars: 7}, engine.Column{Name: "content", Chars: 18})
	table.Text = "no packets yet"
	for i := len(x.seen) - 1; i >= max(0, len(x.seen)-packetLines); i-- {
		p := x.seen[i]
		row := table.Row(strconv.Itoa(x.first+i+1), p.From.String()+" → "+p.To.String(), summary(p))
		if isPlaintext(p.Body) {
			row.Cells[2].Mark = engine.Doubtful
		}
	}
	if stolen := c.Fact("stolen tokens", "%", len(x.tokens)); len(x.tokens) > 0 {
		stolen.Mark = engine.Doubtful
	}
}

// summary returns in a few words what an eavesdropper learns from a packet.
func summary(p Packet) string {
	switch b := p.Body.(type) {
	case sealed.Box:
		return "encrypted"
	case ClientHello:
		if b.Early != (sealed.Box{}) {
			return "encrypted 0-RTT"
		}
		return "TLS handshake"
	case Finished:
		return "TLS handshake"
	case Login:
		return "password " + b.Password
	case Request:
		if t, ok := b.Terms.What.(Transfer); ok {
			return t.summary()
		}
		if b.Order.File != "" {
			return b.Order.Does + " " + b.Order.File
		}
	}
	return p.Kind()
}

func (t Transfer) summary() string { return "$" + strconv.Itoa(t.Amount) + " to " + t.To }

// draw lists the latest payments, and marks those that exceed what the users requested.
func (s *payments) draw(c *engine.Card, history engine.History) {
	type order struct {
		user engine.NodeID
		Transfer
	}
	requested, paid := map[order]int{}, map[order]int{}
	for id := range history.Count() {
		op := history.Op(engine.OpID(id + 1))
		if t, ok := op.In.(Transfer); ok {
			requested[order{op.Client, t}]++
		}
	}
	type line struct {
		order
		fault string
	}
	var faulty, others []line
	for _, p := range s.paid {
		o := order{p.User, Transfer{p.To, p.Amount}}
		switch paid[o]++; {
		case requested[o] == 0:
			faulty = append(faulty, line{o, "forged"})
		case paid[o] > requested[o]:
			faulty = append(faulty, line{o, "repeat"})
		default:
			others = append(others, line{o, ""})
		}
	}
	table := c.Table(paymentLines, engine.Column{Name: "from", Chars: 3}, engine.Column{Name: "payment", Chars: 15}, engine.Column{Chars: 6})
	table.Text = "no payments yet"
	lines := slices.Concat(others, faulty)
	for _, l := range slices.Backward(lines[max(0, len(lines)-paymentLines):]) {
		if row := table.Row(l.user.String(), l.summary(), l.fault); l.fault != "" {
			row.Cells[2].Mark = engine.Undone
		}
	}
}

func (s *files) draw(c *engine.Card) {
	table := c.Table(fileLines, engine.Column{Name: "file", Chars: 12}, engine.Column{Name: "written for", Chars: 7})
	for _, f := range s.files {
		if f.For == 0 {
			table.Row(f.Name, "gateway")
		} else if row := table.Row(f.Name, f.For.String()); f.For.String() != folder(f.Name) {
			row.Cells[1].Mark = engine.Undone
		}
	}
}
