package recorded

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/stores/transactions/internal/sql"
)

// An access is a statement on the table, with PostgreSQL's response.
type access struct {
	statement sql.Statement
	response  string
}

// committed returns the transactions that PostgreSQL committed, in that order.
func (r run) committed() (txns [][]access) {
	sent, open := map[int]sql.Statement{}, map[int][]access{}
	for _, s := range r.steps {
		sent[s.session] = s.statement
		for _, response := range s.responses {
			session := response.session
			if sent[session].Kind >= sql.Select {
				open[session] = append(open[session], access{sent[session], sortRows(response.text)})
			}
			if response.status != 'I' {
				continue
			}
			if open[session] != nil && !response.failed() && response.text != "ROLLBACK" {
				txns = append(txns, open[session])
			}
			delete(open, session)
		}
	}
	return txns
}

// contents is a table with no concurrency control. It is the oracle for the anomaly checker, so it uses nothing of package db.
type contents map[string]int

// respond prints the response of a statement that has returned or changed the rows.
func respond(s sql.Statement, tag string, rows []sql.Row) string {
	count, text := len(rows), ""
	if s.Outputs != nil {
		_, cells, _ := s.Result(rows, nil)
		for _, row := range cells {
			text += " (" + strings.Join(row, ",") + ")"
		}
		count = len(cells)
	}
	return tag + " " + strconv.Itoa(count) + sortRows(text)
}

func (c contents) insert(s sql.Statement) string {
	row, _ := s.NewRow(0, nil)
	switch old, taken := c[row.Key]; {
	case !taken:
	case s.OnConflict == sql.DoUpdate:
		row, _ = s.Updated(sql.Row{Key: row.Key, Value: old}, row, nil)
	case s.OnConflict == sql.DoNothing:
		return "INSERT 0 0"
	default:
		return "ERROR"
	}
	c[row.Key] = row.Value
	return respond(s, "INSERT 0", []sql.Row{row})
}

func (c contents) execute(s sql.Statement) string {
	if s.Kind == sql.Insert {
		return c.insert(s)
	}
	var rows []sql.Row
	for _, key := range slices.Sorted(maps.Keys(c)) {
		row := sql.Row{Key: key, Value: c[key]}
		if !s.Where.Matches(key, row.Value, "") {
			continue
		}
		switch s.Kind {
		case sql.Update:
			row, _ = s.Updated(row, sql.Row{}, nil)
			c[key] = row.Value
		case sql.Delete:
			delete(c, key)
		}
		rows = append(rows, row)
	}
	return respond(s, s.Kind.String(), rows)
}

// allows runs a statement, and reports whether it may give the response. A LIMIT without ORDER BY may return any of the matching rows,
// and SKIP LOCKED may leave out any.
func (c contents) allows(a access) bool {
	s := a.statement
	if !s.SkipLocked && (!s.Limited || s.Sorts()) {
		return c.execute(s) == a.response
	}
	s.Limited = false
	matching, returned := strings.Split(c.execute(s), " (")[1:], strings.Split(a.response, " (")[1:]
	return (s.SkipLocked || len(returned) == min(len(matching), a.statement.Limit)) &&
		!slices.ContainsFunc(returned, func(row string) bool { return !slices.Contains(matching, row) })
}

func (c contents) explains(txn []access) bool {
	return !slices.ContainsFunc(txn, func(a access) bool { return !c.allows(a) })
}

// explainsInSomeOrder tries every serial order that ends with the last transaction, which read the final table.
func (c contents) explainsInSomeOrder(txns [][]access) bool {
	for i, txn := range txns[:len(txns)-1] {
		if next := maps.Clone(c); next.explains(txn) && next.explainsInSomeOrder(slices.Delete(slices.Clone(txns), i, i+1)) {
			return true
		}
	}
	return len(txns) == 1 && c.explains(txns[0])
}

// serializable reports whether some serial order of the committed transactions gives PostgreSQL's responses.
func (r run) serializable() bool {
	c := contents{}
	for _, row := range initialRows {
		c[row.Key] = row.Value
	}
	return c.explainsInSomeOrder(r.committed())
}

// reinserts reports whether a committed INSERT without ON CONFLICT added a key that had been there before.
func (r run) reinserts() bool {
	var keys []string
	for _, row := range initialRows {
		keys = append(keys, row.Key)
	}
	for _, a := range slices.Concat(r.committed()...) {
		if a.statement.Kind != sql.Insert || a.statement.OnConflict != sql.RaiseError {
			continue
		}
		row, _ := a.statement.NewRow(0, nil)
		if slices.Contains(keys, row.Key) {
			return true
		}
		keys = append(keys, row.Key)
	}
	return false
}
