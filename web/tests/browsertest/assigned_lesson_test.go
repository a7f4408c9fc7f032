package browsertest

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/web/tests/internal/testkit"
)

// A teacher's lesson whose figure is a Python program.
var assignedLesson = map[string]string{
	"lesson.md": strings.ReplaceAll(`# Echo

'''figure
name: echo
title: An echo
alt: A client gets its number back.
'''

'''challenge
name: stop
figure: echo
ask: Stop the server.
rules: |
  goal crashed n1
  budget crash=1
  within 1s
acts: [{label: Pull the plug, do: crash n1}]
solve: at 100ms crash n1
hints: [One., Two., Three.]
won: It stopped.
'''

'''question
ask: Who replies?
options: [{text: c1, why: It asks.}, {text: n1, right: true, why: It is the server.}, {text: n2, why: There is none.}]
'''

'''exercise
ask: Why retry?
solution: Messages get lost.
'''
`, "'''", "```"),
	"echo.txt": `class Server:
    def on_ping(self, sender, n):
        send(sender, "pong", n)

class Client:
    def do_echo(self, n=0):
        send("n1", "ping", n)
    def on_pong(self, sender, n):
        done(n)
====
cluster script nodes=1
command c1 echo n=7
run 100ms
expect acknowledged = 1
`,
}

func TestALessonThatIsHandedInGetsTheSameGradeInTheBrowserAndNatively(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write := func(name string, data []byte) {
		t.Helper()
		if name = filepath.Join(dir, name); os.MkdirAll(filepath.Dir(name), 0o755) != nil || os.WriteFile(name, data, 0o644) != nil {
			t.Fatal("cannot write", name)
		}
	}
	for name, content := range assignedLesson {
		write("lessons/echo/"+name, []byte(content))
	}
	address, stop, err := testkit.Serve(program, "--data", filepath.Join(dir, "data"), "--lessons", filepath.Join(dir, "lessons"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	request := map[string]any{"work": "lesson/echo", "due": time.Now().Add(24 * time.Hour).UnixMilli()}
	post := func(verb string) []byte {
		t.Helper()
		sent, _ := json.Marshal(request)
		r, err := http.Post(address+"/rooms/assignments/"+verb, "application/json", bytes.NewReader(sent))
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		body, _ := io.ReadAll(r.Body)
		if r.StatusCode >= 300 {
			t.Fatalf("%s: %s %s", verb, r.Status, body)
		}
		return body
	}
	var got struct{ ID, Key, Student string }
	_ = json.Unmarshal(post("create"), &got)
	id, teacherKey := got.ID, got.Key

	// Ada works on the page.
	p := openAt(t, address+"/assignments/"+id, desktop)
	p.run(lessonHelpers + `; window.dialog = () => document.querySelector('.ql-hand-in-dialog')`)
	p.until("the bar is there", `document.querySelector('.ql-hand-in .main')`)
	p.click(`form('.ql-question').querySelector('input[value=B]').closest('label')`)
	p.click(`does(form('.ql-question'), 'Check answer')`)
	p.click(`does(challenge(0), 'Start')`)
	p.until("the challenge has begun", `tried(0)?.querySelector('.ql-chip')`)
	p.click(`does(tried(0), 'Pull the plug')`)
	p.until("the crash is in the run", `tried(0).conductor.text.includes('crash n1')`)
	p.until("it is being checked", `verdict(0)`)
	p.until("it is solved", `verdict(0).matches('.won')`)
	p.click(`document.querySelector('.ql-hand-in .main')`)
	p.until("she sees what is left", `[...dialog().querySelectorAll('.ql-review a')].map(a => a.textContent).join() === 'Written answer 1'`)
	p.run(`const name = dialog().querySelector('input'); name.value = 'Ada'; name.dispatchEvent(new Event('input')); name.form.requestSubmit()`)
	p.until("she has a receipt", `dialog().querySelector('dl')`)

	// Bob hands in an attempt that misses, and claims that it wins.
	request = map[string]any{"id": id, "name": "Bob", "key": strings.Repeat("b", 26)}
	_ = json.Unmarshal(post("join"), &got)
	request = map[string]any{"id": id, "student": got.Student, "key": request["key"],
		"text": `{"version":1,"answers":[{"id":"question-1","choice":"B"},{"id":"challenge-stop","actions":"crash c1","solved":true,"rules":"goal crashed c1"}]}`}
	post("hand-in")

	teacher := p.besideAt(address+"/assignments/"+id+"/results#teacher="+teacherKey, desktop)
	teacher.until("both are graded", `[...document.querySelectorAll('.ql-grid tbody tr')].map(r => r.firstChild.textContent + ' ' + r.querySelector('b')?.textContent).join() === 'Ada 2,Bob 1'`)
	teacher.click(`document.querySelector('.ql-grid tbody b')`)
	teacher.until("her attempt has a link", `document.querySelector('.ql-detail a[href*="/play/"]')`)
	code := get[string](p, `dialog().querySelector('dd:last-child').textContent`)
	teacher.must("the teacher sees her receipt code", `document.querySelector('.ql-detail').textContent.includes(`+text(code+".")+`)`)
	replay := p.besideAt(get[string](teacher, `document.querySelector('.ql-detail a[href*="/play/"]').href`), desktop)
	replay.until("the link replays it", `document.querySelector('quorum-lab')?.figure?.player?.session.text.includes('crash n1')`)

	request = map[string]any{"id": id, "key": teacherKey}
	write("echo.zip", post("archive"))
	grade := exec.Command(program, "grade", "echo.zip")
	grade.Dir = dir
	if out, err := grade.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	table, _ := os.ReadFile(filepath.Join(dir, "grades-echo", "grades.csv"))
	rows, _ := csv.NewReader(bytes.NewReader(table)).ReadAll()
	if len(rows) != 3 {
		t.Fatalf("got %s", table)
	}
	if total := slices.Index(rows[0], "total (max 2)"); total < 0 || rows[1][total] != "2" || rows[2][total] != "1" {
		t.Errorf("got %s", table)
	}
}
