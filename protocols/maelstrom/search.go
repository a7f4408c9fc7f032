package maelstrom

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
)

const (
	defaultSeeds = 20
	// No seed starts after so many messages, unless the user chose their number. Shortening has the same allowance again.
	messageBudget = 100_000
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
		a, err := t.try(ctx, activity, plan{first + uint64(i), t.TimeLimit, t.NemesisInterval})
		if err != nil {
			return nil, err
		}
		s.add(a)
		if a.failed() {
			return a, nil
		}
		if overBudget := t.Seeds == 0 && s.messages >= messageBudget; overBudget || a.hitLimit() {
			break
		}
	}
	return nil, nil
}
