package browsertest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheAuthorLinkGivesAPlanItsAnswersAndStudentsALink(t *testing.T) {
	t.Parallel()
	lessons, data := t.TempDir(), t.TempDir()
	if out, err := exec.Command(program, "lesson", "new", filepath.Join(lessons, "week-3")).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	address, stop, err := testkit.Serve(program, "--data", data, "--lessons", lessons)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	key, err := os.ReadFile(filepath.Join(data, "author-key"))
	if err != nil {
		t.Fatal(err)
	}
	const solved = `document.querySelector('#answers pre')?.textContent.includes('at 21ms crash n2')`

	p := openAt(t, address+"/teach/week-3", desktop)
	p.until("the plan can be started", `document.querySelector('[data-start-class][data-idle]')`)
	p.click(`document.querySelector('[data-start-class]')`)
	p.until("it asks for the link", `document.querySelector('.ql-invite form input')`)
	p.run(`const link = document.querySelector('.ql-invite form input');
		link.value = ` + text(address+"/answers#key="+strings.TrimSpace(string(key))) + `; link.form.requestSubmit()`)
	p.pressOnPage(teachOnce)
	p.inRoom()
	p.takeStep("Start poll")
	p.takeStep("Close poll and play the answer")
	p.until("the answer is revealed", `document.body.innerText.includes('No message reaches n1')`)

	p = p.besideAt(address+"/answers/week-3", desktop)
	p.until("the browser has kept the key", solved)
	shared := get[string](p, `new URL(document.querySelector('#answers input').value).hash`)
	p.run(`location.assign('/answers')`)
	p.pressOnPage("Forget the author link")
	p = p.besideAt(address+"/answers/week-3", desktop)
	p.until("a student is asked for a link", `document.querySelector('#answers form') && !`+solved)
	p.run(`location.hash = ` + text(shared))
	p.until("their link opens the answers", solved)
	p.must("it is not the author's", `!localStorage.getItem('ql-author-key') && !document.querySelector('#answers input')`)
}
