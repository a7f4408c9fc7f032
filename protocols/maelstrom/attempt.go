package maelstrom

import (
	"context"
	"fmt"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
	"quorumlab/protocols/maelstrom/internal/cluster"
	"quorumlab/protocols/maelstrom/internal/host"
	"quorumlab/protocols/outcome"
)

// A tester is the state of one call of Test.
type tester struct {
	Options
	config  cluster.Config // without a seed, a program or logs
	tempDir string

	// Once it is prepared, the node is a module in virtual time, and otherwise a program.
	module  *host.Module
	program string

	notes    []string
	stall    string // what happened, if the node runs in real time because it stalled in virtual time
	messages int    // of all runs so far
	reported time.Time
}

// A plan is what differs between the runs of a test.
type plan struct {
	seed                       uint64
	timeLimit, nemesisInterval time.Duration
}

// An attempt is one run with its verdict.
type attempt struct {
	*trace.Run
	plan
	latency *check.Latency

	decisive *trace.Finding // why it failed or was not checked; nil if it passed
	others   []trace.Finding

	maelstromPasses bool // although it has a decisive finding
}

func (a *attempt) failed() bool { return a.decisive != nil && a.decisive.Severity == trace.Failure }

func (a *attempt) outcome() outcome.Kind {
	switch {
	case a.decisive == nil:
		return outcome.Passed
	case a.failed():
		return outcome.Failed
	}
	return outcome.NotChecked
}

func (a *attempt) hitLimit() bool { return a.Stopped != nil && !a.failed() }

// try runs one seed, and checks it. activity names it in the progress line.
func (t *tester) try(ctx context.Context, activity string, p plan) (*attempt, error) {
	config := t.config
	config.Seed, config.TimeLimit, config.NemesisInterval = p.seed, p.timeLimit, p.nemesisInterval
	config.LogStderr, config.LogSend, config.LogReceive = t.LogStderr, t.LogNetSend, t.LogNetRecv
	config.Progress = func(now time.Duration, soFar *trace.Run) { t.reportRun(activity, now, p.timeLimit, soFar) }
	if t.module != nil {
		config.Module = t.module
	} else {
		command, err := t.command()
		if err != nil {
			return nil, err
		}
		config.Program = command
	}
	run, err := cluster.Run(ctx, config)
	if err != nil {
		return nil, err
	}
	t.messages += len(run.Messages)
	a := &attempt{Run: run, plan: p, decisive: run.Stopped}
	if run.Stopped == nil {
		t.judge(a)
	}
	if unanswered := a.failed() && a.decisive.Kind == check.NeverSucceeds; unanswered && t.stall != "" {
		a.decisive.Hint = "In virtual time, " + t.stall + ". Look for a loop that never ends."
	}
	return a, nil
}

// judge checks a run whose workload finished.
func (t *tester) judge(a *attempt) {
	o := check.Options{Model: t.model(), Availability: t.Availability, Nemesis: t.Nemesis, Maelstrom: t.Maelstrom}
	report := check.Run(a.Run, o)
	a.latency = report.Latency
	if len(report.Findings) == 0 {
		return
	}
	a.decisive, a.others = &report.Findings[0], report.Findings[1:]
	if !o.Maelstrom {
		o.Maelstrom = true
		a.maelstromPasses = len(check.Run(a.Run, o).Findings) == 0
	}
}

func (t *tester) report(status string) {
	if t.Progress != nil {
		t.Progress(status)
	}
	t.reported = time.Now()
}

func (t *tester) reportRun(activity string, now, timeLimit time.Duration, soFar *trace.Run) {
	const interval = 200 * time.Millisecond
	if t.Progress == nil || time.Since(t.reported) < interval {
		return
	}
	phase := fmt.Sprintf("%.0f of %.4g s", now.Seconds(), timeLimit.Seconds())
	if now > timeLimit {
		phase = "finishing"
	}
	if isStorm(soFar) {
		latest := trace.Run{Messages: soFar.Messages[len(soFar.Messages)-stormMessages:]}
		busiest, _ := latest.BusiestType()
		phase += fmt.Sprintf(", a flood of %.20q", busiest)
	}
	t.report(fmt.Sprintf("%s: %s, %d messages", activity, phase, len(soFar.Messages)))
}

const stormMessages, stormPerOp = 10_000, 200

// isStorm reports whether a run has so many messages, in all and for each operation, that its nodes may be sending them in a loop.
func isStorm(run *trace.Run) bool {
	return len(run.Messages) > stormMessages && len(run.Messages) > stormPerOp*len(run.Ops)
}
