package security

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// reworded returns the display form of Unauthorized.Why. The stored reasons cannot change, because they are part of run hashes.
func reworded(why string) string {
	for _, r := range [][2]string{ // stored, displayed; * stands for a node or a service
		{"the issuer gives no token", "the issuer denied the login"},
		{"the request has no number", "the request has no nonce"},
		{"it has expired", "the credentials have expired"},
		{"* has not signed this", "the request is not signed by *"},
		{"the certificate is that of *", "the client certificate belongs to *"},
		{"there is no token of *", "the request has no valid token for *"},
		{"the token is for *", "the token’s audience is *"},
		{"the token is good with the certificate of * only", "the token is bound to *’s certificate"},
	} {
		prefix, suffix, _ := strings.Cut(r[0], "*")
		if rest, found := strings.CutPrefix(why, prefix); found && strings.HasSuffix(rest, suffix) {
			before, after, _ := strings.Cut(r[1], "*")
			return before + strings.TrimSuffix(rest, suffix) + after
		}
	}
	return why
}

// releasedText returns a plaintext packet body in its released wording. It is never displayed: the goal overheard searches it so that
// existing scenarios keep matching.
func releasedText(body any) string {
	switch b := body.(type) {
	case Unauthorized:
		return "401 Unauthorized: " + b.Why
	case Forbidden:
		return "403 Forbidden: " + b.Why
	case Login:
		return b.User.String() + " logs in for " + b.Audience + " with the password " + b.Password
	case Token:
		if b == (Token{}) {
			return "a log without a token"
		}
		return "a token of " + b.Claims.User.String() + " for " + b.Claims.Audience
	case Request:
		return b.releasedText()
	}
	return engine.TextOf(body)
}

func (r *Request) releasedText() (s string) {
	switch r.Order.Does {
	case pay:
		s = "pay, since " + r.Terms.User.String() + " asks: "
	case read, write:
		return r.text()
	}
	s += (&Request{Terms: Terms{What: r.Terms.What}}).text()
	if r.Terms.N > 0 {
		s += ", number " + strconv.Itoa(lives.Count(r.Terms.N))
	}
	if r.Token != (Token{}) {
		s += ", with " + releasedText(r.Token)
	}
	return s + (&Request{Terms: Terms{User: r.Terms.User}, Signature: r.Signature}).text()
}
