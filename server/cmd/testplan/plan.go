package main

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A plan is what make test runs for a set of changed files. What make test-all runs is never listed: it is the same -run
// patterns given to -skip, so the two halves cover every test but the sweeps, including those that the planner does not know about.
type plan struct {
	table    table
	repo     *repository
	packages map[string]*selection // by folder, for each package that has test files
	lint     map[string]bool       // the folders of the packages with changed Go files
	affected set                   // the folders of the changed packages, and of those that import them
	reasons  map[string][]string   // the changed paths, by what they select
}

// A selection is a subset of one package's tests.
type selection struct {
	whole set            // top-level tests that run with all their subtests
	parts map[string]set // patterns of subtests, by top-level test
	every map[string]set // the same, for the additional run with -every
}

type set map[string]bool

func (s set) add(names ...string) {
	for _, name := range names {
		s[name] = true
	}
}

func (s set) sorted() []string { return slices.Sorted(maps.Keys(s)) }

// subjects are the protocols and lessons to which a suite is narrowed.
type subjects struct{ protocols, lessons set }

// newPlan selects the tests for some changed files. The table must be valid.
func newPlan(t table, repo *repository, changed []string) *plan {
	t = t.expand(repo)
	p := &plan{t, repo, map[string]*selection{}, map[string]bool{}, repo.affectedBy(changed), map[string][]string{}}
	for dir, pkg := range repo.packages {
		if len(pkg.testFiles) > 0 {
			p.packages[dir] = &selection{set{}, map[string]set{}, map[string]set{}}
			p.packages[dir].whole.add(pkg.tests...)
		}
	}
	for _, s := range t.suites {
		if s.name == ifAffected && p.affected[s.pkg] {
			continue
		}
		for _, test := range s.members(repo) {
			delete(p.packages[s.pkg].whole, test)
		}
	}

	narrowed := map[string]subjects{} // by suite
	p.apply(t.core, "", narrowed)
	for _, file := range changed {
		p.selectFor(file, narrowed)
	}
	for name, subjects := range narrowed {
		for _, s := range t.named(name) {
			p.selectNarrowed(s, subjects)
		}
	}
	return p
}

// selectFor selects the tests for one changed file.
func (p *plan) selectFor(file string, narrowed map[string]subjects) {
	because := func(what string) { p.reasons[what] = append(p.reasons[what], file) }
	if owner := p.repo.owner(file); owner != nil {
		inPackage := path.Dir(file) == owner.dir
		if inPackage && path.Ext(file) == ".go" {
			p.lint[owner.dir] = true
		}
		if inPackage && path.Ext(file) != ".md" || strings.HasPrefix(file, owner.dir+"/testdata/") {
			if p.selectOwn(owner, file) {
				because("the tests of " + owner.dir)
			}
			if strings.HasSuffix(file, "_test.go") {
				return // no other package can import it
			}
		}
	}
	i := slices.IndexFunc(p.table.rules, func(r rule) bool { return r.matches(p.repo, file) })
	if i < 0 {
		because("everything, since the table has no rule for the path")
		p.affected.add(slices.Collect(maps.Keys(p.repo.packages))...)
		for dir, selected := range p.packages {
			selected.whole.add(p.repo.packages[dir].tests...)
		}
		return
	}
	r := p.table.rules[i]
	p.apply(r, file, narrowed)
	for _, name := range r.suites {
		because(name)
	}
	for _, name := range r.narrowed {
		because(name + ", narrowed")
	}
}

// selectOwn selects the tests in a changed file or, if it has none, all tests of its package. It reports whether the package
// has tests that do not always run.
func (p *plan) selectOwn(pkg *goPackage, file string) bool {
	if !slices.ContainsFunc(p.table.suites, func(s suite) bool { return s.pkg == pkg.dir }) {
		return false
	}
	tests := pkg.testFiles[strings.TrimPrefix(file, pkg.dir+"/")]
	if len(tests) == 0 {
		tests = pkg.tests
	}
	p.packages[pkg.dir].whole.add(tests...)
	return true
}

// apply selects a rule's whole suites, and adds the subjects of a changed file to its narrowed ones.
func (p *plan) apply(r rule, file string, narrowed map[string]subjects) {
	for _, name := range r.suites {
		for _, s := range p.table.named(name) {
			p.selectWhole(s)
		}
	}
	protocols, lessons := p.table.sampleProtocols, p.table.sampleLessons
	switch r.scope {
	case lesson:
		protocols, lessons = nil, p.repo.lessonsUsing(file)
	case engines:
		protocols, lessons = nil, nil
		for _, engine := range p.repo.enginesUsing(file) {
			protocols = append(protocols, engine.protocol)
			for _, figure := range p.repo.figures[engine.protocol] {
				lessons = append(lessons, p.repo.lessonsUsing(figure)...)
			}
		}
	}
	for _, name := range r.narrowed {
		if _, ok := narrowed[name]; !ok {
			narrowed[name] = subjects{set{}, set{}}
		}
		narrowed[name].protocols.add(protocols...)
		narrowed[name].lessons.add(lessons...)
	}
}

// selectWhole selects a suite's tests, except those that another suite claims by having needs.
func (p *plan) selectWhole(s suite) {
	claimed := set{}
	for _, other := range p.table.suites {
		if other.pkg == s.pkg && len(other.needs) > 0 && len(s.needs) == 0 {
			claimed.add(other.members(p.repo)...)
		}
	}
	for _, test := range s.members(p.repo) {
		if !claimed[test] {
			p.packages[s.pkg].whole.add(test)
		}
	}
}

// selectNarrowed selects a suite's subtests for some protocols and lessons.
func (p *plan) selectNarrowed(s suite, to subjects) {
	if len(s.subtests) == 0 && (s.protocol == "" || to.protocols[s.protocol]) {
		p.selectWhole(s)
	}
	patterns := p.packages[s.pkg].parts
	if s.every {
		patterns = p.packages[s.pkg].every
	}
	for _, template := range s.subtests {
		if strings.Contains(template, "{protocol}") && len(to.protocols) == 0 || strings.Contains(template, "{lesson}") && len(to.lessons) == 0 {
			continue
		}
		pattern := strings.NewReplacer("{protocol}", anyOf(to.protocols.sorted()), "{lesson}", anyOf(to.lessons.sorted())).Replace(template)
		for _, test := range s.members(p.repo) {
			if patterns[test] == nil {
				patterns[test] = set{}
			}
			patterns[test].add(pattern)
		}
	}
}

// anyOf is the pattern that matches exactly these names, at one level of a test's name.
func anyOf(names []string) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = regexp.QuoteMeta(name)
	}
	return "^(" + strings.Join(quoted, "|") + ")$"
}

// pattern is the -run pattern of whole top-level tests and of parts of others; empty if there are none.
func pattern(whole set, parts map[string]set) string {
	var alternatives []string
	if len(whole) > 0 {
		alternatives = append(alternatives, anyOf(whole.sorted()))
	}
	for _, test := range slices.Sorted(maps.Keys(parts)) {
		if whole[test] {
			continue
		}
		for _, subtests := range parts[test].sorted() {
			alternatives = append(alternatives, "^"+test+"$/"+subtests)
		}
	}
	return strings.Join(alternatives, "|")
}
