package labs_test

import (
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"quorumlab/protocols/script/lab"
)

var allSuggestions = flag.Bool("suggestions", false, "measure the suggested lines on all mutants and wrong solutions")

// fitted lists the labs whose mutants the weights of the clues were fitted to.
var fitted = []string{"at-most-once-rpc", "crdt-counter", "echo-with-retries", "primary-backup", "raft-election"}

var function = regexp.MustCompile(`(?m)^\s*def \w+`)

// A tally counts how often a faulty method was found.
type tally struct {
	programs, first, withinThree int
	chanceFirst, chanceThree     float64 // the expected counts for methods picked at random
}

func (c *tally) add(program string, faulty []int, lines []int) {
	var methods []string
	for _, line := range faulty {
		if m := methodAt(program, line); !slices.Contains(methods, m) {
			methods = append(methods, m)
		}
	}
	c.programs++
	switch slices.IndexFunc(lines, func(line int) bool { return line > 0 && slices.Contains(methods, methodAt(program, line)) }) {
	case 0:
		c.first++
		c.withinThree++
	case 1, 2:
		c.withinThree++
	}
	places, miss := len(function.FindAllString(program, -1))+strings.Count(program, "durable = "), 1.0
	for i := range min(3, places) {
		if miss *= float64(max(places-len(methods)-i, 0)) / float64(places-i); i == 0 {
			c.chanceFirst += 1 - miss
		}
	}
	c.chanceThree += 1 - miss
}

func (c tally) String() string {
	percent := func(n float64) float64 { return 100 * n / float64(max(c.programs, 1)) }
	return fmt.Sprintf("%4d programs: %3d first (%.0f%%), %3d within three (%.0f%%); at random %.1f%% and %.1f%%",
		c.programs, c.first, percent(float64(c.first)), c.withinThree, percent(float64(c.withinThree)), percent(c.chanceFirst), percent(c.chanceThree))
}

// TestSuggestions measures how often the first failed check suggests a line in the faulty method. A class's attributes count as one method.
func TestSuggestions(t *testing.T) {
	const sampleEvery, floor = 16, 65 // percent within three; low, because the sample is small
	var mu sync.Mutex
	tallies := map[string]*tally{}
	record := func(r *lab.Result, program string, faulty []int, groups ...string) {
		if r == nil {
			return
		}
		lines := []int{r.Line}
		if r.Line > 0 && len(r.Suggestions()) == 0 {
			groups = []string{"errors, whose line is not a guess"}
		} else if len(r.Suggestions()) > 0 {
			for _, s := range r.Suggestions()[1:] {
				lines = append(lines, s.Line)
			}
		}
		mu.Lock()
		defer mu.Unlock()
		for _, group := range groups {
			if tallies[group] == nil {
				tallies[group] = &tally{}
			}
			tallies[group].add(program, faulty, lines)
		}
	}
	t.Run("labs", func(t *testing.T) {
		for _, dir := range folders(t) {
			t.Run(dir, func(t *testing.T) {
				t.Parallel()
				l, listed, half := checks(t, dir), harmless(t, dir), "mutants, held out"
				if slices.Contains(fitted, dir) {
					half = "mutants, fitted"
				}
				t.Run("mutants", func(t *testing.T) {
					for i, m := range mutants(read(t, dir, "solutions", "reference.py")) {
						if (*allSuggestions || i%sampleEvery == 0) && !slices.Contains(listed, m.name) {
							record(firstNotPassed(l, m.code), m.code, []int{m.line}, "mutants", half, "mutants of "+dir)
						}
					}
				})
				t.Run("wrong", func(t *testing.T) {
					for _, s := range solutions(t, dir) {
						if *allSuggestions && s.Of != "" {
							record(firstNotPassed(l, s.Code), s.Code, s.Changed, "wrong solutions", "wrong solutions of "+dir)
						}
					}
				})
			})
		}
	})
	var rows []string
	for group, c := range tallies {
		rows = append(rows, fmt.Sprintf("%-40s %v", group, c))
	}
	slices.Sort(rows)
	t.Log("\n" + strings.Join(rows, "\n"))
	if c := tallies["mutants"]; c != nil && 100*c.withinThree < floor*c.programs {
		t.Errorf("want at least %d%% within three: %v", floor, c)
	}
}
