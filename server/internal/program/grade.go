package program

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/outcome"
	"quorumlab/server/cli"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/internal/coursework/grading"
	"quorumlab/server/internal/program/child"
	"quorumlab/server/lesson"
)

// gradeOptions holds the flags of grade.
type gradeOptions struct {
	out    string
	secret string // "" for a random one
	jobs   int
	limits child.Limits

	timeGiven bool // --max-time

	perStudent bool
	file       string // the one to grade among a student's files
	gradescopeFlags
}

// grade defines the command that grades submissions.
func (m *Main) grade() (*flag.FlagSet, cli.Action) {
	o := gradeOptions{jobs: runtime.GOMAXPROCS(0)}
	flags := flag.NewFlagSet("grade", flag.ContinueOnError)
	flags.StringVar(&o.out, "out", "", "DIR")
	flags.StringVar(&o.secret, "secret", "", "")
	flags.Func("jobs", "", func(s string) (err error) {
		if o.jobs, err = strconv.Atoi(s); err != nil || o.jobs < 1 {
			return errors.New("must be an integer, at least 1")
		}
		return nil
	})
	limitFlags(flags, &o.limits)
	flags.BoolVar(&o.perStudent, "per-student", false, "")
	flags.StringVar(&o.file, "file", "", "")
	o.gradescopeFlags.define(flags)
	return flags, func(ctx context.Context, args []string) int {
		if child.Is() {
			return grading.Serve(m.Stdin, m.Stdout, m.protocol)
		}
		flags.Visit(func(f *flag.Flag) { o.timeGiven = o.timeGiven || f.Name == "max-time" })
		graded := func(result outcome.Kind, err error) int { return m.graded(ctx, result, err) }
		var archive *grading.Assignment
		if n := len(args); (n == 1 || n == 2) && o.gradescope == "" { // there, a student could upload a manifest
			var err error
			if archive, err = readAssignment(args[n-1]); err != nil {
				return m.Fail("grade", err)
			}
		}
		switch {
		case archive != nil && o.file != "":
			return m.Usage("grade", "an assignment has one file for each submission; leave out --file")
		case archive != nil && len(args) == 1:
			if err := o.check(false); err != nil {
				return m.Usage("grade", "%v", err)
			}
			return graded(m.gradeAssignment(ctx, &grading.Grader{Secret: o.secret, Limits: o.limits}, archive, args[0], o))
		case len(args) != 2:
			return m.Usage("grade", "expected a lab and a folder of submissions, as in `grade at-most-once-rpc submissions`, or an assignment's archive")
		}
		name, design := strings.CutPrefix(args[0], designPrefix)
		custom := isExercise(args[0])
		design = design && !exists(args[0]) || custom
		if err := o.check(design); err != nil {
			return m.Usage("grade", "%v", err)
		}
		g := &grading.Grader{Secret: o.secret, Limits: o.limits}
		w := grading.Wanted{File: o.file, Design: design}
		if design {
			e := exercise.Find(name)
			if custom {
				own, err := readExercise(args[0])
				if err != nil {
					return m.Fail("grade", err)
				}
				e, g.ExerciseSpec, w.Starter = own.Variant, own.Spec, own.Start
			} else if e == nil {
				return m.Usage("grade", "unknown exercise %q; the design exercises are %s, and for your own, name its folder", name, designNames())
			}
			if o.gradescope == "" && !o.perStudent && o.file == "" && !isFolder(args[1]) && !grading.IsZip(args[1]) {
				return m.gradeDesign(e, args[1], o)
			}
			g.Exercise, w.ID, w.Starter = e.Name, e.Name, cmp.Or(w.Starter, e.Start())
		} else {
			l, err := findLab(args[0])
			if err != nil {
				return m.Fail("grade", err)
			}
			g.Checks, g.ChecksText, w.ID, w.Starter = l.Checks, l.ChecksText, l.ID, l.Starter
		}
		if archive != nil {
			return graded(m.gradeAssignment(ctx, g, archive, args[1], o))
		}
		if o.gradescope != "" { // the status is the autograder's, and the file has the student's result
			return graded(outcome.Passed, m.gradeForGradescope(ctx, g, w, args[1], o))
		}
		return graded(m.gradeClass(ctx, g, w, args[1], o))
	}
}

// graded returns the exit code of a grading that ended with err.
func (m *Main) graded(ctx context.Context, result outcome.Kind, err error) int {
	if err != nil && ctx.Err() != nil {
		err = errors.New("interrupted; no grades were written")
	}
	if err != nil {
		return m.Fail("grade", err)
	}
	return result.ExitStatus()
}

func (o *gradeOptions) check(design bool) error {
	if err := o.gradescopeFlags.check(); err != nil {
		return err
	}
	_, badPattern := path.Match(o.file, "")
	switch {
	case badPattern != nil:
		return fmt.Errorf("--file %s: expected a name such as echo.py, src/echo.py or 'lab1*.py'", o.file)
	case o.gradescope != "" && (o.out != "" || o.perStudent):
		return errors.New("--gradescope grades one student and writes one file; leave out --out and --per-student")
	case o.gradescope != "" && o.secret == "" && !design:
		return errors.New("--gradescope needs --secret, so that all students and all attempts get the same seeds")
	}
	return checkLimits(o.limits)
}

// limitFlags defines the flags that bound a child process.
func limitFlags(flags *flag.FlagSet, l *child.Limits) {
	flags.DurationVar(&l.Time, "max-time", child.Default.Time, "")
	flags.IntVar(&l.MemoryMB, "max-memory", child.Default.MemoryMB, "")
}

func checkLimits(l child.Limits) error {
	switch {
	case l.Time <= 0:
		return fmt.Errorf("--max-time %v: expected a duration above 0, such as 30s", l.Time)
	case l.MemoryMB < 32 || l.MemoryMB > 1<<20:
		return fmt.Errorf("--max-memory %d: expected 32 to %d MB", l.MemoryMB, 1<<20)
	}
	return nil
}

// findLab returns the checks of a lab's folder, a .lab file or a built-in lab, in that order of preference.
func findLab(name string) (*labs.Lab, error) {
	file := name
	if inside := filepath.Join(name, labs.ChecksFile); exists(inside) {
		file = inside
	}
	if info, err := os.Stat(file); err == nil && !info.IsDir() {
		return readChecks(file)
	}
	builtIn, broken := labs.BuiltIn()
	var ids []string
	for _, l := range builtIn {
		if ids = append(ids, l.ID); l.ID == name {
			return l, nil
		}
	}
	if exists(name) {
		return nil, fmt.Errorf("the folder %s has no %s; name the lab first, and then the submissions", name, labs.ChecksFile)
	}
	hint := cmp.Or(engine.DidYouMean(name, ids), "; the built-in labs are "+strings.Join(ids, ", "))
	return nil, errors.Join(fmt.Errorf("%s: no such folder, file or built-in lab%s", name, hint), broken)
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// readChecks reads a .lab file. The lab is named after the file or, for checks.lab, its folder.
func readChecks(file string) (*labs.Lab, error) {
	whole, err := filepath.Abs(file)
	if err != nil {
		return nil, err
	}
	dir, name := filepath.Split(whole)
	l := &labs.Lab{ID: strings.TrimSuffix(name, filepath.Ext(name))}
	beside := dir // the folder of the labs that it may include
	if name == labs.ChecksFile {
		l.ID, beside = filepath.Base(dir), filepath.Join(dir, "..")
	}
	if l.ChecksText, err = labs.ReadText(os.DirFS(dir), name); err == nil {
		err = l.ParseChecks(os.DirFS(beside))
	}
	if err != nil {
		return nil, lesson.In(file, err)
	}
	l.Starter, _ = labs.ReadText(os.DirFS(dir), labs.StarterFile) // it only helps to choose among a student's files
	return l, nil
}
