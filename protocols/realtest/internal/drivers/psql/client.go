package psql

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/jackc/pgx/v5/pgconn"

	"quorumlab/protocols/models/transactions"
	"quorumlab/protocols/realtest/internal/runner"
)

// The SQLSTATE codes that a client acts on.
const (
	serializationFailure = "40001"
	deadlockDetected     = "40P01"
	inFailedTransaction  = "25P02"
	connectionFailure    = "08006"
)

// A client is one incarnation of a client node. It runs one command at a time.
type client struct {
	driver *driver
	node   *runner.Node
	ctx    context.Context
	conn   *pgconn.PgConn

	script     []string // queued for next
	conditions []bool   // of the open \if blocks

	// What a retry needs: the current transaction's lines so far, and the conditions before them.
	attempt           []string
	attemptConditions []bool
	retries           int

	mu        sync.Mutex // for what the goals read
	variables map[string]int64
	lastError string
}

// connect opens the connection if there is none, and fills the backend's caches with a statement that accesses no rows.
func (c *client) connect() (err error) {
	if c.conn != nil {
		return nil
	}
	if c.conn, err = c.driver.connect(c.ctx, c.node, ""); err != nil {
		return err
	}
	return c.conn.Exec(c.ctx, "EXPLAIN DELETE FROM "+c.driver.params().Table).Close()
}

func (c *client) idle() bool { return c.conn == nil || c.conn.TxStatus() == 'I' }

// run returns the result of the first line to fail, or else of the last statement.
func (c *client) run(lines []string) any {
	var result any = transactions.Done{}
	for len(lines) > 0 {
		line := lines[0]
		if lines = lines[1:]; c.idle() {
			c.attempt, c.attemptConditions = nil, slices.Clone(c.conditions)
		}
		if c.attempt = append(c.attempt, line); c.interpret(line) {
			continue
		}
		mayCommit := strings.EqualFold(line, "COMMIT") || c.idle() && writes.MatchString(line)
		outcome := c.execute(c.interpolate(line))
		failed, _ := outcome.(transactions.Failed)
		switch {
		case c.ctx.Err() != nil:
			return nil
		case failed.Code == connectionFailure:
			c.conn, c.script, c.conditions, c.retries, lines = nil, nil, nil, 0, nil
			if mayCommit {
				return transactions.Indeterminate{}
			}
		case (failed.Code == serializationFailure || failed.Code == deadlockDetected) && c.retries < c.driver.params().Retries:
			if c.retries++; !c.idle() {
				c.execute("ROLLBACK") // the next statement notices a lost connection
			}
			lines, c.conditions = slices.Concat(c.attempt, lines), c.attemptConditions
			continue
		case c.idle():
			c.retries = 0
		}
		if _, ok := result.(transactions.Done); ok {
			result = outcome
		}
	}
	return result
}

// execute sends one statement, and returns Done or Failed.
func (c *client) execute(sql string) any {
	if c.connect() != nil {
		return c.fail(transactions.Failed{Code: connectionFailure})
	}
	before := c.conn.TxStatus()
	results, err := c.conn.Exec(c.ctx, sql).ReadAll()
	if e, ok := errors.AsType[*pgconn.PgError](err); ok && !c.conn.IsClosed() {
		c.driver.aborts.Add(runner.Bool(before != 'E'))
		return c.fail(transactions.Failed{Code: e.Code, Message: e.Message})
	} else if err != nil {
		return c.fail(transactions.Failed{Code: connectionFailure})
	}
	tag := results[0].CommandTag
	done := transactions.Done{Tag: tag.String()}
	for _, row := range results[0].Rows {
		var cells []string
		for _, cell := range row {
			cells = append(cells, string(cell))
		}
		done.Cells = append(done.Cells, cells)
	}
	autocommit := before == 'I' && (tag.Select() || tag.Insert() || tag.Update() || tag.Delete() || strings.HasSuffix(done.Tag, " TABLE"))
	c.driver.commits.Add(runner.Bool(autocommit || before == 'T' && done.Tag == "COMMIT" || done.Tag == "COMMIT PREPARED"))
	c.driver.aborts.Add(runner.Bool(before == 'T' && done.Tag == "ROLLBACK" && c.idle() || done.Tag == "ROLLBACK PREPARED"))
	c.remember(sql, results[0])
	return done
}

func (c *client) fail(f transactions.Failed) transactions.Failed {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.variables[rowCount] = 0; f.Code != inFailedTransaction {
		c.lastError = f.Code
	}
	return f
}
