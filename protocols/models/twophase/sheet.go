package twophase

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
)

// knows shows a node's data to its player.
func knows(n engine.Node, s *engine.Sheet) {
	switch n := n.(type) {
	case *participant:
		n.describe(s)
	case *coordinator:
		n.describe(s)
	}
}

func (p *participant) describe(s *engine.Sheet) {
	for _, h := range p.Accounts {
		l := s.Line(h.Name)
		l.Value(engine.BoldChip, "$%", h.Amount)
		if d := p.Lock(h.Name); d != nil {
			i := slices.IndexFunc(d.Moves, func(m bank.Move) bool { return m.Account == bank.Account{Node: p.ID, Name: h.Name} })
			l.Note = engine.Sprint("% if % commits", commitstage.Dollars(h.Amount+d.Moves[i].Amount), d.Tx)
		}
		s.Brief = engine.Sprint("% $%", h.Name, h.Amount)
	}
	s.Footer, s.Status = "No locks held", "not prepared"
	if r := describeLog(p.Log, s); r != nil {
		s.Status = status(r.ID, r.Tx, r.Kind.String())
	}
	if len(p.Doubts) > 0 {
		d := &p.Doubts[0]
		s.Footer, s.FooterNote = bank.AccountsInWords(p.ID, d.Moves)+" locked by "+d.Tx, "in doubt"
		s.FooterMark, s.FooterIcon, s.Status = engine.Caution, engine.LockIcon, status(d.ID, d.Tx, "in doubt")
	}
}

func (c *coordinator) describe(s *engine.Sheet) {
	s.Footer, s.Brief = "No transfer in progress", "coordinator"
	for i := range c.txs {
		t := &c.txs[i]
		name, missing := "yes votes", c.missing(nil, t)
		s.Footer, s.FooterMark = t.Name+" is undecided", engine.Caution
		if t.Committed {
			name, s.Footer, s.FooterMark = "Acks", t.Name+" is not fully acknowledged", engine.Unmarked
		}
		l, all := s.Line(name), bank.Participants(nil, t.Moves)
		for _, id := range all {
			if chip := l.Chip(engine.Outlined, "%", id); slices.Contains(missing, id) {
				chip.Mark = engine.Missing
			}
		}
		l.Note = engine.Sprint("% of %", len(all)-len(missing), len(all))
	}
	latest := bank.ID{By: c.ID, Life: c.life, N: c.opened}
	switch r := describeLog(c.log, s); {
	case slices.ContainsFunc(c.txs, func(t tx) bool { return !t.Committed }):
		s.Status = "undecided"
	case r == nil || c.opened > 0 && r.ID != latest: // an abort leaves no record
		s.Status = status(latest, bank.Begin{}.Name(c.opened), "aborted")
	case r.Kind == bank.Ending:
		s.Status = status(r.ID, r.Tx, "committed")
	default:
		s.Status = status(r.ID, r.Tx, r.Kind.String())
	}
}

// describeLog adds a line with each transaction's latest record, and returns the last of them, or nil.
func describeLog(log []bank.Record, s *engine.Sheet) (last *bank.Record) {
	l := s.Line("log")
	for i := range log {
		last = &log[i]
		if slices.ContainsFunc(log[i+1:], func(r bank.Record) bool { return r.ID == last.ID }) {
			continue
		}
		switch last.Kind {
		case bank.Preparing:
			l.Chip(engine.Caution, "% prepared", last.Tx)
		case bank.Aborting:
			l.Chip(engine.Committed, "% aborted", last.Tx)
		default:
			l.Chip(engine.Committed, "% committed", last.Tx)
		}
	}
	if last == nil {
		l.Chip(engine.Missing, "empty")
	}
	return last
}

// status names the transaction unless it is the first.
func status(id bank.ID, tx, state string) string {
	if id.N > 1 {
		return tx + " " + state
	}
	return state
}

// says words an event for a node's player.
func says(self, peer engine.NodeID, event any) engine.Wording {
	coordinates := self == bank.CoordinatorID()
	switch e := event.(type) {
	case bank.Begin:
		return engine.Wording{Head: "Transfer " + e.Tx, Text: commitstage.Payment(e.Changes())}
	case bank.Prepare:
		if coordinates {
			return engine.Wording{Head: "Prepare " + e.Tx}
		}
		return engine.Wording{Head: "Prepare " + e.Tx, Text: share(self, e.Moves)}
	case bank.Vote:
		if e.Yes {
			return engine.Wording{Head: "Yes to " + e.Tx}
		}
		return engine.Wording{Head: "No to " + e.Tx}
	case bank.Commit:
		return engine.Wording{Head: "Commit " + e.Tx, Key: true}
	case bank.Abort:
		return engine.Wording{Head: "Abort " + e.Tx, Key: true}
	case Ack:
		return engine.Wording{Head: "Ack " + e.Tx, Text: "committed here"}
	case Inquire:
		return engine.Wording{Head: "Inquire", Text: "did " + e.Tx + " commit or abort?"}
	case voteTimeout:
		return engine.Wording{Text: "A vote is still missing", Key: true}
	case inDoubt:
		return engine.Wording{Text: "No decision has arrived"}
	}
	return engine.Wording{}
}
