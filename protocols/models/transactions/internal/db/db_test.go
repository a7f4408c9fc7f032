package db

import (
	"fmt"
	"testing"

	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

const writeSkew = `
	1 begin; select * from test where id in (1, 2)
	2 begin; select * from test where id in (1, 2)
	1 update test set value = 11 where id = 1
	2 update test set value = 21 where id = 2
	1 commit
	2 commit -> `

const phantom = `
	1 begin; select * from test where id = 3
	2 begin; select * from test where id = 4
	1 insert into test values (4, 40)
	2 insert into test values (3, 30)
	1 commit
	2 commit -> `

const lostUpdate = `
	1 begin; select * from test where id = 1
	2 begin; select * from test where id = 1
	1 update test set value = 11 where id = 1
	2 update test set value = 11 where id = 1 -> blocks
	1 commit -> COMMIT 2:`

const lateWrite = `
	1 begin; select * from test where id = 2
	2 begin; select * from test where id = 1
	1 update test set value = 11 where id = 1; commit
	2 update test set value = 21 where id = 2 -> `

func TestHistories(t *testing.T) {
	const rc, rr, serializable = sql.ReadCommitted, sql.RepeatableRead, sql.Serializable
	for _, c := range []struct {
		name      string
		options   Options
		script    string
		anomaly   string
		forbidden bool
	}{
		{"write skew", Options{DefaultLevel: rr}, writeSkew + "COMMIT", "write skew (G2-item): T2 -rw(1)→ T1 -rw(2)→ T2", false},
		{"write skew at serializable", Options{DefaultLevel: serializable}, writeSkew + "40001", "", false},
		{"write skew under OCC", Options{Control: Optimistic}, writeSkew + "40001", "", false},
		{"phantom", Options{DefaultLevel: rr}, phantom + "COMMIT", "phantom (G2): T2 -rw(4)→ T1 -rw(3)→ T2", false},
		{"phantom at serializable", Options{DefaultLevel: serializable}, phantom + "40001", "", false},
		{"lost update", Options{DefaultLevel: rc}, lostUpdate + "UPDATE 1\n2 commit", "lost update (P4): T2 -rw(1)→ T1 -ww(1)→ T2", false},
		{"first updater wins", Options{DefaultLevel: rr}, lostUpdate + "40001\n2 table test -> 25P02\n2 commit -> ROLLBACK", "", false},
		{"SIREAD locks outlive a commit", Options{DefaultLevel: serializable}, lateWrite + "40001", "", false},
		{"read skew", Options{}, `
			1 begin; select * from test where id = 1
			2 update test set value = value + 1 -> UPDATE 2
			1 select value from test where id = 2 -> [[21]]
			1 commit`, "read skew (G-single): T1 -rw(1)→ T2 -wr(2)→ T1", false},
		{"a waiting writer evaluates its condition again", Options{}, `
			1 begin; update test set value = value + 10
			2 begin; delete from test where value = 20 -> blocks
			1 commit -> COMMIT 2:DELETE 0
			2 commit`, "phantom (G-single): T2 -rw(1)→ T1 -wr(2)→ T2", false},
		{"read-only anomaly", Options{DefaultLevel: rr}, `
			1 begin; table test
			2 update test set value = value + 5 where id = 2
			3 table test -> [[1 10] [2 25]]
			1 update test set value = 0 where id = 1; commit`, "read-only anomaly (G2-item): T1 -rw(2)→ T2 -wr(2)→ T3 -rw(1)→ T1", false},
		{"a reinserted key names a new row", Options{DefaultLevel: rr}, `
			1 begin; select * from test where id = 1
			2 delete from test where id = 1
			1 insert into test values (1, 11); select * from test where id = 1 -> [[1 10] [1 11]]
			1 commit`, "read skew (G-single): T1 -rw(1)→ T2 -wr(1)→ T1", false},
		{"a weaker transaction voids the guarantee", Options{DefaultLevel: serializable},
			"1 set default_transaction_isolation = 'repeatable read'" + writeSkew + "COMMIT", "write skew (G2-item): T2 -rw(1)→ T1 -rw(2)→ T2", false},
		{"dirty read", Options{Control: Locking, DefaultLevel: sql.ReadUncommitted}, `
			1 begin; update test set value = 101 where id = 1
			2 select value from test where id = 1 -> [[101]]
			1 rollback`, "dirty read (G1a): T2 read 1 from T1, which aborted", false},
		{"a dirty write keeps a row out of a LIMIT", Options{Control: Locking, DefaultLevel: sql.ReadUncommitted}, `
			1 begin; update test set value = 101 where id = 1
			2 select id from test order by value limit 1 -> [[2]]
			1 rollback`, "dirty read (G1a): T2 read 1 from T1, which aborted", false},
		{"MVCC has no dirty reads", Options{DefaultLevel: sql.ReadUncommitted}, `
			1 begin; update test set value = 101 where id = 1
			2 select value from test where id = 1 -> [[10]]`, "", false},
		{"lock upgrades deadlock", Options{Control: Locking, DefaultLevel: rr}, `
			1 begin; table test
			2 begin; table test
			1 update test set value = 11 where id = 1 -> blocks
			2 update test set value = 21 where id = 2 -> 40P01 1:UPDATE 1`, "", false},
		{"a wounded transaction keeps its age", Options{Control: Locking, DefaultLevel: rr, WoundWait: true}, `
			1 begin
			2 begin; table test
			3 begin
			1 update test set value = 11 where id = 1 -> UPDATE 1
			2 commit -> 40001
			3 update test set value = 21 where id = 2
			3 update test set value = 12 where id = 1 -> blocks
			2 update test set value = 22 where id = 2 -> UPDATE 1 3:40001`, "", false},
		{"ON CONFLICT waits for the other insert", Options{}, `
			1 begin; insert into test values (3, 30)
			2 insert into test values (3, 1) on conflict do nothing -> blocks
			1 commit -> COMMIT 2:INSERT 0 0
			1 begin; insert into test values (4, 40)
			2 insert into test values (4, 1) on conflict (id) do update set value = test.value + 1 returning value -> blocks
			1 rollback -> ROLLBACK 2:[[1]]
			2 insert into test values (4, 1) on conflict (id) do update set value = test.value + 1 returning value -> [[2]]`, "", false},
		{"ON CONFLICT with a row outside the snapshot", Options{DefaultLevel: rr}, `
			1 begin; select * from test where id = 1
			2 insert into test values (3, 30)
			1 insert into test values (3, 1) on conflict do nothing -> 40001`, "", false},
		{"DO UPDATE waits for a row that is then deleted", Options{DefaultLevel: rr}, `
			1 begin; select * from test where id = 1 for update
			2 insert into test values (1, 1) on conflict (id) do update set value = 1 -> blocks
			1 delete from test where id = 1; commit -> COMMIT 2:40001`, "", false},
		{"DO NOTHING takes no SIREAD lock", Options{DefaultLevel: serializable}, `
			1 begin; insert into test values (1, 11) on conflict do nothing -> INSERT 0 0
			2 begin; select * from test where id = 2; delete from test where id = 1; commit
			1 update test set value = 21 where id = 2; commit -> COMMIT`, "write skew (G2-item): T1 -rw(1)→ T2 -rw(2)→ T1", false},
		{"nor does a DO UPDATE that its WHERE rejects", Options{DefaultLevel: serializable}, `
			1 begin; insert into test values (1, 11) on conflict (id) do update set value = 0 where test.value > 10 -> INSERT 0 0
			2 begin; select * from test where id = 2; delete from test where id = 1 -> blocks
			1 update test set value = 21 where id = 2; commit -> COMMIT 2:DELETE 1
			2 commit -> COMMIT`, "write skew (G2-item): T2 -rw(2)→ T1 -rw(1)→ T2", false},
		{"a row that ties with the last one of a LIMIT", Options{}, `
			1 begin; update test set value = 0 where id = 2; select value from test where id = 1 -> [[10]]
			2 update test set value = 20 where id = 1
			3 select * from test order by value limit 1 -> [[2 20]]
			1 commit`, "read-only anomaly (G2-item): T1 -rw(1)→ T2 -wr(1)→ T3 -rw(2)→ T1", false},
		{"LIMIT doesn't read the keys after its last row", Options{DefaultLevel: rr}, `
			1 begin; select id from test where id in (1, 3) limit 1 -> [[1]]
			2 begin; select * from test where id = 2; insert into test values (3, 30); commit
			1 update test set value = 21 where id = 2; commit -> COMMIT`, "", false},
		{"LIMIT locks only what it returns", Options{}, `
			1 begin; select id from test limit 1 for update -> [[1]]
			2 begin; select id from test limit 1 for update skip locked -> [[2]]
			3 select id from test for update skip locked -> []
			2 delete from test where id = 2 returning * -> [[2 20]]`, "", false},
		{"transaction blocks", Options{}, `
			1 commit -> COMMIT with a warning
			1 set transaction read only -> SET with a warning
			1 begin read only; begin -> BEGIN with a warning
			1 set transaction isolation level serializable; show transaction_isolation -> [[serializable]]
			1 delete from test -> 25006
			1 rollback; begin; table test; set transaction isolation level serializable -> 25001
			1 rollback; insert into test values (1, 1) -> 23505
			1 update test set value = value * 2147483647 -> 22003
			1 select sum(value) from test -> [[30]]`, "", false},

		{"NoFirstUpdaterWins", Options{DefaultLevel: rr, Bug: NoFirstUpdaterWins}, lostUpdate + "UPDATE 1\n2 commit",
			"lost update (P4): T2 -rw(1)→ T1 -ww(1)→ T2", true},
		{"NoGapLock", Options{DefaultLevel: serializable, Bug: NoGapLock}, phantom + "COMMIT", "phantom (G2): T2 -rw(4)→ T1 -rw(3)→ T2", true},
		{"NoGapLock under 2PL", Options{Control: Locking, DefaultLevel: serializable, Bug: NoGapLock}, phantom + "COMMIT",
			"phantom (G2): T2 -rw(4)→ T1 -rw(3)→ T2", true},
		{"DropsSIREADAtCommit", Options{DefaultLevel: serializable, Bug: DropsSIREADAtCommit}, lateWrite + "UPDATE 1\n2 commit",
			"write skew (G2-item): T2 -rw(1)→ T1 -rw(2)→ T2", true},
		{"EarlyUnlock", Options{Control: Locking, DefaultLevel: serializable, Bug: EarlyUnlock}, writeSkew + "COMMIT",
			"write skew (G2-item): T2 -rw(1)→ T1 -rw(2)→ T2", true},
		{"ValidatesWritesOnly", Options{Control: Optimistic, Bug: ValidatesWritesOnly}, writeSkew + "COMMIT",
			"write skew (G2-item): T2 -rw(1)→ T1 -rw(2)→ T2", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := start(c.options)
			s.play(t, c.script)
			got := ""
			if a := s.graph.View(s.Running(), 6).Anomaly; a.Kind != 0 {
				got = a.Title() + ": " + a.Witness()
			}
			if forbidden := s.graph.Violation.Kind != 0; got != c.anomaly || forbidden != c.forbidden {
				t.Errorf("got %q, forbidden %v", got, forbidden)
			}
		})
	}
}

func TestOnlyCommittedRowsSurviveACrash(t *testing.T) {
	for control := range Optimistic + 1 {
		s := start(Options{Control: control})
		s.play(t, `
			1 update test set value = 11 where id = 1
			2 begin; delete from test where id = 2; insert into test values (3, 30); update test set value = 12 where id = 1`)
		s.DB = Open(s.Options, s.Checkpoint())
		s.play(t, "2 select * from test order by id -> [[1 11] [2 20]]")
		if got := s.results[2][0].Txn; got != 3 {
			t.Errorf("the first transaction after the crash is %v", got)
		}
	}
}

func TestDisconnectReleasesLocks(t *testing.T) {
	s := start(Options{})
	s.play(t, "1 begin; delete from test\n2 update test set value = 0 -> blocks")
	if s.Disconnect(1, s); s.busy[2] || s.results[2][0].Tag != "UPDATE 2" {
		t.Errorf("got %v", s.results[2])
	}
}

func TestLimits(t *testing.T) {
	s := start(Options{DefaultLevel: sql.Serializable})
	s.play(t, "1 begin; select * from test where id = 1")
	for range 2 * MaxOverlap {
		s.play(t, "2 update test set value = value + 1")
	}
	s.play(t, "1 table test -> 54000\n1 rollback; begin")
	if len(s.Heap) > vacuumThreshold || len(s.Txns) > 1 || len(s.SIREADs) > 0 || len(s.graph.Txns) > anomaly.Recent {
		t.Errorf("keeps %d versions, %d transactions, %d locks and %d vertices", len(s.Heap), len(s.Txns), len(s.SIREADs), len(s.graph.Txns))
	}
	for range MaxStatements {
		s.play(t, "1 table test")
	}
	s.play(t, "1 table test -> 54000")
	for id := 3; id <= MaxRows; id++ {
		s.play(t, fmt.Sprintf("2 insert into test values (%d, 0)", id))
	}
	s.play(t, "2 insert into test values (0, 0) -> 54000")
}

func TestACycleThroughALongEndedTransactionIsFound(t *testing.T) {
	s := start(Options{DefaultLevel: sql.RepeatableRead})
	s.play(t, "1 begin; select * from test where id = 2\n2 update test set value = 25 where id = 2")
	for range 2 * anomaly.Recent {
		s.play(t, "2 select * from test where id = 3")
	}
	s.play(t, "3 begin; table test\n1 update test set value = 0 where id = 1; commit\n3 commit")
	if got := s.graph.Last.Witness(); got != "T19 -rw(1)→ T1 -rw(2)→ T2 -wr(2)→ T19" {
		t.Errorf("got %q", got)
	}
}
