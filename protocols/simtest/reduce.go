package simtest

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/simtest/internal/world"
)

const (
	// reduceLimit is the real time after which no more reruns start.
	reduceLimit = 20 * time.Second
	// A script gets other seeds too, because without a fault the later ones meet the traffic at other points. It needs more of them
	// if the failure also depends on scheduling.
	fewSeeds, manySeeds = 8, 40
)

// A reducer looks for the fewest of a failure's random faults that still cause it.
type reducer struct {
	*supervisor
	failure string
	best    trial // has that failure
	seeds   int   // how many other seeds a script gets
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
	r := &reducer{supervisor: s, failure: failed.failure(), best: failed.trial, seeds: fewSeeds, end: time.Now().Add(limit)}
	failedAt := time.Duration(failed.failedAt()) * time.Microsecond
	return s.report(which, failed, r.regressionTest(failed.notes.Script.Until(failedAt)))
}

func (r *reducer) regressionTest(all world.Script) string {
	repeats := r.try(all)
	if !repeats {
		r.seeds = manySeeds
	}
	if !repeats && !r.try(all.Last(1)) && !r.try(all.Last(2)) && !r.try(all) {
		return "faults (these lines did not repeat the failure, so it also depends on scheduling):\n" + doLines(all)
	}
	title := fmt.Sprintf("regression test (%d of %s", r.reduce(), say.Count(len(all.Faults()), "fault", "faults"))
	if r.outOfTime() {
		title += ", maybe more than it needs"
	}
	// The test will have the usual seeds, so one of those should fail.
	usual := uint64(cmp.Or(r.Runs, defaultRuns))
	if r.best.Seed > usual && !r.trySeeds(r.best.Script, 1, usual) {
		title += fmt.Sprint("; run it with -simtest.seed=", r.best.Seed)
	}
	if len(r.MustReach) > 0 {
		title += "; leave out Options.MustReach"
	}
	return title + "):\n" + doLines(r.best.Script)
}

// reduce removes faults until each one that is left is needed, and returns their number.
func (r *reducer) reduce() int {
	for removed := true; removed; {
		removed = false
		for _, id := range r.best.Script.Faults() {
			without, skipping := r.best.Script.Without(id), r.best.Script.Skipping(id)
			if r.try(without) || doLines(skipping) != doLines(without) && r.try(skipping) {
				removed = true
			}
		}
	}
	return len(r.best.Script.Faults())
}

// try keeps a script if it has the failure with the best seed so far, or with one of the first few.
func (r *reducer) try(script world.Script) bool {
	return r.trySeeds(script, r.best.Seed, r.best.Seed) || r.trySeeds(script, 1, uint64(r.seeds))
}

func (r *reducer) trySeeds(script world.Script, first, last uint64) bool {
	t := r.best
	t.Script = script
	for t.Seed = first; t.Seed <= last && !r.outOfTime(); t.Seed++ {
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
			switch {
			case strings.Contains(line, "-save="):
				lines = append(lines, "c.Do("+strconv.Quote(line)+") // waits for that Save")
			case line != "":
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
