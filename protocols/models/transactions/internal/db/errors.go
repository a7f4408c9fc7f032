package db

import (
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// The SQLSTATE codes that concurrency causes.
const (
	SerializationFailure = "40001"
	DeadlockDetected     = "40P01"
	UniqueViolation      = "23505"
	InFailedSQL          = "25P02"
	LockNotAvailable     = "55P03"
	QueryCanceled        = "57014"
)

const activeTransaction, invalidParameterValue = "25001", "22023"

const retryHint = "The transaction might succeed if retried."

// Retryable reports whether running the transaction again may succeed.
func Retryable(e sql.Error) bool { return e.Code == SerializationFailure || e.Code == DeadlockDetected }

func concurrent(change string) sql.Error {
	return sql.Error{Code: SerializationFailure, Message: "could not serialize access due to concurrent " + change}
}

func dependencyFailure(reason string) sql.Error {
	return sql.Error{Code: SerializationFailure, Message: "could not serialize access due to read/write dependencies among transactions",
		Detail: "Reason code: Canceled on " + reason + ".", Hint: retryHint}
}

func pivotFailure(during string) sql.Error {
	return dependencyFailure("identification as a pivot, during " + during)
}

func needsBlock(command string) sql.Error {
	return sql.Error{Code: "25P01", Message: command + " can only be used in transaction blocks"}
}

func needsMVCC(what string) sql.Error {
	err := sql.Unsupported(what + " under 2pl or occ")
	err.Hint = "Use control=mvcc."
	return err
}

func limitExceeded(format string, limit int) sql.Error {
	return sql.Error{Code: "54000", Message: say.Sprintf(format, limit), Hint: "This is a limit of the model, not of a real database."}
}
