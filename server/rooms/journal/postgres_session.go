package journal

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
)

// silenceTime is how long a transaction may get no row before its connection counts as dead.
const silenceTime = 30 * time.Second

// A pgSession is one attempt at a transaction.
type pgSession struct {
	link *link
	mode mode

	ctx     context.Context
	conn    *pgxpool.Conn
	silence *time.Timer
	empty   []ownerKey // locked while they had no records

	failed  error // the first error of PostgreSQL or of the connection, as opposed to the task's own
	inDoubt bool  // it may have committed
}

// The timeouts keep a frozen server from holding locks. Its waiting transactions give up before the one that holds the lock is ended, so
// they don't each take a turn. tcp_user_timeout ends one that has stopped reading its rows.
const (
	beginWrite = `BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL client_min_messages = warning; SET LOCAL lock_timeout = '2s'; `
	unreadSQL  = `tcp_user_timeout = '10s'; `
)

var beginnings = map[mode]string{
	reading:   `BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY`,
	writing:   beginWrite + `SET LOCAL idle_in_transaction_session_timeout = '3s'; SET LOCAL ` + unreadSQL + settingsSQL,
	importing: beginWrite + `SET LOCAL idle_in_transaction_session_timeout = 0; ` + settingsSQL,
}

func (s *pgSession) run(ctx context.Context, task func(session) error) (err error) {
	var cancel context.CancelFunc
	s.ctx, cancel = context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(s.link.ctx, cancel)()
	pool := s.link.writes
	if s.mode == reading {
		pool = s.link.reads
	}
	if s.conn, err = pool.Acquire(s.ctx); err != nil {
		if isRefusal(withRemedy(err)) { // as after a change of the password; the next link reads it again
			s.link.end(err)
		}
		return s.note(err)
	}
	s.silence = time.AfterFunc(silenceTime, func() {
		if s.mode != importing {
			cancel()
		}
	})
	defer s.silence.Stop()
	defer s.release()
	if err := s.begin(); err != nil {
		return s.note(err)
	}
	if err := task(s); err != nil || s.mode == reading {
		return err
	}
	for _, key := range s.empty {
		_ = s.query(`DELETE FROM owners WHERE bucket = $1 AND owner = $2 AND records = 0`, []any{key.bucket, key.owner}, nil, nil) // noted
	}
	if s.failed != nil {
		return s.failed
	}
	return s.note(s.commit())
}

// begin checks the settings before every write, because a reload changes them, and each new connection can have others.
func (s *pgSession) begin() error {
	results, err := s.conn.Conn().PgConn().Exec(s.ctx, beginnings[s.mode]).ReadAll()
	if err != nil || s.mode == reading {
		return err
	}
	row := results[len(results)-1].Rows[0]
	if err = checkSettings(string(row[0]), string(row[1]), string(row[2]), string(row[3])); err != nil {
		s.link.end(err)
	}
	return err
}

// release ends a transaction that has not begun to commit.
func (s *pgSession) release() {
	if s.conn != nil {
		_, _ = s.conn.Exec(s.ctx, `ROLLBACK`) // if that fails, the pool closes the connection
		s.conn.Release()
	}
}

// lastWarning is a key of a connection's custom data. A commit whose wait for the standby is cancelled succeeds, with only a warning.
const lastWarning = "warning"

// commit goes on in the background if its caller gives up, so that the link still learns the outcome.
func (s *pgSession) commit() error {
	l, conn, done := s.link, s.conn, make(chan error, 1)
	s.conn = nil
	go func() {
		defer conn.Release()
		if s.mode != importing {
			defer time.AfterFunc(downTime, func() { l.end(errNoStandby) }).Stop()
		}
		notes := conn.Conn().PgConn().CustomData()
		delete(notes, lastWarning)
		_, err := conn.Exec(l.ctx, `COMMIT`)
		if err != nil && conn.Conn().IsClosed() {
			l.end(err)
		} else if warning := notes[lastWarning]; warning != nil {
			l.end(fmt.Errorf("a commit may not have reached the standby: %s", warning))
		}
		done <- err
	}()
	select {
	case err := <-done:
		s.inDoubt = l.ctx.Err() != nil
		return cmp.Or(context.Cause(l.ctx), err)
	case <-s.ctx.Done():
		s.inDoubt = true
		return cmp.Or(context.Cause(l.ctx), s.ctx.Err())
	}
}

func (s *pgSession) note(err error) error {
	s.failed = cmp.Or(s.failed, err)
	return err
}

func (s *pgSession) query(sql string, args, columns []any, each func() error) error {
	s.silence.Reset(silenceTime)
	if columns == nil {
		_, err := s.conn.Exec(s.ctx, sql, args...)
		return s.note(err)
	}
	rows, err := s.conn.Query(s.ctx, sql, args...)
	if err != nil {
		return s.note(err)
	}
	defer rows.Close()
	for err == nil && rows.Next() {
		s.silence.Reset(silenceTime)
		if err = rows.Scan(columns...); err == nil && each != nil {
			err = each()
		}
	}
	if err != nil {
		return err
	}
	return s.note(rows.Err())
}

// lock writes the owner's row, so the commit waits for a synchronous standby even if the transaction then only reads.
func (s *pgSession) lock(bucket, owner string) (now int64, _ error) {
	var records int64
	err := s.query(`INSERT INTO owners VALUES ($1, $2, 0, 0, 0) ON CONFLICT (bucket, owner) DO UPDATE SET version = owners.version
		RETURNING records, CAST(extract(epoch FROM clock_timestamp()) * 1000000 AS BIGINT)`, []any{bucket, owner}, []any{&records, &now}, nil)
	if records == 0 {
		s.empty = append(s.empty, ownerKey{bucket, owner})
	}
	return now, err
}
