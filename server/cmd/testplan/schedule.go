package main

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// A job is one command.
type job struct {
	name    string // the command as a person would type it to repeat the job
	args    []string
	seconds float64 // the estimated CPU time

	exclusive bool // it must not run beside another such job

	test     bool     // the command is go test
	samples  bool     // it runs the samples of sweeps
	testArgs []string // -args and what follows it, if anything
}

func testJob(goCommand string, seconds float64, filter, packages []string, testArgs ...string) job {
	// make test runs go vet by itself. The timeout is for a test that hangs: the browser tests last as long as all of make test-all.
	args := slices.Concat([]string{goCommand, "test", "-vet=off", "-timeout=80m"}, filter, packages, testArgs)
	return job{name: shellCommand(args), args: args, seconds: seconds, test: true, testArgs: testArgs}
}

// packageJob tests one package. The share is the approximate fraction of its tests that the filter selects.
func (p *plan) packageJob(goCommand, dir string, share float64, filter []string, testArgs ...string) job {
	j := testJob(goCommand, max(p.table.seconds[dir]*share, 1), filter, []string{"./" + dir}, testArgs...)
	j.exclusive = slices.Contains(p.table.exclusive, dir)
	return j
}

func sortLongestFirst(jobs []job) {
	slices.SortStableFunc(jobs, func(a, b job) int { return cmp.Compare(b.seconds, a.seconds) })
}

func makeJob(args ...string) job {
	return job{name: "make " + strings.Join(args, " "), args: append([]string{"make", "--no-print-directory"}, args...)}
}

// makeJobs returns one job for each of the space-separated targets.
func makeJobs(targets string, variables ...string) (jobs []job) {
	for target := range strings.FieldsSeq(targets) {
		j := makeJob(target)
		j.args = append(j.args, variables...)
		jobs = append(jobs, j)
	}
	return jobs
}

// vetVariable tells make which packages one half vets: the affected ones, or the rest.
func (p *plan) vetVariable(rest bool) string {
	var packages []string
	for _, dir := range slices.Sorted(maps.Keys(p.repo.packages)) {
		if p.affected[dir] != rest {
			packages = append(packages, "./"+dir)
		}
	}
	return "VET=" + strings.Join(packages, " ")
}

// schedule returns the commands of one half of the plan: those that must succeed first, and the others, longest first.
func (p *plan) schedule(goCommand string, rest bool) (setup, jobs []job) {
	var quick []string // whole packages, which share one go command
	for _, dir := range slices.Sorted(maps.Keys(p.packages)) {
		selected := p.packages[dir]
		switch flags, share := p.half(dir, rest); {
		case share == 0:
		case len(flags) == 0 && p.table.seconds[dir] == 0 && !slices.Contains(p.table.exclusive, dir):
			quick = append(quick, "./"+dir)
		default:
			jobs = append(jobs, p.packageJob(goCommand, dir, share, flags))
		}
		if samples := p.samplesIn(dir); rest && samples != "" {
			j := p.packageJob(goCommand, dir, 0, []string{"-run=" + samples})
			j.samples = true
			jobs = append(jobs, j)
		}
		if !rest && len(selected.every) > 0 {
			share := float64(len(selected.every)) / float64(len(p.repo.packages[dir].tests))
			filter := []string{"-run=" + pattern(nil, selected.every)}
			jobs = append(jobs, p.packageJob(goCommand, dir, share, filter, "-args", "-every"))
		}
	}
	var lint []string
	for _, dir := range slices.Sorted(maps.Keys(p.repo.packages)) {
		if p.lint[dir] != rest {
			lint = append(lint, "./"+dir)
		}
	}
	if len(lint) > 0 {
		// It costs about a second a package, after analysing their dependencies.
		j := makeJob("staticcheck", "PACKAGES="+strings.Join(lint, " "))
		j.name, j.seconds = "make staticcheck", 10+float64(len(lint))
		jobs = append(jobs, j)
	}
	sortLongestFirst(jobs)
	if len(quick) > 0 {
		// Last, because go test spreads these over all cores by itself and so fills the time until the long jobs end.
		jobs = append(jobs, testJob(goCommand, 0, nil, quick))
	}
	if needs := p.needs(rest); len(needs) > 0 {
		setup = []job{makeJob(needs...)}
	}
	return setup, jobs
}

// half returns the flags of go test for one half of a package, and the approximate fraction of its tests in that half. It is 0
// only if there is nothing to run.
func (p *plan) half(dir string, rest bool) (flags []string, share float64) {
	selected, all := p.packages[dir], len(p.repo.packages[dir].tests)
	whole := maps.Clone(selected.whole)
	if rest {
		maps.Copy(whole, p.table.sweepsIn(dir)) // so that they are skipped too
	}
	run := pattern(whole, selected.parts)
	switch {
	case len(whole) == all && rest, len(whole) < all && run == "" && !rest:
		return nil, 0
	case len(whole) == all, run == "":
		return nil, 1
	case rest:
		return []string{"-skip=" + run}, float64(all-len(whole)) / float64(all)
	}
	return []string{"-run=" + run}, min(float64(len(whole)+len(selected.parts))/float64(all), 1)
}

// needs returns the make targets that the tests of one half require.
func (p *plan) needs(rest bool) []string {
	needs := set{}
	for _, s := range p.table.suites {
		if slices.ContainsFunc(s.members(p.repo), func(test string) bool { return p.packages[s.pkg].whole[test] != rest }) {
			needs.add(s.needs...)
		}
	}
	return needs.sorted()
}
