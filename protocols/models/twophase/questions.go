package twophase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// The options of the decisions.
const (
	optionYes    = "yes"
	optionNo     = "no"
	optionWait   = "wait"
	optionAsk    = "ask"
	optionCommit = "commit"
	optionAbort  = "abort"
)

// The decisions that a person can make for a node. The subject of each is the transaction's name.
var (
	onPrepare = engine.Decision{Name: "vote", Help: "a participant receives Prepare for a transaction",
		Options: []engine.Option{{Name: optionYes, Waives: []string{"promise"}}, {Name: optionNo}}}
	onDoubt = engine.Decision{Name: "doubt", Help: "a participant that voted yes on a transaction times out waiting for the decision",
		Options: []engine.Option{{Name: optionWait}, {Name: optionAsk}, {Name: optionAbort, Waives: []string{"promise"}}, {Name: optionCommit}}}
	onAllYes = engine.Decision{Name: "all-yes", Help: "the coordinator has a yes vote on a transaction from every participant",
		Options: []engine.Option{{Name: optionCommit}, {Name: optionAbort}}}
	onNo = engine.Decision{Name: "one-no", Help: "the coordinator receives a no vote on a transaction",
		Options: []engine.Option{{Name: optionCommit, Waives: []string{"validity"}}, {Name: optionAbort}}}
	onMissingVote = engine.Decision{Name: "missing-vote", Help: "the coordinator times out waiting for a vote on a transaction",
		Options: []engine.Option{{Name: optionWait}, {Name: optionCommit, Waives: []string{"validity"}}, {Name: optionAbort}}}
	onRecovery = engine.Decision{Name: "recovery", Help: "the coordinator restarts and finds a transaction's commit record, but no end record",
		Options: []engine.Option{{Name: optionCommit}, {Name: optionAbort}}}
)

func (p *participant) askVote(q *engine.Question, e bank.Prepare) {
	q.Ask("The coordinator asks: can you %?", share(p.ID, e.Moves))
	yes := q.Offer(optionYes, "Vote yes", "Lock %, log “prepared”, await the decision", bank.AccountsInWords(p.ID, e.Moves))
	no := q.Offer(optionNo, "Vote no", "Abort % and tell the coordinator", e.Tx)
	m := p.Obstacle(e.Moves)
	if m == nil {
		no.Costs("A participant may always vote no, but a single no aborts the transfer for everyone.")
		return
	}
	const rule = "A yes vote guarantees that you can commit, and the others commit because they rely on it. "
	switch name := m.Account.Name; {
	case p.Account(name) == nil:
		yes.Unsafe("voted yes without an account for "+name, rule+"If the account does not exist, you must vote no.")
	case p.Lock(name) != nil:
		yes.Unsafe("voted yes while "+name+" was locked", rule+"The transaction that holds the lock may spend the money first.")
	default:
		yes.Unsafe("voted yes on money that "+name+" did not have", rule+"A balance can't go below $0, so without the money you must vote no.")
	}
}

func (p *participant) askDoubt(q *engine.Question, d *bank.Doubt) {
	locked := bank.AccountsInWords(p.ID, d.Moves)
	if d.Asked {
		q.Ask("You asked, but nobody has told you the decision, and % is still locked. What do you do?", locked)
	} else {
		q.Ask("You voted yes, and the coordinator is silent. What do you do?")
	}
	others := bank.Others(nil, bank.Participants([]engine.NodeID{bank.CoordinatorID()}, d.Moves), p.ID)
	q.Offer(optionWait, "Wait", "Keep the lock until the next timeout").
		Costs("During the wait, no other transfer can use " + locked + ". Asking a peer that knows the decision can end the wait sooner.")
	q.Offer(optionAsk, "Ask the others", "Ask % what they know", bank.NamesOf(others)).
		Costs("Asking helps only if it reaches a node that knows the decision. Until then, the participant is blocked and " +
			locked + " stays locked.")
	q.Offer(optionAbort, "Abort alone", "Release the lock and leave % unchanged", locked).
		Unsafe("aborted alone after voting yes", "Silence does not mean abort. Once you vote yes, the others may commit without your "+
			"hearing of it. You must keep the lock until you learn the decision, which is why two-phase commit blocks.")
	did := "committed alone, without the decision"
	if p.uncovered(d) != nil {
		did = "tried to commit alone, without the decision"
	}
	q.Offer(optionCommit, "Commit alone", "Release the lock and %", share(p.ID, d.Moves)).
		Unsafe(did, "Silence does not mean commit. You know only your own vote: another may have "+
			"been a no, or never arrived. You must keep the lock until you learn the decision, which is why two-phase commit blocks.")
}

const commitDetail = "Log “commit” and send Commit to everyone"

func askAllYes(q *engine.Question) {
	q.Ask("Every participant voted yes on %. What do you decide?", q.About)
	q.Offer(optionCommit, "Commit", commitDetail)
	q.Offer(optionAbort, "Abort", "Send Abort, so that no money moves").
		Costs("The coordinator may abort until it logs “commit”, but this transfer could have succeeded.")
}

func askNo(q *engine.Question, voter engine.NodeID) {
	q.Ask("% voted no on %. What do you decide?", voter, q.About)
	q.Offer(optionCommit, "Commit", commitDetail).
		Unsafe("committed despite a no vote", "A participant that votes no has already aborted, and can't be outvoted. "+
			"If the others commit, only part of the transfer happens. That is why a commit needs a yes from everyone.")
	q.Offer(optionAbort, "Abort", "Send Abort, so that no money moves")
}

func askMissingVote(q *engine.Question, silent string) {
	q.Ask("You have no vote from % on %. What do you do?", silent, q.About)
	q.Offer(optionWait, "Wait", "Stay undecided until the next timeout").
		Costs("A late vote can still save the transfer, but it may never arrive. Meanwhile, every participant that voted yes keeps its lock.")
	q.Offer(optionCommit, "Commit", commitDetail).
		Unsafe("committed with a vote missing", "Silence does not mean yes. The participant may have voted no, or never received "+
			"Prepare, and then it can't do its part. Without a yes from everyone, abort is the only safe decision.")
	q.Offer(optionAbort, "Abort", "Send Abort, so that no money moves").
		Costs("No participant may commit before the coordinator decides, so it can still abort. The transfer fails even if the missing vote was a yes.")
}

func askRecovery(q *engine.Question) {
	q.Ask("You crashed and restarted. Your log says that % committed, but not who knows that. What do you do?", q.About)
	q.Offer(optionCommit, "Send Commit", "Repeat it until everyone acknowledges")
	q.Offer(optionAbort, "Send Abort", "Cancel %, so that the client can start over", q.About).
		Unsafe("aborted after logging “commit”", "A logged decision is final. A participant may have committed before the crash, "+
			"and it can't undo that. The coordinator logs its decision so that it can repeat the same one after a restart.")
}

// share says what a transaction does at one participant: "take $20 from alice".
func share(at engine.NodeID, moves []bank.Move) (text string) {
	for _, m := range moves {
		if m.Account.Node != at {
			continue
		}
		if text != "" {
			text += " and "
		}
		if m.Amount < 0 {
			text += engine.Sprint("take $% from %", -m.Amount, m.Account.Name)
		} else {
			text += engine.Sprint("add $% to %", m.Amount, m.Account.Name)
		}
	}
	return text
}
