package commitstage

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// Why a transaction aborted.
const (
	needsAll = "A commit needs a yes vote from every participant."
	mayAbort = "The coordinator may abort even if every participant voted yes."
)

// recent is how many transactions or operations, the newest, an answer looks at.
const recent = 64

// Answer says whether the participants agree, and whether any of them is blocked.
func (p Protocol) Answer(a *engine.Answer) {
	r := p.read(&a.Snapshot)
	r.tellNamesakesApart()
	if r.focus != nil {
		r.conclude(a)
	} else if n1 := bank.CoordinatorID(); r.lastFault(n1).Happened() && (!r.isUp(n1) || r.coordinator.Paused) {
		r.explainNeverBegun(a)
	}
	r.count(a)
}

// tellNamesakesApart adds who asked for a transaction to its name, if another has the same: a client's transfers are numbered by
// operation, but a server counts for itself.
func (r *run) tellNamesakesApart() {
	txs := r.txs[max(0, len(r.txs)-recent):]
	asker := func(t *tx) engine.NodeID {
		return cmp.Or(inStep(r.Past.Handled(bank.TransferRequest{}), t.begun).Peer, t.id.By)
	}
	for i := range txs {
		t := &txs[i]
		if slices.ContainsFunc(txs, func(o tx) bool { return o.given == t.given && asker(&o) != asker(t) }) {
			t.name = engine.Sprint("%'s %", asker(t), t.given)
		}
	}
}

// conclude tells the worst that is true of the run: harm, an outage, a disturbance that is over, or the normal course.
func (r *run) conclude(a *engine.Answer) {
	if r.explainHarm(a) || r.explainOutage(a) {
		return
	}
	finished := r.newest(r.isFinished)
	switch {
	case finished == nil && r.outcome(r.focus) == "":
		a.Conclude(engine.Good, "In progress", "% is not decided yet", r.focus.name)
		a.Explain("No node has logged an outcome.")
		r.becauseBegun(a, r.focus)
	case finished == nil:
		r.explainOutcome(a, r.focus)
	case r.clientsStopped():
		id := r.clients()[0]
		a.Conclude(engine.Good, "Client stopped", "No client is sending requests, so no new transfer begins")
		a.Explain("A transaction needs no client once it has begun: % %%.", finished.name, r.outcome(finished), r.everywhere(finished)).
			Citing(r.claimFinished(finished)...)
		r.becauseLast(a, id)
		a.Because(r.Past.Present(), engine.At(id), "% %, and sends nothing", id, r.condition(id))
	case !r.explainRecovery(a):
		r.explainOutcome(a, finished)
	}
}

// newest returns the newest of the recent transactions that matches, or nil.
func (r *run) newest(match func(*tx) bool) *tx {
	for i := len(r.txs) - 1; i >= max(0, len(r.txs)-recent); i-- {
		if match(&r.txs[i]) {
			return &r.txs[i]
		}
	}
	return nil
}

func (r *run) isFinished(t *tx) bool { return r.outcome(t) != "" && len(r.doubters(t)) == 0 }

// explainOutcome is for a transaction that has an outcome, and that no fault has held up.
func (r *run) explainOutcome(a *engine.Answer, t *tx) {
	n1, outcome := bank.CoordinatorID(), r.outcome(t)
	if r.isFinished(t) {
		a.Conclude(engine.Good, "Atomic", "% %%", t.name, outcome, r.everywhere(t)).Citing(r.claimFinished(t)...)
	} else {
		a.Conclude(engine.Good, "In progress", "% %, and the participants are learning that", t.name, outcome).Citing(r.claimOutcome(t))
	}
	r.becauseBegun(a, t)
	switch guess := r.guess(t); {
	case guess.Happened():
		a.Label = "Lucky guess"
		a.Explain("% guessed the outcome, so the nodes can agree only by luck.", guess.Node)
		r.becauseDecided(a, t, guess)
	case outcome == "aborted":
		a.Explain("%", either(r.abortedFreely(t), mayAbort, needsAll))
		r.becauseAborted(a, t)
	default:
		a.Explain("Every participant had voted yes.")
		r.becauseVoted(a, t, t.participants())
		decided := r.decided(t)
		a.Because(decided, r.atLog(n1, t), "% decides to commit", n1).Citing(claimStep(t, decided))
	}
	r.becauseReleased(a, t)
}
