package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// maxAttempts bounds how often a run is repeated because the machine was too slow for a long lock_timeout.
const maxAttempts = 10

const dropTables = "DROP SCHEMA public CASCADE; CREATE SCHEMA public"

func resetFor(f features) string {
	if f.tables {
		return dropTables
	}
	return resetTable
}

// prepareFor creates the table kv, and checks a workload's query plans.
func (r *recorder) prepareFor(ctx context.Context, f features) error {
	if _, err := r.ask(ctx, createTable); err != nil {
		return err
	}
	return r.checkPlans(ctx, f)
}

// recordRandom leaves a run in r.text.
func (r *recorder) recordRandom(ctx context.Context, seed uint64, f features) error {
	for range maxAttempts {
		if _, err := r.ask(ctx, resetFor(f)); err != nil {
			return err
		}
		r.begin(fmt.Sprint("seed ", seed), f.timeouts)
		if err := (&randomRun{recorder: r, workload: newWorkload(seed, f)}).run(ctx); err != nil || !r.late {
			return err
		}
	}
	return errors.New("lock_timeout keeps expiring between statements; the machine is too busy")
}

// A randomRun interleaves the programs of a workload.
type randomRun struct {
	*recorder
	*workload
	clients     []*session
	crashesLeft int
}

func (r *randomRun) coordinator() *session { return r.sessions[maxSessions] }

func (r *randomRun) run(ctx context.Context) error {
	for _, s := range r.sessions {
		if _, err := s.conn.Exec(ctx, "RESET ALL").ReadAll(); err != nil {
			return err
		}
	}
	if err := r.steps(ctx, r.setup()); err != nil {
		return err
	}
	r.clients = r.sessions[:2+r.IntN(maxSessions-1)]
	for _, s := range r.clients {
		s.todo = r.program()
	}
	if r.crashes {
		r.crashesLeft = 1 + r.IntN(5)/4
	}
	if err := r.setLevels(ctx); err != nil {
		return err
	}
	for s := r.next(nil); s != nil; s = r.next(s) {
		if err := r.advance(ctx, s); err != nil {
			return err
		}
		if err := r.disturb(ctx); err != nil {
			return err
		}
	}
	return r.steps(ctx, r.finalReads())
}

func (r *randomRun) steps(ctx context.Context, statements []string) error {
	for _, sql := range statements {
		if err := r.step(ctx, r.sessions[0], sql); err != nil {
			return err
		}
	}
	return nil
}

func (r *randomRun) setLevels(ctx context.Context) error {
	for _, s := range r.clients {
		if err := r.step(ctx, s, "SET default_transaction_isolation = '"+strings.ToLower(r.level)+"'"); err != nil {
			return err
		}
	}
	return nil
}

// next picks a session that can send a statement, or nil. It favors the last one, so that some transactions end before others begin.
func (r *randomRun) next(last *session) *session {
	ready := slices.DeleteFunc(slices.Clone(r.sessions), func(s *session) bool { return s.busy || len(s.todo) == 0 })
	if len(ready) > 1 && slices.Contains(ready, r.coordinator()) && r.oneIn(2) { // leave transactions prepared for a while
		ready = ready[:len(ready)-1]
	}
	switch {
	case len(ready) == 0:
		return nil
	case slices.Contains(ready, last) && r.oneIn(3):
		return last
	}
	return ready[r.IntN(len(ready))]
}

// advance sends a session's next statement. After an error, that is usually a rollback to its last savepoint, or the end of its block.
func (r *randomRun) advance(ctx context.Context, s *session) error {
	if s.conn.TxStatus() == 'E' && !r.oneIn(4) {
		if s.savepoint != "" && !r.oneIn(5) {
			s.todo, s.savepoint = append([]string{"ROLLBACK TO " + s.savepoint}, s.todo...), ""
		} else {
			s.todo = s.todo[blockEnd(s.todo):]
		}
	}
	sql := s.todo[0]
	s.todo = s.todo[1:]
	failed := s.conn.TxStatus() == 'E'
	switch name, isSavepoint := strings.CutPrefix(sql, "SAVEPOINT "); {
	case isSavepoint && !failed:
		s.savepoint = name
	case strings.HasPrefix(sql, "BEGIN"):
		s.savepoint = ""
	case strings.HasPrefix(sql, "PREPARE") && (!failed || r.oneIn(5)):
		r.coordinator().todo = append(r.coordinator().todo, r.decide(sql))
	}
	return r.step(ctx, s, sql)
}

// disturb sometimes lets lock timeouts expire, or crashes the server while a transaction is prepared.
func (r *randomRun) disturb(ctx context.Context) error {
	if slices.ContainsFunc(r.clients, func(s *session) bool { return s.busy && s.lockTimeout == longTimeout }) && r.oneIn(3) {
		return r.sleep(ctx)
	}
	if r.crashesLeft == 0 || len(r.coordinator().todo) == 0 || !r.oneIn(2) {
		return nil
	}
	for _, s := range r.clients {
		if !s.busy && s.conn.TxStatus() != 'I' || s.busy && s.inBlock {
			s.todo = s.todo[blockEnd(s.todo)+1:]
		}
		if len(s.todo) == 0 && r.oneIn(2) { // meet the recovered locks
			s.todo = r.block()
		}
	}
	r.crashesLeft--
	if err := r.crash(ctx); err != nil {
		return err
	}
	return r.setLevels(ctx)
}
