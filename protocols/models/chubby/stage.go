package chubby

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/locks"
)

// lockLines is the number of locks that a card has room for.
const lockLines = 2

// stage draws the cell with its namespace on the left, the clients in the middle, and on the right the file server that the locks protect.
func stage(s *engine.Scene) {
	newest := newestReplica(s)
	names := namespaceCard(s, newest)
	cell := s.Group("Chubby cell")
	replicas := len(s.OfRole("replica"))
	cell.Note, cell.Columns = engine.Sprint("quorum % of %", replicas/2+1, replicas), min(replicas, 2)
	if replicas == 1 {
		cell.Note = "" // it says nothing about a single server, and does not fit above one card
	}
	for id := range engine.Each[*replica](&s.Global) {
		s.Card(id, "Replica", engine.DatabaseIcon, 0).In(cell).NodeStatus()
	}
	s.Link(cell.End(), cell.End(), engine.PeerLink, "").State = engine.QuietLink
	label := "KeepAlive"
	for _, n := range engine.Each[*client](&s.Global) {
		c := clientCard(s, n, &newest.cell)
		if !n.ended() && s.Member(n.master).ID != 0 {
			if l := s.Link(c.End, engine.At(n.master), engine.ControlLink, label); n.state == jeopardy {
				l.State = engine.FailingLink
			}
			label = ""
		}
		s.Link(c.End, cell.End(), engine.ControlLink, "").State = engine.QuietLink
		for _, id := range s.OfRole("server") {
			if l := s.Link(c.End, engine.At(id), engine.DataLink, ""); len(n.locks) == 0 {
				l.State = engine.IdleLink
			} else {
				l.Label = "write #" + strconv.Itoa(n.locks[0].Generation)
			}
		}
	}
	for _, n := range engine.Each[*server](&s.Global) {
		if l := s.Link(fileServerCard(s, n).End, cell.End(), engine.ControlLink, "CheckSequencer"); n.Params.Checks != checksCell {
			l.State = engine.QuietLink
		}
	}
	s.Legend(engine.Sample(engine.Committed), "lock generation, which a sequencer carries").Ink = 1
	s.Legend(engine.Sample(engine.Doubtful), "stale")
	s.Thumbnail = []engine.End{names.End}
}

// newestReplica returns the replica that has applied the most, preferring the latest master. It returns an empty one if there is none.
func newestReplica(s *engine.Scene) *replica {
	newest := new(replica)
	for _, n := range engine.Each[*replica](&s.Global) {
		if n.applied > newest.applied || n.applied == newest.applied && n.epoch >= newest.epoch {
			newest = n
		}
	}
	return newest
}

// namespaceCard shows the locks and the file in n's copy of the cell's state.
func namespaceCard(s *engine.Scene, n *replica) *engine.Card {
	c := s.Inset("namespace", "Locks and files", engine.LockIcon, 0)
	tree := c.Tree(4)
	tree.Chars = 34
	tree.Line("/ls/cell").Shape = engine.Square
	add := func(name string, depth int, shape engine.Shape, note string) *engine.Line {
		l := tree.Line(name)
		l.Depth, l.Shape, l.Note = depth, shape, note
		return l
	}
	for i := range n.cell.Locks.Locks {
		k := &n.cell.Locks.Locks[i]
		l := add(k.Name, 1, engine.Circle, holderOf(k))
		switch {
		case k.Closed:
			l.Shape, l.Mark = engine.Diamond, engine.Doubtful
		case k.Holder != 0:
			l.Shape, l.Epoch, l.Note = engine.Double, int64(k.Generation), engine.Sprint("held by %, generation %", k.Holder, k.Generation)
		}
		if len(k.Waiting) > 0 {
			add(waiters(k), 2, engine.Dashed, "waiting")
		}
	}
	add("file", 1, engine.Square, "empty")
	if n.cell.File != "" {
		tree.Lines[len(tree.Lines)-1].Note = Contents{n.cell.File}.Text()
	}
	return c
}

func waiters(k *locks.Lock) string {
	ids := make([]engine.NodeID, len(k.Waiting))
	for i, r := range k.Waiting {
		ids[i] = r.By
	}
	return string(engine.AppendIDs(nil, ids, ' '))
}

// clientCard shows what a client believes, and marks what the cell contradicts.
func clientCard(s *engine.Scene, n *client, cell *Cell) *engine.Card {
	c := s.Card(n.ID, "Client", engine.ClientIcon, 1).NodeStatus()
	if n.state == live && n.task.Op != 0 && n.task.Do == acquire && len(n.locks) == 0 {
		c.Activity(engine.Dashed, "waits for lock")
	}
	c.Facts().Chars = 8
	session := c.Fact("session", "%", [...]string{closed: "none", opening: "opening", live: "live", jeopardy: "jeopardy", expired: "expired"}[n.state])
	if n.state == jeopardy || n.state == live && !cell.isLive(n.ID, n.no) {
		session.Mark = engine.Doubtful
	}
	if len(n.locks) == 0 {
		c.Fact("sequencer", "none")
	} else if held, fact := n.locks[0], c.Fact("sequencer", "%", numbered(n.locks[0].Lock, n.locks[0].Generation)); cell.Locks.Valid(held) {
		fact.Mark, fact.Epoch = engine.Committed, int64(held.Generation)
	} else {
		fact.Mark = engine.Doubtful
	}
	if !n.cached {
		c.Fact("cached file", "none")
	} else if fact := c.Fact("cached file", "\"%\"", n.file); n.file != cell.File {
		fact.Mark = engine.Doubtful
	}
	return c
}

// fileServerCard shows the last value written under each lock, and the newest generation that the server has seen.
func fileServerCard(s *engine.Scene, n *server) *engine.Card {
	c := s.Card(n.ID, "File server", engine.ServerIcon, 2)
	table := c.Table(lockLines, engine.Column{Name: "lock", Chars: 5}, engine.Column{Name: "value", Chars: 6}, engine.Column{Name: "newest", Chars: 6})
	table.Text = "no writes yet"
	for _, g := range n.Guards {
		if g.Newest > 0 {
			generation := &table.Row(g.Lock, g.Value, "#"+strconv.Itoa(g.Newest)).Cells[2]
			generation.Mark, generation.Epoch = engine.Committed, int64(g.Newest)
		}
	}
	c.Fact("accepted", "%", n.Taken)
	if overwrites := s.Past.Remembered(memoOverwrote); len(overwrites) > 0 {
		c.Fact("stale, accepted", "%", len(overwrites)).Mark = engine.Lost
	} else {
		c.Fact("stale, accepted", "0")
	}
	if fact := c.Fact("rejected as stale", "%", n.Stale); n.Stale > 0 {
		fact.Mark = engine.Doubtful
	}
	return c
}
