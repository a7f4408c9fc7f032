package db

import (
	"fmt"
	"testing"

	"quorumlab/protocols/models/transactions/internal/sql"
)

func TestLargeTables(t *testing.T) {
	tables := []sql.Table{{Name: "orders", Key: "id", Value: "value", Text: true, Prefix: "orders/"}, {Name: "stock", Key: "id", Value: "value", Prefix: "stock/"}}
	s := &server{DB: Open(Options{Tables: tables, DefaultLevel: sql.Serializable}, Load([]Row{{Key: "stock/n"}}))}
	expect := func(session int, text, want string) {
		t.Helper()
		statement, err := sql.Parse(text, tables...)
		if err.Failed() {
			t.Fatal(err)
		}
		s.results[session] = nil
		if s.exec(session, statement); describe(s.results[session][0]) != want {
			t.Fatalf("%s: got %s, want %s", text, describe(s.results[session][0]), want)
		}
	}
	const rows = 2 * MaxMatches
	for i := range rows {
		expect(1, fmt.Sprintf("insert into orders values ('o%d', 'v%d')", i, i), "INSERT 0 1")
		expect(1, fmt.Sprintf("insert into orders values ('o%d', 'again')", i/2), "23505")
		expect(1, "update stock set value = value + 1 returning value", fmt.Sprintf("[[%d]]", i+1))
	}
	if len(s.Index) != rows+1 || len(s.Heap) > rows*5/4 {
		t.Errorf("%d rows have %d index entries and %d versions", rows+1, len(s.Index), len(s.Heap))
	}
	expect(1, "select * from orders limit 3", "[[o0 v0] [o1 v1] [o2 v2]]")
	expect(1, "select id from orders where value >= 'v1' order by id limit 2", "[[o1] [o10]]")
	expect(1, "select count(*) from orders", "54000")

	// Each scans one table and writes to it. Their SIREAD locks are on different tables, so both commit.
	expect(1, "begin", "BEGIN")
	expect(2, "begin", "BEGIN")
	expect(1, "select count(*) from stock", "[[1]]")
	expect(2, "select id from orders where value = 'v7'", "[[o7]]")
	expect(1, "insert into stock values ('o7', 1)", "INSERT 0 1")
	expect(2, "insert into orders values ('n', 'paid')", "INSERT 0 1")
	expect(1, "commit", "COMMIT")
	expect(2, "commit", "COMMIT")
}
