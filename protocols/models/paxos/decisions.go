package paxos

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// The options of the decisions.
const (
	optionPromise  = "promise"
	optionConceal  = "conceal"
	optionReject   = "reject"
	optionAccept   = "accept"
	optionOwn      = "own"
	optionReported = "reported"
	optionWait     = "wait"
)

// No option waives an invariant: each of them describes damage, and none restates a rule.
var (
	promiseDecision = engine.Decision{Name: "promise", Help: "an acceptor receives a Prepare; the subject is its ballot",
		Options: []engine.Option{{Name: optionPromise}, {Name: optionConceal}, {Name: optionReject}}}
	acceptDecision = engine.Decision{Name: "accept", Help: "an acceptor receives an Accept; the subject is its ballot",
		Options: []engine.Option{{Name: optionAccept}, {Name: optionReject}}}
	valueDecision = engine.Decision{Name: "value", Help: "a proposer has a quorum of promises; the subject is its ballot",
		Options: []engine.Option{{Name: optionOwn}, {Name: optionReported}, {Name: optionWait}}}
)

const rejectionCost = "Rejecting only costs time: the proposer may have to start over. If everyone keeps rejecting, no value is ever chosen."

func (s *server) decidePromise(from engine.NodeID, ballot int, out *engine.Out) string {
	own := optionPromise
	if ballot < s.Promised {
		own = optionReject
	}
	if !out.Decides() {
		return own
	}
	return out.Decide(promiseDecision, strconv.Itoa(ballot), own, func(q *engine.Question) { s.askPromise(q, from, ballot) })
}

func (s *server) askPromise(q *engine.Question, from engine.NodeID, ballot int) {
	q.Ask("% asks you to promise ballot %. What do you do?", from, ballot)
	report := "report no value"
	if s.Voted > 0 {
		report = engine.Sprint("report %", s.Value)
	}
	switch {
	case ballot < s.Promised:
		q.Offer(optionPromise, "Promise", "Keep rejecting ballots below %, and %", s.Promised, report).Costs(engine.Sprint(
			"A promise for a lower ballot does no harm, because the higher promise still holds. It only keeps % working on ballot %, "+
				"which this acceptor will have to reject.", from, ballot))
	case s.Voted == 0:
		q.Offer(optionPromise, "Promise", "Agree to reject lower ballots")
	default:
		q.Offer(optionPromise, engine.Sprint("Promise and mention %", s.Value), "Agree to reject lower ballots, and %", report)
		q.Offer(optionConceal, "Promise a fresh start", "Agree to reject lower ballots, and report no value").Unsafe(
			engine.Sprint("promised ballot % without reporting %", ballot, s.Value),
			engine.Sprint("A promise must report the last accepted value, because that value may already be chosen. Two majorities can "+
				"share just one server. If that server keeps quiet about %, the proposer can get another value chosen.", s.Value))
	}
	if o := q.Offer(optionReject, "Reject", "Tell % no, and promise nothing new", from); q.Own != optionReject {
		o.Costs(rejectionCost)
	}
}

func (s *server) decideAccept(from engine.NodeID, m Accept, out *engine.Out) string {
	own := optionAccept
	if m.Ballot < s.Promised {
		own = optionReject
	}
	if !out.Decides() || m.Ballot == s.Voted {
		return own
	}
	return out.Decide(acceptDecision, strconv.Itoa(m.Ballot), own, func(q *engine.Question) { s.askAccept(q, from, m) })
}

func (s *server) askAccept(q *engine.Question, from engine.NodeID, m Accept) {
	if m.Value == s.Value && q.Own == optionAccept {
		return // the same value again, in a higher ballot
	}
	q.Ask("% asks you to accept % in ballot %. What do you do?", from, m.Value, m.Ballot)
	accept := q.Offer(optionAccept, engine.Sprint("Accept %", m.Value), "Store it as your accepted value, and announce that")
	reject := q.Offer(optionReject, "Reject", "Keep your data as it is, and tell % no", from)
	if q.Own == optionAccept {
		reject.Costs(rejectionCost)
		return
	}
	accept.Unsafe(engine.Sprint("accepted ballot % after promising ballot %", m.Ballot, s.Promised),
		engine.Sprint("An acceptor must reject ballots below its promise. The proposer of ballot % picks its value from what the promises "+
			"report, so it can miss a value that is accepted afterwards. Both ballots can then win a majority, with different values.", s.Promised))
}

// decideValue is called with the promise that the proposer has just counted.
func (s *server) decideValue(from engine.NodeID, m Promise, out *engine.Out) string {
	own := optionReported
	if s.latest == 0 || s.Params.IgnoresVotes {
		own = optionOwn
	}
	if !out.Decides() {
		return own
	}
	return out.Decide(valueDecision, strconv.Itoa(s.ballot), own, func(q *engine.Question) { s.askValue(q, from, m) })
}

func (s *server) askValue(q *engine.Question, from engine.NodeID, m Promise) {
	missing := s.acceptors - s.from.size()
	switch {
	case s.proposal == s.own, s.latest == 0 && missing == 0:
		return // there is only one value to propose, and no reason to wait
	case s.latest == 0:
		q.Ask("You want %. % of % servers have promised, and none reports a value. What do you do?", s.own, s.from.size(), s.acceptors)
	case s.Voted == s.latest:
		q.Ask("You want %, and you accepted % in ballot %. What do you propose?", s.own, s.proposal, s.latest)
	case m.Voted == s.latest:
		q.Ask("You want %. % reports that it accepted % in ballot %. What do you propose?", s.own, from, s.proposal, s.latest)
	default:
		q.Ask("You want %. A promise reports % from ballot %. What do you propose?", s.own, s.proposal, s.latest)
	}
	propose := func(option, value string) *engine.Offer {
		return q.Offer(option, engine.Sprint("Propose %", value), "Accept % yourself, and ask the others to accept it", value)
	}
	if own := propose(optionOwn, s.own); s.latest > 0 {
		did := engine.Sprint("proposed % although a promise reported %", s.own, s.proposal)
		if s.Voted == s.latest {
			did = engine.Sprint("proposed % after having accepted % in ballot %", s.own, s.proposal, s.latest)
		}
		own.Unsafe(did,
			engine.Sprint("A proposer must adopt the accepted value with the highest ballot among the promises, its own included. "+
				"It hears from only some of the servers, so it "+
				"can't tell whether a majority has already accepted %. If so, % is chosen, and any other value would be a second one.", s.proposal, s.proposal))
		propose(optionReported, s.proposal)
	}
	if missing > 0 {
		q.Offer(optionWait, "Wait for another promise", "If none comes, start over with a higher ballot").Costs(
			"A majority of promises is enough. A proposer that waits for every server is stuck as soon as one crashes.")
	}
}
