package main

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"time"
)

// A failure says why a result fails the command. It is empty if the result passes.
type failure string

const (
	notMeasured failure = "not measured"
	noBaseline  failure = "no baseline"
	regressed   failure = "regressed"
	missed      failure = "required"
)

// A row is a result that has been checked against its baseline.
type row struct {
	result
	baseline    float64
	hasBaseline bool
	failure     failure
}

func check(r result, recorded map[string]float64) row {
	checked := row{result: r}
	if r.gated() {
		checked.baseline, checked.hasBaseline = recorded[r.name]
	}
	switch {
	case !r.valid():
		checked.failure = notMeasured
	case r.required && r.missesGoal():
		checked.failure = missed
	case !r.gated():
	case !checked.hasBaseline:
		checked.failure = noBaseline
	case r.worseThan(r.limit(checked.baseline)):
		checked.failure = regressed
	}
	return checked
}

// mayBeNoise reports whether a second measurement could pass.
func (r row) mayBeNoise() bool { return r.failure == regressed || r.failure == missed }

func (r row) err() error {
	switch r.failure {
	case notMeasured:
		return fmt.Errorf("%q was not measured (got %v)", r.name, r.value)
	case noBaseline:
		return fmt.Errorf("%q has no baseline; record one with -record, on an idle machine", r.name)
	case missed:
		return fmt.Errorf("%q is %s; the limit is %s", r.name, r.format(r.value), r.format(r.goal))
	case regressed:
		return fmt.Errorf("%q regressed from %s to %s; the limit is %s",
			r.name, r.format(r.baseline), r.format(r.value), r.format(r.limit(r.baseline)))
	}
	return nil
}

// evaluate runs every benchmark, even after one has failed, and returns the rows and all failures. With record, it first
// stores the results of each benchmark that measured everything.
func evaluate(all []benchmark, recorded baselines, record bool, progress io.Writer) ([]row, error) {
	var rows []row
	var failures []error
	for _, b := range all {
		began := time.Now()
		checked, err := b.evaluate(recorded, record, progress)
		fmt.Fprintf(progress, "%s took %.0f s\n", b.name, time.Since(began).Seconds())
		for _, r := range checked {
			err = errors.Join(err, r.err())
		}
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", b.name, err))
		}
		rows = append(rows, checked...)
	}
	return rows, errors.Join(failures...)
}

// evaluate measures a benchmark, and again if a result seems to have regressed: noise rarely strikes the same result twice.
// If the benchmark fails, the rows are those that it did measure, and nothing is recorded.
func (b benchmark) evaluate(recorded baselines, record bool, progress io.Writer) ([]row, error) {
	var rows []row
	results, err := b.measure()
	if err != nil {
		for _, r := range results {
			if r.valid() {
				rows = append(rows, check(r, recorded[b.name]))
			}
		}
		return rows, err
	}
	if len(results) == 0 {
		return nil, errors.New("no results")
	}
	if record && !slices.ContainsFunc(results, func(r result) bool { return !r.valid() }) {
		recorded.record(b.name, results)
	}
	for _, r := range results {
		rows = append(rows, check(r, recorded[b.name]))
	}
	if !slices.ContainsFunc(rows, row.mayBeNoise) {
		return rows, nil
	}
	fmt.Fprintf(progress, "%s may have regressed; measuring again\n", b.name)
	if results, err = b.measure(); err != nil {
		return rows, err
	}
	for _, r := range results {
		i := slices.IndexFunc(rows, func(first row) bool { return first.name == r.name && first.mayBeNoise() })
		if i >= 0 && r.valid() && !r.worseThan(rows[i].value) {
			rows[i] = check(r, recorded[b.name])
		}
	}
	return rows, nil
}
