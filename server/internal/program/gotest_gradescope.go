package program

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/protocols/outcome"
	"quorumlab/server/internal/coursework/grading"
)

// writeGradescope writes results.json, with one point for each test.
func (r *gotestReport) writeGradescope() error {
	var tests []grading.GradescopeTest
	for _, t := range r.Tests {
		tests = append(tests, r.gradescopeTest(t))
	}
	summary := slices.Concat([]string{"The tests ran in virtual time. Each earns a point if it passes with every seed."}, r.Unchecked, r.Notes)
	return writeResults(r.flags.gradescope, strings.Join(summary, "\n"), tests)
}

func (r *gotestReport) gradescopeTest(t *reportedTest) grading.GradescopeTest {
	g := grading.GradescopeTest{Name: t.Name, MaxScore: 1, Visibility: r.flags.when()}
	var b strings.Builder
	switch t.Outcome {
	case outcome.Passed:
		g.Score, g.Status, g.Output = 1, "passed", fmt.Sprintf("Passed with %s.", r.seeds())
		if len(r.Unchecked) > 0 {
			g.Name += " (rules not checked)"
			g.Output = fmt.Sprintf("The course's test passed with %s.\n%s", r.seeds(), strings.Join(r.Unchecked, "\n"))
		}
		return g
	case outcome.Failed:
		g.Status = "failed"
		fmt.Fprintf(&b, "Failed with seed %d.\n", t.Run.Seed)
	default: // Gradescope has no third status
		g.Name += " (not checked)"
		fmt.Fprintf(&b, "Not checked: the run with seed %d has no result, so it has no point yet. Ask your teacher to look at it.\n", t.Run.Seed)
	}
	r.writeRun(&b, t)
	inFolder := r.flags.Options
	inFolder.Dir = "."
	fmt.Fprintf(&b, "\nTo repeat it, run this in the lab's folder: %s %s", r.command, inFolder.Repeat(t.Name, t.Run.Seed))
	g.Output = b.String()
	return g
}

// writeGradescopeProblem writes results.json for a submission whose tests could not run, such as one that does not compile.
func writeGradescopeProblem(path string, problem error) error {
	return writeResults(path, "No test could run: "+problem.Error(), []grading.GradescopeTest{})
}

func writeResults(path, summary string, tests []grading.GradescopeTest) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return os.WriteFile(path, grading.GradescopeResults(summary, tests), 0o644)
}
