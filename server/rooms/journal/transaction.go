package journal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"
)

// A mode says what a transaction does.
type mode int

const (
	reading mode = iota // from one snapshot
	writing
	importing // like writing, for as long as it takes
)

// A database is what differs between SQLite and PostgreSQL.
type database interface {
	// transact runs a task in a transaction, and commits it unless the task fails. It may run the task again, even after a commit.
	transact(ctx context.Context, m mode, task func(session) error) error
	verify(ctx context.Context) (Report, error)
	// repair leaves only records that verify. Unless acceptLoss is set, it changes nothing if it can't name what is lost.
	repair(acceptLoss bool) error
	tell(room string, text []byte)
	health() error
	close()
}

// A session is a connection in a transaction.
type session interface {
	// query runs a statement, whose parameters are $1, $2 and so on. It scans each row into columns, and then calls each, if there is one.
	// Arguments are strings, int64s and byte slices, and columns are pointers to those.
	query(sql string, args, columns []any, each func() error) error
	// lock waits for the other transactions that write to an owner, and then returns the time in µs since 1970.
	lock(bucket, owner string) (now int64, err error)
	// announce tells the other servers about a log message, if the transaction commits.
	announce(room string, s stored) error
}

// A transaction reads and writes records, and keeps the table of owners in step. It is for one goroutine.
type transaction struct {
	session
	mode      mode
	owners    map[ownerKey]*ownerChange // those that it has locked
	failed    error                     // the first error of the database, which dooms it even if a caller ignores it
	committed []func()                  // to call after the commit
	ended     atomic.Bool
}

type ownerKey struct{ bucket, owner string }

type ownerChange struct {
	now            int64 // when the lock was taken
	records, bytes int64
	pending        bool
}

func newTransaction(s session, m mode) *transaction {
	return &transaction{session: s, mode: m, owners: map[ownerKey]*ownerChange{}}
}

// transact runs a task in ctx's transaction, or else in a new one. A new one that meets damage is repeated after a repair.
func (j *Journal) transact(ctx context.Context, m mode, task func(*transaction) error) error {
	if t, ok := ctx.Value(j).(*transaction); ok && !t.ended.Load() {
		if t.mode == reading && m != reading {
			panic("journal: a write inside View")
		}
		return task(t)
	}
	began := time.Now()
	err := j.transactOnce(ctx, m, task)
	if !errors.Is(err, ErrDamaged) {
		return err
	}
	if err := j.repairSince(began, false).wait(ctx); err != nil {
		return err
	}
	return j.transactOnce(ctx, m, task)
}

func (j *Journal) transactOnce(ctx context.Context, m mode, task func(*transaction) error) error {
	var t *transaction
	err := j.db.transact(ctx, m, func(s session) error {
		t = newTransaction(s, m)
		return t.run(task)
	})
	if err != nil {
		return err
	}
	for _, do := range t.committed {
		do()
	}
	return nil
}

// joining returns a context whose journal calls are part of a transaction.
func (j *Journal) joining(ctx context.Context, t *transaction) context.Context {
	return context.WithValue(ctx, j, t)
}

func (t *transaction) run(task func(*transaction) error) error {
	defer t.ended.Store(true)
	err := task(t)
	if err == nil {
		err = t.updateOwners()
	}
	return cmp.Or(t.failed, err)
}

func (t *transaction) query(sql string, args, columns []any, each func() error) error {
	if t.failed == nil {
		t.failed = t.session.query(sql, args, columns, each)
	}
	return t.failed
}

func (t *transaction) exec(sql string, args ...any) error { return t.query(sql, args, nil, nil) }

// each gives the records of a selection to a function, which must not use the transaction.
func (t *transaction) each(s selection, give func(Record) error) error {
	var r row
	return t.query(`SELECT `+recordColumns+` FROM records WHERE `+s.where, s.args, r.columns(), func() error {
		record, intact := r.verified()
		if !intact {
			return fmt.Errorf("%w: a record fails its checksum", ErrDamaged)
		}
		return give(record)
	})
}

func (t *transaction) records(s selection) (all []Record, _ error) {
	err := t.each(s, func(r Record) error {
		all = append(all, r)
		return nil
	})
	return all, err
}

// names reads only an index.
func (t *transaction) names(s selection) (all []string, _ error) {
	var r row
	err := t.query(`SELECT `+keyColumns+` FROM records WHERE `+s.where, s.args, r.keyColumns(), func() error {
		all = append(all, r.words.String())
		return nil
	})
	return all, err
}

// get returns ErrNothing, ErrDeleted or ErrLost unless the record is live.
func (t *transaction) get(bucket, owner, name string) (Record, error) {
	if err := checkName(owner, name); err != nil {
		return Record{}, err
	}
	found, err := t.records(matching(bucket, owner, name))
	if len(found) == 0 {
		return Record{}, cmp.Or(err, ErrNothing)
	}
	return found[0], [...]error{Deleted: ErrDeleted, Lost: ErrLost}[found[0].State]
}

// own locks an owner.
func (t *transaction) own(bucket, owner string) (*ownerChange, error) {
	key := ownerKey{bucket, owner}
	if t.owners[key] == nil && t.failed == nil {
		t.owners[key] = &ownerChange{}
		t.owners[key].now, t.failed = t.lock(bucket, owner)
	}
	return t.owners[key], t.failed
}

// put stores a record in place of any with its key. A record without a stamp gets the current time.
func (t *transaction) put(r Record) error {
	if err := checkName(r.Owner, r.Name); err != nil {
		return err
	}
	change, err := t.own(r.Bucket, r.Owner)
	if err != nil {
		return err
	}
	r.Stamp = cmp.Or(r.Stamp, change.now)
	if r.Body == nil {
		r.Body = []byte{}
	}
	old, replaced := matching(r.Bucket, r.Owner, r.Name), int64(0)
	err = t.query(`SELECT length(body) FROM records WHERE `+old.where, old.args, []any{&replaced}, func() error {
		change.records--
		return nil
	})
	if err != nil {
		return err
	}
	change.add(1, int64(len(r.Body))-replaced)
	w := split(r.Name)
	return t.exec(`INSERT INTO records VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11) ON CONFLICT (`+keyColumns+`)
		DO UPDATE SET state = $7, stamp = $8, attempt = $9, sum = $10, body = $11`,
		r.Bucket, r.Owner, w[0], w[1], w[2], w[3], r.State, r.Stamp, r.attempt, r.sum(), r.Body)
}

// forget deletes the records that match names.
func (t *transaction) forget(bucket, owner, names string) error {
	if err := checkName(owner, wildcards.Replace(names)); err != nil {
		return err
	}
	change, err := t.own(bucket, owner)
	if err != nil {
		return err
	}
	var bytes int64
	s := matching(bucket, owner, names)
	return t.query(`DELETE FROM records WHERE `+s.where+` RETURNING length(body)`, s.args, []any{&bytes}, func() error {
		change.add(-1, -bytes)
		return nil
	})
}

func (c *ownerChange) add(records, bytes int64) {
	c.records += records
	c.bytes += bytes
	c.pending = true
}

// updateOwners writes the pending changes to the table of owners.
func (t *transaction) updateOwners() error {
	for key, change := range t.owners {
		if !change.pending {
			continue
		}
		err := t.exec(`INSERT INTO owners VALUES ($1, $2, $3, $4, $5) ON CONFLICT (bucket, owner)
			DO UPDATE SET version = $3, records = owners.records + $4, bytes = owners.bytes + $5`,
			key.bucket, key.owner, randomNumber(), change.records, change.bytes)
		if err == nil && change.records <= 0 {
			err = t.exec(`DELETE FROM owners WHERE bucket = $1 AND owner = $2 AND records = 0`, key.bucket, key.owner)
		}
		if err != nil {
			return err
		}
		*change = ownerChange{now: change.now}
	}
	return nil
}

// A summary is a row of the table of owners.
type summary struct {
	ownerKey
	version, bytes int64
}

// summaries reads the owners that meet a condition, in order.
func (j *Journal) summaries(ctx context.Context, where string, args ...any) ([]summary, error) {
	return read(ctx, j, func(t *transaction) (all []summary, _ error) {
		if err := t.updateOwners(); err != nil {
			return nil, err
		}
		var s summary
		err := t.query(`SELECT bucket, owner, version, bytes FROM owners WHERE records > 0 AND `+where+` ORDER BY bucket, owner`, args,
			[]any{&s.bucket, &s.owner, &s.version, &s.bytes}, func() error {
				all = append(all, s)
				return nil
			})
		return all, err
	})
}

// read returns what a task reads from one snapshot.
func read[T any](ctx context.Context, j *Journal, task func(*transaction) (T, error)) (result T, _ error) {
	err := j.transact(ctx, reading, func(t *transaction) (err error) {
		result, err = task(t)
		return err
	})
	return result, err
}

// randomNumber is never 0.
func randomNumber() int64 { return 1 + rand.Int64N(1<<62) }
