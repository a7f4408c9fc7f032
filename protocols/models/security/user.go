package security

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sealed"
)

// A user has at most one operation in progress.
type user struct {
	endpoint
	token   Token // the most recent token
	open    *operation
	gateway int // index of the gateway in use
}

// An operation is a user's request in progress.
type operation struct {
	Op      engine.OpID
	Terms   Terms
	Renewed bool // a new token has been requested after a 401
}

// retry is a user's request timeout.
type retry struct{}

// Token audiences.
const (
	forPayments = "payments"
	forFiles    = "files"
)

func audience(what any) string {
	if _, compiles := what.(Compile); compiles {
		return forFiles
	}
	return forPayments
}

// password is every user's password.
const password = "rosebud"

func (u *user) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		u.start(e, out)
	case Transfer, Compile:
		u.begin(in, out)
	case retry:
		out.Note("% times out and retries the request.", u.ID)
		u.gateway = (u.gateway + 1) % len(u.Of('g'))
		u.sendOperation(out)
	case Packet:
		if response, _, ok := u.receiveResponse(e, out); ok && u.open != nil {
			u.handleResponse(response, out)
		}
	}
}

func (u *user) begin(in engine.Input, out *engine.Out) {
	t := Terms{What: in.Event, User: u.ID}
	if _, pays := in.Event.(Transfer); pays {
		if u.Params.Nonce {
			t.N = u.nextID()
		}
		out.Observe(Asked{u.ID, t.N})
	}
	if u.Params.Signed && u.Params.Expires > 0 {
		t.Until = in.Now + engine.Time(u.Params.Expires)
	}
	u.open = &operation{Op: in.Op, Terms: t}
	u.sendOperation(out)
}

// sendOperation sends the open request to a gateway, or first logs in if it needs a token.
func (u *user) sendOperation(out *engine.Out) {
	out.SetTimer(retry{}, u.Params.Retry)
	u.calls = nil
	r := Request{Terms: u.open.Terms}
	if u.Params.Token != noToken {
		if is := audience(r.Terms.What); u.token.Claims.Audience != is {
			u.call(u.Of('i')[0], Login{u.ID, password, is}, 0, out)
			return
		}
		r.Token = u.token
	}
	if u.Params.Signed {
		r.Signature = sealed.Sign(u.identity(), r.Terms)
	}
	u.call(u.Of('g')[u.gateway], r, 0, out)
}

func (u *user) handleResponse(response any, out *engine.Out) {
	switch t := response.(type) {
	case Token:
		u.token = t
		u.sendOperation(out)
		return
	case Unauthorized:
		if !u.open.Renewed && u.token != (Token{}) {
			u.open.Renewed, u.token = true, Token{}
			out.Note("% receives a 401 and logs in again for a new token.", u.ID)
			u.sendOperation(out)
			return
		}
	}
	out.CancelTimer(retry{})
	out.Return(u.open.Op, response)
	u.open = nil
}
