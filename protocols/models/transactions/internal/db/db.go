// Package db is a database with three kinds of concurrency control. MVCC follows PostgreSQL, on tables and primary key
// indexes of one page each. Two-phase locking has the four levels of Berenson et al. Optimistic concurrency control validates a
// transaction's reads when it commits.
//
// A DB is plain data with no clock of its own, so it can be the state of an engine.Node. Results and waits reach the caller through Env.
package db

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// The model's limits. A statement that would pass one fails, and its transaction aborts.
const (
	MaxRows        = 32  // in Options.Table
	MaxCreatedRows = 100 // in a table from CREATE TABLE
	MaxTables      = 12
	MaxVersions    = 20000 // in all of Options.Tables
	MaxMatches     = 1000  // rows that a statement returns, aggregates or changes
	MaxStatements  = 100   // per transaction
	MaxOverlap     = 250   // transactions that may end while another stays open
)

// An XID identifies a transaction. They count from 1 in the order of BEGIN.
type XID = anomaly.XID

// A Control is a kind of concurrency control.
type Control int

// The kinds of concurrency control.
const (
	MVCC Control = iota
	Locking
	Optimistic
)

// A Bug is a rule left out on purpose.
type Bug int

// The injectable bugs.
const (
	NoBug               Bug = iota
	NoFirstUpdaterWins      // MVCC: repeatable read overwrites a row that changed after its snapshot
	NoGapLock               // MVCC takes no SIREAD lock on the index page, and two-phase locking takes no predicate lock
	DropsSIREADAtCommit     // MVCC: SIREAD locks don't outlive their transaction
	EarlyUnlock             // two-phase locking releases read locks after each statement
	ValidatesWritesOnly     // optimistic concurrency control ignores the read set
)

// Options are the server's settings. They may change between calls, except for the tables and Control.
type Options struct {
	Table               sql.Table
	Tables              []sql.Table // if there are any, they replace Table, and each has a Prefix
	Control             Control
	DefaultLevel        sql.Level // default_transaction_isolation
	MaxPredLocksPerPage int       // max_pred_locks_per_page; PostgreSQL's default is 2
	WoundWait           bool      // prevent deadlocks instead of detecting them
	Bug                 Bug
	MaxPrepared         int // max_prepared_transactions
	Timeouts            Timeouts
}

// TableOf returns the table that a key belongs to.
func (o *Options) TableOf(key string) *sql.Table {
	for i := range o.Tables {
		if strings.HasPrefix(key, o.Tables[i].Prefix) {
			return &o.Tables[i]
		}
	}
	return &o.Table
}

// Env receives what happens during a call, in order. Its methods may read the DB but not call into it.
type Env interface {
	// Choose picks which of n > 1 waiters that were released together runs next. 0 has waited longest.
	Choose(n int) int
	// Done delivers the result of a session's statement, which may have been blocked since an earlier call.
	Done(session int, r Result)
	// Blocked says that a session's statement has begun to wait, or now waits for other transactions. Unless Done comes first, the caller
	// calls CheckDeadlock after deadlock_timeout, and Expire after lock_timeout.
	Blocked(session int)
	// Ended reports a commit or an abort, before its result. The DB doesn't use t's slices again.
	Ended(t anomaly.Txn)
	// Note narrates a decision, in the format of package say.
	Note(format string, args ...any)
}

// A DB is the server's state.
type DB struct {
	Options   Options
	Heap      []Version // in physical order, which is the order of IDs
	Index     []int32   // positions in Heap, by key and then by age; pruned versions are left out
	Txns      []Txn     // the running transactions, and ended ones that overlap one of those, by ID
	Sessions  []Session
	Waiters   []XID       // blocked transactions, longest wait first
	SIREADs   []SIREAD    // in the order taken
	Queue     []TupleLock // in the order requested
	Prepared  []XID
	Sequences []Sequence

	Clock       int // transactions ended or prepared so far
	LastXID     XID
	LastVersion int

	LastOrder, LastMultiXact int
}

// A Txn is a transaction's state. The embedded record loses its reads and writes when the transaction ends.
type Txn struct {
	anomaly.Txn
	ReadOnly bool // may not write
	Priority XID  // for wound-wait: lower is older

	Command  int // statements that have accessed the table
	Snapshot int // sees transactions that committed at or before this time; valid once Command > 0
	Cursor   Cursor
	Tables   []TableLock // they stay listed after it has ended
	Touched  []int       // the versions that it has created, replaced or locked

	WaitsFor []XID
	WaitKey  string
	Request  Request

	// Order is its place among the transactions and subtransactions that have written or locked, like PostgreSQL's transaction ID.
	Order            int
	Savepoints       []Savepoint // outermost first
	Released, Undone []span      // the subtransactions that have committed and aborted

	// Two-phase commit. A prepared transaction is still running, but belongs to no session.
	GID          string
	PreparedAt   int         // 0 if it has not prepared
	PreparedTime engine.Time // for pg_prepared_xacts; the caller sets it
	Recovered    bool        // it has survived a crash

	// Serializable snapshot isolation.
	In, Out       []XID // rw-conflicts: concurrent readers of what it wrote, and writers of what it read, in the order found
	Doomed, Wrote bool
	NeverWrites   bool // was read-only when it took its snapshot, or has ended without writing

	// Two-phase locking: the locks held. Under optimistic concurrency control Predicates is the read set, and Exclusive is the write set.
	Shared, Exclusive []string
	Predicates        []sql.Where

	Buffer []Change // optimistic concurrency control: writes that wait for the commit
}

// A Row is a version of a row as a statement or a checkpoint sees it.
type Row struct {
	Key         string
	Value       int
	Text        string // the value, in a text column
	ID, Version int    // both 0 for a write that is still buffered
	Writer      XID
}

// A Status is a session's transaction status, as in ReadyForQuery.
type Status int

// The transaction statuses.
const (
	Idle Status = iota
	InTransaction
	InFailedTransaction
)

// A Session is a connection. Its ID is the caller's choice, and it exists from its first statement on.
type Session struct {
	ID       int
	Status   Status // Idle while a statement runs in a transaction of its own
	Txn      XID    // the running transaction, or 0
	Settings Scoped
	Pending  sql.Error // why its transaction was aborted between statements
	Priority XID       // of its last transaction, if that was wounded; the next one inherits it
}

// A Result is the response to a statement.
type Result struct {
	Tag     string     // as in CommandComplete: "UPDATE 1"; empty after an error
	Columns []string   // of SELECT and SHOW
	Cells   [][]string // as psql prints them
	Numeric []bool     // for each column, unless the statement uses only a table of Options
	Rows    []Row      // the rows that the statement returned, aggregated or changed; changed ones as they were before
	Warning string     // or the notices of DDL, one on each line
	Err     sql.Error
	Status  Status
	Txn     XID       // the transaction that the statement ran in, if any
	Level   sql.Level // of that transaction
}

// Txn finds a transaction. It returns nil for one that ended before all running ones began.
func (d *DB) Txn(x XID) *Txn {
	if i := Search(len(d.Txns), func(i int) bool { return d.Txns[i].ID >= x }); i < len(d.Txns) && d.Txns[i].ID == x {
		return &d.Txns[i]
	}
	return nil
}

// Session finds a session, or returns nil.
func (d *DB) Session(id int) *Session {
	for i := range d.Sessions {
		if d.Sessions[i].ID == id {
			return &d.Sessions[i]
		}
	}
	return nil
}

// Running returns what the running transactions have done so far. The records share their slices with the DB.
func (d *DB) Running() (txns []anomaly.Txn) {
	for i := range d.Txns {
		if d.Txns[i].State == anomaly.Running {
			txns = append(txns, d.Txns[i].Txn)
		}
	}
	return txns
}

// Forbids is what an isolation level rules out under a kind of concurrency control.
func Forbids(c Control, level sql.Level) anomaly.Kind {
	switch {
	case c == Optimistic || level == sql.Serializable:
		return anomaly.Any
	case level == sql.RepeatableRead && c == MVCC:
		return anomaly.G0 | anomaly.G1 | anomaly.GSingle
	case level == sql.RepeatableRead:
		return anomaly.G0 | anomaly.G1 | anomaly.G2Item
	case level == sql.ReadUncommitted && c == Locking:
		return anomaly.G0
	}
	return anomaly.G0 | anomaly.G1
}
