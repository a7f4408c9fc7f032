package db

import (
	"fmt"
	"math/rand"
	"slices"
	"testing"

	"quorumlab/protocols/models/transactions/internal/sql"
)

func TestRowLockConflicts(t *testing.T) {
	modes := []string{"key share", "share", "no key update", "update"}
	for i, conflicts := range []string{"...x", "..xx", ".xxx", "xxxx"} {
		for j, asked := range modes {
			want, skipping := "[[1]]", "[[1] [2]]"
			if conflicts[j] == 'x' {
				want, skipping = LockNotAvailable, "[[2]]"
			}
			start(Options{}).play(t, fmt.Sprintf(`
				1 begin; select id from test where id = 1 for %s
				2 select id from test t where id = 1 for %s of t nowait -> %s
				2 select id from test for %[2]s skip locked -> %[4]s`, modes[i], asked, want, skipping))
		}
	}
}

func TestControlStatements(t *testing.T) {
	const share, update = "select id from test where id = 1 for share", "update test set value = value + 1 where id = 1"
	for name, script := range map[string]string{
		"a sharer overtakes a waiting writer, and its upgrade skips the queue": `
			1 begin; ` + share + `
			2 ` + update + ` -> blocks
			3 begin; ` + share + `
			3 ` + update + ` -> blocks
			1 commit -> COMMIT 3:UPDATE 1
			3 commit -> COMMIT 2:UPDATE 1`,
		"a key share lock moves to the new version": `
			1 begin; select id from test where id = 1 for key share
			2 ` + update + `
			2 delete from test where id = 1 -> blocks
			1 commit -> COMMIT 2:DELETE 1`,
		"an error releases only the innermost savepoint's locks": `
			1 begin; ` + update + `; savepoint a; delete from test where id = 2
			2 update test set value = 5 where id = 2 -> blocks
			3 ` + update + ` -> blocks
			1 insert into test values (1, 0) -> 23505 2:UPDATE 1
			1 release a -> 25P02
			1 rollback to a; commit -> COMMIT 3:UPDATE 1
			1 select value from test order by id -> [[12] [5]]`,
		"a name means the newest savepoint": `
			1 begin; savepoint a; ` + update + `; savepoint a; ` + update + `; rollback to a
			1 select value from test where id = 1 -> [[11]]
			1 release a; rollback to a; select value from test where id = 1 -> [[10]]
			1 release a; rollback to a -> 3B001`,
		"SET is transactional": `
			1 set lock_timeout = '1.5s'; begin; set local lock_timeout = 5; savepoint a; set lock_timeout = '120 s'; show lock_timeout -> [[2min]]
			1 rollback to a; show lock_timeout -> [[5ms]]
			1 commit; show lock_timeout -> [[1500ms]]
			1 begin; reset all; set default_transaction_isolation = serializable; rollback; show transaction_isolation -> [[read committed]]
			1 set lock_timeout = '1sec' -> 22023
			1 set deadlock_timeout = 0 -> 22023
			1 start transaction isolation level serializable; commit and chain; show transaction_isolation -> [[serializable]]`,
		"a prepared transaction belongs to no session": `
			1 begin; ` + update + `; prepare transaction 'a' -> PREPARE TRANSACTION
			1 begin; prepare transaction 'a' -> 42710
			1 begin; prepare transaction 'b' -> 53200
			1 ` + update + ` -> blocks
			2 begin; commit prepared 'a' -> 25001
			2 rollback; rollback prepared 'b' -> 42704
			2 rollback prepared 'a' -> ROLLBACK PREPARED 1:UPDATE 1
			2 select value from test where id = 1 -> [[11]]`,
	} {
		t.Run(name, func(t *testing.T) { start(Options{MaxPrepared: 1}).play(t, script) })
	}
	start(Options{}).play(t, "1 begin; prepare transaction 'a' -> 55000")
	start(Options{Control: Locking}).play(t, "1 begin; savepoint a -> 0A000")
}

// PostgreSQL allows this even at serializable: the error shows a commit that the snapshot doesn't.
func TestAnErrorCaughtByASavepointIsARead(t *testing.T) {
	s := start(Options{DefaultLevel: sql.Serializable})
	s.play(t, `
		1 begin; table test
		2 insert into test values (3, 30)
		1 savepoint a; insert into test values (3, 0) -> 23505
		1 rollback to a; commit -> COMMIT`)
	if s.graph.Total != 1 || s.graph.Violation.Kind != 0 {
		t.Errorf("%d anomalies; violation %q", s.graph.Total, s.graph.Violation.Witness())
	}
}

func TestAPreparedTransactionIsNeverAborted(t *testing.T) {
	s := start(Options{MaxPrepared: 1})
	s.play(t, "1 begin; delete from test where id = 1; prepare transaction 'a'")
	for range maxWhilePrepared {
		s.play(t, "2 begin; commit")
	}
	s.play(t, "2 begin -> 54000\n2 commit prepared 'a'; table test -> [[2 20]]")
}

func (s *server) crash() {
	recovered := Open(s.Options, s.Checkpoint())
	recovered.Recover(s.TwoPhase())
	s.DB, s.busy = recovered, [8]bool{}
}

func TestRecoveryOfPreparedTransactions(t *testing.T) {
	s := start(Options{MaxPrepared: 1, DefaultLevel: sql.Serializable})
	s.play(t, `
		1 begin; select * from test where id = 1 for key share; update test set value = 21 where id = 2; insert into test values (3, 30)
		1 savepoint a; insert into test values (4, 40); rollback to a; prepare transaction 'a'
		2 update test set value = 11 where id = 1
		2 begin; update test set value = 12 where id = 1`)
	s.crash()
	s.play(t, `
		1 select * from test where id = 2 -> 40001
		1 begin isolation level read committed; table test -> [[2 20] [1 11]]
		1 delete from test where id = 1 -> blocks
		2 begin isolation level read committed; insert into test values (3, 0) -> blocks
		3 commit prepared 'a' -> COMMIT PREPARED 1:DELETE 1 2:23505
		1 table test -> [[2 21] [3 30]]`)
}

// With savepoints, shared locks, prepared transactions and crashes, the checker raises no false alarm, every wait ends, and no lock remains.
func TestRandomControlStatements(t *testing.T) {
	control := []string{"savepoint a", "savepoint a", "rollback to a", "rollback to a", "release a", "commit", "prepare transaction 'a'",
		"prepare transaction 'b'", "select * from test for share", "select * from test where id = 1 for key share",
		"select * from test where id = 2 for no key update nowait", "select * from test where id = 2 for share"}
	var statements []sql.Statement
	for _, text := range control {
		statements = append(statements, parse(text))
	}
	resolve := func(s *server, r *rand.Rand) {
		kind := sql.CommitPrepared + sql.Kind(r.Intn(4)/3)
		s.exec(7, sql.Statement{Kind: kind, Control: sql.Control{Name: s.Txn(s.Prepared[0]).GID}})
	}
	for seed := range 500 {
		r := rand.New(rand.NewSource(int64(seed)))
		s := start(Options{MaxPrepared: 2, DefaultLevel: sql.ReadCommitted + sql.Level(seed%3), WoundWait: seed%7 == 0})
		for range 60 {
			switch session := r.Intn(4); {
			case len(s.Prepared) > 0 && r.Intn(60) == 0:
				s.crash()
			case len(s.Prepared) > 0 && r.Intn(8) == 0:
				resolve(s, r)
			case s.busy[session]:
			case s.Session(session) == nil || s.Session(session).Status == Idle:
				s.exec(session, sql.Statement{Kind: sql.Begin})
			case r.Intn(2) == 0:
				s.exec(session, statements[r.Intn(len(statements))])
			default:
				s.exec(session, randomStatement(r))
			}
		}
		for range 5 {
			for len(s.Prepared) > 0 {
				resolve(s, r)
			}
			for session := range 4 {
				if !s.busy[session] {
					s.exec(session, sql.Statement{Kind: sql.Commit})
				}
			}
		}
		if v := s.graph.Violation; v.Kind != 0 {
			t.Fatalf("seed %d: %s: %s", seed, v.Title(), v.Witness())
		}
		if len(s.Txns)+len(s.Queue)+len(s.Waiters) > 0 || slices.ContainsFunc(s.Heap, func(v Version) bool { return v.Lockers != nil }) {
			t.Fatalf("seed %d: waiters %v and the queue %v remain, or a lock does", seed, s.Waiters, s.Queue)
		}
	}
}
