package journal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"sync"
	"time"

	"github.com/ncruces/go-sqlite3"

	"quorumlab/server/internal/storage/filelock"
)

const (
	// A group takes writes for as long as the last commit took, within these limits. On a slow disk, shorter groups would
	// spend most of their time in syncs.
	minGroupTime = 25 * time.Millisecond
	maxGroupTime = 500 * time.Millisecond

	readers   = 4
	flushTime = 5 * time.Second // from a write until the WAL is emptied, with any deleted text in it
	freePages = 4096            // that one flush gives back to the disk

	// The busy timeout is how long a flush waits for the readers.
	writerPragmas = `PRAGMA synchronous = FULL; PRAGMA fullfsync = ON; PRAGMA secure_delete = ON; PRAGMA temp_store = MEMORY;
		PRAGMA journal_size_limit = 8388608; PRAGMA busy_timeout = 20`
	readerPragmas = `PRAGMA temp_store = MEMORY; PRAGMA busy_timeout = 5000; SELECT count(*) FROM sqlite_schema`
)

// sqlite has one connection that writes, and a few that read. All the writes that arrive during one sync share the next.
type sqlite struct {
	journal *Journal
	files   files
	lock    *os.File
	witness *os.File

	turns chan *turn  // to run
	jobs  chan func() // for run to do between two commits

	commitTime time.Duration // of the last commit that wrote something; only for run

	// The connections are replaced only by run, with swapping locked. Readers share that lock.
	swapping sync.RWMutex
	writer   *connection // nil while there are none
	idle     chan *connection
	opened   []fs.FileInfo // of the database and the WAL
	commits  int64
}

// A turn is one write's use of the writer, under a savepoint of its own.
type turn struct {
	begun     chan error
	ended     chan error
	committed chan error
}

var errNotOpen = fmt.Errorf("%w: the database could not be opened after a repair; restart the server", ErrUnusable)

func openSQLite(j *Journal) (err error) {
	if j.Dir == "" {
		return errors.New("no directory is set for the room logs")
	}
	s := &sqlite{journal: j, files: files(j.Dir), turns: make(chan *turn), jobs: make(chan func()), idle: make(chan *connection, readers)}
	j.db = s
	if s.lock, err = lock(j.Dir); err != nil {
		return err
	}
	if err := s.prepare(); err != nil {
		return unusable(err)
	}
	j.working.Go(s.run)
	return nil
}

// unusable says what to do about files that can't be opened.
func unusable(err error) error {
	return fmt.Errorf("%w: %v. Nothing was deleted. Check the disk and the files' owner, put missing files back, or restore a backup. "+
		"To continue with what is left, start the server and run `quorumlab admin repair --accept-loss`", ErrUnusable, err)
}

// prepare creates or checks the database, and connects to it.
func (s *sqlite) prepare() error {
	j := s.journal
	if err := s.files.tidy(); err != nil {
		return err
	}
	if s.files.isNew() {
		j.Log.Info("journal: the data directory has no database, creating a new one")
		if err := s.files.replace(0, func(*transaction) error { return nil }); err != nil {
			return err
		}
	}
	err := s.files.checkComplete()
	isComplete := err == nil
	if isComplete {
		err = s.connect()
	}
	if isComplete && errors.Is(err, ErrDamaged) || err != nil && j.AcceptLoss {
		if err = s.rebuild(j.AcceptLoss); err == nil {
			j.repairs++
			j.logRepair(nil)
		}
	}
	return err
}

// connect opens the connections and the witness. It leaves no connection if it fails.
func (s *sqlite) connect() (err error) {
	defer func() {
		if err != nil {
			s.disconnect()
		}
	}()
	if s.writer, err = connect(s.files.database(), readWrite, writerPragmas); err != nil {
		return err
	}
	if s.commits, err = s.writer.commits(); err != nil {
		return err
	}
	// The WAL's index stays when the server stops, and keeps the space that reading needs on a full disk.
	if _, err := s.writer.FileControl("main", sqlite3.FCNTL_PERSIST_WAL, true); err != nil {
		return err
	}
	if err := s.writer.checkPagesAreSummed(); err != nil {
		return err
	}
	for range readers {
		reader, err := connect(s.files.database(), readOnly, readerPragmas)
		if err != nil {
			return err
		}
		s.idle <- reader
	}
	database, errDatabase := os.Stat(s.files.database())
	wal, errWAL := os.Stat(s.files.wal())
	s.opened = []fs.FileInfo{database, wal}
	s.witness, err = s.files.openWitness(s.commits)
	return errors.Join(err, errDatabase, errWAL)
}

func (s *sqlite) disconnect() {
	for len(s.idle) > 0 {
		(<-s.idle).close()
	}
	if s.writer != nil {
		s.writer.close() // last, so that it empties the WAL
		s.writer = nil
	}
	if s.witness != nil {
		s.witness.Close()
	}
}

func (s *sqlite) close() {
	s.swapping.Lock()
	defer s.swapping.Unlock()
	s.disconnect()
	if s.lock != nil {
		filelock.Release(s.lock)
	}
}

// transact doesn't interrupt a task that has begun: statements are short.
func (s *sqlite) transact(ctx context.Context, m mode, task func(session) error) error {
	if ctx.Err() != nil {
		return away(ctx)
	}
	if m == reading {
		return s.read(ctx, task)
	}
	return s.write(ctx, task)
}

func (s *sqlite) read(ctx context.Context, task func(session) error) error {
	s.swapping.RLock()
	defer s.swapping.RUnlock()
	if err := s.usable(); err != nil {
		return err
	}
	select {
	case reader := <-s.idle:
		defer func() {
			_ = reader.exec(`ROLLBACK`) // after an error, SQLite may have done so
			s.idle <- reader
		}()
		if err := reader.exec(`BEGIN`); err != nil {
			return err
		}
		return task(reader)
	case <-ctx.Done():
		return away(ctx)
	}
}

func (s *sqlite) usable() error {
	if s.journal.ctx.Err() != nil {
		return ErrClosed
	}
	if s.writer == nil {
		return errNotOpen
	}
	return nil
}

func away(ctx context.Context) error { return fmt.Errorf("%w: %w", ErrAway, context.Cause(ctx)) }

var errPanicked = errors.New("journal: the transaction panicked")

// write runs the task in the caller's goroutine. Even one that fails waits for the commit, because it may have read its group's writes.
func (s *sqlite) write(ctx context.Context, task func(session) error) error {
	t := &turn{make(chan error, 1), make(chan error, 1), make(chan error, 1)}
	select {
	case s.turns <- t:
	case <-s.journal.ctx.Done():
		return ErrClosed
	case <-ctx.Done():
		return away(ctx)
	}
	if err := <-t.begun; err != nil {
		return err
	}
	result := errPanicked
	func() {
		defer func() { t.ended <- result }()
		result = task(s.writer)
	}()
	select {
	case err := <-t.committed:
		return cmp.Or(err, result)
	case <-ctx.Done():
		return away(ctx)
	}
}

// run owns the writer until the journal closes.
func (s *sqlite) run() {
	flush := time.After(flushTime)
	for {
		select {
		case t := <-s.turns:
			s.commit(t)
			if flush == nil {
				flush = time.After(flushTime)
			}
		case job := <-s.jobs:
			job()
		case <-flush:
			if flush = nil; !s.flush() {
				flush = time.After(flushTime)
			}
		case <-s.journal.ctx.Done():
			return
		}
	}
}

// commit runs a turn, and those that are waiting, in one transaction.
func (s *sqlite) commit(first *turn) {
	err := s.inPlace()
	if err == nil {
		err = s.writer.exec(`BEGIN IMMEDIATE`)
	}
	if err != nil {
		first.begun <- err
		return
	}
	var group []*turn
	changes, began := s.writer.TotalChanges(), time.Now()
	for t := first; t != nil; t = s.waiting(began) {
		group = append(group, t)
		if err = s.lend(t); err != nil {
			break
		}
	}
	changed, ended := s.writer.TotalChanges() != changes, time.Now()
	if err == nil && changed {
		err = s.writer.exec(`UPDATE store SET commits = $1`, s.commits+1)
	}
	if err == nil {
		err = s.writer.exec(`COMMIT`)
	}
	if err != nil {
		_ = s.writer.exec(`ROLLBACK`) // SQLite may have done so
	} else if changed {
		s.commitTime = time.Since(ended)
		s.commits++
		_ = writeWitness(s.witness, s.commits) // a witness may be behind
	}
	for _, t := range group {
		t.committed <- err
	}
}

// waiting returns the next turn for a group, or nil.
func (s *sqlite) waiting(began time.Time) *turn {
	if time.Since(began) > min(max(s.commitTime, minGroupTime), maxGroupTime) {
		return nil
	}
	select {
	case t := <-s.turns:
		return t
	default:
		return nil
	}
}

// lend lets a turn use the writer. It returns an error only if that ends the whole transaction.
func (s *sqlite) lend(t *turn) error {
	err := s.writer.exec(`SAVEPOINT turn`)
	if t.begun <- err; err != nil {
		return err
	}
	if failure := <-t.ended; failure != nil {
		if s.writer.GetAutocommit() {
			return failure
		}
		err = s.writer.exec(`ROLLBACK TO turn`)
	}
	return cmp.Or(err, s.writer.exec(`RELEASE turn`))
}

// flush gives free pages back to the disk, and moves the WAL into the database. It reports whether it has finished.
func (s *sqlite) flush() bool {
	if s.writer == nil {
		return true
	}
	var free int64
	err := s.writer.query(`PRAGMA freelist_count`, nil, []any{&free}, nil)
	if free > 0 && s.journal.SpaceInReserve(0) == nil {
		err = s.writer.exec(fmt.Sprintf(`PRAGMA incremental_vacuum(%d)`, freePages))
	}
	_, _, errMove := s.writer.WALCheckpoint("main", sqlite3.CHECKPOINT_TRUNCATE)
	switch err = cmp.Or(err, explain(errMove)); {
	case errors.Is(err, ErrDamaged):
		s.journal.repairSince(time.Now(), false)
	case err != nil && !errors.Is(err, sqlite3.BUSY) && !errors.Is(err, ErrStoreFull):
		s.journal.Log.Warn("journal: failed to empty the WAL, retrying", slog.Any("error", err))
	}
	return err == nil && free <= freePages
}

func (*sqlite) tell(string, []byte) {}

func (s *sqlite) health() error {
	if !s.swapping.TryRLock() { // a repair is about to end
		return nil
	}
	defer s.swapping.RUnlock()
	return s.inPlace()
}

// inPlace notices a file that was removed or replaced, to which SQLite would go on writing.
func (s *sqlite) inPlace() error {
	if err := s.usable(); err != nil {
		return err
	}
	for i, path := range []string{s.files.database(), s.files.wal()} {
		if info, err := os.Stat(path); err != nil || !os.SameFile(info, s.opened[i]) {
			return fmt.Errorf("%w: %s was moved or deleted while the server was running. Put it back, or restart the server",
				ErrUnusable, s.opened[i].Name())
		}
	}
	return nil
}
