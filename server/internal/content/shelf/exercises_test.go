package shelf

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/compose/exercise"
)

const exerciseBrief = `---
title: Orders: <b>cheap</b>
base: checkout
budget: 600
targets:
  recovery: off
  p99: 100ms
---
Take orders. See [the notes](notes.txt). 1 < 2.

## Hint: queues

Add one.

## Discussion

Kafka buffers them.

## Rules

None.
`

// exerciseShelf returns a shelf with one folder. Its alias.txt is a link to the reference design.
func exerciseShelf(t *testing.T, id string, files map[string]string) (dir string, s *Shelf) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), id)
	if err := os.MkdirAll(filepath.Join(dir, "solutions"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, files := range []map[string]string{{"exercise.md": exerciseBrief, "notes.txt": "Notes", "solutions/reference.txt": exercise.Find("checkout").Reference()}, files} {
		for name, text := range files {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
	if err := os.Symlink("solutions/reference.txt", filepath.Join(dir, "alias.txt")); err != nil {
		t.Fatal(err)
	}
	if labCourse.Lessons == nil {
		labCourse = builtinTexts(t)
	}
	return dir, New(Dir(filepath.Dir(dir)), labCourse, lessons.Files, all.Protocol)
}

func TestAnExerciseIsReadAndReloaded(t *testing.T) {
	windows := func(text string) string { return "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n") }
	dir, s := exerciseShelf(t, "orders", map[string]string{"exercise.md": windows(exerciseBrief)})
	texts := s.Texts()
	if len(texts.Exercises) != 1 || len(texts.Problems)+len(texts.Skipped) > 0 {
		t.Fatalf("got %v, %v", texts.Problems, texts.Skipped)
	}
	e := texts.Exercises[0]
	if e.Spec != "base checkout\nbudget 600\np99 100ms\nrecovery off\n" || e.Variant.Title != "Orders: <b>cheap</b>" || !strings.Contains(e.Start, "on order") ||
		!strings.Contains(e.Brief, "None.") || !strings.Contains(e.Brief, "1 &lt; 2") || strings.Contains(e.Brief, "Add one") || strings.Contains(e.Brief, "Kafka") ||
		len(e.Hints) != 1 || e.Hints[0].Title != "queues" || !strings.Contains(e.Discussion, "Kafka") {
		t.Errorf("got %+v", e)
	}
	for name, served := range map[string]bool{"notes.txt": true, "solutions/reference.txt": false, "alias.txt": false, "exercise.md": false} {
		if file, err := s.Attachment("orders", name); (err == nil) != served {
			t.Errorf("%s: %v", name, err)
		} else if served {
			file.Close()
		}
	}
	const start = "system\nservice shop\n  on order\n    work 1ms\n"
	if err := os.WriteFile(filepath.Join(dir, "start.txt"), []byte(windows(start)), 0o644); err != nil {
		t.Fatal(err)
	}
	s.lastPoll = time.Time{}
	if got := s.Texts().Exercises[0].Start; got != start {
		t.Errorf("got %q", got)
	}
	if err := os.Rename(filepath.Join(dir, "alias.txt"), filepath.Join(dir, "start.txt")); err != nil {
		t.Fatal(err)
	}
	s.lastPoll = time.Time{}
	if texts := s.Texts(); len(texts.Exercises) > 0 || !strings.Contains(texts.Problems.Error(), "orders/start.txt: it is a link to a solution") {
		t.Errorf("got %v", texts.Problems)
	}
}

func TestAnExercisesProblemsNameTheFileAndLine(t *testing.T) {
	with := func(old, new string) string { return strings.Replace(exerciseBrief, old, new, 1) }
	for _, c := range []struct{ id, file, text, want string }{
		{"checkout", "exercise.md", exerciseBrief, "checkout/exercise.md: a built-in exercise named checkout already exists"},
		{"a b", "exercise.md", exerciseBrief, "invalid exercise name"},
		{"a", "exercise.md", with("budget", "budgt"), `a/exercise.md:4: unknown key "budgt"; did you mean "budget"?`},
		{"a", "exercise.md", with("base: checkout\n", ""), "a/exercise.md:1: missing base"},
		{"a", "exercise.md", with("checkout", "chekout"), `a/exercise.md:3: base: expected`},
		{"a", "exercise.md", with("recovery", "recovry"), `did you mean "recovery"?`},
		{"a", "exercise.md", with("100ms", "100"), "a/exercise.md:7: p99: expected a value such as 250ms"},
		{"a", "exercise.md", with("100ms", `"1s\nlost off"`), "a/exercise.md:7: p99: expected a value such as 250ms"},
		{"a", "exercise.md", with("recovery", "p99"), `a/exercise.md:7: duplicate key "p99"`},
		{"a", "exercise.md", with("  recovery: off\n  p99:", "  -"), "a/exercise.md:6: expected keys and values"},
		{"a", "exercise.md", with("notes.txt", "solutions/reference.txt"), "a/exercise.md:9: solutions/reference.txt: solutions are never served"},
		{"a", "exercise.md", with("notes.txt", "alias.txt"), "a/exercise.md:9: alias.txt: solutions are never served"},
		{"a", "exercise.md", with("Take", "<img src=x>"), "a/exercise.md:9: HTML is not allowed"},
		{"a", "start.txt", "system\npart db casandra\n", "a/start.txt:2: "},
		{"a", "start.txt", "cluster raft\n", "a/start.txt: expected a design"},
		{"a", "start.txt", "", "a/start.txt: expected a design"},
	} {
		_, s := exerciseShelf(t, c.id, map[string]string{c.file: c.text})
		if texts := s.Texts(); len(texts.Exercises) > 0 || len(texts.Problems) != 1 || !strings.Contains(texts.Problems.Error(), c.want) {
			t.Errorf("got %v, want %s", texts.Problems, c.want)
		}
	}
}

func TestAHandoutNamedExerciseIsNoExercise(t *testing.T) {
	_, s := exerciseShelf(t, "week-1", map[string]string{"lesson.md": "# Week 1\n\nSee [the handout](exercise.md).\n"})
	_, ok := s.Texts().Lessons.Lesson("week-1", "en")
	if texts := s.Texts(); !ok || len(texts.Exercises)+len(texts.Problems) > 0 {
		t.Errorf("beside a lesson: %v", texts.Problems)
	}
	_, s = labShelf(t, "echo", map[string]string{"exercise.md": exerciseBrief})
	if texts := s.Texts(); len(texts.Labs) != 1 || len(texts.Exercises)+len(texts.Problems) > 0 {
		t.Errorf("beside a lab: %v", texts.Problems)
	}
	dir, s := exerciseShelf(t, "handouts", map[string]string{"exercise.md": "# Prove it\n"})
	if err := os.RemoveAll(filepath.Join(dir, "solutions")); err != nil {
		t.Fatal(err)
	}
	if texts := s.Texts(); len(texts.Skipped) != 1 || len(texts.Exercises)+len(texts.Problems) > 0 {
		t.Errorf("by itself: %v, %v", texts.Problems, texts.Skipped)
	}
}
