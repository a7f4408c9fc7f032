package browsertest

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const rpcLab = "/labs/at-most-once-rpc"

// rpcDraft is the text of that lab's main draft, or undefined.
const rpcDraft = `JSON.parse(localStorage.getItem('ql-draft:lab/at-most-once-rpc#'))?.text`

const labHelpers = `
	window.inEditor = (selector) => document.getElementById('lab-editor').shadowRoot?.querySelector(selector);
	window.labText = (name) => document.getElementById('lab-' + name).textContent;`

// rpcSolutions returns the lab's reference solution, and one that applies an old duplicate again.
func rpcSolutions(t testing.TB) (right, wrong string) {
	t.Helper()
	source, err := os.ReadFile("../../../lessons" + rpcLab + "/solutions/reference.py")
	if err != nil {
		t.Fatal(err)
	}
	return string(source), strings.Replace(string(source), "seq > ", "seq != ", 1)
}

// pasteCode replaces the code in a lab's editor.
func (p *tab) pasteCode(code string) {
	p.Helper()
	p.run(labHelpers + `document.getElementById('lab-code-tab')?.click()`)
	p.until("the editor has loaded", `inEditor('.cm-content')`)
	p.run(`const content = inEditor('.cm-content'), clipboardData = new DataTransfer(), mac = /Mac/.test(navigator.platform);
		clipboardData.setData('text/plain', ` + text(code) + `);
		content.focus();
		content.dispatchEvent(new KeyboardEvent('keydown', {key: 'a', ctrlKey: !mac, metaKey: mac, bubbles: true, cancelable: true}));
		content.dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true, cancelable: true}))`)
}

// failCheck runs the checks on a wrong solution, and waits for the counterexample.
func (p *tab) failCheck() {
	p.Helper()
	_, wrong := rpcSolutions(p)
	p.pasteCode(wrong)
	p.click(`document.getElementById('lab-grade')`)
	p.until("the checks are done", `/\d of \d+ points/.test(labText('score'))`)
	p.until("the counterexample's line is highlighted", `inEditor('.suspect')`)
}

func TestALabFromAnErrorToAFullScore(t *testing.T) {
	t.Parallel()
	right, _ := rpcSolutions(t)
	p := figure(t, rpcLab, desktop)
	p.must("the editor is not loaded before it is shown", `!performance.getEntriesByType('resource').some(r => /editor-/.test(r.name))`)
	p.run(labHelpers)
	p.until("the starter code gets a neutral verdict", `labText('verdict').startsWith('The starter code') && !document.querySelector('#lab-verdict.fault')`)

	above, _, _ := strings.Cut(right, "def on_add")
	p.pasteCode(strings.Replace(right, "sender, seq, n):", "sender, seq, n)", 1))
	p.until("the syntax error is below its line", `inEditor('.wrong + .problem')?.textContent.includes("':'") && inEditor('.wrong').textContent.includes('def on_add')`)
	p.must("the figure keeps its run", fmt.Sprintf(`/^Line %d: .*last run/.test(labText('verdict')) && fig().matches('.alive')`, strings.Count(above, "\n")+1))

	p.failCheck()
	p.must("the error is gone", `!inEditor('.problem')`)
	p.must("the failed check is explained", `/Not linearizable.*Guesses.*Line \d+.*opens at this step/.test(document.querySelector('#lab-checks [aria-current]').textContent)`)
	p.must("the line has its effect", `labText('run-heading') === 'Counterexample' && /self.total \+= n.*3 → 4/.test(inEditor('.suspect').textContent)`)
	p.must("the shortest failure opens, not the first", `document.querySelector('#lab-checks [data-status=failed] ~ [aria-current]')`)
	p.must("the search is explained, and its set-up is not narrated", `document.getElementById('lab-search-note').checkVisibility() && lab.figure.player.session.run.lines(Infinity, 99).every(l => !/^manual/.test(lab.figure.player.session.run.event(l.event).x))`)
	p.must("there is no link to the next lab yet", `!document.getElementById('lab-next').checkVisibility()`)
	event := get[string](p, `fig().dataset.k`)

	p.pasteCode(right)
	p.until("the fix passes the counterexample", `labText('verdict').includes('passes now')`)
	p.must("the moment is kept, and the results are out of date", `fig().dataset.k === `+text(event)+` && labText('score').startsWith('Out of date')`)
	p.press(kb.Escape, kb.Tab)
	p.must("Escape and Tab leave the editor", `document.activeElement.id === 'lab-reset'`)
	p.press(kb.Enter)
	p.until("Reset restores the starter code", `!inEditor('.cm-content').textContent.includes('self.last[sender][0]')`)
	p.click(`document.querySelector('#lab-message button')`)

	p.do(chromedp.Reload())
	p.run(labHelpers)
	p.until("the draft is back", `inEditor('.cm-content')?.textContent.includes('seq > self.last[sender][0]')`)
	p.click(`document.getElementById('lab-grade')`)
	p.until("all checks pass", `/^(\d+) of \1 pass/.test(labText('score'))`)
	p.must("the next lab is offered", `document.getElementById('lab-next').checkVisibility()`)

	p.click(`document.getElementById('lab-share')`)
	p.until("there is a link", `document.querySelector('dialog input')`)
	link := get[string](p, `document.querySelector('dialog input').value`)
	p.do(chromedp.Navigate(site + "/labs"))
	p.until("the list has the score", `/^(\d+) of \1 points/.test(document.querySelector('[data-score=at-most-once-rpc]').textContent)`)
	p.do(chromedp.Navigate(link))
	p.run(labHelpers)
	p.until("the link runs the shared code", `labText('verdict') === 'This run passes.' && lab.figure.player.session.opened.startsWith(`+text(right)+`)`)
}

func TestTwoPeopleShareALabButNotTheirDraftsOrChecks(t *testing.T) {
	t.Parallel()
	const (
		firstLine = `inEditor('.cm-content')?.textContent`
		revisers  = `lab.room.log.filter(e => e.is === 'revise').map(e => e.by).join()`
	)
	right, _ := rpcSolutions(t)
	host := figure(t, rpcLab, desktop)
	host.pasteCode("# host\n" + right)
	host.invites()
	guest := open(t, "/labs", desktop)
	guest.run(`localStorage['ql-lab-draft:at-most-once-rpc'] = ` + text("# draft\n"+right))
	guest.do(chromedp.Navigate(site + get[string](host, `location.pathname + location.search`)))
	guest.inRoom()
	guest.run(labHelpers)
	guest.until("the guest has the host's code", firstLine+`?.startsWith('# host') && labText('verdict') === 'This run passes.'`)

	host.pasteCode("# broken\ndef (")
	host.until("the host has an error", `inEditor('.problem')`)
	guest.pasteCode("# guest\n" + right)
	host.until("the host is told, and keeps the code", `document.querySelector('.ql-conflict').textContent.startsWith('Guest 2') && `+firstLine+`.startsWith('# broken')`)
	host.click(`document.querySelector('.ql-conflict button')`)
	host.until("the host takes the guest's code", firstLine+`.startsWith('# guest') && labText('verdict') === 'This run passes.'`)
	host.must("only the guest's edit was sent", revisers+` === '2'`)
	host.must("the host's draft is the host's", rpcDraft+`.startsWith('# broken')`)
	guest.must("the guest's draft is unchanged", rpcDraft+`.startsWith('# draft')`)
	guest.must("the guest's edit is a separate draft", `Object.entries(localStorage).some(([k, v]) => k.startsWith('ql-draft:') && v.includes('# guest'))`)

	host.failCheck()
	host.must("the counterexample is private", `!lab.figure.player.session.shared`)
	guest.must("the guest has no results", `!document.querySelector('#lab-checks [data-status]') && labText('run-heading') === 'Run'`)
}

// codeStarts waits until the editor's code starts with a text.
func (p *tab) codeStarts(start string) {
	p.Helper()
	p.until("the code starts with "+start,
		`document.getElementById('lab-editor')?.shadowRoot?.querySelector('.cm-content').textContent.startsWith(`+text(start)+`)`)
}

func TestTheFreeEditorKeepsEachExampleAndLinkAsASeparateDraft(t *testing.T) {
	t.Parallel()
	p := figure(t, "/labs/new", desktop)
	p.pasteCode("# mine\n")
	p.until("the advice is about Python", `labText('verdict').startsWith('There is no program yet')`)
	p.run(`const menu = document.getElementById('lab-examples'); menu.value = 'paxos.py'; menu.dispatchEvent(new Event('change'))`)
	p.pasteCode("# broken\nclass (")
	p.do(chromedp.Reload())
	p.codeStarts("# broken")
	p.click(`document.getElementById('lab-share')`)
	p.until("there is a link", `document.querySelector('dialog input')`)
	link := get[string](p, `document.querySelector('dialog input').value`)

	p.do(chromedp.Navigate(link))
	p.codeStarts("# broken")
	p.pasteCode("# edited\n")
	p.do(chromedp.Navigate(link))
	p.codeStarts("# broken")
	p.studentPresses("Open my edits")
	p.codeStarts("# edited")

	p.studentPresses("Earlier versions")
	const mine = `[...document.querySelectorAll('.ql-versions label')].find(l => l.textContent.includes('# mine'))`
	p.until("the first program is listed", mine)
	p.click(mine)
	p.click(`document.querySelector('.ql-versions .main')`)
	p.codeStarts("# mine")
	p.must("the address is the main draft's", `!location.search && !location.hash`)
}

func TestALabFollowsAnotherTabAndSaysWhenItCannotSave(t *testing.T) {
	t.Parallel()
	p := open(t, rpcLab, desktop)
	p.pasteCode("# first\n")
	// A frame's storage events reach the page as another tab's do.
	p.run(`document.body.appendChild(document.createElement('iframe')).contentWindow.localStorage
		.setItem('ql-draft:lab/at-most-once-rpc#', JSON.stringify({text: '# solved', at: Date.now()}))`)
	p.codeStarts("# solved")
	p.run(`Storage.prototype.setItem = () => { throw new Error('full') }`)
	p.pasteCode("# more\n")
	p.until("the page says so", `labText('message').startsWith('Not saved')`)
}
