package paxos

import "quorumlab/protocols/engine"

func roleplay() *engine.Roleplay {
	r := &engine.Roleplay{
		Guarantee: "Only one value is ever chosen, and a value is chosen once two of the three servers accept it in the same ballot.",
		Rounds:    rounds(),
		Knows:     knows,
		Says:      says,
		Outcome:   roundOutcome,
		Labels:    []engine.ViolationLabel{{Invariant: "agreement", Text: "Two values chosen"}},
	}
	for _, id := range []engine.NodeID{n1, n2, n3} {
		r.Seats = append(r.Seats, engine.Seat{Node: id, Name: id.String(), Role: "server " + id.String(),
			Job: "You respond to the other servers' proposals for dinner, and sometimes make your own."})
	}
	return r
}

func knows(n engine.Node, sheet *engine.Sheet) {
	s := n.(*server)
	if s.own != "" {
		sheet.Line("you want").Value(engine.BoldChip, "%", s.own)
	}
	if s.phase != idle {
		line := sheet.Line("you lead")
		line.Value(engine.PlainChip, "ballot %", s.ballot)
		if line.Note = engine.Sprint("proposing %", s.proposal); s.phase == preparing {
			line.Note = engine.Sprint("% of % promises, with yours", s.from.size(), s.acceptors)
		}
	}

	if promised := sheet.Line("promised"); s.Promised == 0 {
		promised.Chip(engine.Missing, "nothing")
	} else {
		promised.Chip(engine.Outlined, "ballot %", s.Promised).Epoch = int64(s.Promised)
	}
	if accepted := sheet.Line("accepted"); s.Voted == 0 {
		accepted.Chip(engine.Missing, "nothing")
		sheet.Status, sheet.Brief = "accepted", "nothing"
	} else {
		accepted.Chip(engine.Committed, "% in ballot %", s.Value, s.Voted).Epoch = int64(s.Voted)
		sheet.Status, sheet.Brief = engine.Sprint("accepted %", s.Value), engine.Sprint("in ballot %", s.Voted)
	}

	sheet.Footer = "You don't know if a value is chosen"
	if s.chosen != "" {
		sheet.Footer, sheet.FooterIcon = engine.Sprint("You know that % is chosen", s.chosen), engine.CheckIcon
	}
}

func says(_, _ engine.NodeID, event any) engine.Wording {
	switch e := event.(type) {
	case Propose:
		return engine.Wording{Head: "Propose", Text: engine.Sprint("try to get % chosen", e.Value), Key: true}
	case Prepare:
		return engine.Wording{Head: engine.Sprint("Prepare %", e.Ballot), Text: engine.Sprint("please promise ballot %", e.Ballot)}
	case Promise:
		w := engine.Wording{Head: engine.Sprint("Promise %", e.Ballot), Text: "no value to report", Key: true}
		if e.Voted > 0 {
			w.Text = engine.Sprint("I accepted % in ballot %", e.Value, e.Voted)
		}
		return w
	case Accept:
		return engine.Wording{Head: engine.Sprint("Accept %", e.Value), Text: engine.Sprint("in ballot %", e.Ballot), Key: true}
	case Accepted:
		return engine.Wording{Head: engine.Sprint("Accepted %", e.Value), Text: engine.Sprint("in ballot %", e.Ballot)}
	case Nack:
		if e.preempts() {
			return engine.Wording{Head: "Rejected", Text: engine.Sprint("ballot %; I promised ballot %", e.Ballot, e.Promised)}
		}
		return engine.Wording{Head: "Rejected", Text: engine.Sprint("ballot %", e.Ballot)}
	case again:
		return engine.Wording{Text: "Time to try a higher ballot"}
	}
	return engine.Wording{}
}

// roundOutcome says what was chosen, by the acceptances of the whole round.
func roundOutcome(s *engine.Snapshot) string {
	h := historyOf(s)
	if len(h.chosen) == 0 {
		return "No value was chosen, because no ballot was accepted by a majority. A later ballot could still succeed."
	}
	how := func(b *ballot) string {
		return engine.Sprint("% accepted % in ballot %", names(b.accepted), b.value, b.number)
	}
	first := h.chosen[0]
	if second := h.rival(); second != nil {
		return engine.Sprint("Two values were chosen, each by a majority: %, and %.", how(first), how(second))
	}
	text := engine.Sprint("A majority chose %: % accepted it in ballot %.", first.value, names(first.accepted), first.number)
	if b := h.last(func(b *ballot) bool { return len(b.accepted) > 0 && b.value != first.value }); b != nil {
		text += engine.Sprint(" No ballot got a majority for %.", b.value)
	}
	return text
}
