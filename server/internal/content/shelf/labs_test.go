package shelf

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
)

const labTask = "---\ntitle: Echo\nsummary: Retries: why and how.\nlesson: retries\n---\nWrite `Server`.\n\n## Hint: timers\n\nSet one.\n\n### More\n\nRepeat it.\n\n## Rules\n\nNone.\n"

// labCourse holds the built-in texts once a test has loaded them.
var labCourse Texts

// labShelf returns a shelf with one lab, some of whose files are replaced.
func labShelf(t *testing.T, id string, replaced map[string]string) (dir string, s *Shelf) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), id)
	if err := os.MkdirAll(filepath.Join(dir, "solutions"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, files := range []map[string]string{{
		"lab.md":                 labTask,
		"starter.py":             "class Server:\r\n    pass\r\n",
		"checks.lab":             "def goal_up():\n    return True\n====\ntest works 1 seeds 1\ncluster script\n",
		"solutions/reference.py": "class Server:\n    secret = 1\n",
	}, replaced} {
		for name, text := range files {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
	if err := os.Symlink("solutions/reference.py", filepath.Join(dir, "alias.py")); err != nil {
		t.Fatal(err)
	}
	if labCourse.Lessons == nil {
		labCourse = builtinTexts(t)
	}
	return dir, New(Dir(filepath.Dir(dir)), labCourse, lessons.Files, all.Protocol)
}

func TestALabIsReadAndReloaded(t *testing.T) {
	dir, s := labShelf(t, "echo", nil)
	texts := s.Texts()
	if len(texts.Labs) != 1 || len(texts.Problems)+len(texts.Skipped) > 0 {
		t.Fatalf("got %+v", texts)
	}
	l := texts.Labs[0]
	if l.Summary != "Retries: why and how." || !l.Custom || l.Starter != "class Server:\n    pass\n" || l.Checks.Points() != 1 ||
		!strings.Contains(l.Task, `<h2 id="s-rules">Rules</h2>`) || strings.Contains(l.Task, "Repeat") ||
		len(l.Hints) != 1 || l.Hints[0].Title != "timers" || !strings.Contains(l.Hints[0].HTML, "Repeat it.") {
		t.Errorf("got %+v", l)
	}
	if err := os.WriteFile(filepath.Join(dir, "starter.py"), []byte("class Node:\n    pass\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	s.lastPoll = time.Time{}
	if starter := s.Texts().Labs[0].Starter; !strings.Contains(starter, "Node") {
		t.Errorf("got %s", starter)
	}
}

func TestALabsProblemsNameTheFileAndLine(t *testing.T) {
	for _, c := range []struct{ id, file, text, want string }{
		{"new", "lab.md", labTask, "new/lab.md: the page /labs/new already exists"},
		{"at-most-once-rpc", "lab.md", labTask, "at-most-once-rpc/lab.md: a built-in lab named"},
		{"a", "lab.md", "No title.\n", "a/lab.md:1: missing title"},
		{"a", "lab.md", "---\ntitle: A\nminuts: 3\n---\n", `a/lab.md:3: unknown key "minuts"`},
		{"a", "lab.md", "---\ntitle: A\nlesson: none\n---\n", "a/lab.md:3: lesson: no lesson has the ID none"},
		{"a", "lab.md", "# A\n\n<script>alert(1)</script>\n", "a/lab.md:3: HTML is not allowed"},
		{"a", "lab.md", "# A\n\n[It](solutions/reference.py)\n", "a/lab.md:3: solutions/reference.py: solutions are never served"},
		{"a", "lab.md", "# A\n\n[It](alias.py)\n", "a/lab.md:3: alias.py: solutions are never served"},
		{"a", "starter.py", "class Server:\n    def f(self)\n", "a/starter.py:2: "},
		{"a", "checks.lab", "\ndef goal_up():\n    return x\n====\ntest a 1 seeds 1\ncluster script\n", "a/checks.lab:3: "},
		{"a", "checks.lab", "====\ntest a 1 seeds 0\n", "a/checks.lab:2: "},
	} {
		_, s := labShelf(t, c.id, map[string]string{c.file: c.text})
		if texts := s.Texts(); len(texts.Labs) > 0 || !strings.HasPrefix(texts.Problems.Error(), c.want) {
			t.Errorf("%q: got %d labs and %v; want %s", c.text, len(texts.Labs), texts.Problems, c.want)
		}
	}
}

func TestALessonBesideALabCannotAttachItsSolutions(t *testing.T) {
	_, s := labShelf(t, "a", map[string]string{"lesson.md": "# A\n\n[1](solutions/reference.py) [2](alias.py) [3](starter.py)\n"})
	for name, served := range map[string]bool{"solutions/reference.py": false, "alias.py": false, "starter.py": true} {
		f, err := s.Attachment("a", name)
		if (err == nil) != served {
			t.Errorf("%s: got %v", name, err)
		}
		if err == nil {
			f.Close()
		}
	}
}

func TestALessonsHandoutNamedLabIsNotALab(t *testing.T) {
	dir, s := labShelf(t, "a", map[string]string{"lesson.md": "# A\n\n[Answers](solutions/reference.py)\n"})
	for _, name := range []string{"starter.py", "checks.lab"} {
		if err := os.Remove(filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	f, err := s.Attachment("a", "solutions/reference.py")
	if texts := s.Texts(); err != nil || len(texts.Labs)+len(texts.Problems) > 0 {
		t.Fatalf("got %v, %+v", err, texts)
	}
	f.Close()
}
