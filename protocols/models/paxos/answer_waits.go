package paxos

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A request is the oldest Propose command that a server has yet to respond to.
type request struct {
	by      engine.NodeID
	called  engine.Moment
	ballots []*ballot // none if the server has not handled it
}

// requests returns the open requests of the servers that are up. A crash ends a request.
func (h *history) requests() (all []request) {
	for id, n := range engine.Each[*server](h.Running) {
		r := request{by: id}
		if len(n.ops) > 0 {
			r.called = h.Past.Called(n.ops[0])
		} else {
			r.called = h.queued(id)
		}
		for _, b := range h.ballots {
			if b.proposer == id && b.prepared.Event >= r.called.Event {
				r.ballots = append(r.ballots, b)
			}
		}
		if r.called.Happened() {
			all = append(all, r)
		}
	}
	return all
}

// queued returns the call of a Propose command that waits for a stopped server to take a step.
func (h *history) queued(id engine.NodeID) (call engine.Moment) {
	if h.runs(id) {
		return call
	}
	handled := h.Past.Handled(Propose{}).Last(func(m engine.Moment) bool { return m.Node == id })
	started := h.Past.Remembered(memoStarted).Last(func(m engine.Moment) bool { return m.Node == id })
	for op := range h.Recent(h.History.Count()) {
		if op.Client == id && op.Out == nil && op.Call > max(handled.Event, started.Event) {
			call = h.Past.Called(op.ID)
		}
	}
	return call
}

func (r request) those(match func(*ballot) bool) []*ballot {
	return slices.DeleteFunc(slices.Clone(r.ballots), func(b *ballot) bool { return !match(b) })
}

func (r request) timeouts() []*ballot {
	return r.those(func(b *ballot) bool { return b.timedOut.Happened() })
}

func (h *history) runs(id engine.NodeID) bool { return h.Links.Passes(id, id) }

// stopped says why a server that is up takes no steps.
func (h *history) stopped(id engine.NodeID) string {
	if h.Member(id).Paused {
		return "is paused"
	}
	return "awaits a manual step"
}

// running returns the number of acceptors that can respond.
func (h *history) running() int {
	return len(h.Select(func(m engine.Member) bool { return m.ID.Index() <= h.acceptors && h.runs(m.ID) }))
}

// reach returns a claim about each other acceptor: whether a server can exchange messages with it. quorum says that it can with a majority.
func (h *history) reach(id engine.NodeID) (claims []engine.Claim, quorum bool) {
	reached := 0
	for i := range h.acceptors {
		peer := engine.ID('n', i+1)
		connected := h.Connected(id, peer)
		if connected {
			reached++
		}
		if peer != id {
			claims = append(claims, engine.Claim{Kind: engine.ClaimsUnreachable, Denied: connected, Node: id, Peer: peer, At: h.Past.Present()})
		}
	}
	return claims, reached >= h.majority()
}

func (h *history) cutOff(id engine.NodeID) bool {
	_, quorum := h.reach(id)
	return !quorum
}

// able returns an acceptor that reaches a majority, with the claims that show it. If there is none, they show that.
func (h *history) able() (id engine.NodeID, claims []engine.Claim) {
	for i := h.acceptors; i > 0; i-- {
		own, quorum := h.reach(engine.ID('n', i))
		if quorum {
			return engine.ID('n', i), own
		}
		claims = append(claims, own...)
	}
	return 0, claims
}

// overdue reports whether a request can't reach a majority, or has outlasted a ballot timeout without a person's decision to explain it.
func (h *history) overdue(r request) bool {
	_, patience := h.params.Patience.Range()
	late := len(r.timeouts()) > 0 || h.Since(r.called) > patience
	return h.cutOff(r.by) || late && len(r.those((*ballot).hindered)) == 0
}

// stalled returns the overdue request that the card is about, or nil. Until a value is chosen, one server that gets on is enough, so
// the requests that are cut off count only if there are no others.
func (h *history) stalled(requests []request) *request {
	connected := slices.DeleteFunc(slices.Clone(requests), func(r request) bool { return h.cutOff(r.by) })
	if len(h.chosen) == 0 && len(connected) > 0 {
		if requests = connected; slices.ContainsFunc(requests, func(r request) bool { return !h.overdue(r) }) {
			return nil
		}
	}
	if i := slices.IndexFunc(requests, h.overdue); i >= 0 {
		return &requests[i]
	}
	return nil
}

// duel returns the preempted ballots of the requests that can reach a majority, if several of those keep preempting each other.
func (h *history) duel(requests []request) (rivals []engine.NodeID, preempted []*ballot) {
	for _, r := range requests {
		own := r.those(func(b *ballot) bool { return b.preempted.Happened() })
		if len(own) > 0 && !h.cutOff(r.by) && own[len(own)-1].number >= r.ballots[max(0, len(r.ballots)-2)].number {
			rivals, preempted = append(rivals, r.by), append(preempted, own...)
		}
	}
	if len(h.chosen) > 0 || len(rivals) < 2 || len(preempted) < duelLength {
		return nil, nil
	}
	return rivals, slices.DeleteFunc(slices.Clone(h.ballots), func(b *ballot) bool { return !slices.Contains(preempted, b) })
}

// progress says how many of the responses that a ballot needs next have come to its proposer.
func (t teller) progress(b *ballot) string {
	if !b.proposed.Happened() {
		return engine.Sprint("% of the % promises it needs", len(b.reports), t.majority())
	}
	from := set(0).with(b.proposer)
	for _, m := range t.Past.Handled(Accepted{}).From(b.proposed) {
		inTime := !b.timedOut.Happened() || m.Event < b.timedOut.Event
		if m.Node == b.proposer && m.Value.(Accepted).Ballot == b.number && inTime {
			from = from.with(m.Peer)
		}
	}
	return engine.Sprint("% of the % Accepted responses it needs", from.size(), t.majority())
}

// becauseWaiting adds the present state of a request.
func (t teller) becauseWaiting(r *request) {
	if len(r.ballots) == 0 {
		t.becauseNow(engine.At(r.by), "% has not handled the request yet", r.by)
	} else {
		t.becauseStarved(r.ballots[len(r.ballots)-1])
	}
}

// becauseStarved adds the state of a ballot that lacks a quorum.
func (t teller) becauseStarved(b *ballot) {
	if b.preempted.Happened() {
		t.becauseNow(t.pin(b), "A higher ballot has preempted ballot %, and % has not started another yet", b.number, b.proposer)
	} else {
		t.becauseNow(t.pin(b), "Ballot % has %", b.number, t.progress(b))
	}
}

// explainTimeout adds the last ballot of a request that timed out, if there is one.
func (t teller) explainTimeout(r *request) {
	if timeouts := r.timeouts(); len(timeouts) > 0 {
		b := timeouts[len(timeouts)-1]
		t.a.Explain("Ballot % timed out after %, with %.", b.number, engine.Duration(b.timedOut.At-b.prepared.At), t.progress(b))
	}
}

// explainStalled describes an overdue request while nothing is chosen.
func (t teller) explainStalled(r *request) {
	a, nothing := t.a, t.claimChosen("").Not()
	switch claims, quorum := t.reach(r.by); {
	case !t.runs(r.by):
		a.Conclude(engine.Degraded, "Proposer paused", "Nothing is chosen, because the proposer % %", r.by, t.stopped(r.by)).Citing(nothing)
		t.explainTakeover()
	case !quorum:
		a.Conclude(engine.Degraded, "Blocked", "Nothing is chosen, because % can't reach % of the % acceptors", r.by, t.majority(), t.acceptors).
			Citing(append(claims, nothing)...)
		a.Explain("Paxos waits rather than risk two values: a minority can't know what the other acceptors have accepted.")
	case len(r.timeouts()) > 1:
		a.Conclude(engine.Degraded, "Timing out", "Nothing is chosen, because %'s ballots time out", r.by).Citing(nothing)
		t.explainTimeout(r)
		a.Explain("A ballot needs two round trips to a majority before its proposer gives up on it.")
	default:
		a.Conclude(engine.Degraded, "Still waiting", "Nothing is chosen % after % was asked to propose", t.Since(r.called), r.by).Citing(nothing)
		t.explainTimeout(r)
		a.Explain("A ballot needs two round trips to a majority.")
	}
	if len(r.ballots) == 0 {
		a.Because(r.called, engine.At(r.by), "% is asked to propose", r.by)
	} else {
		t.becausePrepared(r.ballots[len(r.ballots)-1])
	}
	t.becauseWaiting(r)
}

// explainTakeover says whether any server could get a value chosen.
func (t teller) explainTakeover() {
	if id, claims := t.able(); id != 0 {
		t.a.Explain("Paxos depends on no single proposer: % reaches a majority, and may start a higher ballot.", id).Citing(claims...)
	} else {
		t.a.Label = "No majority" // whatever took the majority away is a cause too
		t.a.Explain("No server can take over until it reaches % acceptors.", t.majority()).Citing(claims...)
	}
}

// explainUnlearned describes an overdue request whose server has not learned the chosen value.
func (t teller) explainUnlearned(won *ballot, r *request) {
	a, value, chosen := t.a, short(won.value), t.claimChosen(won.value)
	a.Explain("No other value can ever be chosen.").Citing(chosen)
	unaware := t.claimKnown(r.by, won.value, t.Past.Present()).Not()
	switch claims, quorum := t.reach(r.by); {
	case !t.runs(r.by):
		a.Conclude(engine.Degraded, "Learner paused", "The value % is chosen, but % % and can't respond", value, r.by, t.stopped(r.by)).Citing(chosen)
	case !quorum:
		a.Conclude(engine.Degraded, "Can't learn", "The value % is chosen, but % can't reach a majority to learn it", value, r.by).
			Citing(append(claims, chosen, unaware)...)
		a.Explain("% keeps starting higher ballots until % acceptors respond.", r.by, t.majority())
	default:
		a.Conclude(engine.Degraded, "Not learned", "The value % is chosen, but % is still waiting to learn that", value, r.by).Citing(chosen, unaware)
		t.explainTimeout(r)
	}
	t.becauseWaiting(r)
}
