package journal

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	aliveTime   = 2 * time.Second // of silence until the server is pinged, and for its answer
	connections = 8
)

// postgres is a database that any number of servers share.
type postgres struct {
	journal *Journal
	pool    *pgxpool.Pool
	told    chan notice
	link    atomic.Pointer[context.Context] // ends when the listener loses the server
}

func openPostgres(ctx context.Context, j *Journal) error {
	config, err := pgxpool.ParseConfig(j.URL)
	if err != nil {
		return err
	}
	config.MaxConns = connections
	config.ConnConfig.ConnectTimeout = aliveTime
	config.ConnConfig.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
	config.ConnConfig.RuntimeParams["idle_in_transaction_session_timeout"] = "3s" // a frozen server must not keep a room locked
	pool, err := pgxpool.NewWithConfig(j.ctx, config)
	if err != nil {
		return err
	}
	p := &postgres{journal: j, pool: pool, told: make(chan notice, 4096)}
	j.db = p
	j.working.Go(p.listen)
	j.working.Go(p.talk)
	return p.transact(ctx, writing, createSchema)
}

func createSchema(s session) error {
	var tables, stored int64
	if err := s.query(`SELECT pg_advisory_xact_lock(1)`, nil, nil, nil); err != nil {
		return err
	}
	if err := s.query(`SELECT count(to_regclass('store'))`, nil, []any{&tables}, nil); err != nil {
		return err
	}
	if tables == 0 {
		return s.query(strings.ReplaceAll(schema, " BLOB", " BYTEA"), nil, nil, nil)
	}
	if err := s.query(`SELECT format FROM store`, nil, []any{&stored}, nil); err != nil {
		return err
	}
	return checkFormat(stored)
}

// transact tries again through a restart or a failover, until ctx ends.
func (p *postgres) transact(ctx context.Context, m mode, task func(session) error) error {
	for failure := error(ErrAway); p.journal.ctx.Err() == nil; {
		if link := p.link.Load(); link != nil && (*link).Err() == nil {
			attempt, cancel := context.WithCancel(ctx)
			stop := context.AfterFunc(*link, cancel)
			s := &pgSession{ctx: attempt, from: p.journal.nonce}
			err := s.run(p.pool, m, task)
			stop()
			cancel()
			if answer, ok := errors.AsType[*pgconn.PgError](s.failed); ok && answer.Code == "53100" {
				return ErrStoreFull
			}
			if !isTransient(s.failed) {
				return err
			}
			failure = s.failed
		}
		if pause(ctx, 50*time.Millisecond) != nil {
			return fmt.Errorf("%w: %w", ErrAway, failure)
		}
	}
	return ErrClosed
}

func isTransient(err error) bool {
	if answer, ok := errors.AsType[*pgconn.PgError](err); ok { // connection, transaction state, deadlock, resources, shutdown
		return slices.Contains([]string{"08", "25", "40", "53", "55", "57"}, answer.Code[:2])
	}
	return err != nil
}

// A pgSession is one attempt at a transaction.
type pgSession struct {
	ctx    context.Context
	from   string
	tx     pgx.Tx
	failed error // the first error of PostgreSQL or of the connection, as opposed to the task's own
}

var beginnings = map[mode]string{
	reading:   `BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY`,
	writing:   `BEGIN ISOLATION LEVEL READ COMMITTED`,
	importing: `BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL idle_in_transaction_session_timeout = 0`,
}

func (s *pgSession) run(pool *pgxpool.Pool, m mode, task func(session) error) (err error) {
	if s.tx, err = pool.BeginTx(s.ctx, pgx.TxOptions{BeginQuery: beginnings[m]}); err != nil {
		return s.note(err)
	}
	defer s.tx.Rollback(s.ctx)
	if err := task(s); err != nil {
		return err
	}
	return s.note(s.tx.Commit(s.ctx))
}

func (s *pgSession) note(err error) error {
	if s.failed == nil {
		s.failed = err
	}
	return err
}

func (s *pgSession) query(sql string, args, columns []any, each func() error) error {
	if columns == nil {
		_, err := s.tx.Exec(s.ctx, sql, args...)
		return s.note(err)
	}
	rows, err := s.tx.Query(s.ctx, sql, args...)
	if err != nil {
		return s.note(err)
	}
	defer rows.Close()
	for err == nil && rows.Next() {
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
	err := s.query(`INSERT INTO owners VALUES ($1, $2, 0, 0, 0) ON CONFLICT (bucket, owner) DO UPDATE SET version = owners.version
		RETURNING CAST(extract(epoch FROM clock_timestamp()) * 1000000 AS BIGINT)`, []any{bucket, owner}, []any{&now}, nil)
	return now, err
}

func (p *postgres) verify(ctx context.Context) (r Report, _ error) {
	err := p.transact(ctx, reading, func(s session) error {
		r = Report{}
		return r.checkRecords(s)
	})
	return r, err
}

// repair marks the records that fail their checksums as lost. Damaged pages are for PostgreSQL's own tools.
func (p *postgres) repair(bool) error {
	return p.journal.transactOnce(p.journal.ctx, importing, func(t *transaction) error {
		var r row
		var suspects []Record
		err := t.query(`SELECT `+recordColumns+` FROM records`, nil, r.columns(), func() error {
			if _, intact := r.verified(); !intact {
				suspects = append(suspects, r.lost())
			}
			return nil
		})
		for _, suspect := range suspects {
			if err == nil {
				err = t.markIfDamaged(suspect)
			}
		}
		return err
	})
}

// markIfDamaged stores a lost record, unless another server has replaced the damaged one.
func (t *transaction) markIfDamaged(lost Record) error {
	if _, err := t.own(lost.Bucket, lost.Owner); err != nil {
		return err
	}
	var r row
	damaged, s := false, matching(lost.Bucket, lost.Owner, lost.Name)
	err := t.query(`SELECT `+recordColumns+` FROM records WHERE `+s.where, s.args, r.columns(), func() error {
		_, intact := r.verified()
		damaged = !intact
		return nil
	})
	if !damaged {
		return err
	}
	return t.put(lost)
}

func (p *postgres) health() error {
	if link := p.link.Load(); link == nil || (*link).Err() != nil {
		return ErrAway
	}
	return nil
}

func (p *postgres) close() { p.pool.Close() }
