package main

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"
)

const (
	maxReruns = 10 // commands in the verdict
	maxNamed  = 3  // names in one command; with more, it runs the whole test or package
)

// A verdict sums up the results of a run.
type verdict struct {
	outcomes map[string]int // the number of top-level tests, by outcome
	reruns   []string       // a shell command for each thing that failed
	missing  map[string]set // the packages with skipped tests, by reason; none if a make target gave the reason
}

func newVerdict(module string, results []*result) *verdict {
	v := &verdict{outcomes: map[string]int{}, missing: map[string]set{}}
	for _, r := range results {
		before := len(v.reruns)
		for _, path := range slices.Sorted(maps.Keys(r.packages)) {
			v.addPackage(r.job, strings.TrimPrefix(path, module+"/"), r.packages[path])
		}
		if r.err != nil && len(v.reruns) == before {
			v.reruns = append(v.reruns, r.job.name)
		}
		for _, reason := range r.missing {
			v.addMissing(reason)
		}
	}
	return v
}

func (v *verdict) addMissing(reason string, dirs ...string) {
	if v.missing[reason] == nil {
		v.missing[reason] = set{}
	}
	v.missing[reason].add(dirs...)
}

func (v *verdict) addPackage(j job, dir string, p *packageResult) {
	for test, outcome := range p.outcomes {
		if !strings.Contains(test, "/") {
			v.outcomes[outcome]++
		}
	}
	for _, reason := range p.missing {
		v.addMissing(reason, dir)
	}
	if !p.failed {
		return
	}
	rerun := func(flags ...string) {
		v.reruns = append(v.reruns, shellCommand(slices.Concat([]string{j.args[0], "test", "./" + dir}, flags, j.testArgs)))
	}
	failures := p.failures()
	switch unfinished := topLevel(slices.Collect(maps.Keys(p.output))); {
	case len(failures) > 0:
	case len(unfinished) > 0 && len(unfinished) <= maxNamed: // a crash or a timeout
		rerun("-run", exactly(unfinished))
	default:
		rerun()
	}
	for _, top := range topLevel(failures) {
		own := slices.DeleteFunc(slices.Clone(failures), func(test string) bool { return !strings.HasPrefix(test+"/", top+"/") })
		if len(own) > maxNamed {
			own = []string{top}
		}
		rerun("-run", exactly(own))
	}
}

// topLevel returns the top-level tests of some tests and subtests, sorted.
func topLevel(tests []string) []string {
	tops := set{}
	for _, test := range tests {
		top, _, _ := strings.Cut(test, "/")
		tops.add(top)
	}
	return tops.sorted()
}

func (v *verdict) failed() bool { return len(v.reruns) > 0 }

func (v *verdict) print(out io.Writer, elapsed time.Duration) {
	word, counts := "PASSED", "no tests ran"
	if v.failed() {
		word = "FAILED"
	}
	if len(v.outcomes) > 0 {
		counts = fmt.Sprintf("%s passed, %d failed, %d skipped", count(v.outcomes["pass"], "test"), v.outcomes["fail"], v.outcomes["skip"])
	}
	fmt.Fprintf(out, "\n%s in %v: %s.\n", word, elapsed.Round(time.Second), counts)
	if v.failed() {
		fmt.Fprintln(out, "To run again what failed:")
	}
	for i, command := range v.reruns {
		if i == maxReruns {
			fmt.Fprintf(out, "  and %d more; search the output above for FAIL\n", len(v.reruns)-i)
			break
		}
		fmt.Fprintln(out, " ", command)
	}
	if len(v.missing) > 0 {
		fmt.Fprintln(out, "Skipped for a missing prerequisite:")
	}
	for _, reason := range slices.Sorted(maps.Keys(v.missing)) {
		if dirs := v.missing[reason].sorted(); len(dirs) > 0 {
			reason = fmt.Sprintf("tests in %s: %s", brief(dirs), reason)
		}
		fmt.Fprintln(out, " ", reason)
	}
}
