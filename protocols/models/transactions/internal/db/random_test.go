package db

import (
	"fmt"
	"math/rand"
	"slices"
	"testing"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

func randomStatement(r *rand.Rand) sql.Statement {
	key := func() string { return fmt.Sprint(1 + r.Intn(3)) }
	kind, value := r.Intn(7), r.Intn(30)
	if kind == 5 {
		key, action := key(), r.Intn(3)
		upsert := fmt.Sprintf(" on conflict (id) do update set value = test.value * %d + %d", r.Intn(2), r.Intn(30))
		return parse(fmt.Sprintf("insert into test values (%s, %d)", key, value) + []string{"", " on conflict do nothing", upsert}[action])
	}
	where := " where true"
	if r.Intn(3) > 0 {
		where += " and id = " + key()
	}
	if r.Intn(3) == 0 {
		where += fmt.Sprint(" and value % 2 = ", r.Intn(2))
	}
	switch kind {
	case 3, 4:
		return parse(fmt.Sprintf("update test set value = value * %d + %d", r.Intn(2), value) + where)
	case 6:
		return parse("delete from test" + where)
	}
	text := "select * from test" + where + " order by id"
	for _, clause := range []string{" limit 1", " for update"} {
		if r.Intn(6) == 0 {
			text += clause
		}
	}
	return parse(text)
}

// A program is the statements of a transaction, with the results that they had.
type program struct {
	statements []sql.Statement
	results    []Result
}

// load runs random transactions on four sessions, and returns the ones that committed.
func (s *server) load(t *testing.T, r *rand.Rand, txns int, level func() sql.Level) (committed []program) {
	var open [4]program
	for active := true; active; {
		var ready []int
		active = false
		for session := range open {
			p := &open[session]
			p.results = s.results[session]
			if n := len(p.results); n > 0 && n == len(p.statements) && p.results[n-1].Status == Idle {
				if p.results[n-1].Tag == "COMMIT" {
					committed = append(committed, *p)
				}
				*p, s.results[session] = program{}, nil
			}
			if active = active || p.statements != nil || txns > 0; !s.busy[session] && (p.statements != nil || txns > 0) {
				ready = append(ready, session)
			}
		}
		if ready == nil {
			if active {
				t.Fatalf("every session is blocked: %+v", s.Txns)
			}
			break
		}
		session := ready[r.Intn(len(ready))]
		p, next := &open[session], randomStatement(r)
		switch n := len(p.statements); {
		case n == 0:
			next, txns = sql.Statement{Kind: sql.Begin, Control: sql.Control{Level: level()}}, txns-1
		case r.Intn(30) == 0:
			next = sql.Statement{Kind: sql.Rollback}
		case n > 1 && r.Intn(3) == 0 || n > 3:
			next = sql.Statement{Kind: sql.Commit}
		}
		p.statements = append(p.statements, next)
		s.exec(session, next)
	}
	return committed
}

func (s *server) contents() string {
	s.exec(7, parse("select * from test order by id"))
	return describe(s.results[7][len(s.results[7])-1])
}

// serializable reports whether running the programs one after another, in some order, gives the same results and the same table.
func serializable(c Checkpoint, programs []program, contents string) bool {
	open := func() *server { return &server{DB: Open(Options{Table: table}, c)} }
	for i, p := range programs {
		s := open()
		for _, statement := range p.statements {
			s.exec(0, statement)
		}
		if slices.EqualFunc(s.results[0], p.results, func(a, b Result) bool { return describe(a) == describe(b) }) &&
			serializable(s.Checkpoint(), slices.Delete(slices.Clone(programs), i, i+1), contents) {
			return true
		}
	}
	return len(programs) == 0 && open().contents() == contents
}

func randomOptions(seed int) Options {
	return Options{Control: []Control{MVCC, MVCC, Locking, Locking, Optimistic}[seed%5], WoundWait: seed%7 < 2}
}

// The checker raises no false alarm at any mix of levels, and misses no history that trying every serial order shows to be wrong.
func TestCheckerAgainstSerialExecution(t *testing.T) {
	unserializable := 0
	for seed := range 12000 {
		r := rand.New(rand.NewSource(int64(seed)))
		s, level := start(randomOptions(seed)), sql.Level(r.Intn(5))
		first := s.Checkpoint()
		committed := s.load(t, r, 4, func() sql.Level {
			if level == sql.DefaultLevel {
				return sql.Level(1 + r.Intn(4))
			}
			return level
		})
		if v := s.graph.Violation; v.Kind != 0 {
			t.Fatalf("seed %d: %s: %s", seed, v.Title(), v.Witness())
		}
		if !serializable(first, committed, s.contents()) {
			if unserializable++; s.graph.Total == 0 {
				t.Fatalf("seed %d: no serial order explains %+v, but the checker finds no anomaly", seed, committed)
			}
		}
	}
	if unserializable < 200 {
		t.Errorf("only %d histories were not serializable", unserializable)
	}
}

// Long runs vacuum the heap and prune the graph. Neither may hide or invent an anomaly.
func TestLongRuns(t *testing.T) {
	anomalies := 0
	for seed := range 60 {
		s, level := start(randomOptions(seed)), sql.Level(1+seed%4)
		var whole anomaly.Graph
		s.onEnded = func(ended anomaly.Txn) {
			ended.Horizon = 0
			whole.Add(ended)
		}
		s.load(t, rand.New(rand.NewSource(int64(seed))), 200, func() sql.Level { return level })
		if s.graph.Counts != whole.Counts || s.graph.Violation.Kind != 0 || len(s.graph.Txns) > 40 {
			t.Fatalf("seed %d: counts %v with %d transactions kept, %v with all; violation %q", seed, s.graph.Counts, len(s.graph.Txns), whole.Counts,
				s.graph.Violation.Witness())
		}
		anomalies += whole.Total
	}
	if anomalies < 100 {
		t.Errorf("only %d anomalies", anomalies)
	}
}
