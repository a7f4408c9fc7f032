package transactions

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/db"
)

// tableLines is the height of the version and lock tables.
const tableLines = 8

func stage(s *engine.Scene) {
	p := s.Params.(Params)
	database, started := engine.Find[*server](&s.Global, databaseID)
	switch {
	case !started:
		database = &server{db: db.Open(p.options(), db.Checkpoint{})}
	case s.Member(databaseID).Down: // only the prepared transactions and their locks remain
		database = &server{db: db.Open(p.options(), database.db.Checkpoint())}
		database.db.Recover(preparedOnDisk(s.Running).TwoPhase)
	}
	for _, id := range sessionsShown(s) {
		card := s.Card(id, "Session", engine.ClientIcon, 0).NodeStatus()
		card.Ink = int(inkOf(id.Index()))
		s.Link(engine.At(id), engine.At(databaseID), engine.DataLink, "")
		drawConsole(s, card, id, database)
	}
	database.drawTables(s.Card(databaseID, "Tables", engine.DatabaseIcon, 1))
	locks := "Locks"
	if p.control() == db.Optimistic {
		locks = "Read and write sets"
	}
	database.drawLocks(s.Inset("locks", locks, engine.LockIcon, 3))
	database.drawGraph(s.Inset("graph", "Dependencies", engine.EyeIcon, 2)) // next to the table, so that a phone shows both
	s.Legend(engine.Sample(engine.Committed), "latest committed value")
	s.Legend(engine.Sample(engine.Doubtful), "running transaction")
	s.Legend(engine.Sample(engine.Undone), "rolled back")
	s.Thumbnail = []engine.End{engine.At(databaseID), engine.AtName("graph")}
}

// maxSessions is the number of clients in a cluster of this engine alone. A system's pools can have more.
const maxSessions = 4

// sessionsShown returns the clients that have run the most statements, by ID.
func sessionsShown(s *engine.Scene) []engine.NodeID {
	ids := slices.Clone(s.OfRole("client"))
	statements := func(i int) int {
		if c, ok := engine.Find[*client](&s.Global, ids[i]); ok {
			return c.seq
		}
		return 0
	}
	for len(ids) > maxSessions {
		idlest := 0
		for i := range ids {
			if statements(i) <= statements(idlest) {
				idlest = i
			}
		}
		ids = slices.Delete(ids, idlest, idlest+1)
	}
	return ids
}

// greeting is the first line of an empty console.
func (p *Params) greeting(session engine.NodeID) string {
	if p.Tables != "" {
		return `Connected. \d describes the tables.`
	}
	if p.Table == "doctors" && session.Index() == 1 {
		return "The rule: one of the doctors must stay on call."
	}
	return "Connected. The table is " + p.Table + "."
}

// inkOf is the color of a session and its transactions.
func inkOf(session int) int64 { return int64((session-1)%6 + 1) }

func drawConsole(s *engine.Scene, card *engine.Card, id engine.NodeID, database *server) {
	p := s.Params.(Params)
	console := s.Console(id, engine.Sprint("Session %", id))
	console.Ink, console.Examples = card.Ink, p.examples(id)
	console.Action, console.Next = "command "+id.String()+" sql", "command "+id.String()+" next"
	if t := database.txnOf(id); t != nil {
		console.Note = t.ID.String() + ", " + t.Level.String()
	}
	c, ok := engine.Find[*client](&s.Global, id)
	if !ok {
		c = &client{}
	}
	console.Prompt, console.Lines = c.prompt(), slices.Clone(c.transcript)
	if len(console.Lines) == 0 || strings.HasPrefix(console.Lines[0].Text, opening) {
		console.Lines = slices.Insert(console.Lines, 0, engine.ConsoleLine{Text: p.greeting(id)})
	}
	switch member := s.Member(id); {
	case member.Down:
		console.Busy = "crashed"
	case member.Paused:
		console.Busy = "paused"
	case len(c.waiting.For) > 0:
		console.Busy = engine.Sprint("waiting for % to release %", db.Names(c.waiting.For), c.waiting.Key)
	case c.query != "" && c.query != opening: // a page that opens paused must accept typing
		console.Busy = "waiting for the server"
	}
	for rest := c.script; len(rest) > 0; {
		n, text := firstStep(rest), ""
		for _, line := range rest[:n] {
			text += " " + plainLine(terminated(line))
		}
		console.Queued, rest = append(console.Queued, text[1:]), rest[n:]
	}
}
