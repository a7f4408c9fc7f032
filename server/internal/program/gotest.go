package program

import (
	"context"
	"errors"
	"flag"
	"io"

	"quorumlab/protocols/gotest"
	"quorumlab/server/cli"
)

// testCourse defines the command that runs a course's Go tests. Nothing else may call gotest.Test, which executes the user's code.
func (m *Main) testCourse() (*flag.FlagSet, cli.Action) {
	var f gotestFlags
	flags := flag.NewFlagSet("gotest", flag.ContinueOnError)
	f.define(flags)
	return flags, func(ctx context.Context, args []string) int {
		if err := f.complete(args); err != nil {
			return m.Usage("gotest", "%v", err)
		}
		status := newStatusLine(m.Stderr)
		f.Progress = status.show
		result, err := gotest.Test(ctx, f.Options)
		status.clear()
		if err != nil && ctx.Err() == nil && f.gradescope != "" {
			err = errors.Join(err, writeGradescopeProblem(f.gradescope, err))
		}
		if err != nil || ctx.Err() != nil {
			return m.notTested(ctx, "gotest", err)
		}
		if err := m.reportCourse(ctx, m.newGotestReport(&f, result)); err != nil {
			return m.Fail("gotest", err)
		}
		if f.gradescope != "" { // the status is the autograder's, and the file has the student's result
			return cli.ExitOK
		}
		return result.Outcome.ExitStatus()
	}
}

// reportCourse saves a report's files, and prints it. It prints that even if nothing can be saved.
func (m *Main) reportCourse(ctx context.Context, r *gotestReport) error {
	var saveErr, gradeErr error
	if r.flags.gradescope == "" || r.flags.out != "" {
		saveErr = r.save(func(recording string) ([]byte, error) { return m.playerPage(ctx, recording) })
	}
	if r.flags.gradescope != "" {
		gradeErr = r.writeGradescope()
	}
	if r.flags.format == "json" {
		return errors.Join(saveErr, gradeErr, writeJSON(m.Stdout, r))
	}
	_, err := io.WriteString(m.Stdout, r.text())
	return errors.Join(saveErr, gradeErr, err)
}
