package gotest

import (
	"context"
	"fmt"
	"math"
	"slices"
	"sync"

	"quorumlab/protocols/outcome"
)

// A search runs every test with one seed, then every test with the next. Its result is as if it had made those runs one by one: one
// that finishes early waits to be counted, and those after a failure are dropped.
type search struct {
	*tester
	result *Result
	shown  []*attempt // by test

	hasRaft, saves bool // in some run

	mu       sync.Mutex
	next     int // the number of the next run to start
	counted  int
	finished map[int]*attempt // and not yet counted; nil for a run that was not needed
	lastOf   []int            // by test: the number after which its runs are not needed
	cancel   map[int]context.CancelFunc
}

func (t *tester) newSearch() *search {
	n := len(t.names)
	s := &search{tester: t, result: &Result{Outcome: outcome.Passed, FirstSeed: t.Seed}, shown: make([]*attempt, n),
		finished: map[int]*attempt{}, lastOf: slices.Repeat([]int{math.MaxInt}, n), cancel: map[int]context.CancelFunc{}}
	for _, name := range t.names {
		s.result.Tests = append(s.result.Tests, TestResult{Name: name, Outcome: outcome.NotChecked})
	}
	return s
}

func (t *tester) search(ctx context.Context) (*Result, error) {
	s := t.newSearch()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var workers sync.WaitGroup
	for range t.Parallel {
		workers.Go(func() {
			if err := s.work(ctx); err != nil {
				stop(err)
			}
		})
	}
	workers.Wait()
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	return s.finish(), nil
}

func (s *search) work(ctx context.Context) error {
	for ctx.Err() == nil {
		number, runCtx, ok := s.take(ctx)
		if !ok {
			break
		}
		a, err := s.try(runCtx, s.names[number%len(s.names)], s.Seed+uint64(number/len(s.names)))
		if err != nil && runCtx.Err() == nil {
			return err
		}
		s.put(number, a)
	}
	return nil
}

// needed reports whether a run can still change the result.
func (s *search) needed(number int) bool {
	return number <= s.lastOf[number%len(s.names)]
}

// take returns the next run that is needed, with a context that ends once it no longer is.
func (s *search) take(ctx context.Context) (number int, runCtx context.Context, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for skipped := 0; s.next/len(s.names) < s.Seeds && skipped < len(s.names); skipped++ {
		number = s.next
		s.next++
		if s.needed(number) {
			runCtx, s.cancel[number] = context.WithCancel(ctx)
			s.Progress(fmt.Sprintf("%d runs done; seed %d of %d: %s", s.counted, number/len(s.names)+1, s.Seeds, s.names[number%len(s.names)]))
			return number, runCtx, true
		}
		s.finished[number] = nil
	}
	return 0, nil, false
}

// put takes a run's result, which is nil if it was canceled.
func (s *search) put(number int, a *attempt) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.finished[number] = a
	// A test that reaches a limit would reach it with most seeds, so it is not tried again either.
	if test := number % len(s.names); a != nil && a.outcome != outcome.Passed {
		s.lastOf[test] = min(s.lastOf[test], number)
	}
	s.countFinished()
	for running, cancel := range s.cancel {
		if running == number || !s.needed(running) {
			cancel()
			delete(s.cancel, running)
		}
	}
}

// countFinished counts the runs whose turn has come. Only now may a failure stop the other tests: an earlier run of its own test could
// have reached a limit, and made it unnecessary.
func (s *search) countFinished() {
	for {
		a, ok := s.finished[s.counted]
		if !ok {
			return
		}
		if a != nil && s.needed(s.counted) {
			s.count(s.counted%len(s.names), a)
			if a.outcome == outcome.Failed && !s.All {
				s.lastOf = slices.Repeat([]int{s.counted}, len(s.names))
			}
		}
		delete(s.finished, s.counted)
		s.counted++
	}
}

func (s *search) count(test int, a *attempt) {
	r, t := s.result, &s.result.Tests[test]
	r.CPUSeconds += a.cpu.Seconds()
	r.VirtualSeconds += a.last.At.Seconds()
	if a.outcome == outcome.Passed {
		t.Passed++
	}
	if a.outcome != outcome.Passed || len(s.names) == 1 && s.Seeds == 1 {
		s.shown[test] = a
	}
	addOnce(&r.Notes, a.notes()...)
	if s.NoChecks {
		return
	}
	if a.finding == nil {
		addOnce(&r.Unchecked, a.checker.Unchecked(a.coursePassed)...)
	}
	hasRaft, saves := a.checker.Saves()
	s.hasRaft, s.saves = s.hasRaft || hasRaft, s.saves || saves
}

func addOnce(list *[]string, texts ...string) {
	for _, text := range texts {
		if !slices.Contains(*list, text) {
			*list = append(*list, text)
		}
	}
}

func (s *search) finish() *Result {
	r := s.result
	for i := range r.Tests {
		t := &r.Tests[i]
		if a := s.shown[i]; a != nil {
			t.Outcome, t.Run = a.outcome, a.publish()
		} else if t.Passed > 0 {
			t.Outcome = outcome.Passed
		}
		r.Outcome = outcome.Worse(r.Outcome, t.Outcome)
	}
	if len(r.Unchecked) > 0 {
		r.Outcome = outcome.Worse(r.Outcome, outcome.NotChecked)
	}
	switch {
	case s.NoChecks:
		r.Notes = append(r.Notes, "The rules of Raft were not checked, because of -no-checks.")
	case len(r.Unchecked) > 0:
	case !s.hasRaft:
		r.Notes = append(r.Notes, "No test called raft.Make, so the course's tests alone decide.")
	case !s.saves:
		r.Notes = append(r.Notes, "No server saves its state yet, so persistence is checked only where a test restarts one.")
	}
	return r
}
