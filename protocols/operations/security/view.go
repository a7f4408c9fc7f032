package security

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

const (
	panelOverheard = "overheard"
	panelRights    = "rights"
)

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "network", Shape: engine.Hexagon, Means: "carries all packets, and belongs to the attacker", AtOnce: true},
		{Name: "user", Shape: engine.Pill, Means: "asks for transfers and compilations", AtOnce: true},
		{Name: "issuer", Shape: engine.Circle, Means: "gives users tokens", AtOnce: true},
		{Name: "gateway", Shape: engine.Circle, Means: "takes what users ask for to the services behind it, and compiles", AtOnce: true},
		{Name: "payments", Shape: engine.Circle, Means: "pays", AtOnce: true},
		{Name: "files", Shape: engine.Circle, Means: "has everybody’s files", AtOnce: true},
		{Name: "refusing", Shape: engine.Octagon, Means: "has refused a request, or a packet", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Packet", Intent: engine.Tell, Means: "what goes over the network"},
		{Name: "ClientHello", Intent: engine.Ask, Means: "opens a connection in TLS"},
		{Name: "Finished", Intent: engine.Yes, Means: "the server’s answer, with its certificate"},
		{Name: "Record", Intent: engine.Ask, Means: "sealed: only who has the key can read it"},
		{Name: "Login", Intent: engine.Ask, Means: "asks the issuer for a token, with a password"},
		{Name: "Token", Intent: engine.Yes, Means: "says who somebody is, for which service, and for how long"},
		{Name: "Transfer", Intent: engine.Ask, Means: "a user wants to pay somebody"},
		{Name: "Compile", Intent: engine.Ask, Means: "a user wants a program compiled"},
		{Name: "Pay", Intent: engine.Order, Means: "the gateway lets payments pay"},
		{Name: "Paid", Intent: engine.Yes, Means: "the money has gone"},
		{Name: "Read", Intent: engine.Ask, Means: "the gateway reads a file"},
		{Name: "Write", Intent: engine.Order, Means: "the gateway writes a file"},
		{Name: "OK", Intent: engine.Yes, Means: "it is read, or written"},
		{Name: "Compiled", Intent: engine.Yes, Means: "the output is written"},
		{Name: "Unauthorized", Intent: engine.No, Means: "401: it is not clear who asks"},
		{Name: "Forbidden", Intent: engine.No, Means: "403: they may not"},
	}
}

// status is that of a service, by what it does or by that it has refused to.
func (c *party) status(v *engine.View, does string) {
	v.Status(does)
	if c.refused > 0 {
		v.Status("refusing")
		v.Tally("%", does)
		v.Field("refused", c.refused)
	}
}

// View draws the network, and what it has heard.
func (x *network) View(v *engine.View) {
	v.Status("network")
	v.Tally("%", say.Count(x.first+len(x.seen), "packet", "packets"))
	if v.Brief() {
		return
	}
	v.Field("stolen tokens", len(x.tokens))
	row := v.Row(panelOverheard)
	for i := max(0, len(x.seen)-shownMost); i < len(x.seen); i++ {
		mark := engine.Committed
		if !sees(x.seen[i].Body) {
			mark = engine.LockedBy
		}
		row.Cell(engine.KindOf(x.seen[i]), 0, mark)
		row.Cells[len(row.Cells)-1].At = x.first + i + 1
		v.Field("packet "+strconv.Itoa(x.first+i+1), x.seen[i].Text())
	}
}

// shownMost is how many packets are shown.
const shownMost = 12

// View draws a user.
func (u *user) View(v *engine.View) {
	v.Status("user")
	if u.open != nil {
		v.Field("asks for", engine.Print(u.open.Terms.What))
	}
	if is := u.token.Claims.Audience; is != "" {
		v.Field("token", is)
	}
}

// View draws the issuer.
func (s *issuer) View(v *engine.View) {
	s.status(v, "issuer")
	v.Field("gets no tokens", s.revoked)
}

// View draws a gateway.
func (g *gateway) View(v *engine.View) {
	g.status(v, "gateway")
	v.Field("is at", len(g.jobs))
}

// View draws payments, with the last ones.
func (s *payments) View(v *engine.View) {
	s.status(v, "payments")
	for i := max(0, len(s.paid)-shownMost); i < len(s.paid); i++ {
		p := &s.paid[i]
		v.Fieldf("payment "+strconv.Itoa(i+1), "$% to %, from %", p.Amount, p.To, p.User)
	}
}

// View draws the files, and for whom each was written.
func (s *files) View(v *engine.View) {
	s.status(v, "files")
	if v.Brief() {
		return
	}
	for i := range s.files {
		f := &s.files[i]
		row := v.Row(panelRights)
		row.Name = f.Name
		who, mark := "the gateway", engine.Committed
		if folder(f.Name) != home {
			who = folder(f.Name)
		}
		row.Cell(who, 0, engine.Unmarked)
		if f.For != 0 {
			if f.For.String() != folder(f.Name) {
				mark = engine.Undone
			}
			row.Cell("by "+f.For.String(), 0, mark)
		}
	}
}
