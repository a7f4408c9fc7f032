package commitstage

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// request returns the client's operation for which a transaction began, or 0 if a command to a server began it.
func (r *run) request(t *tx) engine.OpID {
	if m := inStep(r.Past.Handled(bank.TransferRequest{}), t.begun); m.Happened() {
		return m.Value.(bank.TransferRequest).Op
	}
	return 0
}

// requested returns the number of transactions that a client has sent a request for, or that a command to a server has begun.
func (r *run) requested() int {
	sent := map[engine.OpID]bool{}
	for _, m := range r.Past.Sent(bank.TransferRequest{}) {
		sent[m.Value.(bank.TransferRequest).Op] = true
	}
	n := len(sent) + len(r.Past.Handled(bank.Begin{}))
	for op := range r.Recent(r.History.Count()) {
		_, begin := op.In.(bank.Begin)
		if _, rejected := op.Out.(bank.Refused); begin && rejected {
			n--
		}
	}
	return n
}

// A call is a client's operation, with the steps that sent its request.
type call struct {
	engine.Op
	sends engine.Moments
}

func (r *run) callOf(op engine.Op) call {
	c, called := call{Op: op}, r.Past.Called(op.ID)
	for _, m := range r.Past.Sent(bank.TransferRequest{}).From(called) {
		if m.Value.(bank.TransferRequest).Op == op.ID {
			c.sends = append(c.sends, m)
		}
	}
	for _, m := range r.Past.Sent(bank.ReadRequest{}).From(called) {
		if m.Value.(bank.ReadRequest).Op == op.ID {
			c.sends = append(c.sends, m)
		}
	}
	return c
}

// starved returns the call that a running client has retried more than once, and is still retrying, or nil.
func (r *run) starved() *call {
	for op := range r.Recent(recent) {
		if op.Out != nil || !r.Member(op.Client).Outside || !r.runs(op.Client) {
			continue
		}
		c := r.callOf(op)
		if len(c.sends) > 2 && r.lastAction("restart", op.Client).Event < c.sends[0].Event {
			return &c
		}
	}
	return nil
}

// claimRetried claims that a client has sent its request again at a step, and had no response by a moment.
func (r *run) claimRetried(c *call, again, until engine.Moment) []engine.Claim {
	first := c.sends[0]
	silence := r.claimSilence(c.Client, first.Peer, bank.TransferReply{}, first, until, func(body any) bool { return body.(bank.TransferReply).Op != c.ID })
	if _, reads := c.In.(bank.Read); reads {
		silence = r.claimSilence(c.Client, first.Peer, bank.ReadReply{}, first, until, func(body any) bool { return body.(bank.ReadReply).Op != c.ID })
	}
	return []engine.Claim{{Kind: engine.ClaimsResent, Op: c.ID, Node: c.Client, Peer: first.Peer, Since: first, At: again}, silence}
}

// clients returns the clients that have been given a command.
func (r *run) clients() []engine.NodeID {
	return only(r.OfRole("client"), func(id engine.NodeID) bool { return r.History.Totals(id).Sent > 0 })
}

// clientsStopped reports whether there are such clients, and none of them runs.
func (r *run) clientsStopped() bool {
	return len(r.clients()) > 0 && len(only(r.clients(), r.runs)) == 0
}
