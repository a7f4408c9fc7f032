package transactions

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// diskTwoPhase is named after PostgreSQL's directory pg_twophase.
const diskTwoPhase = "twophase"

// A twoPhaseFile holds the prepared transactions. A step writes it before its checkpoint or WAL record, which then decides between the
// two states. So a crash between the writes can't leave a transaction both committed and prepared, or neither.
type twoPhaseFile struct {
	Clock         int // after the step
	Before, After twoPhaseState
}

// A twoPhaseState is the prepared transactions, and the history in which their commits may yet close a cycle.
type twoPhaseState struct {
	db.TwoPhase
	History anomaly.Graph
}

// storePrepared writes the file, if the step began or ended with a prepared transaction.
func (s *server) storePrepared(out *engine.Out) {
	if len(s.db.Prepared) == 0 && len(s.twoPhase.Txns) == 0 {
		return
	}
	var after twoPhaseState
	if len(s.db.Prepared) > 0 {
		after = twoPhaseState{s.db.TwoPhase(), s.graph}
		after.History.Txns, after.History.Edges = slices.Clone(s.graph.Txns), slices.Clone(s.graph.Edges)
	}
	out.Persist(diskTwoPhase, twoPhaseFile{s.db.Clock, s.twoPhase, after})
	s.twoPhase = after
}

// preparedOn reads the state that goes with a recovered clock. torn reports a crash between a step's two writes.
func preparedOn(disk *engine.Disk, clock int) (state twoPhaseState, torn bool) {
	var f twoPhaseFile
	if disk.Get(diskTwoPhase, &f); f.Clock > clock {
		return f.Before, true
	}
	return f.After, false
}

// preparedOnDisk returns the prepared transactions of a server that is down.
func preparedOnDisk(g *engine.Global) (state twoPhaseState) {
	if i := slices.Index(g.IDs, databaseID); i >= 0 && g.Disk(i) != nil {
		state, _ = preparedOn(g.Disk(i), onDisk(g).Clock)
	}
	return state
}

func (s *server) recoverPrepared(disk *engine.Disk, out *engine.Out) {
	state, torn := preparedOn(disk, s.db.Clock)
	if torn {
		out.Persist(diskTwoPhase, twoPhaseFile{After: state})
	}
	if len(state.Txns) == 0 {
		return
	}
	s.twoPhase, _ = preparedOn(disk, s.db.Clock) // a copy that the database doesn't change
	s.db.Recover(state.TwoPhase)
	s.graph = state.History
	for _, x := range s.db.Prepared {
		out.Note("% recovers the prepared transaction % with its locks. It can neither commit nor abort it by itself.", s.ID, preparedName(s.db.Txn(x)))
	}
}

// prepared records a successful PREPARE TRANSACTION.
func (s *step) prepared(b *backend, t *db.Txn) {
	t.PreparedTime = s.now
	s.notePrepared(b, t)
	s.out.Observe(prepared{t.ID, t.PreparedAt})
	s.out.Remember(prepareTopic, gidOf(t), int64(t.ID))
}

// gidOf is a prepared transaction's global identifier, as a statement would write it.
func gidOf(t *db.Txn) string { return plainLine(sql.QuoteLiteral(t.GID)) }

func preparedName(t *db.Txn) string { return t.ID.String() + " (" + gidOf(t) + ")" }
