package statictest

import (
	"net/http"
	"os"
	"testing"
)

const (
	lessonIsDone = `JSON.parse(localStorage['ql-progress']).elections.done`
	labEditor    = `document.getElementById('lab-editor').shadowRoot.querySelector('.cm-content')`
)

// winFirstChallenge wins the first challenge of the elections lesson, which only a running engine can confirm.
func (p *tab) winFirstChallenge() {
	p.Helper()
	p.run(`window.challenge = n => document.querySelectorAll('form.ql-challenge')[n];
		window.control = (n, label) => [...challenge(n).querySelectorAll('button')].find(b => label.test(b.textContent) && b.checkVisibility());
		window.attempt = () => challenge(0).nextElementSibling.querySelector('quorum-lab')`)
	p.click(`control(0, /^(Start|Try again)/)`)
	p.until("the challenge has a figure", `attempt().querySelector('.ql-chip')`)
	p.run(`await attempt().conductor.act('partition n1 n2 | n3 n4 | n5')`)
	p.click(`[...attempt().querySelectorAll('button')].find(b => b.textContent === 'Run to the end')`)
	p.until("it is won", `[challenge(0), challenge(0).nextElementSibling].some(e => e.innerText.includes('Goal reached at'))`)
}

func (p *tab) passLabChecks() {
	p.Helper()
	p.click(`document.getElementById('lab-grade')`)
	p.until("all checks pass", `/^(\d+) of \1 pass/.test(document.getElementById('lab-score').textContent)`)
}

func TestAStudentFinishesALessonAndALabAndReloadsThemOffline(t *testing.T) {
	solution, err := os.ReadFile("../../../lessons/labs/at-most-once-rpc/solutions/reference.py")
	if err != nil {
		t.Fatal(err)
	}
	files := http.FileServer(http.Dir(exported))
	host := serveWith(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store") // so that only the service worker can help offline
		files.ServeHTTP(w, r)
	}))
	p := open(t, host.site+"/lessons")
	p.click(`[...document.querySelectorAll('a[href$="/lessons/elections"]')].find(a => a.checkVisibility())`)
	p.until("the lesson has loaded", `document.querySelector('.ql-challenge [data-controls] button')`)
	p.winFirstChallenge()
	p.click(`control(1, /^It can’t be done/)`)
	p.until("the lesson is finished and saved", lessonIsDone+` && `+pageIsSaved)

	p.visit(host.site + "/labs/at-most-once-rpc")
	p.click(`document.getElementById('lab-code-tab')`)
	p.until("the editor has loaded", labEditor)
	p.run(`const editor = ` + labEditor + `, clipboardData = new DataTransfer(), mac = /Mac/.test(navigator.platform);
		clipboardData.setData('text/plain', ` + quote(string(solution)) + `);
		editor.focus();
		editor.dispatchEvent(new KeyboardEvent('keydown', {key: 'a', ctrlKey: !mac, metaKey: mac, bubbles: true, cancelable: true}));
		editor.dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true, cancelable: true}))`)
	p.passLabChecks()
	p.until("the lab is saved", pageIsSaved)

	host.Close()
	p.reload()
	p.until("the lab runs offline, with the student's code", `alive() && `+labEditor+`.textContent.includes('seq > self.last')`)
	p.passLabChecks()
	p.visit(host.site + "/lessons/elections")
	p.must("the lesson is still finished", lessonIsDone)
	p.winFirstChallenge()
}
