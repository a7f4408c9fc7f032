package shelf

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/server/catalog"
	"quorumlab/server/lesson"
)

func builtinTexts(t *testing.T) Texts {
	t.Helper()
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	var ps []catalog.Protocol
	for _, e := range all.Playable() {
		ps = append(ps, catalog.Protocol{Name: e.Protocol.Name, Module: e.Module})
	}
	c, err := catalog.New(ps, nil)
	if err != nil {
		t.Fatal(err)
	}
	return Texts{Catalog: c, Lessons: course}
}

// newShelf creates a folder with a starter lesson for each name, and a Shelf that reads it.
func newShelf(t *testing.T, names ...string) (string, *Shelf) {
	t.Helper()
	dir := t.TempDir()
	for _, name := range names {
		if err := Begin(filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	return dir, New(os.DirFS(dir), builtinTexts(t), lessons.Files, all.Protocol)
}

func change(t *testing.T, file, old, text string) {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil || !strings.Contains(string(data), old) {
		t.Fatalf("%s: expected %q in it, %v", file, old, err)
	}
	if err := os.WriteFile(file, []byte(strings.Replace(string(data), old, text, 1)), 0o644); err != nil {
		t.Fatal(err)
	}
}

// With -rewrite, this refreshes the starter lesson's recorded output.
func TestTheStarterLessonHasCurrentOutput(t *testing.T) {
	scenariotest.Folder(t, "first/*.txt", all.Protocol)
}

func TestStaleOutputIsReportedSeparatelyFromProblems(t *testing.T) {
	for name, c := range map[string]struct {
		file, old, text string
		problems, stale bool
	}{
		"reworded output":      {"cut.txt", "----\n", "----\n0ms        Other words.\n", false, true},
		"no recorded output":   {"extra.txt", "", "cluster raft\nexpect leaders = 0\n", true, false},
		"a failed expectation": {"cut.txt", "expect leaders = 2", "expect leaders = 1", true, false},
		"a fault of style":     {"lesson.md", "so it retries", "so it simply retries", true, false},
	} {
		dir, s := newShelf(t, "a")
		if file := filepath.Join(dir, "a", c.file); c.old != "" {
			change(t, file, c.old, c.text)
		} else if err := os.WriteFile(file, []byte(c.text), 0o644); err != nil {
			t.Fatal(err)
		}
		_, found := s.Review("", nil)
		if len(found.Problems) > 0 != c.problems || len(found.Stale) > 0 != c.stale {
			t.Errorf("%s: got %+v", name, found)
		}
		if !c.stale {
			continue
		}
		if _, strict := s.Check("", nil); len(strict) != len(found.All()) {
			t.Errorf("%s: Check reports %v, want all of %v", name, strict, found.All())
		}
	}
}

func TestANewLessonPassesAllChecks(t *testing.T) {
	_, s := newShelf(t, "week-3")
	checked, problems := s.Check("", nil)
	if len(checked) != 1 || checked[0] != "week-3" {
		t.Errorf("checked %v", checked)
	}
	for _, p := range problems {
		t.Error(p)
	}
}

func TestAnErrorInOneLessonNamesItsLineAndOtherLessonsStillLoad(t *testing.T) {
	dir, s := newShelf(t, "a", "b", "c", "d", "elections")
	change(t, filepath.Join(dir, "b", "lesson.md"), "until: 223.2ms", "untill: 223.2ms")
	change(t, filepath.Join(dir, "c", "crash.txt"), "\ncrash n1", "\ncrsh n1")
	change(t, filepath.Join(dir, "d", "lesson.md"), "needs: [elections]", "needs: [b]")
	texts := s.Texts()
	if _, ok := texts.Lessons.Lesson("a", lesson.English); !ok {
		t.Error("a is left out")
	}
	if _, ok := texts.Catalog.Scenario("lesson/a/crash"); !ok {
		t.Error("the figure of a can't be played")
	}
	for _, id := range []string{"b", "c", "d"} {
		if _, ok := texts.Lessons.Lesson(id, lesson.English); ok {
			t.Errorf("%s is shown", id)
		}
	}
	said := texts.Problems.Error()
	for _, want := range []string{`b/lesson.md:59: unknown key "untill"; did you mean "until"?`, "c/crash.txt:10: unknown action", "d/lesson.md:7: needs: expected the ID of an earlier lesson", "a built-in lesson named elections already exists"} {
		if !strings.Contains(said, want) {
			t.Errorf("expected %q in\n%s", want, said)
		}
	}
}

func TestALessonIsReloadedWhenItsFileChanges(t *testing.T) {
	dir, s := newShelf(t, "a")
	before := s.Texts()
	s.lastPoll = time.Time{}
	if s.Texts() != before {
		t.Error("the lesson was reloaded although nothing changed")
	}
	change(t, filepath.Join(dir, "a", "lesson.md"), "title: Three", "title: Any three")
	s.lastPoll = time.Time{}
	if l, ok := s.Texts().Lessons.Lesson("a", lesson.English); !ok || !strings.HasPrefix(l.Head.Title.Source, "Any three") {
		t.Error("the change is not shown")
	}
}

// Lesson content is untrusted: it must not add HTML elements, use script URLs or break out of an attribute.
func TestALessonCannotInjectScripts(t *testing.T) {
	text, err := fs.ReadFile(first, "first/lesson.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ old, with string }{
		{"The heartbeats from n1 stop", "<script>alert(1)</script> The heartbeats from n1 stop"},
		{"The heartbeats from n1 stop", "<img src=x onerror=alert(1)> The heartbeats from n1 stop"},
		{"The heartbeats from n1 stop", "[here](javascript:alert(1)) The heartbeats from n1 stop"},
		{"The heartbeats from n1 stop", "![here](data:text/html,x) The heartbeats from n1 stop"},
		{"label: Crash n1", "label: \"<b onclick=alert(1)>Crash</b>\""},
	} {
		files := fstest.MapFS{"a/lesson.md": {Data: []byte(strings.Replace(string(text), c.old, c.with, 1))}}
		for _, name := range []string{"crash.txt", "cut.txt"} {
			data, err := fs.ReadFile(first, "first/"+name)
			if err != nil {
				t.Fatal(err)
			}
			files["a/"+name] = &fstest.MapFile{Data: data}
		}
		if texts := New(files, builtinTexts(t), lessons.Files, all.Protocol).Texts(); len(texts.Problems) == 0 || texts.Problems[0].Line == 0 {
			t.Errorf("%s was accepted: %v", c.with, texts.Problems)
		}
	}
}

func TestBeginRejectsAnExistingFolderOrAnInvalidName(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{dir, filepath.Join(dir, "Week 3"), filepath.Join(dir, "..")} {
		if err := Begin(name); err == nil {
			t.Errorf("a lesson was created in %s", name)
		}
	}
}
