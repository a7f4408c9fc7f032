package main

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/jackc/pgx/v5/pgconn"
)

var (
	stillWaiting = regexp.MustCompile(`^process \d+ still waiting for \w+ on (transaction \d+|(?:tuple \(\d+,\d+\) of )?relation \d+)`)
	pivotXID     = regexp.MustCompile(`pivot \d+`)
)

// A session is one connection.
type session struct {
	number  int
	conn    *pgconn.PgConn
	todo    []string
	sent    string // the last statement
	busy    bool
	inBlock bool // it was in a transaction block when it sent that statement
	// savepoint is the last one that the current block has set.
	savepoint string
	// lockTimeout is the setting, as SHOW prints it, under which the current statement runs.
	lockTimeout string
	warning     string // of the current statement
	// checked names the lock for which the backend has run its deadlock check and is still waiting, or is empty.
	checked atomic.Value
}

func (s *session) onNotice(_ *pgconn.PgConn, n *pgconn.Notice) {
	if n.Severity == "WARNING" {
		s.warning = " WARNING " + n.Message
	}
	lock := ""
	if match := stillWaiting.FindStringSubmatch(n.Message); match != nil {
		lock = match[1]
	}
	s.checked.Store(lock)
}

// A response is the outcome of a session's statement.
type response struct {
	session *session
	status  byte   // from ReadyForQuery
	text    string // unless there is a result
	result  *pgconn.Result
	warning string
	err     error // of the connection, not the statement
}

func (s *session) execute(ctx context.Context, sql string) response {
	s.warning = ""
	results, err := s.conn.Exec(ctx, sql).ReadAll()
	r := response{session: s, status: s.conn.TxStatus(), warning: s.warning}
	if failure, ok := errors.AsType[*pgconn.PgError](err); ok {
		r.text = describeError(failure)
	} else if r.err = err; err == nil {
		r.result = results[0]
	}
	return r
}

// transactionIDs are those that a run has shown so far. The recording has their positions in this list, as x1, x2 and so on.
type transactionIDs []string

func (ids *transactionIDs) name(id string) string {
	if id == "0" {
		return id
	}
	if !slices.Contains(*ids, id) {
		*ids = append(*ids, id)
	}
	return fmt.Sprint("x", 1+slices.Index(*ids, id))
}

// describe prints the command tag, the column names if the statement has an alias, the rows, and any warning.
func (r response) describe(ids *transactionIDs) string {
	if r.result == nil {
		return r.text
	}
	text := r.result.CommandTag.String()
	var columns []string
	for _, field := range r.result.FieldDescriptions {
		columns = append(columns, field.Name)
	}
	if len(r.result.Rows) > 0 && strings.Contains(r.session.sent, " AS ") {
		text += " [" + strings.Join(columns, ",") + "]"
	}
	for _, row := range r.result.Rows {
		cells := make([]string, len(row))
		for i, cell := range row {
			if cells[i] = string(cell); columns[i] == "xmin" || columns[i] == "xmax" || columns[i] == "txid_current" {
				cells[i] = ids.name(cells[i])
			}
		}
		text += " (" + strings.Join(cells, ",") + ")"
	}
	return text + r.warning
}

// describeError leaves out process and transaction IDs, which is all that a deadlock's detail consists of.
func describeError(e *pgconn.PgError) string {
	text := "ERROR " + e.Code + " " + e.Message
	if e.Detail != "" && e.Code != "40P01" {
		text += " DETAIL " + pivotXID.ReplaceAllString(e.Detail, "pivot N")
	}
	return text
}
