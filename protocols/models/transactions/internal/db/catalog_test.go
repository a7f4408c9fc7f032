package db

import (
	"testing"

	"quorumlab/protocols/models/transactions/internal/sql"
)

// Each script runs under all three kinds of concurrency control.
func TestTables(t *testing.T) {
	for name, script := range map[string]string{
		"a preset table can be dropped and created again": `
			1 create table test (id int primary key, value int) -> 42P07
			1 drop table test -> DROP TABLE
			1 table test -> 42P01
			1 create table test (id int primary key, a text, b numeric(5,2)); insert into test values (1, 'x', 1), (2, null, 2.5) -> INSERT 0 2
			2 table test -> [[1 x 1.00] [2  2.50]]
			2 drop table test; drop table test -> 42P01
			2 drop table if exists test -> DROP TABLE with a warning`,
		"DDL is transactional": `
			1 begin; create table t (a int); insert into t values (1); table t -> [[1]]
			2 table t -> 42P01
			1 rollback; table t -> 42P01
			1 begin; drop table test; rollback; table test -> [[1 10] [2 20]]`,
		"two transactions create one name": `
			1 begin; create table t (a int)
			2 create table t (b int) -> blocks
			1 commit -> COMMIT 2:23505
			1 begin; create table u (a int)
			2 create table u (b int) -> blocks
			1 rollback -> ROLLBACK 2:CREATE TABLE`,
		"DROP waits for a reader, and later readers wait for it": `
			1 begin; table test
			2 begin; drop table test -> blocks
			3 select id from test -> blocks
			4 select a from test -> 42703
			1 select count(*) from test -> [[2]]
			1 commit -> COMMIT 2:DROP TABLE
			2 create table test (a int); insert into test values (7)
			4 select a from test -> blocks
			2 commit -> COMMIT 3:42703 4:[[7]]`,
		"a reader overtakes a DROP instead of deadlocking": `
			1 create table t (a int)
			1 begin; table test
			3 begin; truncate t
			2 drop table test -> blocks
			1 table t -> blocks
			3 select count(*) from test -> [[2]]`,
		"two DROPs deadlock": `
			1 begin; table test
			2 begin; table test
			1 drop table test -> blocks
			2 drop table test -> 40P01 1:DROP TABLE`,
		"an INSERT fails in the middle": `
			1 insert into test values (3, 30), (3, 31) -> 23505
			1 insert into test values (3, 30), (3, 31) on conflict (id) do update set value = 0 -> 21000
			1 insert into test values (3, 30), (3, 31), (1, 0) on conflict do nothing returning * -> [[3 30]]
			1 insert into test values (1, 5), (2, 25) on conflict (id) do update set value = excluded.value where excluded.value > test.value -> INSERT 0 1
			1 insert into test select id + 10, value from test where id < 3 -> INSERT 0 2
			1 select * from test order by value desc, id limit 3 offset 1 -> [[2 25] [12 25] [1 10]]`,
		"keys change": `
			1 update test set id = id + 1 -> 23505
			1 begin; update test set id = id - 1 returning id -> [[0] [1]]
			1 update test set id = 5, value = 0 where id = 0; commit; select * from test order by id -> [[1 20] [5 0]]`,
		"a table without a key": `
			1 create table t (a int check (a > 0), b int not null default 4); insert into t values (1), (1), (2)
			1 begin; insert into t values (3); update t set b = b + a where a <> 2; delete from t where b = 4; commit
			1 select a, sum(b) from t group by a -> [[1 10] [3 7]]
			1 update t set a = a - 1 -> 23514
			1 select 1 / (a - 3) from t -> 22012`,
		"a rollback does not return a serial value": `
			1 create table t (id serial primary key, a int)
			1 begin; insert into t (a) values (1); rollback; insert into t (a) values (2) returning id -> [[2]]
			1 truncate t restart identity; insert into t (a) values (3); table t -> [[1 3]]`,
		"only a real error aborts the transaction": `
			1 begin; select * from test a, test b -> 0A000
			1 select nothing from test -> 42703
			1 select nothing from test -> 25P02
			1 selekt -> 42601`,
	} {
		for control := range Optimistic + 1 {
			t.Run(name, func(t *testing.T) { start(Options{Control: control}).play(t, script) })
		}
	}
}

func TestTablesUnderMVCC(t *testing.T) {
	for name, script := range map[string]string{
		"an INSERT waits between two rows": `
			1 begin; insert into test values (4, 40)
			2 insert into test values (3, 30), (4, 41), (5, 50) -> blocks
			3 insert into test values (5, 51) -> INSERT 0 1
			4 insert into test values (3, 31) -> blocks
			1 rollback -> ROLLBACK 2:23505 4:INSERT 0 1`,
		"a waiting update follows a changed key": `
			1 begin; update test set id = 3 where id = 1
			2 update test set value = 0 where value = 10 returning * -> blocks
			3 insert into test values (3, 0) -> blocks
			1 commit -> COMMIT 2:[[3 0]] 3:23505`,
		"a scan waits before it reaches the row that fails": `
			1 begin; update test set value = 11 where id = 1
			2 update test set value = 0 where 1 / (value - 20) <= 0 -> blocks
			3 update test set value = 1 / (value - 10) where id = 1 -> 22012
			1 commit -> COMMIT 2:22012`,
		"ORDER BY comes before FOR UPDATE": `
			1 begin; update test set value = 30 where id = 1
			2 select value from test order by value for update -> blocks
			1 commit -> COMMIT 2:[[30] [20]]`,
		"system columns": `
			1 begin; update test set value = 11 where id = 1
			2 select xmin, xmax, id from test -> [[0 1 1] [0 0 2]]
			1 commit; insert into test values (2, 0), (3, 0) on conflict (id) do update set value = 1 returning xmin, xmax -> [[3 3] [3 0]]`,
		"a rollback to a savepoint undoes DDL and releases its lock": `
			1 begin; savepoint s; drop table test; create table t (a int)
			2 select count(*) from test -> blocks
			1 rollback to s -> ROLLBACK 2:[[2]]
			1 table t -> 42P01`,
		"an old snapshot sees a new or truncated table empty": `
			1 begin isolation level repeatable read; select 1
			2 create table t (a int); insert into t values (1); truncate test
			1 table t -> []
			1 table test -> []`,
		"SIREAD locks are per table": `
			1 create table a (n int); create table b (n int)
			1 begin isolation level serializable; table a
			2 begin isolation level serializable; table b
			1 insert into a values (1)
			2 insert into b values (1); commit
			1 commit -> COMMIT`,
	} {
		t.Run(name, func(t *testing.T) { start(Options{}).play(t, script) })
	}
}

func TestTheCatalogSurvivesACrash(t *testing.T) {
	s := start(Options{DefaultLevel: sql.Serializable})
	s.play(t, `
		1 drop table test; create table t (a int, b text); insert into t values (1, 'x')
		2 begin; create table u (a int); drop table t`)
	s.DB = Open(s.Options, s.Checkpoint())
	s.play(t, "1 insert into t values (2); table t -> [[1 x] [2 ]]\n1 table u -> 42P01\n1 table test -> 42P01")
}
