package program

import (
	"errors"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/compose/exercise"
)

func TestDesignExercisesAreListedAndFound(t *testing.T) {
	site := sharedSite(t)
	for _, e := range exercise.All() {
		for _, from := range []string{"/interview", "/find?q=" + url.QueryEscape(e.Title)} {
			_, body := get(t, site+from)
			if page := string(body); !strings.Contains(page, `href="/design?exercise=`+e.Name+`"`) || strings.Contains(page, "Nothing matches well") {
				t.Errorf("%s does not offer %s", from, e.Name)
			}
		}
	}
}

// newExercise creates a copy of rate-limiter, and returns its folder and a function that edits a file in it.
func newExercise(t *testing.T) (dir string, edit func(file, old, new string)) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "quota")
	if code, _, stderr := run(t, "lesson", "new", dir, "--exercise", "rate-limiter"); code != 0 {
		t.Fatal(stderr)
	}
	return dir, func(file, old, new string) {
		t.Helper()
		text, err := os.ReadFile(filepath.Join(dir, file))
		if err != nil || !strings.Contains(string(text), old) {
			t.Fatalf("%s has no %q: %v", file, old, err)
		}
		if err := os.WriteFile(filepath.Join(dir, file), []byte(strings.Replace(string(text), old, new, 1)), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func TestATeachersExerciseIsCheckedAndGraded(t *testing.T) {
	dir, edit := newExercise(t)
	expect := func(code int, want string, args ...string) {
		t.Helper()
		if got, stdout, stderr := run(t, args...); got != code || !strings.Contains(stdout+stderr, want) {
			t.Errorf("%q: expected status %d and %q, not %d:\n%s%s", args, code, want, got, stdout, stderr)
		}
	}
	expect(0, "notice: the reference design of rate-limiter also passes", "lesson", "check", dir)
	expect(1, "already exists", "lesson", "new", dir, "--exercise", "checkout")
	expect(2, `did you mean "checkout"?`, "lesson", "new", dir+"2", "--exercise", "chekout")

	reference := exercise.Find("rate-limiter").Reference() // it costs 180
	class := writeFiles(t, map[string]string{"ana.txt": reference, "ben.txt": strings.Replace(reference, "instances=2", "instances=3", 1)})
	edit("exercise.md", "budget: 200", "budget: 179")
	expect(1, `quota/solutions/reference.txt: the reference design fails in the run "No faults": Budget`, "lesson", "check", filepath.Dir(dir))
	expect(1, "180 (target <= 179)", "grade", dir, filepath.Join(class, "ana.txt"))

	edit("exercise.md", "budget: 179", "budget: 210")
	out := filepath.Join(t.TempDir(), "grades")
	expect(0, "", "grade", dir, class, "--out", out, "--secret", "autumn")
	if table, err := os.ReadFile(filepath.Join(out, "grades.csv")); err != nil || !strings.Contains(string(table), "ben.txt,1,") {
		t.Errorf("expected a point for the design that costs 210: %v\n%s", err, table)
	}

	edit("start.txt", exercise.Find("rate-limiter").Start(), reference)
	edit("solutions/reference.txt", "memcached", "memcache")
	expect(1, "quota/start.txt: the starting design already passes; remove a part of it, or tighten a target\n", "lesson", "check", dir)
	expect(1, "quota/solutions/reference.txt:3: ", "lesson", "check", dir)
	edit("exercise.md", "max-rate:", "maxrate:")
	expect(1, `did you mean "max-rate"?`, "grade", dir, class)
}

func TestATeachersExerciseIsServedWithoutItsReference(t *testing.T) {
	dir, edit := newExercise(t)
	edit("exercise.md", "title: Design a rate limiter", `title: Quotas <i>"now"</i>`)
	edit("solutions/reference.txt", "above 10", "above 10 # confidential")
	broken := filepath.Join(dir, "..", "broken")
	if err := errors.Join(os.Mkdir(broken, 0o755), os.WriteFile(filepath.Join(broken, "exercise.md"), []byte("---\ntitle: A\nbase: chat\n---\n"), 0o644)); err != nil {
		t.Fatal(err)
	}
	site := served(t, "--lessons", filepath.Dir(dir))
	for path, want := range map[string]string{
		"/interview":                                   `href="/design?exercise=quota">Quotas &lt;i&gt;`,
		"/find?q=quotas+now":                           `href="/design?exercise=quota"`,
		"/design?exercise=quota":                       "data-spec=\"base rate-limiter\nload 100%\nbudget 200\n",
		"/assignments/material/design/quota":           `"page":"/design?exercise=quota","spec":"base rate-limiter\nload 100%\nbudget 200\n`,
		"/assignments/material/design/checkout":        `"page":"/design?exercise=checkout","spec":""`,
		"/design?exercise=broken":                      "broken/exercise.md:3: base: expected",
		"/lessons/quota/files/solutions/reference.txt": "file not found",
	} {
		if _, body := get(t, site+path); !strings.Contains(string(body), want) || strings.Contains(string(body), "confidential") || strings.Contains(string(body), "Quotas <i>") {
			t.Errorf("%s: expected %q as text, and no reference design:\n%.300s", path, want, body)
		}
	}
}
