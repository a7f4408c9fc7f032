package grading

import (
	"context"
	"fmt"
	"io/fs"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/server/internal/content/exercises"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/internal/program/child"
	"quorumlab/server/lesson"
)

// reviewSecrets give the page's seed and four others. A bound that only a lucky seed meets would fail students who passed in the page.
var reviewSecrets = []string{"", "check-1", "check-2", "check-3", "check-4"}

// ReviewExercise checks a teacher's design exercise: its starting design must fail, and its reference design must pass. files holds the
// exercise's folder.
func ReviewExercise(ctx context.Context, files fs.FS, e *exercises.Exercise, limits child.Limits) (problems, notices lesson.Problems, err error) {
	grade := func(design, secret string) (g Grade) {
		if err == nil {
			g, err = (&Grader{Exercise: e.ID, ExerciseSpec: e.Spec, Secret: secret, Limits: limits}).One(ctx, Submission{Code: design})
		}
		return g
	}
	problem := func(file, text string) {
		problems = append(problems, lesson.Problem{File: e.ID + "/" + file, Text: text})
	}
	if start := grade(e.Start, ""); start.Total() > 0 {
		problem(exercises.StartFile, "the starting design already passes; remove a part of it, or tighten a target")
	}
	if public := grade(exercise.Find(e.Base).Reference(), ""); public.Total() > 0 {
		notices = append(notices, lesson.Problem{File: e.ID + "/" + exercises.BriefFile,
			Text: "the reference design of " + e.Base + " also passes this exercise, and students can load it at /design?exercise=" + e.Base})
	}
	file := e.ID + "/" + exercises.ReferenceFile
	if _, missing := fs.Stat(files, file); missing != nil {
		problem(exercises.ReferenceFile, "missing file: add a design that passes, to show that the targets can be met")
		return problems, notices, err
	}
	design, unread := labs.ReadText(files, file)
	if unread != nil {
		problem(exercises.ReferenceFile, unread.Error())
		return problems, notices, err
	}
	if _, wrong := e.Variant.Submit(design, exercise.DefaultSeed); wrong != nil {
		return append(problems, lesson.In(file, wrong)), notices, err
	}
	for _, secret := range reviewSecrets {
		if reference := grade(design, secret); err == nil && reference.Total() == 0 {
			problem(exercises.ReferenceFile, whyReferenceFails(reference, secret))
			break
		}
	}
	return problems, notices, err
}

func whyReferenceFails(g Grade, secret string) string {
	why := "to finish. " + g.Stopped
	if failures := g.Failures(); len(failures) > 0 {
		why = fmt.Sprintf("in the run %q: %s", failures[0].Check.Title, oneLine(failures[0].Text))
	}
	if secret != "" {
		return "the reference design passes with the page's seed, but with --secret " + secret + " it fails " + why + " Leave more room in the target."
	}
	return "the reference design fails " + why
}
