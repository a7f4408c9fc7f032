package paxos

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// The tiers of the stage.
const (
	proposersTier = iota
	acceptorsTier
	tableTier
)

// stage draws each server that proposes a second time, above the acceptors, and below them the table of all acceptances.
func stage(s *engine.Scene) {
	s.Rows = true
	h := historyOf(&s.Snapshot)
	proposals := h.proposals()

	s.Heading(proposersTier, "Proposers", "")
	for i, p := range proposals {
		c := h.drawProposer(s, p)
		if c.Span = 1; len(proposals) == 2 && h.acceptors > 2 { // they meet above the boundary of a minority
			minority := (h.acceptors - 1) / 2
			c.Span = [...]int{minority, h.acceptors - minority + 1}[i] // the caption takes a column
		}
	}
	if len(proposals) == 0 {
		c := s.Inset("no proposer", "No proposer yet", engine.ControllerIcon, proposersTier)
		c.Span, c.Rows(2, 8, 16).Text = 1, "Any server can propose a value."
		c.Footer("", "", "", "")
	}

	s.Heading(acceptorsTier, "Acceptors", "")
	for _, m := range s.Members {
		h.drawAcceptor(s, m.ID)
		h.drawLinks(s, m.ID, proposals)
	}
	caption := s.Inset("caption", "", "", acceptorsTier)
	caption.Style, caption.Span = engine.BareCard, 1
	lead, rest := h.caption()
	caption.Text(62, lead, rest)
	h.drawTable(s)

	s.Legend(engine.Sample(engine.Outlined), "promised")
	s.Legend(engine.Sample(engine.Committed), "accepted")
	s.Legend(engine.Sample(engine.Unmarked), "Accept in flight")
	s.Thumbnail = []engine.End{tableEnd}
}

func (h *history) drawProposer(s *engine.Scene, p proposal) *engine.Card {
	c := s.Facet(p.by, "proposer", "Proposer", engine.ControllerIcon, proposersTier)
	c.Sends, c.Receives = []string{"Prepare", "Accept"}, []string{"Promise", "Nack"}
	if h.params.Learn == learnProposer {
		c.Receives = append(c.Receives, "Accepted")
	}
	rows := c.Rows(2, 8, 16)
	wants, proposes := rows.Line("wants"), rows.Line("proposes")
	n, up := engine.Find[*server](h.Running, p.by)
	b := h.lastOf(p.by)
	if b == nil {
		b = &ballot{}
		c.SetBadge(engine.Missing, 0, "no ballot")
	} else {
		c.SetBadge(engine.Committed, int64(b.number), "ballot %", b.number)
	}
	if up && n.own != "" {
		p.wanted = engine.Plain(n.own)
	}
	wanted, first := wants.Value(engine.BoldChip, "%", p.wanted), p.by.Index()
	wants.Note = engine.Sprint("owns ballots %, %, %, …", first, first+h.acceptors, first+2*h.acceptors)

	switch {
	case h.hidden(p.by):
		wanted.Text = "?"
		proposes.Value(engine.BoldChip, "?")
	case !b.proposed.Happened():
		proposes.Value(engine.PlainChip, "nothing yet").Mark = engine.Missing
		if up && n.phase == preparing {
			proposes.Note = engine.Sprint("% of % promises", len(b.reports), h.acceptors)
		}
	default:
		proposes.Value(engine.BoldChip, "%", b.value)
		switch {
		case b.adopted():
			proposes.Note = "highest-ballot value reported"
		case b.highest().voted > 0:
			proposes.Note, proposes.Mark = "ignores "+b.highest().value+" in its promises", engine.Undone
		default:
			proposes.Note = "its own value"
		}
	}
	if !h.hidden(p.by) && (b.adopted() && b.value != p.wanted || up && n.chosen != "" && engine.Plain(n.chosen) != p.wanted) {
		wanted.Style, wanted.Mark, wants.Name = engine.PlainChip, engine.Struck, "wanted"
	}

	switch {
	case !up:
		c.Footer("", "", "Crashed", "")
	case n.chosen != "":
		c.Footer("", engine.CheckIcon, engine.Sprint("Learned that % is chosen", n.chosen), "")
	case len(n.ops) == 0:
		c.Footer("", "", "Restarted, with no proposal in progress", "")
	case n.phase == idle && max(n.higher, n.Promised) <= n.ballot:
		c.Footer(engine.Caution, engine.ClockIcon, engine.Sprint("Ballot % was rejected; backs off", n.ballot), "")
	case n.phase == idle:
		c.Footer(engine.Caution, engine.ClockIcon, engine.Sprint("Preempted by ballot %; backs off", max(n.higher, n.Promised)), "")
	default:
		c.Footer("", "", "Promises: "+b.listReports(), "")
	}
	return c
}

// listReports lists the promises that the proposer has counted, the highest ballot first.
func (b *ballot) listReports() string {
	var texts []string
	for _, r := range order.Func(slices.Clone(b.reports), func(a, b report) int { return b.voted - a.voted }) {
		if r.voted == 0 {
			texts = append(texts, r.from.String()+" no value")
		} else {
			texts = append(texts, engine.Sprint("% had % (ballot %)", r.from, r.value, r.voted))
		}
	}
	return strings.Join(texts, " · ")
}

func (h *history) drawAcceptor(s *engine.Scene, id engine.NodeID) {
	n, ok := engine.Find[*server](&s.Global, id)
	if !ok {
		n = &server{}
	}
	c := s.Card(id, "Acceptor", engine.DatabaseIcon, acceptorsTier)
	c.Span = 1
	promised := c.Grid(1, engine.Column{Chars: 11}).Line("")
	w := c.Grid(1, engine.Column{Chars: 11})
	w.Tall = true
	accepted := w.Line("")
	switch {
	case id.Index() > h.acceptors:
		c.Title = "Learner"
		promised.Value(engine.PlainChip, "joined late")
		if n.chosen != "" {
			accepted.Value(engine.PlainChip, "learned %", n.chosen)
		}
	case h.hidden(id):
		promised.Chip(engine.Missing, "?")
		accepted.Chip(engine.Missing, "?")
	default:
		if n.Promised == 0 {
			promised.Chip(engine.Missing, "no promise")
		} else {
			promised.Chip(engine.Outlined, "promised %", n.Promised).Epoch = int64(n.Promised)
		}
		if n.Voted == 0 {
			accepted.Chip(engine.Missing, "no value")
		} else {
			chip := accepted.Chip(engine.Committed, "%", n.Value)
			chip.Style, chip.Note, chip.Epoch = engine.LargeChip, engine.Sprint("in ballot %", n.Voted), int64(n.Voted)
		}
	}
	switch {
	case h.params.Learn != learnAll:
	case n.chosen == "" || s.Member(id).Down:
		c.Footer("", "", "", "")
	default:
		c.Footer("", "", engine.Sprint("learned %", n.chosen), "")
	}
}

// drawLinks joins an acceptor to the proposer whose ballot it has promised, or to the only one. Its other links show only with a message.
func (h *history) drawLinks(s *engine.Scene, id engine.NodeID, proposals []proposal) {
	n, started := engine.Find[*server](&s.Global, id)
	for _, p := range proposals {
		l := s.Link(proposerEnd(p.by), engine.At(id), engine.PeerLink, "")
		follows := started && n.Promised > 0 && (n.Promised-1)%h.acceptors+1 == p.by.Index() && !h.hidden(id)
		if id.Index() > h.acceptors || !follows && len(proposals) > 1 {
			l.State = engine.QuietLink
		}
	}
	for _, m := range s.Members {
		if m.ID.Index() > id.Index() {
			s.Link(engine.At(id), engine.At(m.ID), engine.PeerLink, "").State = engine.QuietLink
		}
	}
}

// caption says why the highest ballot has its value, once it has one.
func (h *history) caption() (lead, rest string) {
	b := h.last(func(*ballot) bool { return true })
	switch {
	case b == nil || !b.proposed.Happened() || h.hidden(b.proposer):
	case b.adopted() && b.highest().from == b.proposer:
		return engine.Sprint("% had accepted %,", b.proposer, b.value), "so its own promise reports that."
	case b.adopted() && !h.masked && h.chosenBefore(b.highest().voted, b.proposed):
		return engine.Sprint("% is in both majorities,", b.highest().from), engine.Sprint("so % had to hear about %.", b.proposer, b.value)
	case b.adopted():
		return engine.Sprint("% reported %,", b.highest().from, b.value), engine.Sprint("which for all % knew was chosen.", b.proposer)
	case b.highest().voted == 0:
		return "No promise had a value,", engine.Sprint("so % was free to propose %.", b.proposer, b.value)
	}
	return "", ""
}

// chosenBefore reports whether a majority had accepted a ballot before a moment.
func (h *history) chosenBefore(number int, m engine.Moment) bool {
	return slices.ContainsFunc(h.chosen, func(b *ballot) bool { return b.number == number && h.chosenAt(b).Event < m.Event })
}
