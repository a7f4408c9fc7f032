package journal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"quorumlab/server/internal/storage/disk"
)

var errUnknownLoss = errors.New("both a table and its index are damaged, so what is lost can't be listed. " +
	"Restore a backup, or run `quorumlab admin repair --accept-loss` to continue with what is left")

func (s *sqlite) repair(acceptLoss bool) error {
	result := make(chan error, 1)
	job := func() {
		err := s.inPlace()
		if err == nil {
			err = s.rebuild(acceptLoss)
		}
		result <- err
	}
	select {
	case s.jobs <- job:
	case <-s.journal.ctx.Done():
		return ErrClosed
	}
	return <-result
}

// rebuild replaces the database with a copy of what verifies. Writes wait for all of it, and reads only for the replacement.
func (s *sqlite) rebuild(acceptLoss bool) error {
	f := s.files
	if size := f.size(); !disk.Fits(string(f), size+floorBytes) {
		return fmt.Errorf("a repair needs %d MiB of free space in %s", (size+floorBytes)>>20+1, f)
	}
	access := readOnly
	if s.writer == nil {
		access = f.newestAccess()
	}
	err := f.build(s.commits, func(to *transaction) error {
		return (&salvage{ctx: s.journal.ctx, to: to, acceptLoss: acceptLoss, copied: map[int64]bool{}}).run(f.database(), access)
	})
	if err != nil {
		return err
	}
	s.swapping.Lock()
	defer s.swapping.Unlock()
	s.disconnect()
	if err := f.install(); err != nil {
		return err
	}
	return s.connect()
}

// newestAccess ignores a damaged WAL whose intact start is older than the database.
func (f files) newestAccess() string {
	alone, errAlone := f.commits(ignoreWAL)
	if withWAL, _ := f.commits(f.access()); errAlone == nil && alone > withWAL {
		return ignoreWAL
	}
	return f.access()
}

// A salvage copies records out of a damaged database, using only queries.
//
// It first reads the table, and skips the pages that fail their checksums. The index then says which records it has missed. Each of those
// is read again with the page checksums off, and is kept if its own checksum matches, or else marked as lost. So a flipped bit costs at
// most a few records, and the damage can't bring back a record that the index doesn't have.
type salvage struct {
	ctx        context.Context
	to         *transaction
	acceptLoss bool
	copied     map[int64]bool // by rowid
	fatal      error          // what ends it
}

func (s *salvage) run(path, access string) error {
	strict, errStrict := connect(path, access, strictPragmas)
	lenient, errLenient := connect(path, access, lenientPragmas)
	complete := false
	if s.passed(errLenient) {
		defer lenient.close()
		if s.passed(errStrict) {
			complete = s.copyTable(strict) || s.copyIndexed(strict, lenient)
		}
		complete = complete || s.copyTable(lenient) && s.isSound(lenient) // as when only the first page fails its checksum
	}
	if errStrict == nil {
		strict.close()
	}
	switch {
	case s.fatal != nil, complete:
		return s.fatal
	case !s.acceptLoss:
		return errUnknownLoss
	}
	return s.to.put(note(fmt.Sprintf("A repair on %s lost data that it could not list. Compare with a backup.", time.Now().Format(time.DateOnly))))
}

// passed reports whether a read has succeeded. A failure that is not damage, such as an I/O error that may go away, ends the salvage
// unless its loss is accepted.
func (s *salvage) passed(err error) bool {
	if err != nil && !errors.Is(err, ErrDamaged) && !s.acceptLoss {
		s.fatal = cmp.Or(s.fatal, err)
	}
	s.fatal = cmp.Or(s.fatal, s.to.failed, context.Cause(s.ctx))
	return err == nil && s.fatal == nil
}

func (s *salvage) keep(rowid int64, r Record) error {
	s.copied[rowid] = true
	s.fatal = cmp.Or(s.fatal, s.to.put(r), context.Cause(s.ctx))
	return s.fatal
}

// copyTable reports whether it has read every row. After a failure it continues further on, twice as far each time.
func (s *salvage) copyTable(from *connection) (complete bool) {
	var r row
	var rowid int64
	complete = true
	for next, step := int64(0), int64(1); s.fatal == nil && step < math.MaxInt32; next, step = next+step, 2*step {
		err := from.query(`SELECT rowid, `+recordColumns+` FROM records WHERE rowid >= $1 ORDER BY rowid`, []any{next},
			append([]any{&rowid}, r.columns()...), func() error {
				record, intact := r.verified()
				if complete = complete && intact; !intact || s.copied[rowid] {
					return nil
				}
				next, step = rowid, 1
				return s.keep(rowid, record)
			})
		if s.passed(err) {
			return complete
		}
		complete = false
	}
	return false
}

// copyIndexed copies or marks the records that the index lists, and reports whether it has read all of the index.
func (s *salvage) copyIndexed(index, table *connection) bool {
	var key row
	var rowid int64
	for _, order := range []string{`bucket, owner, w1, w2, w3, w4`, `bucket DESC, owner DESC, w1 DESC, w2 DESC, w3 DESC, w4 DESC`} {
		err := index.query(`SELECT rowid, `+keyColumns+` FROM records INDEXED BY record_keys ORDER BY `+order, nil,
			append([]any{&rowid}, key.keyColumns()...), func() error {
				if s.copied[rowid] {
					return nil
				}
				return s.keep(rowid, s.reread(table, rowid, key.lost()))
			})
		if s.passed(err) {
			return true
		}
	}
	return false
}

// reread returns the record that lost stands for if it is intact, and otherwise lost.
func (s *salvage) reread(table *connection, rowid int64, lost Record) Record {
	var r row
	err := table.query(`SELECT `+recordColumns+` FROM records WHERE rowid = $1`, []any{rowid}, r.columns(), nil)
	record, intact := r.verified()
	if s.passed(err) && intact && record.Bucket == lost.Bucket && record.Owner == lost.Owner && record.Name == lost.Name {
		return record
	}
	return lost
}

func (s *salvage) isSound(c *connection) bool {
	faults, err := c.checkStructure()
	return s.passed(err) && len(faults) == 0
}
