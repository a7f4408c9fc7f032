package transactions

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// splitInput cuts text into statements and backslash commands. A backslash command ends at a semicolon or with its line.
func splitInput(text string) (lines []string) {
	for _, piece := range sql.Split(text) {
		for strings.HasPrefix(piece, `\`) {
			command, rest, _ := strings.Cut(piece, "\n")
			lines = append(lines, sql.Split(command)...)
			piece = strings.Join(sql.Split(rest), "")
		}
		if piece != "" {
			lines = append(lines, piece)
		}
	}
	return lines
}

func isMeta(line string) bool { return strings.HasPrefix(line, `\`) || line == "help" }

func metaName(line string) string {
	name, _, _ := strings.Cut(plainLine(line), " ")
	return name
}

// firstStep is the number of lines that Next runs: the first statement, the backslash commands before it, and any \endif after it.
func firstStep(script []string) (n int) {
	for n < len(script) && isMeta(script[n]) {
		n++
	}
	n = min(n+1, len(script))
	for n < len(script) && script[n] == `\endif` {
		n++
	}
	return n
}

// A branch is an open \if block.
type branch struct {
	Active bool // its statements run
	Taken  bool // \else will not be active
}

const maxBranches = 8

func (c *client) skipping() bool { return len(c.branches) > 0 && !c.branches[len(c.branches)-1].Active }

const help = `BEGIN [ISOLATION LEVEL level] [READ ONLY]
COMMIT, ROLLBACK, SAVEPOINT, ROLLBACK TO
CREATE TABLE, DROP TABLE, TRUNCATE
SELECT ... FROM table [WHERE ...]
  [GROUP BY ...] [ORDER BY ...] [LIMIT n]
  [FOR UPDATE | FOR SHARE]
  [NOWAIT | SKIP LOCKED]
INSERT INTO table VALUES (...), (...)
  [ON CONFLICT ...] [RETURNING ...]
UPDATE table SET column = ... [WHERE ...]
DELETE FROM table [WHERE ...]
PREPARE TRANSACTION, COMMIT PREPARED
SET lock_timeout, SHOW
No joins, subqueries or foreign keys.
:alice, :count, :sum   what this session last read
\if :count >= 2, \else, \endif
\dt   list the tables
\d [table]   describe them`

// meta runs a backslash command.
func (c *client) meta(line string, out *engine.Out) (err sql.Error) {
	name, last := metaName(line), len(c.branches)-1
	switch {
	case name == `\if` && len(c.branches) == maxBranches:
		return sql.Error{Code: "54000", Message: `\if blocks are nested too deeply`}
	case name == `\if`:
		b := branch{Taken: true}
		if !c.skipping() {
			if b.Active, err = c.evaluate(line[len(name):]); !err.Failed() {
				b.Taken = b.Active
				out.Aside("% evaluates %, which is %.", c.ID, plainLine(line), b.Active)
			}
		}
		c.branches = append(c.branches, b)
	case (name == `\else` || name == `\endif`) && last < 0:
		return sql.Error{Code: "42601", Message: name + `: no matching \if`}
	case (name == `\else` || name == `\endif`) && line != name:
		return sql.Error{Code: "42601", Message: name + " takes no argument", Hint: "End it with a semicolon or a line break."}
	case name == `\else`:
		c.branches[last] = branch{Active: !c.branches[last].Taken, Taken: true}
	case name == `\endif`:
		c.branches = c.branches[:last]
	case c.skipping():
	case name == `\?` || name == `\h` || name == "help":
		c.transcript.print(help)
	default:
		err = sql.Unsupported("the psql command " + name)
		err.Hint = `Try \? for help.`
	}
	return err
}

// evaluate decides a condition: a value, or a comparison of two.
func (c *client) evaluate(condition string) (bool, sql.Error) {
	text, err := sql.Interpolate(condition, c.lookup)
	if err.Failed() {
		err.Position = 0
		return false, err
	}
	text = strings.ReplaceAll(strings.ReplaceAll(plainLine(text), " ", ""), "!=", "<>")
	left, op, right := text, "<>", "0"
	for _, candidate := range [...]string{"<>", "<=", ">=", "<", ">", "="} {
		if before, after, found := strings.Cut(text, candidate); found {
			left, op, right = before, candidate, after
			break
		}
	}
	a, leftOK := Value(left).number()
	b, rightOK := Value(right).number()
	if s, err := sql.Parse("SELECT 1 WHERE " + text); (!leftOK || !rightOK) && !err.Failed() && s.Where.Condition == nil { // decimals
		return !s.Where.Never, err
	} else if !leftOK || !rightOK {
		return false, sql.Error{Code: "42601", Message: `unrecognized value "` + strings.Trim(condition, " ") + `" for "\if expression": Boolean expected`,
			Hint: `Write a comparison, and end it with a semicolon or a line break: \if :count >= 2;`}
	}
	return strings.IndexByte(op, "<=>"[1+cmp.Compare(a, b)]) >= 0, sql.Error{}
}
