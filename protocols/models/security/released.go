package security

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// releasedText returns a plaintext packet body in its released wording. It is never displayed: the goal overheard searches it so that
// existing scenarios keep matching.
func releasedText(body any) string {
	switch b := body.(type) {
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
