package replog

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// logsName identifies the card with the logs.
const logsName = "Logs"

// logOf returns the end for a server's line among the logs.
func logOf(id engine.NodeID) engine.End { return engine.AtName(logsName).Row(id.String()) }

const (
	// tallServers is the most servers whose entries have room for two lines.
	tallServers = 5
	// chipChars is the room for an entry.
	chipChars = 6
	// captionLines and captionChars are the room for captions under the logs.
	captionLines, captionChars = 2, 50
	// discardDepth is how far behind the longest log a discarded entry is still shown.
	discardDepth = 16
)

// Stage is the engine's [engine.Protocol.Stage]: the servers on a circle, beside their aligned logs.
func (e *Engine) Stage(s *engine.Scene) {
	c := e.read(&s.Snapshot)
	for _, x := range c.servers {
		if x.Wiped {
			x.Log = &Log{At: func(int) Entry { return Entry{} }, Count: x.Count}
		}
	}
	s.Rows, s.Timers = true, []string{"election", "election-timeout"}
	c.drawCircle(s)

	card := s.Inset(logsName, "", "", 0)
	card.Style = engine.ShadedCard
	discarded := c.recentDiscard(s.Past)
	c.drawLogs(card, discarded)
	rows := card.Rows(captionLines, 0, captionChars)
	for _, caption := range c.captions() {
		rows.Line("").Value(engine.BoldChip, "%", caption[0]).Note = caption[1]
	}
	if discarded != nil && len(rows.Lines) < captionLines {
		c.drawDiscard(s, rows.Line(""), discarded)
	}
	s.Thumbnail = []engine.End{card.End}

	c.Legend(s)
	if e.Heartbeat(s.Params) > 0 {
		s.Legend(engine.TimerSample, "election timer")
	}
}

func (c *cluster) drawCircle(s *engine.Scene) {
	circle := s.Circle("Servers")
	for _, x := range c.servers {
		card := s.Card(x.ID, "Server", engine.ServerIcon, 0).NodeStatus().In(circle)
		card.Ink, card.Note = int(x.Epoch), c.note(x, s.Past)
		if x.campaigns() {
			c.drawTally(card, x)
		}
	}
	s.Link(circle.End(), circle.End(), engine.PeerLink, "").State = engine.QuietLink
	for _, l := range c.leaders {
		for _, x := range c.servers {
			if x.Epoch <= l.Epoch && !x.leads() && l.replicatesTo(x) {
				s.Link(engine.At(l.ID), engine.At(x.ID), engine.PeerLink, "")
			}
		}
	}
	for _, id := range s.OfRole("client") {
		client := c.Client(s.Nodes[slices.Index(s.IDs, id)])
		card := s.Card(id, "Client", engine.ClientIcon, 0).NodeStatus().In(circle)
		if card.Note = client.Request; client.Request == "" && client.Read != "" {
			card.Note = "read " + client.Read
		}
		s.Link(engine.At(id), circle.End(), engine.DataLink, "").State = engine.QuietLink
		if c.server(client.Server) != nil {
			s.Link(engine.At(id), engine.At(client.Server), engine.DataLink, "")
		}
	}
}

func (s *server) replicatesTo(other *server) bool {
	if s.Match == nil {
		return other.Status.Shape != engine.Dashed
	}
	_, known := s.Match(other.ID)
	return known
}

// drawLogs adds a line for each server. In a large cluster a chip has one line, and only its epoch if the logs hold no commands, as in
// Figure 7 of the Raft paper.
func (c *cluster) drawLogs(card *engine.Card, discarded *discard) {
	tall := len(c.servers) <= tallServers
	bare := !tall && slices.ContainsFunc(c.servers, func(x *server) bool { return isFiller(x.entry(1), 1) })
	chars := chipChars
	if bare {
		chars = 2
	} else if !tall {
		chars++
	}
	grid := card.NumberedGrid(len(c.servers), c.Index, chars)
	grid.Panel = c.Panel
	if grid.Tall, grid.Keep = tall, c.firstConflict(); grid.Keep == 0 && discarded != nil {
		grid.Keep = discarded.index
	}
	grid.Label, grid.Totals = logsName, []engine.Chip{{Text: "commit", Note: "index"}}
	if c.Reproposes {
		grid.Totals[0] = engine.Chip{Text: "chosen", Note: "up to"}
	}
	matching := slices.DeleteFunc(slices.Clone(c.leaders), func(l *server) bool { return l.Match == nil })
	matching = matching[max(0, len(matching)-2):]
	for _, l := range matching {
		grid.Totals = append(grid.Totals, engine.Chip{Text: "match", Note: "at " + l.ID.String(), Epoch: l.Epoch})
	}
	for _, x := range c.servers {
		line := x.draw(grid, x.ID.String(), func(i int) engine.Chip { return c.chip(x, i, tall, bare) })
		if x.leads() {
			line.Epoch = x.Epoch
		}
		if !bare {
			line.Role = roleOf(x)
		}
		line.Cell(engine.Sprint("%", x.Commit))
		for _, l := range matching {
			cell := line.Cell("")
			if index, known := l.Match(x.ID); known {
				cell.Text, cell.Epoch = engine.Sprint("%", index), l.Epoch
			}
		}
	}
}

func roleOf(x *server) string {
	switch {
	case x.Down && x.Status.Name != "halted":
		return "down"
	case x.Status.Label != "":
		return x.Status.Label
	}
	return x.Status.Name
}

// shortText returns the text for an entry's chip. Of a long assignment it keeps the value: "p…=9".
func shortText(e Entry, index int) string {
	key, value, assigns := strings.Cut(e.Text, "=")
	switch letters := []rune(key); {
	case e.Short != "":
		return e.Short
	case isFiller(e, index):
		return key
	case assigns && len(letters) > 2 && len(e.Text) > chipChars+1:
		return string(letters[:1]) + "…=" + value
	}
	return e.Text
}

func (c *cluster) chip(x *server, index int, tall, bare bool) engine.Chip {
	e := x.At(index)
	chip := x.fullChip(e, index)
	if index == x.Snapshot {
		chip.Note = engine.Sprint("1–%", index)
		return chip
	}
	switch chip.Text = shortText(e, index); {
	case e.Text == "": // a gap
	case bare && (e.Text == NoOp || isFiller(e, index)):
		chip.Text = engine.Sprint("%", e.Epoch)
	case e.Epoch == 0: // learned from another server, and never accepted here
	case tall:
		chip.Note = engine.Sprint("% %", c.Epoch, e.Epoch)
	default:
		chip.Note = engine.Sprint("%%", c.Epoch[:1], e.Epoch)
	}
	return chip
}

// firstConflict returns the first index at which two logs have different entries, or 0. Committed entries agree, so it looks only past a
// log's commit index.
func (c *cluster) firstConflict() (first int) {
	for _, x := range c.servers {
		for i := max(x.Commit, x.Snapshot) + 1; i <= min(x.Last, x.Commit+searchDepth) && (first == 0 || i < first); i++ {
			own := x.At(i)
			if own.Text != "" && slices.ContainsFunc(c.servers, func(y *server) bool {
				other := y.entry(i)
				return other.Text != "" && (other.Text != own.Text || !c.Reproposes && other.Epoch != own.Epoch)
			}) {
				first = i
			}
		}
	}
	return first
}

// captions returns a bold and a plain part for each line: about the last entries of the newest leaders, and then about candidates.
// They state only what the picture shows, so that they give away no prediction.
func (c *cluster) captions() (all [][2]string) {
	for _, l := range c.leaders[max(0, len(c.leaders)-2):] {
		if l.Last > l.Snapshot {
			all = append(all, c.describeEntry(l))
		}
	}
	for _, x := range c.servers {
		if x.campaigns() && x.Votes.Text != "" {
			votes := c.votesWord(x)
			all = append(all, [2]string{engine.Sprint("% has % %.", x.ID, x.Votes.Text, votes), engine.Sprint("It needs %.", x.Votes.Need)})
		}
	}
	return all[:min(captionLines, len(all))]
}

// describeEntry says how far a leader's last entry has got.
func (c *cluster) describeEntry(l *server) [2]string {
	e, holders := l.entry(l.Last), c.holders(l, l.Last)
	tally, name := l.count(holders), e.Text
	if name == NoOp || e.Short != "" || isFiller(e, l.Last) {
		name = engine.Sprint("Entry %", l.Last)
	}
	lead := engine.Sprint("% is on %", name, tally.Text)
	// Paxos does not count the same value from another ballot, unless it is known there to be chosen.
	others := c.where(func(x *server) bool { return x.entry(l.Last).Text == e.Text && x.entry(l.Last).Epoch != e.Epoch })
	if c.Reproposes && len(others) > 0 && !slices.ContainsFunc(others, func(id engine.NodeID) bool { return slices.Contains(holders, id) }) {
		lead += engine.Sprint(" in % %", c.Epoch, e.Epoch)
	}
	unaware := c.where(func(x *server) bool {
		return !x.Down && slices.Contains(holders, x.ID) && l.Last > x.Snapshot && !x.entry(l.Last).Committed
	})
	confirmed, unconfirmed := l.splitByMatch(holders)
	counted := l.count(confirmed)
	switch {
	case e.Committed && counted.Majority && counted != tally: // the narration gives the leader's count
		return [2]string{name + " is " + c.Committed + ".", engine.Sprint("% counts %; % % it too.",
			l.ID, counted.Text, list(unconfirmed), verb(unconfirmed, "has", "have"))}
	case e.Committed && !tally.Majority: // under an earlier configuration
		return [2]string{name + " is " + c.Committed + "."}
	case e.Committed && len(unaware) > 0:
		return [2]string{lead + ": " + c.Committed + ".", engine.Sprint("% % know that yet.", list(unaware), verb(unaware, "doesn't", "don't"))}
	case e.Committed:
		return [2]string{lead + ": " + c.Committed + "."}
	case int64(e.Epoch) < l.Epoch:
		return [2]string{lead + ".", engine.Sprint("It is from % %, and % leads % %.", c.Epoch, e.Epoch, l.ID, c.Epoch, l.Epoch)}
	case l.Deferred:
		return [2]string{lead + ".", engine.Sprint("% has chosen to wait.", l.ID)}
	case tally.Majority:
		return [2]string{lead + ".", engine.Sprint("% doesn't know that yet.", l.ID)}
	}
	return [2]string{lead + ".", engine.Sprint("It needs % to be %.", tally.Need, c.Committed)}
}

// splitByMatch divides the holders of a leader's last entry by whether it has their acknowledgment. Without match
// indexes, all count as confirmed.
func (s *server) splitByMatch(holders []engine.NodeID) (confirmed, unconfirmed []engine.NodeID) {
	if s.Match == nil {
		return holders, nil
	}
	for _, id := range holders {
		if index, _ := s.Match(id); index >= s.Last {
			confirmed = append(confirmed, id)
		} else {
			unconfirmed = append(unconfirmed, id)
		}
	}
	return confirmed, unconfirmed
}

// recentDiscard returns the entry that was discarded last, or nil if the logs have long moved on.
func (c *cluster) recentDiscard(past engine.Past) *discard {
	d := lastDiscard(past)
	if d == nil || slices.ContainsFunc(c.servers, func(x *server) bool { return x.Last > d.index+discardDepth }) {
		return nil
	}
	return d
}

// drawDiscard strikes out a discarded entry. It is red only if it had been acknowledged.
func (c *cluster) drawDiscard(s *engine.Scene, line *engine.Line, d *discard) {
	mark := engine.Struck
	if lost(&s.Snapshot, d.Entry) {
		mark = engine.Lost
	}
	line.Value(engine.BoldChip, "Discarded:")
	line.Chip(mark, "%", d.Text).Epoch = int64(d.Epoch)
	note := engine.Sprint("% % on %", c.At, d.index, list(d.servers))
	switch {
	case d.uneven:
		note = engine.Sprint("and up to % more on %", d.more, list(d.servers))
	case d.more > 0:
		note = engine.Sprint("and % more on %", d.more, list(d.servers))
	case len(c.leaders) > 0 && c.Client != nil:
		if index := c.leaders[len(c.leaders)-1].find(d.Request); index > d.index {
			note += engine.Sprint("; retried at %", index)
		}
	}
	line.Value(engine.PlainChip, "").Note = note
}
