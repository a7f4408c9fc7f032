package program

import (
	"context"
	"fmt"
	"os"

	"quorumlab/server/internal/coursework/grading"
)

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
	if err := os.WriteFile(o.gradescope, g.Gradescope(grade, o.visibility), 0o644); err != nil {
		return err
	}
	fmt.Fprintf(m.Stdout, "%d of %d points: %s\n", grade.Total(), g.Points(), o.gradescope)
	return nil
}
