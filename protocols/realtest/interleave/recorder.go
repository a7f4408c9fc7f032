package main

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

// pollInterval affects only the recorder's speed.
const pollInterval = 5 * time.Millisecond

// waitsSQL lists the locks that backends wait for, in the words of log_lock_waits.
const waitsSQL = `SELECT pid || coalesce(' transaction ' || transactionid, ' tuple (' || page || ',' || tuple || ') of relation ' || relation,
	' relation ' || relation) FROM pg_locks WHERE NOT granted`

// A recorder sends one statement at a time, and waits until the server has nothing left to do.
type recorder struct {
	server    *server
	observer  *pgconn.PgConn
	sessions  []*session // the last is the coordinator, which only finishes prepared transactions
	responses chan response

	// Of the current run.
	text     bytes.Buffer
	ids      transactionIDs
	watching bool // its sessions may set lock_timeout
	late     bool // a long lock_timeout has expired although the recorder was not sleeping
}

// connect opens all connections.
func (r *recorder) connect(ctx context.Context) (err error) {
	if r.observer, err = r.server.connect(ctx, nil); err != nil {
		return err
	}
	for len(r.sessions) <= maxSessions {
		r.sessions = append(r.sessions, &session{number: len(r.sessions) + 1})
	}
	r.responses = make(chan response, len(r.sessions))
	for _, s := range r.sessions {
		if s.conn, err = r.server.connect(ctx, s.onNotice); err != nil {
			return err
		}
	}
	return nil
}

// ask returns the first column of the last statement's rows.
func (r *recorder) ask(ctx context.Context, sql string) (column []string, err error) {
	results, err := r.observer.Exec(ctx, sql).ReadAll()
	if err != nil {
		return nil, err
	}
	for _, row := range results[len(results)-1].Rows {
		column = append(column, string(row[0]))
	}
	return column, nil
}

// begin starts the text of a run.
func (r *recorder) begin(heading string, timeouts bool) {
	r.text.Reset()
	r.ids, r.watching, r.late = nil, timeouts, false
	fmt.Fprintf(&r.text, "\n%s\n", heading)
}

// step sends a statement, and records the responses that arrive until every session is idle or blocked.
func (r *recorder) step(ctx context.Context, s *session, sql string) error {
	return r.send(ctx, s, unpinned(sql), pinPlan(sql))
}

func (r *recorder) send(ctx context.Context, s *session, recorded, sent string) error {
	if s.lockTimeout = ""; r.watching && s.conn.TxStatus() != 'E' { // SHOW takes no snapshot, so it changes nothing
		results, err := s.conn.Exec(ctx, "SHOW lock_timeout").ReadAll()
		if err != nil {
			return err
		}
		s.lockTimeout = string(results[0].Rows[0][0])
	}
	s.busy, s.sent, s.inBlock = true, recorded, s.conn.TxStatus() != 'I'
	s.checked.Store("")
	go func() { r.responses <- s.execute(ctx, sent) }()
	fmt.Fprintf(&r.text, "%d> %s\n", s.number, recorded)
	return r.collect(ctx, false)
}

// sleep waits until no session is blocked with a long lock_timeout.
func (r *recorder) sleep(ctx context.Context) error {
	r.text.WriteString("sleep\n")
	return r.collect(ctx, true)
}

// collect records responses until the server has settled.
func (r *recorder) collect(ctx context.Context, sleeping bool) error {
	var done []response
	for {
		if settled, err := r.settled(ctx, sleeping); err != nil {
			return err
		} else if settled {
			break
		}
		select {
		case response := <-r.responses:
			if response.err != nil {
				return fmt.Errorf("session %d: %w", response.session.number, response.err)
			}
			response.session.busy, done = false, append(done, response)
		case <-time.After(pollInterval):
		}
	}
	slices.SortFunc(done, func(a, b response) int { return a.session.number - b.session.number })
	for _, response := range done {
		s := response.session
		r.late = r.late || !sleeping && s.lockTimeout == longTimeout && strings.HasSuffix(response.text, "due to lock timeout")
		fmt.Fprintf(&r.text, "%d%c %s\n", s.number, response.status, response.describe(&r.ids))
	}
	return nil
}

// settled reports whether each busy session has passed the deadlock check for a lock that, according to pg_locks, it still waits for.
// Only a long lock_timeout can then change anything before the next statement, however slowly the backends are scheduled.
func (r *recorder) settled(ctx context.Context, sleeping bool) (bool, error) {
	var checked []string
	for _, s := range r.sessions {
		if !s.busy {
			continue
		}
		lock := s.checked.Load()
		if lock == "" || s.lockTimeout == shortTimeout || s.lockTimeout == longTimeout && sleeping {
			return false, nil
		}
		checked = append(checked, fmt.Sprint(s.conn.PID(), " ", lock))
	}
	if checked == nil {
		return true, nil
	}
	waits, err := r.ask(ctx, waitsSQL)
	return !slices.ContainsFunc(checked, func(wait string) bool { return !slices.Contains(waits, wait) }), err
}

// crash ends all sessions by an immediate shutdown, and reconnects after recovery. Blocked statements get no response.
func (r *recorder) crash(ctx context.Context) error {
	r.text.WriteString("crash\n")
	r.server.crash()
	for _, s := range r.sessions {
		if s.busy {
			lost := <-r.responses
			r.late = r.late || lost.err == nil
		}
	}
	for _, s := range r.sessions {
		s.busy = false
		_ = s.conn.Close(ctx) // the server has closed it
	}
	_ = r.observer.Close(ctx)
	if err := r.server.start(ctx); err != nil {
		return err
	}
	return r.connect(ctx)
}
