package transactions

import (
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

func (s *step) Note(format string, args ...any) {
	if s.out.Explains() {
		for i, arg := range args {
			if text, ok := arg.(string); ok {
				args[i] = sql.RowName(text)
			}
		}
		s.out.Note("%", say.Sprintf(format, args...))
	}
}

// noteResult narrates a statement that has finished.
func (s *step) noteResult(b *backend, r *db.Result) {
	if !s.out.Explains() {
		return
	}
	who, text := b.Client.String(), plainLine(b.SQL)
	if r.Txn != 0 {
		who = r.Txn.String() + " (" + who + ")"
	}
	switch {
	case r.Err.Unmodeled(): // the client says so, and what it drops
	case r.Err.Failed():
		hint := ""
		if r.Err.Hint != "" && !db.Retryable(r.Err) {
			hint = " Hint: " + r.Err.Hint
		}
		s.out.Note("% fails at % with error %: %.%", who, text, r.Err.Code, plainLine(r.Err.Message), plainLine(hint))
		if s.db.IsRunning(r.Txn) {
			points := s.db.Txn(r.Txn).Savepoints
			s.out.Note("The error undoes only what % did after savepoint %.", r.Txn.String(), plainLine(points[len(points)-1].Name))
		}
		if db.Retryable(r.Err) {
			s.out.Chapter("% gets error %", b.Client, r.Err.Code)
		}
	case r.Warning != "":
		s.out.Note("% runs % and gets a %: %.", who, text, strings.ToLower(severity(r.Tag)), plainLine(r.Warning))
	case r.Tag == sql.Prepare.String():
		s.out.Note("% is prepared as %. It is on disk and keeps its locks, and any session can now commit it or roll it back.", who, gidOf(s.db.Txn(r.Txn)))
		s.out.Chapter("% is prepared", r.Txn.String())
	case r.Tag == sql.CommitPrepared.String():
		s.out.Note("% commits the prepared transaction %, which releases its locks.", b.Client, preparedName(s.db.Txn(r.Txn)))
		s.out.Chapter("% commits", r.Txn.String())
	case r.Tag == sql.RollbackPrepared.String():
		s.out.Note("% rolls back the prepared transaction %, which releases its locks.", b.Client, preparedName(s.db.Txn(r.Txn)))
	case r.Tag == "ROLLBACK" && s.db.IsRunning(r.Txn):
		s.out.Note("% runs %. It undoes its writes and releases its row locks since that savepoint.", who, text)
	case r.Tag == "BEGIN" || r.Tag == "START TRANSACTION":
		s.out.Note("% begins % at %.", b.Client, r.Txn.String(), r.Level.String())
	case r.Tag == "COMMIT":
		s.out.Note("% commits.", who)
		s.out.Chapter("% commits", r.Txn.String())
	case r.Tag == "ROLLBACK" && r.Txn == 0:
		s.out.Note("% ends its failed transaction with a rollback.", who)
	case r.Tag == "ROLLBACK":
		s.out.Note("% rolls back.", who)
	case r.Columns != nil:
		s.out.Note("% runs % and gets %.", who, text, cellsText(r.Cells))
	case strings.HasPrefix(r.Tag, "UPDATE") || strings.HasPrefix(r.Tag, "DELETE"):
		s.out.Note("% runs %, which affects %.", who, text, say.Count(len(r.Rows), "row", "rows"))
	default:
		s.out.Note("% runs %.", who, text)
	}
	s.noteAnomalies()
}

// noteAnomalies narrates what the checker has found. It comes after the statement that revealed it.
func (s *step) noteAnomalies() {
	for _, a := range s.anomalies {
		s.out.Note("The checker finds an anomaly, %: %.", a.Title(), a.Witness())
	}
	s.anomalies = nil
}
