package transactions

import (
	"quorumlab/protocols/internal/backlog"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// PreparedShare is the name of the share that the server reports for [ListPrepared].
const PreparedShare = "the in-doubt prepared transactions"

// undefinedObject is the SQLSTATE for a global identifier that is not prepared.
const undefinedObject = "42704"

// PrepareCommand is a coordinator's command for phase one.
func PrepareCommand(gid string) any { return SQL{"PREPARE TRANSACTION " + sql.QuoteLiteral(gid)} }

// ResolveCommand is a coordinator's command for phase two.
func ResolveCommand(gid string, commit bool) any {
	if commit {
		return SQL{"COMMIT PREPARED " + sql.QuoteLiteral(gid)}
	}
	return SQL{"ROLLBACK PREPARED " + sql.QuoteLiteral(gid)}
}

// ListPrepared is the command that returns the global identifiers of the prepared transactions.
func ListPrepared() any { return SQL{"SELECT gid FROM pg_prepared_xacts"} }

// IsResolved reports whether the result of a [ResolveCommand] shows that the transaction is no longer prepared.
func IsResolved(result any) bool {
	_, done := result.(Done)
	failed, _ := result.(Failed)
	return done || failed.Code == undefinedObject
}

func (s *server) preparedShare() backlog.Share {
	share := backlog.Share{Name: PreparedShare, Serves: true}
	for _, x := range s.db.Prepared {
		share.Jobs = append(share.Jobs, s.db.Txn(x).GID)
	}
	return share
}
