// Package anomaly finds isolation anomalies in a history of transactions. It builds Adya's direct serialization graph and looks for a
// cycle through each transaction as it commits.
//
// The objects are rows, not keys: a key that is deleted and inserted again names a new row. Each write has a version ID, and the IDs of
// one row increase in version order. A read depends only on the writes that assign a column that it uses.
package anomaly

import (
	"strconv"

	"quorumlab/protocols/models/transactions/internal/sql"
)

// An XID identifies a transaction. 0 loaded the table.
type XID int

// String is the transaction's name: T1.
func (x XID) String() string { return "T" + strconv.Itoa(int(x)) }

// A State says whether and how a transaction has ended.
type State int

// The states of a transaction.
const (
	Running State = iota
	Committed
	Aborted
)

// A Txn is what one transaction read and wrote. Its times are on a clock that ticks whenever a transaction ends.
type Txn struct {
	ID      XID
	Session int
	Level   sql.Level
	Forbids Kind // what its isolation level rules out
	State   State

	Began, Ended int
	// Horizon is when the oldest transaction began that was still running after this one ended. If there was none, it equals Ended.
	Horizon int

	Reads  []Read
	Writes []Write // one per row
}

// A Read is a statement's evaluation of a search condition. UPDATE and DELETE read too, and so does INSERT's uniqueness check.
type Read struct {
	Where sql.Where
	// Snapshot says which version the statement saw of each row that is not in Items: the last one committed at or before this time.
	Snapshot int
	Items    []Item
	Columns  Columns // that it uses
	Top      *Top    // set if ORDER BY and LIMIT left out matching rows
	// Unique marks a uniqueness check, which sees the latest state at every isolation level.
	Unique bool
	// Unlocked marks a read that SSI doesn't track, so that serializable allows a cycle through it: an ON CONFLICT that leaves the row alone,
	// and the uniqueness check of a write that a savepoint has undone.
	Unlocked bool
}

// A Top narrows a search condition to the rows that sort before the last one that the query returned. A row that ties with it need
// not displace it.
type Top struct {
	Query sql.Statement
	Last  sql.Row
}

// selects reports whether a row with this content would be in the result.
func (r *Read) selects(key string, v Value) bool {
	if !v.Exists || !r.Where.Matches(key, v.N, v.Text) {
		return false
	}
	if r.Top == nil {
		return true
	}
	order, err := r.Top.Query.Sort([]sql.Row{r.Top.Last, {Key: key, Value: v.N, Text: v.Text}}, noSession{})
	return err.Failed() || order[0] == 1
}

// noSession gives every row the same value for a function in ORDER BY.
type noSession struct{}

func (noSession) Setting(string) (string, sql.Error) { return "", sql.Error{} }
func (noSession) TransactionID() int                 { return 0 }
func (noSession) NextValue(int) int                  { return 0 }

// Columns is a set of a table's columns. The zero value is the whole row.
type Columns struct {
	Partial bool
	Mask    uint64 // a bit for each column, if Partial
}

// With is the union of two sets.
func (c Columns) With(other Columns) Columns {
	if !c.Partial || !other.Partial {
		return Columns{}
	}
	return Columns{true, c.Mask | other.Mask}
}

func (c Columns) overlaps(other Columns) bool {
	return !c.Partial || !other.Partial || c.Mask&other.Mask != 0
}

// An Item is a version that a statement saw.
type Item struct {
	Row, Version int
	Matched      bool
}

// A Write is a transaction's net change to one row.
type Write struct {
	Row           int
	Key           string
	Version       int
	Replaces      int   // the version before the transaction's first; 0 for an insert
	Intermediate  []int // the transaction's earlier versions of the row
	Before, After Value
	Columns       Columns // that an update assigned
	DDL           bool    // it changes the catalog, or empties a table; isolation levels don't apply to that, and the checker ignores it
}

// A Value is a row's content, if the row exists.
type Value struct {
	Exists bool
	N      int
	Text   string
}

// Exempt marks t's write of a row as the work of DDL.
func (t *Txn) Exempt(row int) {
	for i := range t.Writes {
		if t.Writes[i].Row == row {
			t.Writes[i].DDL = true
		}
	}
}

// Record adds a write, merging it with the transaction's earlier write to the same row.
func (t *Txn) Record(w Write) {
	for i := range t.Writes {
		if old := &t.Writes[i]; old.Row == w.Row {
			old.Intermediate = append(old.Intermediate, old.Version)
			old.Version, old.After, old.Columns, old.DDL = w.Version, w.After, old.Columns.With(w.Columns), w.DDL
			return
		}
	}
	t.Writes = append(t.Writes, w)
}
