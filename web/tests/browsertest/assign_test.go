package browsertest

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// download clicks a button and returns the file that the page saves.
func (p *tab) download(button string) []byte {
	p.Helper()
	p.run(`window.file = undefined; window.objectURL ??= URL.createObjectURL; URL.createObjectURL = b => objectURL.call(URL, window.file = b)`)
	p.click(`[...document.querySelectorAll('button')].find(b => b.textContent === ` + text(button) + `)`)
	p.until("the file is saved", `window.file`)
	return get[struct{ Base64 []byte }](p, `file.arrayBuffer().then(b => ({Base64: btoa(String.fromCharCode(...new Uint8Array(b)))}))`).Base64
}

// csvColumn returns a table's column by the value in the first column.
func csvColumn(t *testing.T, table []byte, heading string) map[string]string {
	t.Helper()
	rows, err := csv.NewReader(bytes.NewReader(table)).ReadAll()
	if err != nil || len(rows) == 0 || !slices.Contains(rows[0], heading) {
		t.Fatalf("no column %q (%v) in\n%s", heading, err, table)
	}
	values := map[string]string{}
	for _, row := range rows[1:] {
		values[row[0]] = row[slices.Index(rows[0], heading)]
	}
	return values
}

func TestATeacherAssignsALabAndDownloadsThirtyGrades(t *testing.T) {
	t.Parallel()
	p := open(t, "/assignments?work=lab/echo-with-retries", desktop)
	p.click(`document.querySelector('#assign-create:enabled')`)
	p.until("the links are shown", `document.getElementById('assign-created')`)
	links := get[[]string](p, `[...document.querySelectorAll('#assign-created input')].map(i => i.value)`)
	if file := p.download("Save key file"); !bytes.Contains(file, []byte(`href="`+links[1]+`"`)) {
		t.Errorf("the key file lacks the teacher link: %s", file)
	}
	p.run(`localStorage.clear(); location.assign(` + text(links[1]) + `)`)
	p.until("the teacher link alone opens the results, and its key leaves the address", `document.querySelector('.ql-assign-status') && !location.hash`)

	reference, err := os.ReadFile("../../../lessons/labs/echo-with-retries/solutions/reference.py")
	if err != nil {
		t.Fatal(err)
	}
	with := func(line string) string {
		return strings.Replace(string(reference), "self.text = text\n", "self.text = text\n        "+line+"\n", 1)
	}
	want := map[string]string{}
	for i := range 30 {
		name, code, points := fmt.Sprint("Student ", i), string(reference), "10"
		switch {
		case i == 0:
			name = "=1+1"
		case i == 1:
			code, points = with("while True: pass"), "0"
		case i == 2:
			code, points = with("def ("), "0"
		case i%3 == 0:
			code, points = with(`send("n1", "request", text)`), "8" // too many messages
		}
		want[strings.Replace(name, "=", "'=", 1)] = points
		p.must(name+" gets a receipt", `(async (id, key, name, text) => {
			const post = async (verb, body) => (await fetch('/rooms/assignments/' + verb, {method: 'POST', body: JSON.stringify({id, key, ...body})})).json();
			return (await post('hand-in', {student: (await post('join', {name})).student, text})).receipt;
		})(`+fmt.Sprintf("%q, '%030d', %q, %s", filepath.Base(links[0]), i, name, text(code))+`)`)
	}

	p.until("the progress bar is full", `document.querySelector('.ql-grading progress[value="30"][max="30"]')`)
	if got := csvColumn(t, p.download("Download CSV"), "points (Echo with retries)"); !maps.Equal(got, want) {
		t.Errorf("the CSV file has %v, want %v", got, want)
	}

	p.click(`document.querySelector('.ql-assign-buttons > :last-child')`)
	p.run(`window.keep = document.querySelector('.ql-assign-settings [type=date]'); keep.value = keep.max; keep.form.requestSubmit()`)
	p.until("the work is kept for another year", `keep.form.querySelector('.good') && keep.min === keep.max`)
	archive, dir := filepath.Join(t.TempDir(), "work.zip"), t.TempDir()
	if err := os.WriteFile(archive, p.download("Download submissions"), 0o644); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command(program, "grade", archive, "--out", dir).CombinedOutput(); err != nil {
		t.Fatalf("quorumlab grade: %v\n%s", err, out)
	}
	table, err := os.ReadFile(filepath.Join(dir, "grades.csv"))
	if err != nil {
		t.Fatal(err)
	}
	if got := csvColumn(t, table, "total (max 10)"); !maps.Equal(got, want) {
		t.Errorf("quorumlab grade gives %v, want %v", got, want)
	}
}
