package gotest

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"

	"quorumlab/protocols/gotest/internal/check"
	"quorumlab/protocols/outcome"
)

func TestASeedAloneDecidesTheEvents(t *testing.T) {
	t.Parallel()
	for lab, test := range map[string]string{"raft": "TestUnreliableC", "daemons": "TestRestarts"} {
		plain := newTester(t, lab, Options{}, "VERBOSE=1")
		padded := newTester(t, lab, Options{}, "VERBOSE=1", "PADDING="+strings.Repeat("x", 50_000), "GOMAXPROCS=8", "GOGC=1")
		events := func(tr *tester, seed uint64) []byte {
			a, err := tr.try(t.Context(), test, seed)
			if err != nil || a.outcome != outcome.Passed {
				t.Errorf("%s with seed %d did not pass: %v", test, seed, err)
				return nil
			}
			return a.events
		}
		alone := [][]byte{events(plain, 1), events(plain, 2), events(plain, 3)}
		if bytes.Equal(alone[0], alone[2]) {
			t.Errorf("%s is the same with seeds 1 and 3", test)
		}
		var together sync.WaitGroup
		for i := range 6 {
			together.Go(func() {
				if !bytes.Equal(events([]*tester{plain, padded}[i/3], uint64(1+i%3)), alone[i%3]) {
					t.Errorf("%s with seed %d differs beside other runs (padded: %v)", test, 1+i%3, i >= 3)
				}
			})
		}
		together.Wait()
	}
}

func TestAResultDoesNotDependOnParallel(t *testing.T) {
	t.Parallel()
	for _, o := range []Options{{Seeds: seedsMax}, {Seeds: 2, All: true}} {
		var results []*Result
		for _, o.Parallel = range []int{1, 7} {
			r := searchLab(t, "raft", o, "BUG=old-term")
			r.CPUSeconds = 0
			results = append(results, r)
		}
		if !reflect.DeepEqual(results[0], results[1]) {
			t.Errorf("one by one: %s\nseven at once: %s", describe(results[0]), describe(results[1]))
		}
	}
}

func TestRunsCountInTheirOwnOrderWhicheverFinishesFirst(t *testing.T) {
	const pass, limit, fail = outcome.Passed, outcome.NotChecked, outcome.Failed
	type summary struct {
		outcome.Kind
		passed int
	}
	for name, c := range map[string]struct {
		all  bool
		runs []outcome.Kind // of tests A and B with the first seed, then with the second and the third
		want []summary
	}{
		"a failure stops the others":  {false, []outcome.Kind{pass, pass, fail, pass, pass, fail}, []summary{{fail, 1}, {pass, 1}}},
		"but not with All":            {true, []outcome.Kind{pass, pass, fail, pass, pass, fail}, []summary{{fail, 1}, {fail, 2}}},
		"a test that was not reached": {false, []outcome.Kind{fail, pass, pass, pass, pass, pass}, []summary{{fail, 0}, {limit, 0}}},
		"a limit stops only its test": {false, []outcome.Kind{limit, pass, fail, pass, pass, fail}, []summary{{limit, 0}, {fail, 2}}},
	} {
		for _, order := range [][]int{{0, 1, 2, 3, 4, 5}, {5, 4, 3, 2, 1, 0}, {2, 0, 1, 3, 4, 5}} {
			s := (&tester{Seeds: 3, All: c.all, Progress: func(string) {}, names: []string{"A", "B"}}).newSearch()
			for range order {
				s.take(t.Context())
			}
			for _, number := range order {
				s.put(number, &attempt{process: &process{}, checker: check.New(), outcome: c.runs[number]})
			}
			var got []summary
			for _, test := range s.finish().Tests {
				got = append(got, summary{test.Outcome, test.Passed})
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("%s, finishing in the order %v: got %v, want %v", name, order, got, c.want)
			}
		}
	}
}

func TestAReportedSeedRepeatsItsFailure(t *testing.T) {
	t.Parallel()
	found := failedRun(t, searchLab(t, "raft", Options{Run: "Unreliable", Seed: 1000, Seeds: seedsMax, Parallel: 2}, "BUG=stale-votes"))
	again := failedRun(t, searchLab(t, "raft", Options{Run: "^TestUnreliableC$", Seed: found.Seed}, "BUG=stale-votes"))
	if !reflect.DeepEqual(found, again) {
		t.Errorf("seed %d gave %+v, and then %+v", found.Seed, found.Finding, again.Finding)
	}
}
