package transactions

import (
	"math/rand"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
)

// Random DDL, crashes and writes violate no invariant, and the stage and the end card can be drawn after them.
func TestRandomDDL(t *testing.T) {
	inputs := strings.Split(`begin|begin|commit|commit|rollback|savepoint s|rollback to s|prepare transaction 'p'|commit prepared 'p'|`+
		`drop table t|drop table if exists test, t|truncate t|truncate test|create table test (id int primary key, value int)|`+
		`create table t (id serial primary key, value int, note text)|create table if not exists t (id int, value int)|`+
		`insert into t (value) values (1), (2)|insert into t select id + 5, value from test|insert into test values (3, 1), (1, 1) on conflict do nothing|`+
		`table t|select * from test order by value limit 1 for update|update t set value = value + 1|update t set id = id + 7 where value = 1|`+
		`update test set id = 4 where id = 2|delete from t where id = 1|delete from test where value > 15|select note from t|\d`, "|")
	for seed := range 14 {
		r, lines := rand.New(rand.NewSource(int64(seed))), ""
		for range 40 {
			if r.Intn(25) == 0 {
				lines += "crash n1\nrun 50ms\nrestart n1\nrun 50ms\n"
			}
			lines += "command " + engine.ID('c', 1+r.Intn(3)).String() + " sql " + engine.Quote(inputs[r.Intn(len(inputs))]) + "\nrun 300ms\n"
		}
		settings := "client=3 " + []string{"table=test", "tables=test:integer"}[seed%7/6] + " control=" + []string{"mvcc", "mvcc", "2pl", "occ"}[seed%4] +
			" isolation=" + []string{"read-committed", "repeatable-read", "serializable"}[seed%3] + " deadlock=" + []string{"detect", "wound-wait"}[seed%5/4]
		for _, invariant := range []string{"one-writer", "no-lasting-deadlock", "isolation", "durability"} {
			lines += "expect violations " + invariant + " = 0\n"
		}
		play(t, settings, lines)
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
}
