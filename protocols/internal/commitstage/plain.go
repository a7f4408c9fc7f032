package commitstage

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// sentenceChars is the room for each of the coordinator's two lines, and noteChars that for the line under a balance.
const sentenceChars, noteChars = 25, 22

// PlainStage draws two-phase commit as a transfer between two banks, without the protocol's terms. A run that is more
// than that, because it has other nodes or accounts, gets the usual stage.
func PlainStage(s *engine.Scene) {
	r := TwoPhase.read(&s.Snapshot)
	if !r.isBetweenTwoBanks() {
		TwoPhase.Stage(s)
		return
	}
	s.Rows = true
	s.Phrases = []engine.Phrase{
		{Kind: "Prepare", Text: "Ready?"}, {Kind: "Vote", Text: "Yes", Refusal: "No"}, {Kind: "Commit", Text: "Go ahead"},
		{Kind: "Abort", Text: "Call it off"}, {Kind: "Ack", Text: "Done"}, {Kind: "Inquire", Text: "Any news?"},
	}
	c := s.Card(r.coordinator.ID, "Coordinator", engine.ControllerIcon, coordinatorTier).Named()
	first, second := r.coordinatorLines()
	c.Text(sentenceChars, "", first).Tall = true
	c.Text(sentenceChars, "", second).Tall = true
	for _, id := range r.participants {
		r.drawBank(s, id)
		r.drawWait(s, id)
	}
	r.drawPayment(s)
}

// customer returns the one account that a bank's card shows.
func customer(id engine.NodeID) bank.Account {
	return bank.Account{Node: id, Name: bank.AccountsOf(id, 0)[0].Name}
}

// isBetweenTwoBanks reports whether there are only two banks, and every transaction is a payment between their customers.
func (r *run) isBetweenTwoBanks() bool {
	hasCast := len(r.Members) == 3 && len(r.participants) == 2 && r.coordinator.ID != 0
	isStranger := func(a bank.Account) bool { return !slices.Contains(r.participants, a.Node) || a != customer(a.Node) }
	isOther := func(t tx) bool {
		return len(t.moves) != 2 || len(t.participants()) != 2 || t.moves[0].Amount != -t.moves[1].Amount
	}
	return hasCast && !slices.ContainsFunc(r.touched, isStranger) && !slices.ContainsFunc(r.txs, isOther)
}

// coordinatorLines says where the coordinator stands on the current transfer.
func (r *run) coordinatorLines() (first, second string) {
	t := r.focus
	if t == nil {
		return "No transfer yet.", ""
	}
	open, down, committed := r.open(t), r.coordinator.Down, r.has(r.coordinator.ID, t, bank.Committing)
	voting := open != nil && open.Voting && !down
	switch {
	case r.isSplit(t):
		return "Something went wrong:", "the records disagree."
	case voting && len(open.Missing) == 1:
		return "One bank said yes.", "Waiting for the other."
	case voting:
		return "It asks both banks:", "“Are you ready?”"
	case committed && down:
		return "It decided to go ahead,", either(r.commitArrived(t), "and then it crashed.", "but no bank has heard.")
	case committed && open == nil:
		return "Both banks said “Done”.", "This transfer is over."
	case committed:
		return either(r.allSaidYes(t), "Both said yes.", "A yes is missing."), "Its decision: “Go ahead”."
	case r.abortSent(t).Happened():
		return "It said “Call it off”.", ""
	}
	return "It has no record", "of a decision."
}

func (r *run) allSaidYes(t *tx) bool {
	return !slices.ContainsFunc(r.participants, func(id engine.NodeID) bool {
		_, yes := r.vote(id, t)
		return !yes
	})
}

func (r *run) commitArrived(t *tx) bool {
	matches := func(m engine.Moment) bool { return m.Value.(bank.Commit).ID == t.id }
	return r.Past.Handled(bank.Commit{}).From(t.begun).First(matches).Happened()
}

// changeAt returns what a payment adds to the account at one of its two banks.
func changeAt(id engine.NodeID, moves []bank.Move) int64 {
	return moves[slices.IndexFunc(moves, func(m bank.Move) bool { return m.Account.Node == id })].Amount
}

func (r *run) drawBank(s *engine.Scene, id engine.NodeID) {
	name, k := customer(id).Name, r.keeper(id)
	c := s.Card(id, strings.ToUpper(name[:1])+name[1:]+"’s bank", engine.DatabaseIcon, participantTier).Named()
	balance, account, lock := c.Rows(1, 0, 14).Line(""), k.Account(name), k.Lock(name)
	if account == nil {
		balance.Chip(engine.Missing, "%", either(r.node(id) == nil, "no data", "no account"))
	} else {
		balance.Value(engine.LargeChip, "%", Dollars(account.Amount))
	}
	note := r.receipt(id)
	if account != nil && lock != nil {
		note = Dollars(account.Amount+changeAt(id, lock.Moves)) + " if it goes through"
	}
	c.Text(noteChars, "", note)
	switch {
	case lock == nil:
		c.Footer(engine.Unmarked, "", "Not locked", "")
	case lock.Asked:
		c.Footer(engine.Caution, engine.LockIcon, "Still locked", "after").Start = r.doubtBegan(id, r.tx(lock.ID))
	default:
		c.Footer(engine.Unmarked, engine.LockIcon, "Said yes. Account locked.", "")
	}
}

// receipt says how the current transfer has ended at a bank, or is "" if it has not.
func (r *run) receipt(id engine.NodeID) string {
	switch t := r.focus; {
	case t == nil:
	case r.has(id, t, bank.Committing):
		change := changeAt(id, t.moves)
		return either(change < 0, "Paid "+Dollars(-change), "Received "+Dollars(change))
	case r.has(id, t, bank.Aborting):
		return "Transfer called off"
	}
	return ""
}

// drawWait links a bank to the coordinator. While the bank waits for the decision, the link says how that stands.
func (r *run) drawWait(s *engine.Scene, id engine.NodeID) {
	l := s.Link(engine.At(id), engine.At(r.coordinator.ID), engine.DataLink, "")
	l.Both = !r.coordinator.Down
	if r.focus == nil || r.doubt(id, r.focus) == nil {
		return
	}
	_, yes := r.vote(id, r.focus)
	switch {
	case r.isAsking(id) && r.coordinator.Down:
		l.State, l.Label = engine.IdleLink, "no answer"
	case yes && !r.isAsking(id):
		l.Label = "said yes"
	}
}

// drawPayment links the banks, with the state of the money, or with their questions while both are in doubt.
func (r *run) drawPayment(s *engine.Scene) {
	t, left, right := r.focus, r.participants[0], r.participants[1]
	l := s.Link(engine.At(left), engine.At(right), engine.DataLink, "")
	if t == nil {
		l.State = engine.QuietLink
		return
	}
	if r.isAsking(left) && r.isAsking(right) {
		l.Both, l.Label, l.Note = true, "Any news?", "none"
		return
	}
	amount := changeAt(right, t.moves)
	if amount < 0 {
		l.From, l.To = l.To, l.From
	}
	l.State, l.Label = engine.IdleLink, Dollars(max(amount, -amount))
	switch done := only(r.having(t, bank.Committing), bank.IsParticipant); {
	case len(done) == 2:
		l.State, l.Note = "", "paid"
	case len(done) == 1:
		l.Note = "half done"
	default:
		l.Note = either(r.outcome(t) == "aborted", "called off", "not paid")
	}
}
