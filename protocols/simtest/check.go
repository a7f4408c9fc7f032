package simtest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/simtest/internal/world"
)

// A trial says how to run a seed once.
type trial struct {
	world.Plan
	exact    bool
	forMutex bool // exact only because the default mode stopped on a mutex, so it must still report a deadlock

	ignored []string // the messages of Failf that don't end the run, without their numbers
}

// A result is what a trial gave.
type result struct {
	trial
	recording *recording.Recording
	verdict   recording.Verdict
	notes     world.Notes
	output    string // the end of what the child printed
}

var numbers = regexp.MustCompile(`[0-9a-f-]*\d[0-9a-f-]*`)

func withoutNumbers(text string) string { return numbers.ReplaceAllString(text, "N") }

func (t trial) ignores(e recording.Event) bool {
	return e.Kind == recording.Fail && slices.Contains(t.ignored, withoutNumbers(engine.Plain(e.Name)))
}

// failure is the same for two runs that failed in the same way, whatever their IDs and times. It is "" without a failure.
func (r *result) failure() string {
	switch v := r.verdict; {
	case v.Outcome != history.Violated:
		return ""
	case len(v.Ops) > 0: // the text depends on which operations show it
		return v.Title
	}
	return r.verdict.Title + ": " + withoutNumbers(r.verdict.Text)
}

// passed is also true of a run in which nothing got through, which only all seeds together can be failed for.
func (r *result) passed() bool { return r.verdict.Outcome == history.Holds || r.verdict.Idle }

// failedAt requires a failure.
func (r *result) failedAt() engine.Time { return r.recording.Steps[r.verdict.Step].At }

func (s *supervisor) mustCheck(seed uint64) *result {
	s.t.Helper()
	r, err := s.check(seed)
	if err != nil {
		s.t.Fatalf("simtest: %v", err)
	}
	return r
}

// complete runs a trial, and runs it again in another way if the simulator could not finish it.
func (s *supervisor) complete(t trial) (*result, error) {
	r, err := s.run(t)
	switch {
	case err != nil || r.verdict.Outcome == history.Violated:
		return r, err
	case r.notes.MutexStall && !t.exact:
		if err := s.startHost(); err != nil {
			e := r.recording.Failure()
			*e = world.Abort("%s\nThe seed could not rerun in exact mode: %s\n%s", e.Name, strings.TrimSpace(err.Error()), e.Text)
			r.verdict = r.recording.Check()
			return r, nil
		}
		s.mutexRuns++
		s.mutexPlace, _, _ = strings.Cut(r.verdict.Text, ": ")
		t.exact, t.forMutex = true, true
	case strings.HasPrefix(r.verdict.Text, crashedHostExit) && !t.Freeze:
		t.Freeze = true
	default:
		return r, nil
	}
	return s.complete(t)
}

// remarks returns what a passing test should know about how its seeds ran.
func (s *supervisor) remarks() []string {
	if s.mutexRuns == 0 {
		return nil
	}
	return []string{fmt.Sprintf("%s stopped on a mutex (%s), and reran in exact mode", say.Count(s.mutexRuns, "run", "runs"), s.mutexPlace)}
}
