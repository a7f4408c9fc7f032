package program

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/server/cli"
	"quorumlab/server/internal/child"
	"quorumlab/server/internal/grading"
	"quorumlab/server/internal/labs"
	"quorumlab/server/lesson"
)

// gradeOptions holds the flags of grade.
type gradeOptions struct {
	out    string
	secret string // "" for a random one
	jobs   int
	limits child.Limits
}

// grade defines the command that grades a folder of submissions.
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
	return flags, func(ctx context.Context, args []string) int {
		if child.Is() {
			return grading.Serve(m.Stdin, m.Stdout)
		}
		if len(args) != 2 {
			return m.Usage("grade", "expected a lab and a folder of submissions, as in `grade at-most-once-rpc submissions`")
		}
		if err := checkLimits(o.limits); err != nil {
			return m.Usage("grade", "%v", err)
		}
		if name, ok := strings.CutPrefix(args[0], designPrefix); ok && !exists(args[0]) {
			return m.gradeDesign(name, args[1], o)
		}
		l, err := findLab(args[0])
		if err == nil {
			err = m.gradeFolder(ctx, l, args[1], o)
		}
		if err != nil && ctx.Err() != nil {
			err = errors.New("interrupted; no grades were written")
		}
		if err != nil {
			return m.Fail("grade", err)
		}
		return cli.ExitOK
	}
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
	return l, nil
}

func (m *Main) gradeFolder(ctx context.Context, l *labs.Lab, dir string, o gradeOptions) error {
	skipped := 0
	submissions, err := grading.Find(dir, func(name, why string) {
		skipped++
		fmt.Fprintf(m.Stderr, "Skipped %s: %s.\n", name, why)
	})
	if err != nil {
		return err
	} else if len(submissions) == 0 {
		return fmt.Errorf("no submissions in %s: expected files whose names end in .py or .star", dir)
	}
	o.out = cmp.Or(o.out, "grades-"+l.ID)
	out, err := grading.OpenOutput(o.out)
	if err == nil {
		err = out.Create()
	}
	if err != nil {
		return err
	}
	g := grading.Grader{Checks: l.Checks, ChecksText: l.ChecksText, Secret: cmp.Or(o.secret, rand.Text()), Limits: o.limits}
	count := say.Count(len(submissions), "submission", "submissions")
	fmt.Fprintf(m.Stderr, "Grading %s, %d at a time.\n", count, min(o.jobs, len(submissions)))
	if o.secret == "" {
		fmt.Fprintf(m.Stdout, "To repeat this grading with the same seeds, add --secret %s\n", g.Secret)
	}
	grades, err := g.All(ctx, submissions, o.jobs, func(done int, grade *grading.Grade) {
		fmt.Fprintln(m.Stderr, strings.TrimSpace(fmt.Sprintf("[%d/%d] %s: %d of %d points. %s", done, len(submissions), grade.Name, grade.Total(), l.Checks.Points(), engine.Plain(grade.Stopped))))
	})
	if err != nil {
		return err
	}
	if out, err = grading.OpenOutput(o.out); err != nil { // its files may have been edited in the meantime
		return err
	}
	files := g.Report(grades, out.Free)
	if err := out.Write(files); err != nil {
		return err
	}
	fmt.Fprintf(m.Stdout, "Graded %s: %s\n", count, filepath.Join(o.out, grading.TableFile))
	if skipped > 0 {
		fmt.Fprintf(m.Stdout, "Skipped %s, listed above.\n", say.Count(skipped, "file or folder", "files or folders"))
	}
	if len(files) > 1 {
		fmt.Fprintf(m.Stdout, "Each failure has a file that replays it, such as:\n  %s run %s\n", m.Name, filepath.Join(o.out, files[0].Name))
	}
	return nil
}
