package simtest

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/simtest/internal/world"
)

const (
	// reduceLimit is the real time after which no more reruns start.
	reduceLimit = 20 * time.Second
	// reduceSeeds is how many other seeds a shorter script gets. Without a fault, the later ones meet the traffic at other points.
	reduceSeeds = 8
)

// A reducer looks for the fewest of a failure's random faults that still cause it.
type reducer struct {
	*supervisor
	failure string
	best    trial // has that failure
	end     time.Time
}

// reportWithFaults is report, with the lines that turn a failure under random faults into a regression test.
func (s *supervisor) reportWithFaults(which string, failed *result) string {
	if failed.failure() == "" || len(failed.notes.Script.Faults()) == 0 {
		return s.report(which, failed, "")
	}
	limit := reduceLimit
	if deadline, ok := s.t.Deadline(); ok {
		limit = min(limit, time.Until(deadline)/2)
	}
	r := &reducer{supervisor: s, failure: failed.failure(), best: failed.trial, end: time.Now().Add(limit)}
	return s.report(which, failed, r.regressionTest(failed.notes.Script))
}

func (r *reducer) regressionTest(all world.Script) string {
	if !r.try(all, reduceSeeds) {
		return "faults (these lines did not repeat the failure, so it also depends on scheduling; try -simtest.exact):\n" + doLines(all)
	}
	needed := fmt.Sprintf("needs %d of its %s", r.reduce(), say.Count(len(all.Faults()), "fault", "faults"))
	if r.outOfTime() {
		needed += ", or fewer"
	}
	counted := cmp.Or(r.Runs, defaultRuns)
	if r.best.Seed > uint64(counted) {
		r.try(r.best.Script, counted)
	}
	how := fmt.Sprint("seed ", r.best.Seed)
	if r.best.Seed > uint64(counted) {
		how = fmt.Sprint("-simtest.seed=", r.best.Seed)
	}
	return fmt.Sprintf("regression test (the failure %s; with these lines, %s fails):\n%s", needed, how, doLines(r.best.Script))
}

// reduce removes faults until each one that is left is needed, and returns their number.
func (r *reducer) reduce() int {
	for removed := true; removed; {
		removed = false
		for _, id := range slices.Backward(r.best.Script.Faults()) {
			script := r.best.Script
			if r.try(script.Without(id), reduceSeeds) || r.try(script.Skipping(id), reduceSeeds) {
				removed = true
			}
		}
	}
	return len(r.best.Script.Faults())
}

// try keeps a script if it has the failure with the best seed so far, or with one from 1 to seeds. It prefers those of a default test.
func (r *reducer) try(script world.Script, seeds int) bool {
	var order []uint64
	for seed := range uint64(seeds) {
		if seed+1 != r.best.Seed {
			order = append(order, seed+1)
		}
	}
	if seeds > reduceSeeds {
		order = append(order, r.best.Seed)
	} else {
		order = slices.Insert(order, 0, r.best.Seed)
	}
	t := r.best
	t.Script = script
	for _, t.Seed = range order {
		if r.outOfTime() {
			break
		}
		if got, err := r.complete(t); err == nil && got.failure() == r.failure {
			r.best = t
			return true
		}
	}
	return false
}

func (r *reducer) outOfTime() bool { return time.Now().After(r.end) }

// doLines returns the Go statements that replace each call of RandomFaults.
func doLines(script world.Script) string {
	var lines []string
	for _, call := range script {
		lines = append(lines, "// In place of c.RandomFaults("+goDuration(call.Length)+"):")
		for sleep, line := range call.Moves() {
			if sleep > 0 {
				lines = append(lines, "time.Sleep("+goDuration(sleep)+")")
			}
			if line != "" {
				lines = append(lines, "c.Do("+strconv.Quote(line)+")")
			}
		}
	}
	return "  " + strings.Join(lines, "\n  ")
}

func goDuration(d time.Duration) string {
	switch {
	case d%time.Second == 0:
		return fmt.Sprintf("%d * time.Second", d/time.Second)
	case d%time.Millisecond == 0:
		return fmt.Sprintf("%d * time.Millisecond", d.Milliseconds())
	}
	return fmt.Sprintf("%d * time.Microsecond", d.Microseconds())
}
