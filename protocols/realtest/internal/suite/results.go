package suite

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"
	"time"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/realtest/internal/runner"
)

// checkAttempts is how often a scenario is run before it counts as not reproduced. Real timers are random, so a sixth run can fall
// outside the range of five.
const checkAttempts = 3

// runCase runs a scenario, and returns a table of its results.
func (s *suite) runCase(c *testCase) (table string, err error) {
	isNew := c.recorded.Matches(c.plans) != nil
	for attempt := 1; ; attempt++ {
		fresh, err := s.measure(c)
		if err != nil {
			return "", err
		}
		fresh.Update(c.plans) // for the verdicts; reasons come next
		keepReasons(fresh, c.recorded)
		table += format(c, fresh)
		switch {
		case s.Record:
			return table, errors.Join(append(fresh.Update(c.plans), store(c, fresh))...)
		case isNew:
			return table, errors.New("it has no current record; add RECORD=1 to store one")
		}
		if err = reproduces(c, fresh); err == nil || attempt == checkAttempts {
			return table, err
		}
		table += fmt.Sprintf("     trying again: %v\n", err)
	}
}

// measure runs each branch of a scenario several times.
func (s *suite) measure(c *testCase) (*conformance.Record, error) {
	installation := s.installed[c.system]
	record := &conformance.Record{Scenario: c.recorded.Scenario, Program: installation.Program, Client: installation.Client, Runs: s.Runs, Scale: c.scale()}
	reports, errs := make([]*runner.Report, len(c.plans)*s.Runs), make([]error, len(c.plans)*s.Runs)
	var running sync.WaitGroup
	for i, plan := range c.plans {
		branch := conformance.NewBranch(plan)
		if err := c.system.Check(plan); err != nil {
			branch.Skipped = err.Error()
		}
		record.Branches = append(record.Branches, branch)
		for k := i * s.Runs; k < (i+1)*s.Runs && branch.Skipped == ""; k++ {
			running.Go(func() {
				reports[k], errs[k] = s.pool.run(request{Protocol: c.system.Protocol, Text: c.text, Plan: i, Scale: c.scale(), Installation: installation, Verbose: s.Verbose})
			})
		}
	}
	running.Wait()
	var lag time.Duration
	for k, report := range reports {
		if errs[k] != nil {
			return nil, errs[k]
		}
		if report != nil {
			add(&record.Branches[k/s.Runs], report)
			lag = max(lag, report.Lag)
		}
	}
	record.Lag = lag.Round(time.Millisecond).String()
	return record, nil
}

// add adds the values of one run to a branch.
func add(branch *conformance.Branch, report *runner.Report) {
	for i, values := range report.Values {
		line := &branch.Lines[i]
		for j, value := range values {
			if value != "" {
				line.Comparisons[j].Real = append(line.Comparisons[j].Real, value)
			}
		}
		if waited, ok := report.Shortened[i]; ok {
			if least, has := conformance.ParseDuration(line.Shortened); !has || waited < least {
				line.Shortened = conformance.FormatDuration(waited)
			}
		}
	}
}

// keepReasons copies the reason of each difference that the old record has at the same place.
func keepReasons(fresh, old *conformance.Record) {
	for i, branch := range fresh.Branches[:min(len(fresh.Branches), len(old.Branches))] {
		for j, line := range branch.Lines[:min(len(branch.Lines), len(old.Branches[i].Lines))] {
			was := old.Branches[i].Lines[j]
			for k, comparison := range line.Comparisons {
				if at := slices.IndexFunc(was.Comparisons, comparison.SameSubject); at >= 0 && was.Text == line.Text && comparison.Verdict == conformance.Differs {
					line.Comparisons[k].Reason = was.Comparisons[at].Reason
				}
			}
		}
	}
}

// reproduces returns an error for each new real value that is not consistent with the record.
func reproduces(c *testCase, fresh *conformance.Record) (err error) {
	for i, plan := range c.plans {
		for j, step := range plan.Steps {
			for k, check := range step.Checks {
				was, is := c.recorded.Branches[i].Lines[j].Comparisons[k], fresh.Branches[i].Lines[j].Comparisons[k]
				unexpected := func(value string) bool { return !check.Reproduces(value, was.Real, fresh.Scale) }
				if (len(was.Real) == 0) != (len(is.Real) == 0) || slices.ContainsFunc(is.Real, unexpected) {
					err = errors.Join(err, fmt.Errorf("%s: %s is %s, but was recorded as %s", step.Line, is.Label(), realColumn(is), realColumn(was)))
				}
			}
		}
	}
	return err
}

func store(c *testCase, record *conformance.Record) error {
	data, err := record.Marshal()
	if err != nil {
		return err
	}
	file := filepath.Join(c.folder, conformance.File(c.name))
	return errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, data, 0o644))
}

func realColumn(c conformance.Comparison) string {
	if len(c.Real) == 0 {
		return "-"
	}
	return c.Range()
}

// format returns both sides' values as a table.
func format(c *testCase, record *conformance.Record) string {
	var b strings.Builder
	fmt.Fprintf(&b, "==== %v on %s (scale %d, lag %s)\n", c, record.Program, record.Scale, record.Lag)
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, branch := range record.Branches {
		fmt.Fprintf(w, "     branch %s\t\tsimulator\treal\t%s\n", branch.Name, branch.Skipped)
		for _, line := range branch.Lines {
			for _, comparison := range line.Comparisons {
				verdict := string(comparison.Verdict)
				if comparison.Reason != "" {
					verdict += " (accepted)"
				}
				fmt.Fprintf(w, "     %s\t%s\t%s\t%s\t%s\n", line.Text, strings.TrimPrefix(comparison.Label(), "the "), comparison.Simulator, realColumn(comparison), verdict)
			}
		}
	}
	_ = w.Flush() // a strings.Builder does not fail
	return b.String()
}
