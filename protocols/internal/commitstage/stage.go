package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

const (
	maxAccounts = 3 // on a card
	maxVotes    = 4 // that are drawn one by one
)

const captionTier, coordinatorTier, participantTier = 0, 1, 2

// Stage draws the clients, the coordinator and the current transaction above the participants.
func (p Protocol) Stage(s *engine.Scene) {
	r := p.read(&s.Snapshot)
	s.Rows = true
	// Above a wide row of participants, the caption balances a single client. Otherwise it has its own row.
	clients := s.OfRole("client")
	beside := len(clients) == 1 && len(r.participants) > 2
	if !beside {
		r.drawCaption(s, captionTier)
	}
	for _, id := range clients {
		r.drawClient(s, id)
	}
	if r.coordinator.ID != 0 {
		r.drawCoordinator(s)
		s.Thumbnail = []engine.End{engine.At(r.coordinator.ID)}
	}
	if beside {
		r.drawCaption(s, coordinatorTier)
		s.Cards[0].Span, s.Cards[1].Span = 3, 4
	}
	height := 1
	for _, id := range r.participants {
		height = max(height, min(len(r.accounts(id)), maxAccounts))
	}
	for i, id := range r.participants {
		r.drawParticipant(s, id, height)
		if i == 0 {
			s.Thumbnail = append(s.Thumbnail, engine.At(id))
		}
	}
	r.drawLinks(s)
	s.Legend(engine.Sample(engine.Committed), "log record on disk")
	s.Legend(engine.Sample(engine.Caution), "voted yes, no decision")
	s.Legend(engine.Sample(engine.Missing), "missing")
}

func (r *run) drawCaption(s *engine.Scene, tier int) {
	title, head, tail := "Transaction", "None has begun.", ""
	if r.focus != nil {
		title = "Transaction " + r.focus.name
		head, tail = r.describe(r.focus)
	}
	c := s.Inset("transaction", title, "", tier)
	c.Style, c.Span = engine.BareCard, 3
	switch {
	case !r.money:
		c.Text(80, "", head)
	case tier == captionTier:
		c.Text(44, "", head+" "+tail).Tall = true
	default: // two short lines keep it as narrow as a client
		c.Text(22, "", head).Tall = true
		c.Text(22, "", tail).Tall = true
	}
}

// drawClient shows a client's last two operations. The first gives way to a transfer whose log records are shown.
func (r *run) drawClient(s *engine.Scene, id engine.NodeID) {
	c := s.Card(id, "Client", engine.ClientIcon, coordinatorTier)
	rows := c.Rows(2, 5, 17)
	rows.Text = "no requests"
	isShown := func(op engine.Op) bool {
		b, ok := bank.BeginOf(op.ID, op.In)
		return ok && slices.ContainsFunc(r.shown, func(t *tx) bool { return t.name == b.Tx })
	}
	var ops []engine.Op
	for op := range r.Recent(64) {
		if op.Client != id {
			continue
		}
		if len(ops) < 2 {
			ops = slices.Insert(ops, 0, op)
		} else if isShown(op) && !isShown(ops[0]) {
			ops[0] = op
		}
	}
	link := s.Link(engine.At(id), engine.At(bank.CoordinatorID()), engine.DataLink, "")
	link.State = engine.QuietLink
	for _, op := range ops {
		if read, ok := op.In.(bank.Read); ok {
			r.drawRead(rows.Line(read.Account.Name), op)
			if l := s.Link(engine.At(id), engine.At(read.Account.Node), engine.DataLink, ""); op.Out != nil {
				l.State = engine.QuietLink
			}
			continue
		}
		b, _ := bank.BeginOf(op.ID, op.In)
		r.drawTransfer(rows.Line(b.Tx), op)
		link.State = ""
	}
}

func (r *run) drawRead(l *engine.Line, op engine.Op) {
	switch out := op.Out.(type) {
	case bank.Balance:
		l.Value(engine.PlainChip, "read %", r.amount(out.Amount))
	case nil:
		l.Value(engine.PlainChip, "reading")
	default:
		l.Value(engine.PlainChip, "no such account")
	}
}

func (r *run) drawTransfer(l *engine.Line, op engine.Op) {
	switch op.Out.(type) {
	case bank.Committed:
		l.Value(engine.PlainChip, "committed")
	case bank.Aborted:
		l.Value(engine.PlainChip, "aborted")
	case bank.Refused:
		l.Value(engine.PlainChip, "rejected")
	default:
		if r.hasRetried(op) {
			l.Value(engine.BoldChip, "outcome unknown").Mark = engine.Caution
		} else {
			l.Value(engine.PlainChip, "waiting")
		}
	}
}

// hasRetried reports whether a client's open operation has timed out at least once.
func (r *run) hasRetried(op engine.Op) bool {
	return op.Out == nil && r.Past.Handled(bank.Retry{}).From(r.Past.Called(op.ID)).First(at(op.Client)).Happened()
}

func (r *run) drawCoordinator(s *engine.Scene) {
	c := s.Card(r.coordinator.ID, "Coordinator", engine.ControllerIcon, coordinatorTier)
	rows := c.Rows(3, 8, 34)
	if rows.Text = "no transaction yet"; r.focus == nil {
		return
	}
	r.drawVotes(rows.Line(votesRow(r.focus)), r.focus)
	for _, t := range r.shown {
		l, open := rows.Line(logRow(t)), r.open(t)
		decided := r.drawRecords(l, r.coordinator.ID, t)
		switch {
		case len(l.Chips) == 0:
			l.Chip(engine.Missing, "no decision record")
			if r.abortSent(t).Happened() {
				l.Note = "sent Abort"
			}
		case !decided:
			l.Chip(engine.Missing, "?")
		}
		if all := len(t.participants()); open != nil && !open.Voting && r.isUp(r.coordinator.ID) {
			l.Note = engine.Sprint("% of % Acks", all-len(open.Missing), all)
		}
	}
}

func (r *run) drawVotes(l *engine.Line, t *tx) {
	voters := t.participants()
	words, marks := [...]string{"yes", "no", "?"}, [...]engine.Mark{engine.Outlined, engine.Outlined, engine.Missing}
	var counts [3]int
	for _, id := range voters {
		kind := 2
		if received, yes := r.vote(id, t); yes {
			kind = 0
		} else if received.Happened() {
			kind = 1
		}
		if counts[kind]++; len(voters) <= maxVotes {
			l.Chip(marks[kind], "% %", id, words[kind])
		}
	}
	for kind, n := range counts {
		if n > 0 && len(voters) > maxVotes {
			l.Chip(marks[kind], "% × %", n, words[kind])
		}
	}
	if counts[2] == len(voters) {
		l.Note = "none arrived"
	}
}

// drawRecords adds a node's records of a transaction, and reports whether they include the outcome.
func (r *run) drawRecords(l *engine.Line, id engine.NodeID, t *tx) (decided bool) {
	names := [...]string{bank.Preparing: "prepared", bank.Committing: "commit", bank.Aborting: "abort", bank.Ending: "end", bank.Readying: "precommit"}
	for _, kind := range r.records(id, t) {
		chip := l.Chip(engine.Committed, "%", names[kind])
		switch {
		case r.doubt(id, t) != nil:
			chip.Mark = engine.Caution
		case kind == bank.Committing || kind == bank.Aborting:
			if decided = true; r.isSplit(t) {
				chip.Mark = engine.Lost
			}
		}
	}
	return decided
}

// accounts returns the names of a participant's accounts that transactions have touched, or else its first.
func (r *run) accounts(id engine.NodeID) (names []string) {
	for _, a := range r.touched {
		if a.Node == id {
			names = append(names, a.Name)
		}
	}
	if k := r.keeper(id); len(names) == 0 && len(k.Accounts) > 0 {
		return []string{k.Accounts[0].Name}
	}
	return names
}

func (r *run) drawParticipant(s *engine.Scene, id engine.NodeID, height int) {
	c, k := s.Card(id, "Participant", engine.DatabaseIcon, participantTier), r.keeper(id)
	const nameChars = 7
	chars := 25 + 5*int(r.protocol) // a third record needs room
	accounts := c.Rows(height, nameChars, chars)
	for _, name := range r.accounts(id) {
		r.drawAccount(accounts.Line(name), bank.Account{Node: id, Name: name})
	}
	rows := c.Rows(3, nameChars, chars)
	if r.focus != nil {
		r.drawVote(rows.Line(voteRow(r.focus)), id, r.focus)
	}
	for _, t := range r.shown {
		l := rows.Line(logRow(t))
		switch decided := r.drawRecords(l, id, t); {
		case len(l.Chips) == 0:
			l.Chip(engine.Missing, "no record")
		case !decided:
			l.Chip(engine.Missing, "?")
		}
	}
	switch {
	case len(k.Doubts) > 0:
		t := r.tx(k.Doubts[0].ID)
		n := locksAt(t.moves, id)
		text := either(n == 1, bank.AccountsInWords(id, t.moves)+" locked by "+t.name, engine.Sprint("% holds % locks", t.name, n))
		c.Footer(engine.Caution, engine.LockIcon, text, "in doubt").Start = r.doubtBegan(id, t)
	case r.focus != nil && r.isSplit(r.focus) && len(r.records(id, r.focus)) > 0:
		c.Footer(engine.Lost, "", either(r.has(id, r.focus, bank.Committing), "committed ", "aborted ")+r.focus.name, "")
	default:
		c.Footer(engine.Unmarked, "", "no locks", "")
	}
}

func (r *run) drawAccount(l *engine.Line, a bank.Account) {
	k := r.keeper(a.Node)
	h := k.Account(a.Name)
	if h == nil {
		l.Chip(engine.Missing, "%", either(r.node(a.Node) == nil, "no data", "no such account"))
		return
	}
	l.Value(engine.LargeChip, "%", r.amount(h.Amount))
	if d := k.Lock(a.Name); d != nil {
		change := d.Moves[slices.IndexFunc(d.Moves, func(m bank.Move) bool { return m.Account == a })].Amount
		l.Note = engine.Sprint("% if % commits", r.amount(h.Amount+change), d.Tx)
	}
}

func (r *run) drawVote(l *engine.Line, id engine.NodeID, t *tx) {
	switch {
	case r.has(id, t, bank.Preparing):
		l.Value(engine.BoldChip, "Yes")
	case r.has(id, t, bank.Aborting):
		l.Value(engine.BoldChip, "No")
	default:
		l.Value(engine.PlainChip, "%", either(slices.Contains(t.participants(), id), "none", "not involved")).Mark = engine.Missing
	}
	switch d := r.doubt(id, t); {
	case r.protocol == TwoPhase:
	case d != nil:
		l.Note = either(d.Ready, "committable", "uncertain")
	case len(r.records(id, t)) > 0:
		l.Note = either(r.has(id, t, bank.Committing), "committed", "aborted")
	}
}

// drawLinks joins the coordinator to each participant, and neighbors while they ask each other for the outcome.
func (r *run) drawLinks(s *engine.Scene) {
	askers := only(r.participants, r.isAsking)
	for i, id := range r.participants {
		l := s.Link(engine.At(bank.CoordinatorID()), engine.At(id), engine.DataLink, "")
		if r.coordinator.Down && len(askers) > 0 && id == askers[(len(askers)-1)/2] {
			l.State, l.Label = engine.IdleLink, "no reply to inquiries"
		}
		if i == 0 {
			continue
		}
		left := r.participants[i-1]
		switch l = s.Link(engine.At(left), engine.At(id), engine.DataLink, ""); {
		case !r.isAsking(left) || !r.isAsking(id):
			l.State = engine.QuietLink
		case r.protocol == ThreePhase:
			l.Both, l.Label = true, "State?"
		default:
			l.Both, l.Label, l.Note = true, "Decision?", "no answer"
		}
	}
}

// isAsking reports whether a participant has asked for an outcome, and is waiting for it.
func (r *run) isAsking(id engine.NodeID) bool {
	doubts := r.keeper(id).Doubts
	return r.isUp(id) && len(doubts) > 0 && doubts[0].Asked
}

func logRow(t *tx) string   { return "log, " + t.name }
func voteRow(t *tx) string  { return t.name + " vote" }
func votesRow(t *tx) string { return t.name + " votes" }

// atLog returns the end for a node's records of a transaction, or for its card if they are not shown.
func (r *run) atLog(id engine.NodeID, t *tx) engine.End {
	if slices.Contains(r.shown, t) {
		return engine.At(id).Row(logRow(t))
	}
	return engine.At(id)
}
