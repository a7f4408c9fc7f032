package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A sweep is a set of tests that repeat one check on many seeds, protocols, pages or browsers. make test selects them like any
// other test, make test-all runs only their sample, and make test-sweeps runs them whole.
type sweep struct {
	pkg    string
	tests  []string // top-level tests
	sample string   // a -run pattern below the top-level test, or empty for no sample
}

// sweepsIn returns the tests of a package that are sweeps.
func (t table) sweepsIn(dir string) set {
	tests := set{}
	for _, s := range t.sweeps {
		if s.pkg == dir {
			tests.add(s.tests...)
		}
	}
	return tests
}

// samplesIn returns the -run pattern for the samples of a package's sweeps, except those that make test runs whole.
func (p *plan) samplesIn(dir string) string {
	samples := map[string]set{}
	for _, s := range p.table.sweeps {
		for _, test := range s.tests {
			if s.pkg == dir && s.sample != "" && !p.packages[dir].whole[test] {
				samples[test] = set{s.sample: true}
			}
		}
	}
	return pattern(nil, samples)
}

// checkSamples reports a test that passed only because its sample's pattern matches nothing.
func (r *result) checkSamples() error {
	for _, p := range r.packages {
		tests := slices.Sorted(maps.Keys(p.outcomes))
		for _, top := range topLevel(tests) {
			isSubtest := func(test string) bool { return strings.HasPrefix(test, top+"/") }
			if p.outcomes[top] == "pass" && !slices.ContainsFunc(tests, isSubtest) {
				return fmt.Errorf("the sample of %s matches no subtest; correct it in server/cmd/testplan/table.go", top)
			}
		}
	}
	return nil
}

// scheduleSweeps returns the commands that run every sweep whole, longest package first.
func (p *plan) scheduleSweeps(goCommand string) (jobs []job) {
	for _, dir := range slices.Sorted(maps.Keys(p.packages)) {
		if tests := p.table.sweepsIn(dir); len(tests) > 0 {
			jobs = append(jobs, p.packageJob(goCommand, dir, 1, []string{"-run=" + pattern(tests, nil)}))
		}
	}
	sortLongestFirst(jobs)
	return jobs
}
