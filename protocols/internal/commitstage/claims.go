package commitstage

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/bank"
)

// claimCommit claims that a node has committed a transaction by a moment, or that some node has if id is 0.
func claimCommit(id engine.NodeID, t *tx, at engine.Moment) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsCommitted, Item: t.id.String(), Node: id, At: at}
}

// claimStep claims the outcome that a step has written.
func claimStep(t *tx, step engine.Moment) engine.Claim {
	c := claimCommit(step.Node, t, step)
	c.Denied = step.N != int64(bank.Committing)
	return c
}

// claimOutcome claims a transaction's outcome.
func (r *run) claimOutcome(t *tx) engine.Claim {
	c := claimCommit(0, t, r.Past.Present())
	c.Denied = r.outcome(t) != "committed"
	return c
}

// claimEach claims the outcome that each of some nodes has written last. Of one that has written none, it claims no commit.
func (r *run) claimEach(t *tx, ids []engine.NodeID) (claims []engine.Claim) {
	for _, id := range ids {
		step := r.written(t).Last(func(m engine.Moment) bool { return m.Node == id && isOutcome(m) })
		if !step.Happened() {
			step = r.Past.Present()
			step.Node = id
		}
		claims = append(claims, claimStep(t, step))
	}
	return claims
}

// claimUnaware claims that none of some nodes knows of a commit at present.
func (r *run) claimUnaware(t *tx, ids ...engine.NodeID) (claims []engine.Claim) {
	for _, id := range ids {
		claims = append(claims, claimCommit(id, t, r.Past.Present()).Not())
	}
	return claims
}

// claimApart claims that none of some nodes can exchange messages with the coordinator at present.
func (r *run) claimApart(ids ...engine.NodeID) (claims []engine.Claim) {
	for _, id := range ids {
		claims = append(claims, engine.Claim{Kind: engine.ClaimsUnreachable, Node: id, Peer: bank.CoordinatorID(), At: r.Past.Present()})
	}
	return claims
}

// claimSilence claims that a node handles no message like a sample from a peer between two moments. A late one about something else, for
// which other holds, shortens that time.
func (r *run) claimSilence(id, peer engine.NodeID, sample any, since, until engine.Moment, other func(body any) bool) engine.Claim {
	for _, m := range r.Past.Handled(sample).From(since) {
		if m.Event <= until.Event && m.Node == id && m.Peer == peer && other(m.Value) {
			since = m
		}
	}
	return engine.Claim{Kind: engine.ClaimsSilent, Node: id, Peer: peer, Item: engine.KindOf(sample), Since: since, At: until}
}

// claimLateVotes claims that the votes of the late voters had not come when the coordinator aborted a transaction.
func (r *run) claimLateVotes(t *tx) (claims []engine.Claim) {
	other := func(body any) bool { return body.(bank.Vote).ID != t.id }
	for _, id := range r.lateVoters(t) {
		claims = append(claims, r.claimSilence(bank.CoordinatorID(), id, bank.Vote{}, t.begun, r.aborted(t), other))
	}
	return claims
}

// claimMissingAcks claims that the Acks without which a step commits had not come. Other transactions' Acks shorten that time.
func (r *run) claimMissingAcks(t *tx, step engine.Moment) (claims []engine.Claim) {
	polled := r.polled(t, step)
	other := r.Past.Remembered("ack").From(polled).Before(step).Last(func(m engine.Moment) bool { return m.Node == step.Node && m.Text != t.id.String() })
	for _, m := range r.Past.Remembered("unacknowledged").From(step) {
		if m.Event == step.Event {
			claims = append(claims, engine.Claim{Kind: engine.ClaimsSilent, Node: m.Node, Peer: cause.Subject(m), Item: "Ack", Since: cmp.Or(other, polled), At: step})
		}
	}
	return claims
}
