package pgtest

import (
	"testing"

	"quorumlab/server/internal/storage/localpg"
)

// Exec runs SQL on a new connection, and returns the first value of the last result, or "" if that has no rows.
func Exec(t testing.TB, url, sql string) string {
	t.Helper()
	value, err := localpg.Exec(t.Context(), url, sql)
	if err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
	return value
}

// Fill makes each new record, and each new table, fail with PostgreSQL's error for a full disk. On a real full disk, which writes still
// fit into existing pages is a matter of chance.
func Fill(t testing.TB, url string) (free func()) {
	t.Helper()
	Exec(t, url, `
		CREATE FUNCTION no_row() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
		CREATE FUNCTION no_table() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
		CREATE TRIGGER no_row BEFORE INSERT ON records FOR EACH ROW EXECUTE FUNCTION no_row();
		CREATE EVENT TRIGGER no_table ON ddl_command_start WHEN TAG IN ('CREATE TABLE') EXECUTE FUNCTION no_table()`)
	return func() { Exec(t, url, `DROP FUNCTION no_row, no_table CASCADE`) }
}
