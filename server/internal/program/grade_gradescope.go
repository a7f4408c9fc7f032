package program

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"

	"quorumlab/server/internal/coursework/grading"
)

// gradescopeFlags are the same for grade and gotest.
type gradescopeFlags struct {
	gradescope string // the path of results.json
	visibility string
}

func (f *gradescopeFlags) define(flags *flag.FlagSet) {
	flags.StringVar(&f.gradescope, "gradescope", "", "FILE")
	flags.StringVar(&f.visibility, "visibility", "", strings.Join(grading.Visibilities, "|"))
}

func (f *gradescopeFlags) check() error {
	switch {
	case f.visibility != "" && f.gradescope == "":
		return errors.New("--visibility needs --gradescope")
	case f.visibility != "" && !slices.Contains(grading.Visibilities, f.visibility):
		return fmt.Errorf("--visibility %s: expected one of %s", f.visibility, strings.Join(grading.Visibilities, ", "))
	}
	return nil
}

// when returns the visibility, or its default.
func (f *gradescopeFlags) when() string { return cmp.Or(f.visibility, "after_due_date") }

// gradeForGradescope grades a folder or zip as one student's submission, and writes results.json.
func (m *Main) gradeForGradescope(ctx context.Context, g *grading.Grader, w grading.Wanted, dir string, o gradeOptions) error {
	d, err := grading.Open(dir)
	if err != nil {
		return err
	}
	defer d.Close()
	grade, err := g.One(ctx, d.One(w))
	if err != nil {
		return err
	}
	if err := os.WriteFile(o.gradescope, g.Gradescope(grade, o.when()), 0o644); err != nil {
		return err
	}
	fmt.Fprintf(m.Stdout, "%d of %d points: %s\n", grade.Total(), g.Points(), o.gradescope)
	return nil
}
