package transactions

import (
	"strings"

	"quorumlab/protocols/internal/backlog"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A Usage says what a statement does with its table.
type Usage struct {
	Table      string
	Counts     bool // it returns a number of rows
	Increments bool // it adds 1 to a value
	Scans      bool // it returns rows without naming their keys
	Filters    bool // it has a condition on the value
	Updates    bool
	Deletes    bool
}

// UsageOf describes a command that [Params.CheckPooled] accepts.
func (p *Params) UsageOf(command any) Usage {
	s := p.statementOf(command)
	if s.Kind < sql.Select {
		return Usage{}
	}
	returnsRows := s.Kind == sql.Select || s.Returning
	return Usage{Table: p.schemas()[s.Table].Name, Counts: !returnsRows || s.Counts(),
		Increments: s.Increments(),
		Scans:      returnsRows && s.Kind != sql.Insert && !s.Grouped && len(s.Where.Keys) == 0,
		Filters:    s.Where.Filters(), Updates: s.Kind == sql.Update, Deletes: s.Kind == sql.Delete}
}

// statementOf parses a command of one statement. Any other gives the zero Statement.
func (p *Params) statementOf(command any) sql.Statement {
	if lines := p.linesOf(command); len(lines) == 1 {
		if s, err := sql.Parse(lines[0], p.schemas()...); !err.Failed() {
			return s
		}
	}
	return sql.Statement{}
}

func (p *Params) linesOf(command any) []string {
	switch c := command.(type) {
	case SQL:
		return splitInput(c.Text)
	case shorthand:
		return splitInput(p.expand(c))
	}
	return nil
}

// Matching makes the server a [backlog.Table].
func (s *server) Matching(command any) backlog.Share {
	if command == ListPrepared() {
		return s.preparedShare()
	}
	statement := s.Params.statementOf(command)
	table := s.Params.schemas()[statement.Table]
	share := backlog.Share{Name: "the table " + table.Name, Serves: true}
	for _, r := range s.db.Committed(statement.Where) {
		if statement.Where.Matches(r.Key, r.Value, r.Text) {
			share.Jobs = append(share.Jobs, strings.TrimPrefix(r.Key, table.Prefix)+" "+r.Text)
		}
	}
	return share
}
