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
		{Name: "network", Label: "attacker", Shape: engine.Hexagon, Means: "the attacker, who carries every packet and can read, drop, replay or forge it", AtOnce: true},
		{Name: "user", Shape: engine.Pill, Means: "requests transfers and compilations", AtOnce: true},
		{Name: "issuer", Shape: engine.Circle, Means: "the authorization server, which issues access tokens", AtOnce: true},
		{Name: "gateway", Shape: engine.Circle, Means: "forwards user requests to the backend services and runs the compiler", AtOnce: true},
		{Name: "payments", Shape: engine.Circle, Means: "the backend service that executes transfers", AtOnce: true},
		{Name: "files", Shape: engine.Circle, Means: "the backend service that stores files", AtOnce: true},
		{Name: "refusing", Label: "rejecting", Shape: engine.Octagon, Means: "has rejected at least one request or packet", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Packet", Intent: engine.Tell, Means: "a packet on the network"},
		{Name: "ClientHello", Intent: engine.Ask, Means: "starts a TLS handshake"},
		{Name: "Finished", Intent: engine.Yes, Means: "the server’s half of the handshake, with its certificate"},
		{Name: "Record", Intent: engine.Ask, Means: "an encrypted TLS record that only the two endpoints can read"},
		{Name: "Login", Intent: engine.Ask, Means: "exchanges a password for an access token"},
		{Name: "Token", Intent: engine.Yes, Means: "an access token, with a subject, an audience and an expiration time"},
		{Name: "Transfer", Intent: engine.Ask, Means: "a user’s request to transfer money"},
		{Name: "Compile", Intent: engine.Ask, Means: "a user’s request to compile a program"},
		{Name: "Pay", Intent: engine.Order, Means: "the gateway’s request to execute a transfer"},
		{Name: "Paid", Intent: engine.Yes, Means: "confirms that the transfer was paid"},
		{Name: "Read", Intent: engine.Ask, Means: "the gateway’s request to read a file"},
		{Name: "Write", Intent: engine.Order, Means: "the gateway’s request to write a file"},
		{Name: "OK", Intent: engine.Yes, Means: "confirms a read or write"},
		{Name: "Compiled", Intent: engine.Yes, Means: "confirms that the output file was written"},
		{Name: "Unauthorized", Intent: engine.No, Means: "HTTP 401: authentication failed"},
		{Name: "Forbidden", Intent: engine.No, Means: "HTTP 403: permission denied"},
	}
}

// status shows a service's role, or that it has rejected a request.
func (c *endpoint) status(v *engine.View, does string) {
	v.Status(does)
	if c.refused > 0 {
		v.Status("refusing")
		v.Tally("%", does)
		v.Field("rejections", c.refused)
	}
}

// View draws the attacker and its captured packets.
func (x *network) View(v *engine.View) {
	v.Status("network")
	v.Tally("%", say.Count(x.first+len(x.seen), "packet", "packets"))
	if v.Brief() {
		return
	}
	v.Field("stolen tokens", len(x.tokens))
	row := v.Row(panelOverheard)
	for i := max(0, len(x.seen)-shownMax); i < len(x.seen); i++ {
		mark := engine.Committed
		if !isPlaintext(x.seen[i].Body) {
			mark = engine.LockedBy
		}
		row.Cell(engine.KindOf(x.seen[i]), 0, mark)
		row.Cells[len(row.Cells)-1].At = x.first + i + 1
		v.Field("packet "+strconv.Itoa(x.first+i+1), x.seen[i].Text())
	}
}

// shownMax is how many packets or payments a view lists.
const shownMax = 12

// View draws a user.
func (u *user) View(v *engine.View) {
	v.Status("user")
	if u.open != nil {
		v.Field("pending request", engine.Print(u.open.Terms.What))
	}
	if is := u.token.Claims.Audience; is != "" {
		v.Field("token audience", is)
	}
}

// View draws the issuer.
func (s *issuer) View(v *engine.View) {
	s.status(v, "issuer")
	v.Field("revoked users", s.revoked)
}

// View draws a gateway.
func (g *gateway) View(v *engine.View) {
	g.status(v, "gateway")
	v.Field("requests in progress", len(g.jobs))
}

// View draws the payments service and its most recent payments.
func (s *payments) View(v *engine.View) {
	s.status(v, "payments")
	for i := max(0, len(s.paid)-shownMax); i < len(s.paid); i++ {
		p := &s.paid[i]
		v.Fieldf("payment "+strconv.Itoa(i+1), "$% to % from %", p.Amount, p.To, p.User)
	}
}

// View draws the files, with the user for whom each was written.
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
			row.Cell("written for "+f.For.String(), 0, mark)
		}
	}
}
