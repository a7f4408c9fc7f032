package program

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestATeachersFolderTakesOrdinaryMarkdown(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"Неделя-1/lesson.md":      "# Выборы\n\nA List<T>![^1] See [it](#über-raft), [mail](mailto:a@example.org) and [code](a.js).\n\n![A ring](img/кольцо.svg)\n\n---\n\n##\u00a0Über Raft\n\n#### Deep\n\n[^1]: A note.\n",
		"Неделя-1/img/кольцо.svg": `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 30"/>`,
		"Неделя-1/a.js":           `fetch("/lessons")`,
		"Неделя-1/notes.txt":      "private",
		"Неделя-1/._x.txt":        "\x00\x05",
		"lab/lesson.md":           "\n--- \ntitle: Lab #3: \xa75\n---\nText.\n",
		"misnamed/Lesson.md":      "# A",
	} {
		writeLessonFile(t, dir, name, text)
	}
	if code, out, errs := run(t, "lesson", "check", dir); code != 0 || !strings.Contains(out, "misnamed/: notice: skipped: no lesson.md; if Lesson.md") {
		t.Errorf("got %d, %s%s", code, out, errs)
	}
	site := served(t, "--url", "https://university.example/lab", "--lessons", dir) + "/lab"
	for path, wants := range map[string][]string{
		"/lessons/lab":                 {"<h1>Lab #3: §5</h1>"},
		"/teach/lab":                   {"Lab #3"},
		"/lessons/Неделя-1":            {"<h1>Выборы</h1>", "List&lt;T&gt;", `href="#s-über-raft"`, `id="s-über-raft"`, `id="s-ber-raft"`, "<h4 ", "<hr>", "A note.", `<img src="/lab/lessons/`, `alt="A ring" width="40" height="30"`},
		"/lessons/Неделя-1/files/a.js": {`fetch("/lessons")`},
	} {
		r, page := get(t, site+path)
		for _, want := range wants {
			if r.StatusCode != http.StatusOK || !strings.Contains(string(page), want) {
				t.Errorf("%s: %s, want %s", path, r.Status, want)
			}
		}
	}
	for name, kind := range map[string]string{"a.js": "application/octet-stream", "img/кольцо.svg": "image/svg+xml"} {
		r, _ := get(t, site+"/lessons/Неделя-1/files/"+name)
		if h := r.Header; h.Get("Content-Type") != kind || h.Get("X-Content-Type-Options") != "nosniff" || !strings.HasPrefix(h.Get("Content-Security-Policy"), "sandbox;") || !strings.HasPrefix(h.Get("Content-Disposition"), "attachment") {
			t.Errorf("%s: %v", name, h)
		}
	}
	if r, _ := get(t, site+"/lessons/Неделя-1/files/notes.txt"); r.StatusCode != http.StatusNotFound {
		t.Errorf("a file without a link: %s", r.Status)
	}
}

func TestAMistakeInATeachersLessonIsReportedWithItsCause(t *testing.T) {
	dir := t.TempDir()
	cases := map[string][2]string{
		"up":     {"# A\n\n[x](../host/secret.pdf)", "3: ../host/secret.pdf: invalid link: the file must be inside"},
		"link":   {"# A\n\n[x](out.pdf)", "3: out.pdf: invalid link"},
		"host":   {"# A\n\n[x](/\\host)", `3: /\host: invalid link`},
		"quote":  {"# A\n\n> <div>x</div>", "3: HTML is not allowed"},
		"tab":    {"---\nknow:\n\t- a\n---\n", "3: this line is indented with a tab"},
		"curly":  {"---\ntitle: A\nkills: “a: b”\n---\n", "3: curly quotes"},
		"legacy": {"# A\n\xc2\xfb\xe1\xee\xf0\xfb", "2: this line is not UTF-8"},
	}
	for id, c := range cases {
		writeLessonFile(t, dir, id+"/lesson.md", c[0])
	}
	writeLessonFile(t, dir, "host/secret.pdf", "secret")
	if err := os.Symlink("../host/secret.pdf", filepath.Join(dir, "link", "out.pdf")); err != nil {
		t.Fatal(err)
	}
	_, out, _ := run(t, "lesson", "check", dir)
	for id, c := range cases {
		if !strings.Contains(out, id+"/lesson.md:"+c[1]) {
			t.Errorf("%s: want %q in\n%s", id, c[1], out)
		}
	}
}

func writeLessonFile(t *testing.T, dir, name, text string) {
	t.Helper()
	name = filepath.Join(dir, name)
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
