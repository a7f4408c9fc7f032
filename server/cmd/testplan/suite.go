package main

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

// A table decides which tests make test runs. A test that no suite lists always runs.
type table struct {
	suites []suite
	core   rule   // applies whatever has changed
	rules  []rule // the first that matches a changed path applies; a path that matches none selects everything
	sweeps []sweep

	// The protocols and lessons to which the core and rules with scope sample narrow a suite.
	sampleProtocols, sampleLessons []string

	// seconds is the approximate CPU time of the slow packages. It only orders the jobs.
	seconds map[string]float64

	// exclusive are packages of which only one is tested at a time.
	exclusive []string
}

// A suite is a set of tests that make test runs only when a rule selects it. Suites may overlap, and rows that share a name
// are selected together.
type suite struct {
	name  string
	pkg   string   // the package's folder, or eachEngine
	tests []string // top-level tests and _test.go files; empty for the whole package

	// subtests are the -run patterns, below the top-level test, of a narrowed suite. In them {protocol} and {lesson} match the
	// names in scope. A row without patterns runs whole.
	subtests []string

	// every makes the narrowed suite an additional run with the -every flag, for tests that otherwise check a fixed sample.
	every bool

	// needs are the make targets that the tests require. Such tests are left out of the suites that overlap this one.
	needs []string

	// protocol is set in the rows that eachEngine stands for. Narrowed, such a row runs only if its protocol is in scope.
	protocol string
}

// ifAffected is the name of a suite that needs no rule: each row is part of the core if a change affects its package.
const ifAffected = "affected"

// eachEngine, as a suite's package, stands for one row for each engine that has tests.
const eachEngine = "{protocol}"

// expand returns the table with the rows that eachEngine stands for.
func (t table) expand(repo *repository) table {
	var suites []suite
	for _, s := range t.suites {
		if s.pkg != eachEngine {
			suites = append(suites, s)
			continue
		}
		for _, dir := range slices.Sorted(maps.Keys(repo.packages)) {
			if p := repo.packages[dir]; p.protocol != "" && len(p.tests) > 0 {
				s.pkg, s.protocol = dir, p.protocol
				suites = append(suites, s)
			}
		}
	}
	t.suites = suites
	return t
}

// A rule maps changed paths to suites.
type rule struct {
	paths    []string // path.Match patterns; one that matches a folder matches all that is below it
	suites   []string // run whole
	narrowed []string // run for the protocols and lessons in scope
	scope    scope
}

// A scope says which protocols and lessons a changed path affects.
type scope int

const (
	sample  scope = iota // the table's samples
	engines              // the engines that use the path's package, and their lessons; the rule matches only if there are any
	lesson               // the lesson that the path belongs to
)

// matches reports whether the rule applies to a changed file.
func (r rule) matches(repo *repository, file string) bool {
	for name := file; name != "."; name = path.Dir(name) {
		for _, pattern := range r.paths {
			if ok, _ := path.Match(pattern, name); ok { // validate rejects malformed patterns
				return r.scope != engines || len(repo.enginesUsing(file)) > 0
			}
		}
	}
	return false
}

// members returns the suite's top-level tests.
func (s suite) members(repo *repository) []string {
	p := repo.packages[s.pkg]
	if len(s.tests) == 0 {
		return p.tests
	}
	var tests []string
	for _, name := range s.tests {
		if inFile, ok := p.testFiles[name]; ok {
			tests = append(tests, inFile...)
		} else {
			tests = append(tests, name)
		}
	}
	return tests
}

// named returns the rows of a suite.
func (t table) named(name string) []suite {
	return slices.DeleteFunc(slices.Clone(t.suites), func(s suite) bool { return s.name != name })
}

// validate reports every name in the table that the repository does not have.
func (t table) validate(repo *repository) error {
	var stale []error
	expect := func(ok bool, format string, args ...any) {
		if !ok {
			stale = append(stale, fmt.Errorf(format, args...))
		}
	}
	for _, s := range t.expand(repo).suites {
		p := repo.packages[s.pkg]
		if p == nil || len(p.tests) == 0 {
			expect(false, "suite %s: there is no package with tests in %s", s.name, s.pkg)
			continue
		}
		for _, name := range s.tests {
			expect(slices.Contains(p.tests, name) || len(p.testFiles[name]) > 0, "suite %s: %s has no test or file of tests named %s", s.name, s.pkg, name)
		}
	}
	for _, s := range t.sweeps {
		for _, name := range s.tests {
			p := repo.packages[s.pkg]
			expect(p != nil && slices.Contains(p.tests, name), "sweeps: %s has no test named %s", s.pkg, name)
		}
	}
	for _, r := range append([]rule{t.core}, t.rules...) {
		for _, pattern := range r.paths {
			expect(repo.exists(pattern), "rule for %s: no file matches %s", r.paths[0], pattern)
		}
		for _, name := range slices.Concat(r.suites, r.narrowed) {
			expect(len(t.named(name)) > 0, "rule for %s: there is no suite named %s", brief(r.paths), name)
		}
	}
	for _, name := range t.sampleProtocols {
		isIt := func(p *goPackage) bool { return p.protocol == name }
		expect(slices.ContainsFunc(slices.Collect(maps.Values(repo.packages)), isIt), "samples: there is no protocol named %s", name)
	}
	for _, id := range t.sampleLessons {
		expect(repo.exists("lessons/"+id), "samples: there is no lesson named %s", id)
	}
	for _, dir := range slices.Sorted(maps.Keys(t.seconds)) {
		expect(repo.packages[dir] != nil, "seconds: there is no package in %s", dir)
	}
	for _, dir := range t.exclusive {
		expect(repo.packages[dir] != nil, "exclusive: there is no package in %s", dir)
	}
	return errors.Join(stale...)
}

// brief joins names, and abbreviates a long list.
func brief(names []string) string {
	const most = 4
	switch {
	case len(names) == 0:
		return "the core"
	case len(names) > most:
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most-1], ", "), len(names)-most+1)
	}
	return strings.Join(names, ", ")
}
