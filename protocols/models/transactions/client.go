package transactions

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A client is a psql session. A line is a statement or a backslash command.
type client struct {
	engine.Config[Params]

	conn, seq int
	status    db.Status
	query     string  // in flight, or ""
	sent      int     // transmissions of it since the server was last heard from
	waiting   Waiting // why it is blocked, if it is

	op     engine.OpID
	input  []string // the lines of the current command that have not run yet
	result any      // of the current command so far
	script []string // the lines that are queued for Next

	variables []variable
	branches  []branch // the open \if blocks, outermost first
	attempt   attempt

	fatal      sql.Error // why the server has ended the session; psql shows it at the next statement
	lastError  string    // SQLSTATE
	transcript transcript

	commands []sentCommand // for the audit
}

// An attempt is what the client needs to rerun the current transaction.
type attempt struct {
	Lines       []string
	Branches    []branch // before the first line
	Retries     int
	Chained     bool // it was begun by AND CHAIN, so its first lines have already committed or rolled back
	RollingBack bool // the statement in flight is the ROLLBACK before a retry
}

// maxAttemptLines bounds an attempt. A longer transaction is not retried.
const maxAttemptLines = 4 * db.MaxStatements

// connectionFailure is the SQLSTATE of a lost connection.
const connectionFailure = "08006"

const (
	closedUnexpectedly = "server closed the connection unexpectedly"
	timedOut           = "could not receive data from server: Connection timed out"
)

// TCPOptions implements engine.Dialer.
func (c *client) TCPOptions(engine.NodeID) engine.TCPOptions {
	return engine.TCPOptions{ConnectTimeout: c.Params.TCPUserTimeout, UserTimeout: c.Params.TCPUserTimeout}
}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.conn = lives.Begin(e, out) + 1
	case SQL:
		if strings.Contains(e.Text, "-- T1") && strings.Contains(e.Text, "-- T2") {
			c.transcript.print("-- All of this runs in one session. To interleave\n-- T1 and T2, enter each one's lines in its own.")
		}
		c.run(in.Op, splitInput(e.Text), out)
	case shorthand:
		c.run(in.Op, []string{c.Params.expand(e)}, out)
	case Script:
		c.script = splitInput(e.Text)
		out.Aside("% queues a script of %.", c.ID, say.Count(len(c.script), "line", "lines"))
		out.Return(in.Op, Done{})
	case Next:
		n := len(c.script)
		if !e.All {
			n = firstStep(c.script)
		}
		lines := slices.Clone(c.script[:n])
		c.script = c.script[n:]
		c.run(in.Op, lines, out)
	case Rows:
		if c.awaits(e.Conn, e.Seq) {
			c.rows(&e, out)
		}
	case Description:
		if c.awaits(e.Conn, e.Seq) {
			c.transcript.print(e.Output)
			c.finish(Done{}, e.Status, out)
		}
	case CommandComplete:
		if c.awaits(e.Conn, e.Seq) {
			for text := range strings.Lines(e.Warning) {
				c.transcript.print(severity(e.Tag) + ":  " + strings.TrimSuffix(text, "\n"))
			}
			c.transcript.print(e.Tag)
			c.set(rowCount, e.Count)
			c.finish(Done{Tag: e.Tag}, e.Status, out)
		}
	case ErrorResponse:
		if c.awaits(e.Conn, e.Seq) {
			c.failed(e, out)
		}
	case Waiting:
		if c.awaits(e.Conn, e.Seq) {
			c.waiting, c.sent = e, 0
			out.SetTimer(retransmit{}, c.Params.TCPKeepalivesIdle)
		}
	case Fatal:
		if e.Conn == c.conn {
			c.fatal = e.Error
		}
	case Keepalive:
		if e.Conn == c.conn {
			out.Send(databaseID, e)
		} else {
			out.Send(databaseID, Reset(e))
		}
	case retransmit:
		if c.sent == transmissions {
			c.disconnect(timedOut, out)
			return
		}
		out.Aside("% has no response yet, and retransmits its statement.", c.ID)
		c.transmit(out)
	case Reset:
		if c.awaits(e.Conn, c.seq) {
			c.disconnect(closedUnexpectedly, out)
		}
	case engine.Closed:
		switch {
		case c.query != "" && (in.Reason == engine.TimedOut || in.Reason == engine.ConnectTimedOut):
			c.disconnect(timedOut, out)
		case c.query != "":
			c.disconnect(closedUnexpectedly, out)
		case c.Params.Pooled && c.status == db.Idle && c.seq > 0:
			c.conn, c.seq = c.conn+1, 0
		} // otherwise, as in psql, the next statement finds out
	}
}

func (c *client) awaits(conn, seq int) bool { return c.query != "" && conn == c.conn && seq == c.seq }

// severity returns the level of a message that comes with a command tag.
func severity(tag string) string {
	if strings.HasSuffix(tag, " TABLE") {
		return "NOTICE"
	}
	return "WARNING"
}

// rows handles a result.
func (c *client) rows(r *Rows, out *engine.Out) {
	var preset *sql.Statement // if it is on a table in the settings
	if r.Numeric == nil {
		statement, _ := sql.Parse(c.query, c.Params.schemas()...)
		preset, r.Numeric = &statement, make([]bool, len(r.Columns))
		copy(r.Numeric, statement.Numeric()) // SHOW has no select list
	}
	selects := strings.HasPrefix(r.Tag, "SELECT")
	returning := !selects && r.Tag != "SHOW"
	if c.transcript.table(r); returning {
		c.transcript.print(r.Tag)
	}
	if c.set(rowCount, len(r.Cells)); selects {
		if c.rememberColumns(r); preset != nil {
			c.rememberKeys(r, preset)
		} else {
			c.rememberPairs(r)
		}
	}
	c.finish(Done{Tag: r.Tag, Cells: r.Cells, Returning: returning}, r.Status, out)
}

func (c *client) run(op engine.OpID, lines []string, out *engine.Out) {
	c.op, c.input, c.result = op, lines, Done{}
	c.advance(out)
}

// advance runs lines until one needs the server, or the command is complete.
func (c *client) advance(out *engine.Out) {
	for len(c.input) > 0 && c.query == "" {
		line := c.input[0]
		c.input = c.input[1:]
		c.transcript.echo(c.prompt(), line)
		if c.status == db.Idle {
			c.attempt.Lines, c.attempt.Branches = nil, slices.Clone(c.branches)
		}
		if text, err := c.interpret(line, out); err.Failed() {
			c.refuse(text, err, out)
		} else if len(c.attempt.Lines) < maxAttemptLines {
			c.attempt.Lines = append(c.attempt.Lines, line)
		}
	}
	if c.query == "" {
		out.Return(c.op, c.result)
		c.op, c.result = 0, nil
	}
}

// interpret runs a backslash command, or sends a statement. An error refers to the text returned.
func (c *client) interpret(line string, out *engine.Out) (text string, err sql.Error) {
	switch {
	case describes(line) && !c.skipping():
		c.send(line, out)
		return line, err
	case isMeta(line):
		return line, c.meta(line, out)
	case c.skipping():
		c.transcript.print(`query ignored: the \if condition is false`)
		out.Note(`% skips %, because its \if condition is false.`, c.ID, plainLine(line))
		return line, err
	}
	if text, err = sql.Interpolate(line, c.lookup); !err.Failed() {
		c.send(text, out)
	}
	return text, err
}

// refuse reports a line that the model can't run. The transaction may still be open, so the rest of the input must not commit it without
// that line.
func (c *client) refuse(text string, err sql.Error, out *engine.Out) {
	c.transcript.error(err, text)
	rest := ""
	if len(c.input) > 0 {
		rest = " The rest of its input is not run."
	}
	out.Note("% does not run %: error %, %.%", c.ID, shorten(plainLine(text), 80), err.Code, shorten(plainLine(err.Message), 160), rest)
	out.Remember(refusedTopic, err.Code+": "+shorten(plainLine(err.Message), 160), int64(len(c.input)))
	c.lastError = err.Code
	c.record(Failed{Code: err.Code, Message: err.Message})
	if len(c.input) > 0 {
		c.transcript.print("The rest of the input was not run.")
		for _, line := range c.input { // keep the \if blocks balanced
			if name := metaName(line); name == `\if` && len(c.branches) < maxBranches {
				c.branches = append(c.branches, branch{Taken: true})
			} else if name == `\endif` && len(c.branches) > 0 {
				c.branches = c.branches[:len(c.branches)-1]
			}
		}
	}
	c.input, c.attempt.Retries = nil, 0
}

func (c *client) send(text string, out *engine.Out) {
	c.seq++
	c.noteSent()
	c.query, c.sent = text, 0
	c.transmit(out)
}

func (c *client) transmit(out *engine.Out) {
	c.sent++
	out.Send(databaseID, Query{Conn: c.conn, Seq: c.seq, SQL: c.query})
	out.SetTimer(retransmit{}, c.Params.TCPUserTimeout/transmissions)
}

// record keeps a statement's result as the command's, unless an earlier statement has failed.
func (c *client) record(result any) {
	if _, ok := c.result.(Done); ok {
		c.result = result
	}
}

// received ends the statement in flight.
func (c *client) received(status db.Status, out *engine.Out) {
	c.query, c.sent, c.waiting, c.status = "", 0, Waiting{}, status
	out.CancelTimer(retransmit{})
}

func (c *client) finish(result any, status db.Status, out *engine.Out) {
	if done, ok := result.(Done); ok && status != db.Idle && (done.Tag == "COMMIT" || done.Tag == "ROLLBACK") {
		statement, _ := sql.Check(c.query)
		c.attempt.Chained = c.attempt.Chained || statement.Chain
	}
	c.received(status, out)
	c.record(result)
	if status == db.Idle && !c.attempt.RollingBack {
		c.attempt = attempt{}
	}
	c.attempt.RollingBack = false
	c.advance(out)
}

// failed handles an error. If a retry may help, the transaction's lines so far run again, and so read their variables again.
func (c *client) failed(e ErrorResponse, out *engine.Out) {
	if e.Error.Unmodeled() {
		c.refuse(c.query, e.Error, out)
		c.attempt.Lines = c.attempt.Lines[:max(0, len(c.attempt.Lines)-1)] // a retry leaves it out
		c.received(e.Status, out)
		c.advance(out)
		return
	}
	c.transcript.error(e.Error, c.query)
	if e.Error.Code != db.InFailedSQL || c.lastError == "" {
		c.lastError = e.Error.Code
	}
	c.set(rowCount, 0)
	a := &c.attempt
	// An application has put what it read into its later statements, so only it can rerun a block.
	if !db.Retryable(e.Error) || a.Chained || c.Params.Pooled && c.status != db.Idle || a.Retries >= c.Params.Retries || len(a.Lines) == maxAttemptLines {
		c.finish(Failed{Code: e.Error.Code, Message: e.Error.Message}, e.Status, out)
		return
	}
	c.received(e.Status, out)
	a.Retries++
	out.Note("% reruns its transaction from the start: retry % of %.", c.ID, a.Retries, c.Params.Retries)
	c.transcript.print(engine.Sprint("-- retry % of %", a.Retries, c.Params.Retries))
	c.input, c.branches, a.Lines = slices.Concat(a.Lines, c.input), slices.Clone(a.Branches), nil
	if a.RollingBack = c.status != db.Idle; a.RollingBack {
		c.transcript.echo(c.prompt(), "ROLLBACK")
		c.send("ROLLBACK", out)
	}
	c.advance(out)
}

// disconnect gives up on the connection and the statement in flight. The remaining input and the script are dropped, because they would
// run outside their transaction.
func (c *client) disconnect(reason string, out *engine.Out) {
	statement, _ := sql.Check(c.query)
	code, ended := connectionFailure, c.fatal
	if c.fatal = (sql.Error{}); ended.Failed() {
		code = ended.Code
		c.transcript.fault("FATAL:  " + ended.Message)
	}
	c.transcript.fault(reason)
	if reason == closedUnexpectedly {
		c.transcript.fault("        This probably means the server terminated abnormally\n        before or while processing the request.")
	}
	c.transcript.fault("The connection to the server was lost.")
	c.transcript.print("-- the next statement opens a new connection")
	switch {
	case ended.Failed():
		out.Note("% finds that the server has ended its session. Its next statement will open a new one.", c.ID)
		c.record(Failed{Code: code, Message: ended.Message})
	case c.status == db.InTransaction && statement.Kind == sql.Prepare || c.status == db.Idle && (statement.Kind == sql.CommitPrepared || statement.Kind == sql.RollbackPrepared):
		out.Note("% loses its connection during %. It cannot tell whether the statement took effect.", c.ID, plainLine(c.query))
		c.transcript.print("-- pg_prepared_xacts shows whether the transaction is prepared")
		c.result = Indeterminate{}
	case c.status == db.InTransaction && statement.Kind == sql.Commit || c.status == db.Idle && statement.Kind > sql.Select:
		out.Note("% loses its connection during %. It cannot tell whether the transaction committed.", c.ID, plainLine(c.query))
		c.transcript.print("-- the transaction may or may not have committed")
		c.result = Indeterminate{}
	default:
		out.Note("% loses its connection during %. Its next statement will open a new session.", c.ID, plainLine(c.query))
		c.record(Failed{Code: connectionFailure, Message: reason})
	}
	out.Send(databaseID, Reset{Conn: c.conn})
	c.received(db.Idle, out)
	c.conn, c.seq, c.lastError = c.conn+1, 0, code
	c.input, c.script, c.branches, c.attempt = nil, nil, nil, attempt{}
	c.advance(out)
}

// prompt is psql's default, %/%R%x%#.
func (c *client) prompt() string {
	prompt := "postgres=" + [...]string{"", "*", "!"}[c.status] + "#"
	if c.skipping() {
		return strings.Replace(prompt, "=", "@", 1)
	}
	return prompt
}
