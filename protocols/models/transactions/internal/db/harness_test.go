package db

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

var table = sql.Table{Name: "test", Key: "id", Value: "value", IntKey: true}

// A server is a DB with a checker, on Hermitage's table: 1 => 10, 2 => 20. Its deadlock_timeout is 0.
type server struct {
	DB
	graph   anomaly.Graph
	found   anomaly.Kind
	busy    [8]bool
	results [8][]Result
	blocked []int
	onEnded func(anomaly.Txn)
}

func start(o Options) *server {
	o.Table, o.MaxPredLocksPerPage = table, 2
	return &server{DB: Open(o, Load([]Row{{Key: "1", Value: 10}, {Key: "2", Value: 20}}))}
}

func (s *server) Choose(int) int      { return 0 }
func (s *server) Note(string, ...any) {}
func (s *server) Blocked(session int) { s.blocked = append(s.blocked, session) }

func (s *server) Done(session int, r Result) {
	s.busy[session], s.results[session] = false, append(s.results[session], r)
}

func (s *server) Ended(t anomaly.Txn) {
	if s.graph.Add(t).Kind != 0 {
		for _, name := range anomaly.Names() {
			if k := anomaly.Named(name); s.graph.Count(k) > 0 {
				s.found |= k
			}
		}
	}
	if s.onEnded != nil {
		s.onEnded(t)
	}
}

func (s *server) exec(session int, statement sql.Statement) {
	s.busy[session] = true
	s.Exec(session, statement, s)
	s.checkDeadlocks()
}

func (s *server) query(session int, text string) {
	s.busy[session] = true
	s.Query(session, text, s)
	s.checkDeadlocks()
}

func (s *server) checkDeadlocks() {
	for len(s.blocked) > 0 {
		waiter := s.blocked[0]
		s.blocked = s.blocked[1:]
		s.CheckDeadlock(waiter, s)
	}
}

func parse(text string) sql.Statement {
	statement, err := sql.Parse(text, table)
	if err.Failed() {
		panic(text + ": " + err.Message)
	}
	return statement
}

func describe(r Result) string {
	switch {
	case r.Err.Failed():
		return r.Err.Code
	case r.Warning != "":
		return r.Tag + " with a warning"
	case r.Columns != nil:
		return fmt.Sprint(r.Cells)
	}
	return r.Tag
}

// play runs lines of the form "1 statement; statement -> outcome". The outcome, if given, is that of the line's last statement: its
// result or "blocks", and then "2:result" for each session that it released.
func (s *server) play(t *testing.T, script string) {
	t.Helper()
	for line := range strings.Lines(strings.TrimSpace(script)) {
		line = strings.TrimSpace(line)
		text, want, _ := strings.Cut(line[1:], "-> ")
		session, got := int(line[0]-'0'), ""
		for _, statement := range sql.Split(text) {
			s.results = [8][]Result{}
			s.query(session, statement)
			if got = "blocks"; !s.busy[session] {
				got = describe(s.results[session][0])
			}
			for other, results := range s.results {
				if other != session && results != nil {
					got += fmt.Sprintf(" %d:%s", other, describe(results[0]))
				}
			}
		}
		if want != "" && got != want || want == "" && (s.busy[session] || s.results[session][0].Err.Failed()) {
			t.Fatalf("%s: got %s", line, got)
		}
	}
}
