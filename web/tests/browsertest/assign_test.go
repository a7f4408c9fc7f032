package browsertest

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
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
	link := get[string](p, `document.querySelector('#assign-created input').value`)
	saved := regexp.MustCompile(`href="(.*?#teacher=.*?)"`).FindSubmatch(p.download("Save as a file"))
	if saved == nil {
		t.Fatal("the saved file lacks the private link")
	}
	p.run(`localStorage.clear(); location.assign(` + text(string(saved[1])) + `)`)
	p.until("the private link alone opens the gradebook, and its key leaves the address", `document.querySelector('.ql-grid') && !location.hash`)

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
		})(`+fmt.Sprintf("%q, '%030d', %q, %s", filepath.Base(link), i, name, text(code))+`)`)
	}

	p.until("everyone is graded", `document.querySelectorAll('.ql-grid td .ql-share-bar').length === 30`)
	file := p.download("Download CSV")
	if got := csvColumn(t, file, string(regexp.MustCompile(`points \([\d-]+ Echo with retries\)`).Find(file))); !maps.Equal(got, want) {
		t.Errorf("the CSV file has %v, want %v", got, want)
	}

	p.pressOnPage("Settings")
	p.run(`window.keep = document.querySelector('.ql-assign-settings [type=date][max]'); keep.value = keep.max; keep.form.requestSubmit()`)
	p.until("the work is kept for another year", `keep.form.querySelector('.good') && keep.value === keep.max`)
	p.run(`keep.closest('dialog').close()`)
	p.click(`document.querySelector('.ql-column-actions .quiet')`)
	p.until("the students' link is there", `document.querySelector('dialog .ql-link-field input')?.value === `+text(link))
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

func TestAnAssignmentsTeacherKeyOpensItsClass(t *testing.T) {
	t.Parallel()
	const work = "lab/unique-ids"
	stored, listed, filed := assignHomework(t, work, nil), assignHomework(t, work, nil), assignHomework(t, work, nil)
	store := func(h *homework) string {
		return fmt.Sprintf(`localStorage['ql-teacher-%s'] = JSON.stringify({id: %[1]q, key: %q});`, h.ID, h.Key)
	}
	p := open(t, "/about", desktop)
	p.run(store(stored) + `location.assign('/assignments/` + stored.ID + `/results')`)
	p.until("a stored key opens the gradebook", `location.pathname === '/classes/`+stored.Course+`' && document.querySelector('.ql-column-actions')`)

	p.run(store(listed) + `location.assign('/teach')`)
	p.until("the desk lists another's class", `document.querySelector('.desk-card[data-class="`+listed.Course+`"]')`)
	p.pressOnPage(deskOpen)
	chooseOnDesk(p, []byte(`<a href="https://example.edu/assignments/`+filed.ID+`/results#teacher=`+filed.Key+`">Open the results</a>`))
	p.until("a key file adds its class", deskCard+`?.dataset.class === `+text(filed.Course))
	p.must("only the classes have the keys", `!Object.keys(localStorage).some(k => k.startsWith('ql-teacher-'))`)
}

func TestATeacherReplacesAStudentsLinkAndDeletesTheAssignment(t *testing.T) {
	t.Parallel()
	h := assignHomework(t, "lab/unique-ids", map[string]string{"Ada": "pass"})
	sight := desktop
	sight.allow = deskDeleted
	p := open(t, "/assignments/"+h.ID+"/results#teacher="+h.Key, sight)
	p.studentSees("1 of 1 handed in")
	p.run(`Object.defineProperty(navigator, 'clipboard', {value: {writeText: async link => { window.copied = link }}})`)
	p.click(`document.querySelector('.ql-grid tbody th')`)
	p.studentPresses("New private link")
	p.studentPresses("New private link")
	p.studentPresses("Copy link")
	p.until("it is copied", `window.copied`)
	student := openAt(t, get[string](p, `copied`), phone)
	student.studentSees("Handed in on time")
	student.do(chromedp.Navigate(site + "/healthz")) // or it would poll a class that is about to be deleted

	p.click(`document.querySelector('.ql-column-actions .quiet')`)
	p.studentPresses("Delete assignment")
	p.studentPresses("Delete assignment")
	p.until("the desk opens", `location.pathname === '/teach'`)
	p.must("the browser keeps no key", `!JSON.stringify(localStorage).includes(`+text(h.Key)+`)`)
}
