package security

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/sealed"
)

// User commands.
type (
	// Transfer pays Amount dollars to a payee.
	Transfer struct {
		To     string `arg:"true" help:"the payee" min:"1" max:"20"`
		Amount int    `arg:"true" help:"the amount in dollars" min:"1" max:"1000000"`
	}
	// Compile has the gateway compile a program.
	Compile struct {
		Source string `arg:"true" help:"the source file to read" min:"1" max:"40"`
		Output string `arg:"true" help:"the output file to write" min:"1" max:"40"`
	}
)

// A Packet wraps everything that crosses the network. From is not authenticated.
type Packet struct {
	From, To engine.NodeID
	N        int  // connection ID, chosen by the client
	Answers  bool // sent by the server
	Body     any
}

// A simplified TLS handshake.
type (
	// ClientHello opens a connection.
	ClientHello struct {
		Share sealed.Share
		Early sealed.Box // 0-RTT data, if any
	}
	// Finished is the server's half of the handshake, with its certificate.
	Finished struct {
		Share sealed.Share
		Proof sealed.Signature
	}
	// Shares holds both sides' key shares, which the server signs.
	Shares struct{ Client, Server sealed.Share }
	// Said is the content of the client's first record.
	Said struct {
		Who   engine.NodeID    // subject of the client certificate; 0 if there is none
		Proof sealed.Signature // signature of the server's share
		What  any
	}
)

// Requests to services.
type (
	// Login requests a token from the issuer.
	Login struct {
		User     engine.NodeID
		Password string
		Audience string
	}
	// Claims are the issuer's statements about a user (RFC 7519, section 4.1).
	Claims struct {
		User        engine.NodeID // sub
		Audience    string        // aud
		Until       engine.Time   // exp; 0 means never
		Certificate engine.NodeID // cnf: the certificate that the token is bound to; 0 for a bearer token
	}
	// A Token is a set of claims signed by the issuer.
	Token struct {
		Claims    Claims
		Signature sealed.Signature
	}
	// Terms is the part of a request that the user signs.
	Terms struct {
		What  any // Transfer or Compile
		User  engine.NodeID
		N     int         // a transfer's nonce, unchanged across retries; 0 if there is none
		Until engine.Time // expiration time; 0 means never
	}
	// A Request is Terms with credentials. The gateway adds the Order.
	Request struct {
		Terms     Terms
		Token     Token
		Signature sealed.Signature
		Order     Order
	}
	// An Order is the gateway's instruction to a backend service.
	Order struct {
		Does  string // Pay, Read or Write; empty in a request from a user
		File  string
		Own   bool // the gateway's own permissions also apply
		Named bool // the user chose the file
	}
)

// The values of Order.Does.
const (
	pay   = "Pay"
	read  = "Read"
	write = "Write"
)

// Results.
type (
	// Paid confirms a transfer.
	Paid struct{}
	// Compiled confirms that the output was written.
	Compiled struct{}
	// Unauthorized is an HTTP 401: authentication failed.
	Unauthorized struct{ Why string }
	// Forbidden is an HTTP 403: permission was denied.
	Forbidden struct{ Why string }
	// OK acknowledges a command, a read or a write.
	OK struct{}
	// NoSuchPacket rejects replaying a packet that is not in the capture, or dropping one that has already passed.
	NoSuchPacket struct{}
)

// Refuses marks the result as a rejection.
func (Unauthorized) Refuses() {}

// Refuses marks the result as a rejection.
func (Forbidden) Refuses() {}

// Refuses marks the result as a rejection.
func (NoSuchPacket) Refuses() {}

// Text returns the HTTP status and the reason.
func (r Unauthorized) Text() string { return "401 Unauthorized: " + r.Why }

// Text returns the HTTP status and the reason.
func (r Forbidden) Text() string { return "403 Forbidden: " + r.Why }

// Text describes the result.
func (NoSuchPacket) Text() string { return "no such packet" }

// Kind returns the kind of the packet's body, as far as an eavesdropper can tell.
func (p Packet) Kind() string {
	switch b := p.Body.(type) {
	case nil:
		return "Packet"
	case sealed.Box:
		return "Record"
	case Request:
		if b.Order.Does != "" {
			return b.Order.Does
		}
		return engine.KindOf(b.Terms.What)
	}
	return engine.KindOf(p.Body)
}

// Intent depends on the packet's direction and, if it is plaintext, on its body.
func (p Packet) Intent() engine.Intent {
	switch b := p.Body.(type) {
	case Unauthorized, Forbidden:
		return engine.No
	case Request:
		if b.Order.Does == pay || b.Order.Does == write {
			return engine.Order
		}
	case Token:
		if !p.Answers {
			return engine.Tell
		}
	}
	if p.Answers {
		return engine.Yes
	}
	return engine.Ask
}

// Label returns the destination.
func (p Packet) Label() string { return "to " + p.To.String() }

// Text describes the packet as an eavesdropper sees it.
func (p Packet) Text() string {
	return p.Kind() + " from " + p.From.String() + " to " + p.To.String() + ": " + describe(p.Body)
}

// isPlaintext reports whether an eavesdropper can read a packet body.
func isPlaintext(body any) bool {
	switch body.(type) {
	case ClientHello, Finished, sealed.Box:
		return false
	}
	return true
}

// describe returns what an eavesdropper learns from a packet body.
func describe(body any) string {
	switch b := body.(type) {
	case ClientHello:
		if b.Early != (sealed.Box{}) {
			return "ClientHello with encrypted early data"
		}
		return "ClientHello"
	case Finished:
		return "Finished with the server’s certificate"
	case sealed.Box:
		return b.Text()
	case Login:
		return b.User.String() + " logs in to " + b.Audience + " with the password " + b.Password
	case Token:
		if b == (Token{}) {
			return "a log without a token"
		}
		return b.Claims.User.String() + "’s token for " + b.Claims.Audience
	case Request:
		return b.text()
	}
	return engine.TextOf(body)
}

func (r *Request) text() string {
	s := ""
	switch r.Order.Does {
	case pay:
		s = "on behalf of " + r.Terms.User.String() + ", "
	case read:
		return "read " + r.Order.File + " for " + r.Terms.User.String()
	case write:
		return "write " + r.Order.File + " for " + r.Terms.User.String()
	}
	switch a := r.Terms.What.(type) {
	case Transfer:
		s += "transfer $" + strconv.Itoa(a.Amount) + " to " + a.To
	case Compile:
		s += "compile " + a.Source + " to " + a.Output
	}
	if r.Terms.N > 0 {
		s += ", " + nonceText(r.Terms.N)
	}
	if r.Token != (Token{}) {
		s += ", with " + describe(r.Token)
	}
	if r.Signature != (sealed.Signature{}) {
		s += ", signed by " + r.Terms.User.String()
	}
	return s
}

// nonceText describes a nonce. The attacker's come from the upper half of an incarnation's range, and their values mean nothing to a reader.
func nonceText(n int) string {
	if lives.Count(n) > idsPerIncarnation/2 {
		return "forged nonce " + strconv.Itoa(lives.Count(n)-idsPerIncarnation/2)
	}
	return "nonce " + strconv.Itoa(lives.Count(n))
}
