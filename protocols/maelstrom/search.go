package maelstrom

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"quorumlab/protocols/maelstrom/internal/check"
	"quorumlab/protocols/maelstrom/internal/trace"
)

const (
	defaultSeeds = 20
	// No seed starts after so many messages, unless the user chose their number. Shortening has the same allowance again.
	messageBudget = 100_000

	// Virtual time is slow at high rates, and most bugs show early. So a test of many requests starts with a few short runs.
	manyRequests     = 1000
	shortRunRequests = 250
	shortRuns        = 5
	shortRunsBudget  = messageBudget / 10

	shorteningSeeds  = 10 // for each time limit
	shortestRequests = 4
)

// search runs seeds until one fails, and reports the shortest failure that it finds.
func (t *tester) search(ctx context.Context) (*Result, error) {
	var s summary
	shortens := t.module != nil && (t.Seed == 0 || t.Seeds > 0)
	var failure *attempt
	var err error
	if shortens {
		failure, err = t.tryShortRuns(ctx)
	}
	if failure == nil && err == nil {
		failure, err = t.trySeeds(ctx, &s)
	}
	if err != nil {
		return nil, err
	}
	if failure == nil {
		return t.result(&s, s.shown), nil
	}
	s.failedWith = len(failure.Messages)
	if shortens && t.holdsInShortRuns(failure.decisive) {
		if failure, err = t.shorten(ctx, failure); err != nil {
			return nil, err
		}
	}
	return t.result(&s, failure), nil
}

// seeds returns the first seed, and how many to run at most.
func (t *tester) seeds() (first uint64, count int) {
	switch {
	case t.Seed != 0:
		return t.Seed, max(1, t.Seeds)
	case t.module != nil:
		return 1, cmp.Or(t.Seeds, defaultSeeds)
	}
	return 1 + rand.Uint64N(9999), max(1, t.Seeds) // a fixed seed would meet the same partitions every time
}

// trySeeds runs seeds at full length, and returns the first that fails, or nil.
func (t *tester) trySeeds(ctx context.Context, s *summary) (*attempt, error) {
	first, count := t.seeds()
	for i := range count {
		activity := fmt.Sprintf("seed %d", first+uint64(i))
		if count > 1 {
			activity += fmt.Sprintf(" (%d of %d)", i+1, count)
		}
		a, err := t.try(ctx, activity, first+uint64(i), t.TimeLimit)
		if err != nil {
			return nil, err
		}
		s.add(a)
		if a.failed() {
			return a, nil
		}
		if overBudget := t.Seeds == 0 && s.messages >= messageBudget; overBudget || a.Stopped != nil {
			break
		}
	}
	return nil, nil
}

func (t *tester) requestsIn(timeLimit time.Duration) float64 { return t.Rate * timeLimit.Seconds() }

// half keeps a time limit at whole milliseconds, so that a command line states it exactly.
func half(timeLimit time.Duration) time.Duration {
	return max(time.Millisecond, (timeLimit / 2).Truncate(time.Millisecond))
}

// tryShortRuns returns a short run that fails, or nil.
func (t *tester) tryShortRuns(ctx context.Context) (*attempt, error) {
	if t.requestsIn(t.TimeLimit) <= manyRequests {
		return nil, nil
	}
	timeLimit := t.TimeLimit
	for t.requestsIn(timeLimit) > shortRunRequests {
		timeLimit = half(timeLimit)
	}
	first, _ := t.seeds()
	for i := uint64(0); i < shortRuns && t.messages < shortRunsBudget; i++ {
		a, err := t.try(ctx, "a short run first", first+i, timeLimit)
		if err != nil || a.failed() && t.holdsInShortRuns(a.decisive) {
			return a, err
		}
	}
	return nil, nil
}

// holdsInShortRuns reports whether a failure means the same at any length. Those about successful requests don't: a correct cluster
// may spend all of a short run electing its leader.
func (t *tester) holdsInShortRuns(f *trace.Finding) bool {
	someMayFail := t.Availability < 1
	return f.Kind != check.NeverSucceeds && !(f.Kind == check.Unavailable && someMayFail)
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
	for i := uint64(0); i < shorteningSeeds && t.messages < budget; i++ {
		a, err := t.try(ctx, activity, failure.Seed+i, half(failure.timeLimit))
		if err != nil {
			return nil, err
		}
		if a.failed() && a.decisive.Kind == failure.decisive.Kind && len(a.Messages) <= len(failure.Messages) {
			return a, nil
		}
		if hitLimit := a.Stopped != nil && !a.failed(); hitLimit {
			break
		}
	}
	return nil, nil
}
