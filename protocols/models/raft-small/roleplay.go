package raftsmall

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/prose"
)

const job = "Elect a leader with the other two servers, and keep the same log of writes as they do."

func roleplay() *engine.Roleplay {
	return &engine.Roleplay{
		Guarantee: "Each term has at most one leader, logs that share an entry match up to it, and a committed write is never lost or replaced.",
		Seats: []engine.Seat{
			{Node: engine.ID('n', 1), Name: "n1", Role: "server n1", Job: job},
			{Node: engine.ID('n', 2), Name: "n2", Role: "server n2", Job: job},
			{Node: engine.ID('n', 3), Name: "n3", Role: "server n3", Job: job},
		},
		Rounds: []engine.Round{
			{Title: "The first write",
				Intro: "Three servers start with empty logs. They need a leader for a term, which is a numbered period of office, " +
					"before they can commit a client's write and so make it permanent.",
				Scenario: func(int) string { return cast(normalCase, "n1", "n2", "n3") }},
			{Title: "Two clients",
				Intro:    "n1 has been elected leader of term 1, and two clients are about to write. Messages can get lost.",
				Scenario: func(int) string { return cast(oldLeader, "n1", "n2", "n3") }},
			{Title: "Anything can happen",
				Intro:    "Servers can crash, messages can be late or lost, and the logs may differ. Check your own data before you choose.",
				Scenario: surprise, Variants: len(surprises)},
		},
		Checks:  roundChecks(),
		Knows:   knows,
		Says:    wording,
		Outcome: outcome,
		Labels: []engine.ViolationLabel{
			{Invariant: "election safety", Text: "Two leaders in one term"},
			{Invariant: "state machine safety", Text: "Conflicting commits"},
			{Invariant: "durability", Text: "Committed write lost"},
			{Invariant: "leader completeness", Text: "Committed write lost"},
		},
	}
}

// briefMax is the room for [engine.Sheet.Brief].
const briefMax = 14

func knows(n engine.Node, sheet *engine.Sheet) {
	s := n.(*server)
	term := sheet.Line("term")
	term.Value(engine.BoldChip, "%", s.Term)
	term.Note = s.shown()
	sheet.Status = s.shown()
	if s.status == leader {
		sheet.Status = engine.Sprint("leads term %", s.Term)
	}

	if vote := sheet.Line("vote"); s.Vote == 0 {
		vote.Chip(engine.Missing, "none")
	} else {
		vote.Value(engine.BoldChip, "%", s.Vote)
		vote.Note = engine.Sprint("in term %", s.Term)
	}

	log, names := sheet.Line("log"), []string(nil)
	for i, e := range s.log {
		mark := engine.Unmarked
		if i < s.commit {
			mark = engine.Committed
		}
		log.Chip(mark, "%: %", i+1, e.label()).Note = engine.Sprint("term %", e.Term)
		names = append(names, e.label())
	}
	switch sheet.Brief = "log: " + strings.Join(names, ", "); {
	case s.last() == 0:
		log.Chip(engine.Missing, "empty")
		sheet.Brief = "empty log"
	case len(sheet.Brief) > briefMax:
		sheet.Brief = strings.Join(names, ", ")
	}
	if len(sheet.Brief) > briefMax {
		sheet.Brief = say.Count(s.last(), "entry", "entries")
	}

	sheet.Footer = "You know of no committed entry"
	if s.commit > 0 {
		sheet.Footer, sheet.FooterIcon = "Committed: "+prose.List(names[:s.commit]), engine.CheckIcon
	}
}

// wording marks heartbeats as routine. A reply to one looks like any other, so it is left out only while the log is empty.
func wording(_, _ engine.NodeID, event any) engine.Wording {
	w := func(head, format string, args ...any) engine.Wording {
		return engine.Wording{Head: head, Text: engine.Sprint(format, args...)}
	}
	switch m := event.(type) {
	case election:
		return w("", "Your election timer expires")
	case Propose:
		return engine.Wording{Head: "Write " + m.Value, Key: true}
	case RequestVote:
		return w("RequestVote", "term %; my log %", m.Term, logEnd(m))
	case RequestVoteReply:
		if m.VoteGranted {
			return w("Yes", "you have my vote in term %", m.Term)
		}
		return w("No", "you don't get my vote in term %", m.Term)
	case AppendEntries:
		if len(m.Entries) > 0 {
			return w("Append "+values(m.Entries), "%; I lead term %", places(m), m.Term)
		}
		return engine.Wording{Head: "Heartbeat", Text: engine.Sprint("I lead term %", m.Term), Routine: true}
	case AppendEntriesReply:
		switch {
		case m.Success && m.MatchIndex == 0:
		case m.Success:
			return w("OK", "I have your log up to entry %", m.MatchIndex)
		case m.declines():
			return w("No", "I reject entry %", m.ConflictIndex)
		case m.PrevLogIndex > 0:
			return w("No", "I don't have your entry %", m.PrevLogIndex)
		default:
			return w("No", "I am already in term %", m.Term)
		}
	}
	return engine.Wording{}
}

// outcome names the damage, if there is any, or else the leader and what became of the writes.
func outcome(s *engine.Snapshot) string {
	if text := damage(s); text != "" {
		return text
	}
	text := "The round ends without a leader."
	if l := ruling(s.Running); l != nil {
		text = engine.Sprint("% leads term %.", l.ID, l.Term)
	}
	switch committed, open := writes(s); {
	case len(committed) == 0:
		return text + " No write is committed."
	case len(open) == 0:
		return engine.Sprint("% Committed: %.", text, prose.List(committed))
	default:
		return engine.Sprint("% Committed: %. Not committed: %.", text, prose.List(committed), prose.List(open))
	}
}

// damage describes two servers that contradict each other, or returns "".
func damage(s *engine.Snapshot) (text string) {
	for _, a := range chosen(s.Running, 0) {
		for _, b := range chosen(&s.Global, 0) {
			same := 0
			for same < min(a.last(), b.last()) && a.log[same] == b.log[same] {
				same++
			}
			switch {
			case a.ID == b.ID:
			case a.status == leader && b.status == leader && a.Term == b.Term && !s.Member(b.ID).Down:
				return engine.Sprint("% and % both lead term %, so they can put different writes at the same place in the log.", a.ID, b.ID, a.Term)
			case same < min(a.commit, b.commit):
				return engine.Sprint("% committed % as entry %, but % committed % there.", a.ID, a.log[same].label(), same+1, b.ID, b.log[same].label())
			case same < b.commit && a.status == leader && a.Term >= b.log[same].Term && (text == "" || a.Term >= b.Term):
				text = engine.Sprint("% committed %, but % leads term % without it.", b.ID, b.log[same].label(), a.ID, a.Term)
			}
		}
	}
	if len(s.Violations) == 0 {
		return "" // a deposed leader may lack what its successor has committed
	}
	if text == "" {
		return s.Violations.Last(nil).Text + "."
	}
	return text
}

// writes sorts the values that were proposed or are in a log into those that some server has committed, and the others.
func writes(s *engine.Snapshot) (committed, open []string) {
	var all []string
	done := map[string]bool{}
	add := func(value string, isCommitted bool) {
		if !slices.Contains(all, value) {
			all = append(all, value)
		}
		done[value] = done[value] || isCommitted
	}
	for _, n := range chosen(&s.Global, 0) {
		for i, e := range n.log {
			add(e.label(), i < n.commit)
		}
	}
	for op := range s.Recent(s.History.Count()) {
		if value := describeWrite(op.In); value != "" {
			add(value, op.Acknowledged())
		}
	}
	for _, value := range all {
		if done[value] {
			committed = append(committed, value)
		} else {
			open = append(open, value)
		}
	}
	return committed, open
}
