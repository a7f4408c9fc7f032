package recorded

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/models/transactions/internal/sql"
)

var columnNames = regexp.MustCompile(` \[.*?]`)

// An access is a statement on a table, with PostgreSQL's response.
type access struct {
	statement *sql.Statement
	response  string
}

// A block is what an open transaction has done, without what it has rolled back.
type block struct {
	accesses   []access
	savepoints []savepoint
}

type savepoint struct {
	name     string
	accesses int
}

// apply adds a statement that has succeeded.
func (b *block) apply(s *sql.Statement, response string) {
	verb, name := s.Source[:max(0, strings.LastIndexByte(s.Source, ' '))], lastWord(s.Source)
	switch {
	case s.Kind >= sql.Select && s.Kind <= sql.Delete:
		if strings.Contains(response, " [") {
			response = columnNames.ReplaceAllString(response, "")
		}
		b.accesses = append(b.accesses, access{s, sortRows(response)})
	case verb == "SAVEPOINT":
		b.savepoints = append(b.savepoints, savepoint{name, len(b.accesses)})
	case verb == "RELEASE" || verb == "ROLLBACK TO":
		for b.savepoints[len(b.savepoints)-1].name != name {
			b.savepoints = b.savepoints[:len(b.savepoints)-1]
		}
		if last := len(b.savepoints) - 1; verb == "RELEASE" {
			b.savepoints = b.savepoints[:last]
		} else {
			b.accesses = b.accesses[:b.savepoints[last].accesses]
		}
	}
}

func lastWord(text string) string { return text[strings.LastIndexByte(text, ' ')+1:] }

// committed returns the transactions that PostgreSQL committed, in that order.
func (r run) committed() (txns [][]access) {
	var sent [maxSessions + 1]*sql.Statement
	var open [maxSessions + 1]block
	prepared := map[string][]access{}
	for _, s := range r.steps {
		if sent[s.session] = s.statement; s.event == crash {
			clear(open[:])
		}
		for _, response := range s.responses {
			b, statement := &open[response.session], sent[response.session]
			if !response.failed() {
				b.apply(statement, response.text)
			}
			if response.status != 'I' {
				continue
			}
			if response.text == "COMMIT PREPARED" {
				b.accesses = prepared[lastWord(statement.Source)]
			}
			if response.text == "PREPARE TRANSACTION" {
				prepared[lastWord(statement.Source)] = b.accesses
			} else if len(b.accesses) > 0 && !response.failed() && response.text != "ROLLBACK" {
				txns = append(txns, b.accesses)
			}
			*b = block{}
		}
	}
	return txns
}

// contents are tables with no concurrency control, by key. They are the oracle for the anomaly checker, so they use nothing of package db.
type contents map[string]sql.Row

// respond prints the response of a statement that has returned or changed the rows.
func respond(s *sql.Statement, tag string, rows []sql.Row) string {
	count, text := len(rows), ""
	if s.Outputs != nil && !showsIDs(s) {
		_, cells, _ := s.Result(rows, nil)
		for _, row := range cells {
			text += " (" + strings.Join(row, ",") + ")"
		}
		count = len(cells)
	}
	return tag + " " + strconv.Itoa(count) + sortRows(text)
}

// showsIDs reports whether a statement's rows have transaction IDs, which no serial order explains.
func showsIDs(s *sql.Statement) bool {
	return strings.Contains(s.Source, "xmin") || strings.Contains(s.Source, "txid_current")
}

func (c contents) matching(s *sql.Statement) (rows []sql.Row) {
	for _, key := range slices.Sorted(maps.Keys(c)) {
		if row := c[key]; s.Where.Matches(key, row.Value, row.Text) {
			rows = append(rows, row)
		}
	}
	return rows
}

func (c contents) insert(s sql.Statement) string {
	if s.Query != nil && s.Fill(c.matching(s.Query), nil).Failed() {
		return "ERROR"
	}
	var rows []sql.Row
	for i := range s.Values {
		row, err := s.NewRow(i, nil)
		old, taken := c[row.Key]
		for ; taken && !s.Schema.HasKey(); _, taken = c[row.Key] {
			row.Key += "+"
		}
		if taken && s.OnConflict == sql.DoUpdate {
			if updates, _ := s.Updates(old, row, nil); !updates {
				continue
			}
			row, err = s.Updated(old, row, nil)
		}
		switch {
		case err.Failed() || taken && s.OnConflict == sql.RaiseError:
			return "ERROR"
		case !taken || s.OnConflict == sql.DoUpdate:
			c[row.Key], rows = row, append(rows, row)
		}
	}
	return respond(&s, "INSERT 0", rows)
}

func (c contents) execute(s *sql.Statement) string {
	if s.Kind == sql.Insert {
		return c.insert(*s)
	}
	rows := c.matching(s)
	if s.Sorts() {
		order, _ := s.Sort(rows, nil)
		unsorted := slices.Clone(rows)
		for i, from := range order {
			rows[i] = unsorted[from]
		}
	}
	if s.Kind != sql.Select {
		for _, row := range rows {
			delete(c, row.Key)
		}
	}
	for i := 0; s.Kind == sql.Update && i < len(rows); i++ {
		row, err := s.Updated(rows[i], sql.Row{}, nil)
		if _, taken := c[row.Key]; taken || err.Failed() {
			return "ERROR"
		}
		c[row.Key], rows[i] = row, row
	}
	return respond(s, s.Kind.String(), rows)
}

// allows runs a statement, and reports whether it may give the response. A LIMIT without ORDER BY may return any of the matching rows,
// and SKIP LOCKED may leave out any.
func (c contents) allows(a access) bool {
	switch s := a.statement; {
	case showsIDs(s):
		return s.Kind == sql.Select || strings.HasPrefix(a.response, c.execute(s))
	case !s.SkipLocked && (!s.Limited || s.Sorts()):
		return c.execute(s) == a.response
	}
	s := *a.statement
	s.Limited = false
	matching, returned := strings.Split(c.execute(&s), " (")[1:], strings.Split(a.response, " (")[1:]
	return (s.SkipLocked || len(returned) == min(len(matching), s.Limit)) &&
		!slices.ContainsFunc(returned, func(row string) bool { return !slices.Contains(matching, row) })
}

func (c contents) explains(txn []access) bool {
	return !slices.ContainsFunc(txn, func(a access) bool { return !c.allows(a) })
}

// explainsInSomeOrder tries every serial order that ends with the last transaction, which read the final tables.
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
	c, txns := contents{}, r.committed()
	if n := len(r.created); n > 0 { // the first transactions fill a table each, and the last ones read one each
		c.explains(slices.Concat(txns[:n]...))
		return c.explainsInSomeOrder(append(txns[n:len(txns)-n], slices.Concat(txns[len(txns)-n:]...)))
	}
	for _, row := range initialRows {
		c[row.Key] = sql.Row{Key: row.Key, Value: row.Value}
	}
	return c.explainsInSomeOrder(txns)
}

// reinserts reports whether a committed INSERT into kv without ON CONFLICT added a key that had been there before.
func (r run) reinserts() bool {
	var keys []string
	for _, row := range initialRows {
		keys = append(keys, row.Key)
	}
	for _, a := range slices.Concat(r.committed()...) {
		if r.created != nil || a.statement.Kind != sql.Insert || a.statement.OnConflict != sql.RaiseError {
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
