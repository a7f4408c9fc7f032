package db

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/sql"
)

const preparedXacts = "pg_prepared_xacts"

// preparedView is the schema of pg_prepared_xacts. The model has neither of the types xid and timestamptz.
func preparedView() sql.Table {
	s, _ := sql.Parse("CREATE TABLE x (transaction integer, gid text, prepared text, owner text, database text)")
	s.Schema.Name, s.Schema.Prefix = preparedXacts, sql.CreatedPrefix(0, preparedXacts)
	return s.Schema
}

// parse reads a statement of t, which may be nil. The view joins the catalog only for a statement that is refused without it.
func (d *DB) parse(t *Txn, text string) (sql.Statement, sql.Error) {
	catalog := d.Catalog(t)
	s, err := sql.Parse(text, catalog...)
	if !err.Unmodeled() || !strings.Contains(err.Message, preparedXacts) {
		return s, err
	}
	withView, viewErr := sql.Parse(text, append(slices.Clip(catalog), preparedView())...)
	if withView.Kind > sql.Select || withView.Locks() {
		return s, err
	}
	return withView, viewErr
}

// scanPrepared runs a SELECT on the view, which is outside concurrency control.
func (d *DB) scanPrepared(t *Txn) progress {
	c := &t.Cursor
	var rows []Row
	for _, x := range d.Prepared {
		p := d.Txn(x)
		insert, _ := sql.Parse(say.Sprintf("INSERT INTO %s VALUES (%s, %s, '%s', 'postgres', 'postgres')",
			preparedXacts, strconv.Itoa(int(x)), sql.QuoteLiteral(p.GID), timestamp(p.PreparedTime)), c.Statement.Schema)
		r, err := insert.NewRow(0, d.functions(t))
		if err.Failed() {
			return failed(err)
		}
		rows = append(rows, Row{Key: r.Key, Text: r.Text})
	}
	rows, err := d.choose(t, rows)
	for _, r := range rows {
		c.Output = append(c.Output, r.stored())
	}
	return failed(err)
}

// timestamp prints a time on the simulated clock, which starts at the Unix epoch. It stops at the end of February.
func timestamp(at engine.Time) string {
	const day = 24 * 60 * 60
	seconds, month := min(max(int64(at)/int64(engine.Second), 0), 59*day-1), "01"
	if seconds >= 31*day {
		seconds, month = seconds-31*day, "02"
	}
	two := func(n int64) string { return strconv.FormatInt(100+n, 10)[1:] }
	fraction := strings.TrimRight("."+strconv.FormatInt(int64(engine.Second)+max(int64(at), 0)%int64(engine.Second), 10)[1:], "0")
	return "1970-" + month + "-" + two(seconds/day+1) + " " + two(seconds/3600%24) + ":" + two(seconds/60%60) + ":" + two(seconds%60) +
		strings.TrimSuffix(fraction, ".") + "+00"
}
