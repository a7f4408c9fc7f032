package db

import (
	"math/bits"
	"strings"
	"testing"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// TestHermitageTable derives which anomalies each level allows from every interleaving of every pair of two-statement transactions. The
// expected rows are those that Martin Kleppmann's Hermitage (github.com/ept/hermitage, CC BY 4.0) reports for the database named, with
// "some" counted as allowed.
func TestHermitageTable(t *testing.T) {
	var alphabet []sql.Statement
	for _, text := range []string{"select * from test where id = 1", "select * from test where id = 2", "select * from test where value >= 30",
		"update test set value = 7 where id = 1", "update test set value = 8 where id = 2",
		"insert into test values (3, 30)", "insert into test values (4, 42)"} {
		alphabet = append(alphabet, parse(text))
	}
	var programs [][3]sql.Statement
	for _, a := range alphabet {
		for _, b := range alphabet {
			programs = append(programs, [3]sql.Statement{a, b, {Kind: sql.Commit}}, [3]sql.Statement{a, b, {Kind: sql.Rollback}})
		}
	}
	for _, c := range []struct {
		name    string
		control Control
		level   sql.Level
		allows  string
	}{
		{"PostgreSQL read committed", MVCC, sql.ReadCommitted, "PMP P4 G-single G2-item G2"},
		{"PostgreSQL repeatable read", MVCC, sql.RepeatableRead, "G2-item G2"},
		{"PostgreSQL serializable", MVCC, sql.Serializable, ""},
		{"SQL Server read uncommitted", Locking, sql.ReadUncommitted, "G1a G1b G1c OTV PMP P4 G-single G2-item G2"},
		{"SQL Server read committed (locking)", Locking, sql.ReadCommitted, "PMP P4 G-single G2-item G2"},
		{"SQL Server repeatable read", Locking, sql.RepeatableRead, "PMP G-single G2"},
		{"SQL Server serializable", Locking, sql.Serializable, ""},
		{"FoundationDB SQL Layer", Optimistic, sql.Serializable, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			var found anomaly.Kind
			for i, p := range programs {
				for _, q := range programs[:i+1] { // the schedules are symmetric
					if p[2].Kind == sql.Rollback && q[2].Kind == sql.Rollback {
						continue // an anomaly needs a commit
					}
					for schedule := range uint(64) {
						if bits.OnesCount(schedule) != 3 {
							continue
						}
						s := start(Options{Control: c.control, DefaultLevel: c.level})
						s.interleave([2][]sql.Statement{p[:], q[:]}, schedule)
						if found |= s.found; s.graph.Violation.Kind != 0 {
							t.Fatalf("%v and %v in the order %06b: %s", p, q, schedule, s.graph.Violation.Title())
						}
					}
				}
			}
			var allows []string
			for _, name := range strings.Fields("G0 G1a G1b G1c OTV PMP P4 G-single G2-item G2") {
				if found&anomaly.Named(name) != 0 {
					allows = append(allows, name)
				}
			}
			if got := strings.Join(allows, " "); got != c.allows {
				t.Errorf("allows %q, want %q", got, c.allows)
			}
		})
	}
}

// interleave runs two transactions in the order of the schedule's bits, until it is a blocked session's turn.
func (s *server) interleave(programs [2][]sql.Statement, schedule uint) {
	s.exec(0, sql.Statement{Kind: sql.Begin})
	s.exec(1, sql.Statement{Kind: sql.Begin})
	for i := range 6 {
		session := int(schedule >> i & 1)
		if s.busy[session] {
			return
		}
		s.exec(session, programs[session][0])
		programs[session] = programs[session][1:]
	}
}
