package maelstrom

import (
	"context"
	"fmt"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
)

const (
	// Virtual time is slow at high rates, and most bugs show early. So a long test starts with a few runs of each of these sizes, in
	// requests, that is at most a quarter of its own.
	tinyRun, smallRun = 250, 1500
	runsOfEachSize    = 4
	shortRunsBudget   = messageBudget / 5

	shorteningSeeds  = 10 // for each time limit
	shortestRequests = 4
)

func (t *tester) requestsIn(timeLimit time.Duration) float64 { return t.Rate * timeLimit.Seconds() }

// half keeps a duration at whole milliseconds, so that a command line states it exactly.
func half(d time.Duration) time.Duration {
	return max(time.Millisecond, (d / 2).Truncate(time.Millisecond))
}

// variant returns the ith way to try a short run. A partition starts at once and would outlast the run, so every other variant has
// quicker faults.
func (t *tester) variant(p plan, i int) plan {
	p.seed += uint64(i)
	if i%2 == 1 && len(t.Nemesis) > 0 {
		p.nemesisInterval = min(p.nemesisInterval, max(nemesisIntervalMin, half(half(p.timeLimit))))
	}
	return p
}

// tryShortRuns returns a short run that fails, or nil.
func (t *tester) tryShortRuns(ctx context.Context) (*attempt, error) {
	first, _ := t.seeds()
	for _, requests := range []float64{tinyRun, smallRun} {
		if t.requestsIn(t.TimeLimit) < 4*requests {
			break
		}
		short := plan{first, t.TimeLimit, t.NemesisInterval}
		for t.requestsIn(short.timeLimit) > requests {
			short.timeLimit = half(short.timeLimit)
		}
		for i := 0; i < runsOfEachSize && t.messages < shortRunsBudget; i++ {
			a, err := t.try(ctx, "a short run first", t.variant(short, i))
			if err != nil || a.failed() && t.holdsInShortRuns(a.decisive) {
				return a, err
			}
			if a.hitLimit() { // so will the first run of full length, which reports it
				return nil, nil
			}
		}
	}
	return nil, nil
}

// holdsInShortRuns reports whether a failure means the same at any length. Some don't: a correct cluster may spend all of a short
// run electing its leader, or waiting to gossip.
func (t *tester) holdsInShortRuns(f *trace.Finding) bool {
	switch f.Kind {
	case check.NeverSucceeds, check.NeverAnswers, check.WritesIgnored, check.CommitsPrivate:
		return false
	case check.Unavailable:
		return t.Availability == 1
	}
	return true
}

// shorten halves the time limit for as long as one of a few seeds still fails in the same way.
func (t *tester) shorten(ctx context.Context, failure *attempt) (*attempt, error) {
	budget := t.messages + messageBudget
	for t.requestsIn(failure.timeLimit) > shortestRequests && failure.timeLimit > time.Millisecond {
		shorter, err := t.findShorter(ctx, failure, budget)
		if shorter == nil || err != nil {
			return failure, err
		}
		failure = shorter
	}
	return failure, nil
}

func (t *tester) findShorter(ctx context.Context, failure *attempt, budget int) (*attempt, error) {
	activity := fmt.Sprintf("shortening a failure of %d messages", len(failure.Messages))
	shorter := failure.plan
	shorter.timeLimit = half(shorter.timeLimit)
	for i := 0; i < shorteningSeeds && t.messages < budget; i++ {
		a, err := t.try(ctx, activity, t.variant(shorter, i))
		if err != nil {
			return nil, err
		}
		if a.failed() && a.decisive.Kind == failure.decisive.Kind && len(a.Messages) <= len(failure.Messages) {
			a.maelstromPasses = a.maelstromPasses && failure.maelstromPasses // it would have caught the longer run
			return a, nil
		}
		if a.hitLimit() {
			break
		}
	}
	return nil, nil
}
