package grading

import (
	"context"
	"fmt"
	"io/fs"

	"quorumlab/server/internal/content/labs"
	"quorumlab/server/internal/program/child"
	"quorumlab/server/lesson"
)

// Review checks a teacher's lab: its starter must score nothing, and its reference solution, if there is one, must get full marks. files
// holds the lab's folder.
func Review(ctx context.Context, files fs.FS, l *labs.Lab, limits child.Limits) (problems lesson.Problems, err error) {
	g := Grader{Checks: l.Checks, ChecksText: l.ChecksText, Secret: "lesson check", Limits: limits}
	problem := func(file string, line int, text string) {
		problems = append(problems, lesson.Problem{File: l.ID + "/" + file, Line: line, Text: text})
	}
	starter, err := g.One(ctx, Submission{Code: l.Starter})
	if err != nil {
		return nil, err
	}
	for i, r := range starter.Results {
		if starter.Points(i) > 0 {
			problem(labs.ChecksFile, r.Check.Line, fmt.Sprintf("%s already passes the check %s; the first check should demand progress that the starter doesn't make", labs.StarterFile, r.Check.Name))
		}
	}
	if starter.Stopped != "" {
		problem(labs.StarterFile, 0, starter.Stopped)
	}
	if _, err := fs.Stat(files, l.ID+"/"+labs.ReferenceFile); err != nil {
		return problems, nil
	}
	code, err := labs.ReadText(files, l.ID+"/"+labs.ReferenceFile)
	if err != nil {
		problem(labs.ReferenceFile, 0, err.Error())
		return problems, nil
	}
	reference, err := g.One(ctx, Submission{Code: code})
	for _, r := range reference.Failures() {
		problem(labs.ReferenceFile, r.Line, fmt.Sprintf("the reference solution doesn't pass the check %s: %s", r.Check.Name, oneLine(r.Text)))
	}
	if reference.Stopped != "" {
		problem(labs.ReferenceFile, 0, reference.Stopped)
	}
	return problems, err
}
