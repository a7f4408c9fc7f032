package transactions

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
)

const diskKey, diskLog, diskSequences = "checkpoint", "wal", "sequences"

// minWAL is the least number of records between two checkpoints. A larger database waits longer, so the cost per commit stays the same.
const minWAL = 500

// A checkpoint is the server's durable state, as of a record of the write-ahead log (WAL).
type checkpoint struct {
	db.Checkpoint
	// Backends are closed. They keep a retransmitted first statement from opening its connection again after a crash.
	Backends        []backend
	History         anomaly.Graph // only its counts
	Commits, Aborts int
	LSN             int // the record's number
}

// A walRecord is what one step changed.
type walRecord struct {
	Counters checkpoint // without rows and backends
	Added    []db.Row
	Removed  []int // versions
	Opened   []backend
}

func (r *walRecord) add(t *anomaly.Txn) {
	for i := range t.Writes {
		w := &t.Writes[i]
		if w.Replaces != 0 {
			r.Removed = append(r.Removed, w.Replaces)
		}
		if w.After.Exists {
			r.Added = append(r.Added, db.Written(t.ID, w))
		}
	}
}

func (s *server) counters() checkpoint {
	return checkpoint{Checkpoint: db.Checkpoint{Clock: s.db.Clock, LastXID: s.db.LastXID, LastVersion: s.db.LastVersion},
		History: anomaly.Graph{Total: s.graph.Total, Counts: s.graph.Counts}, Commits: s.commits, Aborts: s.aborts, LSN: s.lsn}
}

func (s *server) checkpoint() checkpoint {
	c := s.counters()
	c.Checkpoint = s.db.Checkpoint()
	for i := range s.backends {
		c.Backends = append(c.Backends, backend{Client: s.backends[i].Client, Conn: s.backends[i].Conn})
	}
	return c
}

// flush makes a step durable. The single small table is written whole, which keeps the order of commits out of a search's states.
func (s *server) flush(r *walRecord, out *engine.Out) {
	if !slices.Equal(s.sequences, s.db.Sequences) {
		s.sequences = slices.Clone(s.db.Sequences)
		out.Persist(diskSequences, s.sequences)
	}
	s.storePrepared(out)
	if s.Params.Tables == "" {
		out.Persist(diskKey, s.checkpoint())
		return
	}
	s.lsn++
	r.Counters = s.counters()
	if out.Append(diskLog, *r); s.lsn-s.checkpointLSN >= minWAL+len(s.db.Index) {
		s.checkpointLSN = s.lsn
		out.Persist(diskKey, s.checkpoint())
		out.Truncate(diskLog, 0)
	}
}

// recoverFrom reads the last checkpoint, and replays the log on it.
func recoverFrom(disk *engine.Disk) (c checkpoint, found bool) {
	if !disk.Get(diskKey, &c) {
		return c, false
	}
	rows, backends, removed := c.Rows, c.Backends, map[int]bool{}
	for _, r := range engine.Records[walRecord](disk, diskLog) {
		if r.Counters.LSN <= c.LSN { // the crash came between a checkpoint and the truncation of the log
			continue
		}
		c, rows = r.Counters, append(rows, r.Added...)
		for _, version := range r.Removed {
			removed[version] = true
		}
		for _, b := range r.Opened {
			*backendOf(&backends, b.Client) = b
		}
	}
	rows = slices.DeleteFunc(rows, func(r db.Row) bool { return removed[r.Version] })
	order.Sort(len(rows), func(i, j int) bool { return rows[i].Version < rows[j].Version }, func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
	c.Rows, c.Backends = rows, backends
	return c, true
}
