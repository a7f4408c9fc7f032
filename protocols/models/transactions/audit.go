package transactions

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/db"
)

// Results don't say whether a command has committed anything, so both ends keep records that only the audit reads. Pooled connections
// keep none: a system has its own audit.

// A statementID is a statement's place among those of its client.
type statementID struct{ Conn, Seq int }

// A sentCommand is a command and the first statement that it sent.
type sentCommand struct {
	Op    engine.OpID
	First statementID
}

// A commitLog lists the statements at which a server process has committed writes.
type commitLog struct {
	Fresh    bool // the process started with an empty disk
	ByClient map[engine.NodeID][]statementID
	Prepared []preparation
	Resolved []db.XID // prepared transactions that it has committed or rolled back
}

// A preparation is the statement that prepared a transaction with writes.
type preparation struct {
	Txn    db.XID
	Client engine.NodeID
	At     statementID
}

func (c *client) noteSent() {
	if n := len(c.commands); !c.Params.Pooled && (n == 0 || c.commands[n-1].Op != c.op) {
		c.commands = append(c.commands, sentCommand{c.op, statementID{c.conn, c.seq}})
	}
}

func (s *server) noteCommit(client engine.NodeID) {
	if s.Params.Pooled {
		return
	}
	if s.written.ByClient == nil {
		s.written.ByClient = map[engine.NodeID][]statementID{}
	}
	b := s.backend(client)
	s.written.ByClient[client] = append(s.written.ByClient[client], statementID{b.Conn, b.Seq})
}

func (s *server) notePrepared(b *backend, t *db.Txn) {
	if !s.Params.Pooled && len(t.Writes) > 0 {
		s.written.Prepared = append(s.written.Prepared, preparation{t.ID, b.Client, statementID{b.Conn, b.Seq}})
	}
}

func (s *server) noteResolved(x db.XID) {
	if !s.Params.Pooled {
		s.written.Resolved = append(s.written.Resolved, x)
	}
}

func auditor() engine.Audit {
	return engine.Audit{Lost: lostCommits, FailedButApplied: failedCommits, Keep: keepRecords, Unmeasured: unlessPooled}
}

func keepRecords(node engine.Node) any {
	switch n := node.(type) {
	case *server:
		return n.written
	case *client:
		return n.commands
	}
	return nil
}

func unlessPooled(g *engine.Global) string {
	for _, node := range g.Nodes {
		s, isServer := node.(*server)
		c, isClient := node.(*client)
		if isServer && s.Params.Pooled || isClient && c.Params.Pooled {
			return "not measured with pooled=true: the system that owns the pool audits its requests"
		}
	}
	return ""
}

// commitsOf returns the commands that have committed writes: those that the database still has, and those that went with a disk.
// A prepared transaction counts for the command that commits it. If a disk is lost before that, it counts for the one that prepared it.
func commitsOf(g *engine.Global) (kept map[engine.OpID]bool, gone map[engine.OpID]string) {
	var logs []commitLog
	commands := map[engine.NodeID][]sentCommand{}
	add := func(id engine.NodeID, records any) {
		switch r := records.(type) {
		case commitLog:
			logs = append(logs, r)
		case []sentCommand:
			commands[id] = append(commands[id], r...)
		}
	}
	for _, p := range g.Past {
		add(p.ID, p.Kept)
	}
	for i, id := range g.IDs {
		if d := g.Disk(i); id == databaseID && d != nil {
			add(id, commitLog{Fresh: d.Empty()})
		}
		add(id, keepRecords(g.Nodes[i]))
	}
	kept, gone = map[engine.OpID]bool{}, map[engine.OpID]string{}
	var resolved []db.XID
	diskLost := false
	count := func(client engine.NodeID, s statementID, what string) {
		sent := commands[client]
		after := db.Search(len(sent), func(i int) bool {
			return sent[i].First.Conn > s.Conn || sent[i].First.Conn == s.Conn && sent[i].First.Seq > s.Seq
		})
		if after > 0 && diskLost {
			gone[sent[after-1].Op] = what
		} else if after > 0 {
			kept[sent[after-1].Op] = true
		}
	}
	for _, log := range slices.Backward(logs) {
		resolved = append(resolved, log.Resolved...)
		for _, p := range log.Prepared {
			if diskLost && !slices.Contains(resolved, p.Txn) {
				count(p.Client, p.At, "prepared transaction")
			}
		}
		for client, statements := range log.ByClient { // order: sets
			for _, s := range statements {
				count(client, s, "commit")
			}
		}
		if log.Fresh {
			diskLost, resolved = true, nil
		}
	}
	return kept, gone
}

// lostCommits finds successful commands whose commit the database no longer has.
func lostCommits(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	_, gone := commitsOf(g)
	for i := range ops {
		if o := &ops[i]; o.Acknowledged() && gone[o.ID] != "" {
			lost = append(lost, commitHarm(o, "was acknowledged, but its "+gone[o.ID]+" was lost with the disk"))
		}
	}
	return lost
}

// failedCommits finds commands that have committed writes, although they ended with an error or a lost connection.
func failedCommits(g *engine.Global, ops []engine.Op) (applied []engine.Harm) {
	kept, _ := commitsOf(g)
	for i := range ops {
		if o := &ops[i]; o.Failed() && kept[o.ID] {
			applied = append(applied, commitHarm(o, "failed, but committed a transaction"))
		}
	}
	return applied
}

func commitHarm(o *engine.Op, what string) engine.Harm {
	return engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s %s", o.Client, shorten(plainLine(engine.Print(o.In)), 80), what)}
}
