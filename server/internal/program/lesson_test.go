package program

import (
	"bytes"
	"html"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestATeacherCreatesChecksAndServesALesson(t *testing.T) {
	dir := t.TempDir()
	own := filepath.Join(dir, "week-3")
	command := func(want int, args ...string) string {
		t.Helper()
		var out, errs bytes.Buffer
		if code := withStreams(strings.NewReader(""), &out, &errs).Run(t.Context(), args); code != want {
			t.Fatalf("%q: exit %d\n%s%s", args, code, out.String(), errs.String())
		}
		return out.String() + errs.String()
	}
	command(0, "lesson", "new", own)
	command(1, "lesson", "new", own)
	if said := command(0, "lesson", "check", own); !strings.Contains(said, "week-3: all checks passed") {
		t.Errorf("got %s", said)
	}
	figure := filepath.Join(own, "cut.txt")
	text, err := os.ReadFile(figure)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(figure, bytes.Replace(text, []byte("expect leaders = 2"), []byte("expect leaders = 1"), 1), 0o644); err != nil {
		t.Fatal(err)
	}
	if said := command(1, "lesson", "check", dir); !strings.Contains(said, "week-3/cut.txt:8: ") {
		t.Errorf("got %s", said)
	}

	site := served(t, "--lessons", dir)
	for path, want := range map[string]string{
		"/lessons/week-3":           "Three servers keep working when one crashes",
		"/lessons":                  "Surviving a crash",
		"/play/lesson/week-3/crash": "crash",
		"/lessons/elections":        "two leaders",
	} {
		if r, page := get(t, site+path); r.StatusCode != http.StatusOK || !strings.Contains(string(page), want) {
			t.Errorf("%s: %s", path, r.Status)
		}
	}
}

// testdata/released-lesson is the starter lesson as an earlier release wrote it, with that release's narration.
func TestALessonFromAnEarlierReleasePassesWithANoticeToRefreshIt(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "week-3")
	if err := os.CopyFS(dir, os.DirFS("testdata/released-lesson")); err != nil {
		t.Fatal(err)
	}
	refresh := "quorumlab lesson check " + dir + " --write\n"
	code, stdout, stderr := run(t, "lesson", "check", dir)
	for _, want := range []string{"week-3/crash.txt: notice: the recorded output below ---- is out of date\n", refresh, "week-3: all checks passed\n"} {
		if code != 0 || !strings.Contains(stdout, want) {
			t.Errorf("got %d, %s%s; want 0 and %q", code, stdout, stderr, want)
		}
	}
	run(t, "lesson", "check", dir, "--write")
	if code, stdout, stderr := run(t, "lesson", "check", dir); code != 0 || strings.Contains(stdout, "out of date") || strings.Contains(stdout, refresh) {
		t.Errorf("after --write: got %d, %s%s", code, stdout, stderr)
	}
}

func TestAReleasedLessonWithALimitPassesIfItsSolutionKeepsIt(t *testing.T) {
	for limit, kept := range map[string]bool{"not crashed n3": true, "downtime n1 <= 5s": false} {
		dir := filepath.Join(t.TempDir(), "week-3")
		if err := os.CopyFS(dir, os.DirFS("testdata/released-lesson")); err != nil {
			t.Fatal(err)
		}
		file := filepath.Join(dir, "lesson.md")
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		text = bytes.Replace(text, []byte("  budget crash=2\n"), []byte("  goal "+limit+"\n  budget crash=2\n"), 1)
		if err := os.WriteFile(file, text, 0o644); err != nil {
			t.Fatal(err)
		}
		code, stdout, stderr := run(t, "lesson", "check", dir)
		if said := stdout + stderr; (code == 0) != kept || !kept && !strings.Contains(said, "must reach the goal: expected downtime n1") {
			t.Errorf("%s: got %d, %s", limit, code, said)
		}
		r, page := get(t, served(t, "--lessons", filepath.Dir(dir))+"/lessons/week-3")
		if r.StatusCode != http.StatusOK || !strings.Contains(string(page), "must still be true when the run ends") {
			t.Errorf("%s: the page does not state the limit: %s", limit, r.Status)
		}
	}
}

func TestEachLessonHasAPlanWhoseRunsIncludeTheirPolls(t *testing.T) {
	site := served(t)
	path, err := course()
	if err != nil {
		t.Fatal(err)
	}
	begins := regexp.MustCompile(`href="(/play/lesson/[^"]+)"`)
	votes := 0
	for _, l := range path.Lessons() {
		r, plan := get(t, site+"/teach/"+l.ID)
		if r.StatusCode != http.StatusOK || strings.Count(string(plan), " min</span>") < 1 {
			t.Errorf("%s has no plan: %s", l.ID, r.Status)
		}
		for _, run := range begins.FindAllStringSubmatch(string(plan), -1) {
			r, page := get(t, site+html.UnescapeString(run[1]))
			if r.StatusCode != http.StatusOK || !regexp.MustCompile(`data-ready="[^"]*&#34;text&#34;`).Match(page) {
				t.Errorf("%s: %s has no poll: %s", l.ID, run[1], r.Status)
			}
			votes++
		}
	}
	if votes < 20 {
		t.Errorf("only %d polls have a run, want at least 20", votes)
	}
}
