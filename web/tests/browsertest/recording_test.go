package browsertest

import (
	_ "embed"
	"html"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

//go:embed testdata/double-charge.txt
var doubleCharge string

//go:embed testdata/wrong-echo.txt
var wrongEcho string

const (
	doubleChargeFailure = "<b>n1</b> charged `order 5` twice in 1500ms"

	atRecordedFailure = `fig()?.matches('.recorded') && $('.event-list [aria-current] .is-failure')`
	offersNoActions   = `!['Crash', 'Cut', 'Drop', 'Command', 'Branch', 'Run until', 'Run again', 'Find a bad run', 'Kill'].some(button)`
	listedTimes       = `$$('.event-list li > button').map(b => parseFloat(b.textContent)).join(' ')`
)

// dropFile drops a file on the scenario editor.
func (p *tab) dropFile(content string) {
	p.Helper()
	p.run(`await lab.openScenario();
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([` + text(content) + `], 'run.txt'));
		$('.ql-drawer:has(textarea)').dispatchEvent(new DragEvent('drop', {dataTransfer}))`)
}

// openFailure saves a failed recording as one file, and opens that in a laptop's window.
func openFailure(t *testing.T, recording string) *tab {
	t.Helper()
	run := exec.Command(program, "run", "-", "--format", "html")
	run.Stdin = strings.NewReader(recording)
	page, err := run.Output()
	if run.ProcessState.ExitCode() != 1 {
		t.Fatalf("got %v, want exit status 1 for a failing run", err)
	}
	p := openFromDisk(t, string(page), sight{width: 1366, height: 768, theme: "light"})
	p.alive()
	return p
}

func TestARaftRecordingShowsItsLogsAndExplanationOnTheFirstScreen(t *testing.T) {
	t.Parallel()
	recording, err := os.ReadFile("../../../protocols/recorded/testdata/raft.txt")
	if err != nil {
		t.Fatal(err)
	}
	const (
		logs       = `$('.server-logs svg')?.textContent`
		lessonLink = `$('.labeled a')?.href`
	)
	p := openFailure(t, string(recording))
	p.until("it opens at the wrong step", `lab.figure.shown().t === 6040000 && $('.citations [aria-current]')?.textContent === '5'`)
	p.until("the logs show the leader and the crashed server", `/leader t4.*crashed t3/.test(`+logs+`)`)
	p.must("all of it is on the first screen", `['.answer', '.steps', '.st figure', '.server-logs'].map(s => $(s).getBoundingClientRect())
		.every(r => r.height > 0 && r.top >= 0 && r.bottom <= $('.ql-transport').getBoundingClientRect().top)`)
	p.must("it says how to reach the lesson",
		`$('.labeled code').textContent === 'quorumlab serve' && `+lessonLink+` === 'http://localhost:8080/lessons/elections'`)
	passesAxe(t, p)
	p.click(`$$('.steps li button')[1]`)
	p.until("the logs follow a cited step", `/crashed t2.*leader t3/.test(`+logs+`) && $('.citations [aria-current]')?.textContent === '2'`)

	p = figure(t, "/play/mutex/contention", phone)
	p.run(`await lab.figure.opener.reopen(` + text(string(recording)) + `)`)
	p.until("a site links to its own lesson", lessonLink+` === location.origin + '/lessons/elections' && !$('.labeled code')`)
	p.until("the logs fit a phone", `/leader t4/.test(`+logs+`) && document.documentElement.scrollWidth <= innerWidth`)
	p.run(`await lab.figure.opener.reopen('cluster mutex')`)
	p.until("a scenario has none", `!$('.server-logs')`)

	p = openAt(t, guest(t, `<quorum-lab><pre slot="text">`+html.EscapeString(string(recording))+`</pre></quorum-lab>`, only(policy(t))), desktop)
	p.alive()
	p.until("an embed has the logs, and links to our site", `/leader t4/.test(`+logs+`) && `+lessonLink+` === `+text(site+"/lessons/elections"))
}

func TestARecordingsFileOpensAtTheFailureAndIsReadOnly(t *testing.T) {
	t.Parallel()
	p := openFailure(t, doubleCharge)
	p.until("it is at the failure", atRecordedFailure)
	p.must("the verdict and the diagram are on the first screen", `['.answer', '.st figure'].map(s => $(s).getBoundingClientRect())
		.every(r => r.height > 0 && r.top >= 0 && r.bottom <= $('.ql-transport').getBoundingClientRect().top)`)
	p.until("the diagram names all three transmissions",
		`$$('.message-labels text:not([display])').filter(e => e.textContent.startsWith('POST /charge')).length === 3`)
	p.must("every host has a line", `$$('.st .life').length === 2`)
	p.must("nothing offers to change the run", offersNoActions)
	passesAxe(t, p)

	p.click(`$('.event-filter input')`)
	p.press("order 5")
	p.until("the search finds order 5, but not order 51", listedTimes+` === '0.2 0.202 0.4 0.402 0.5 0.502'`)
	p.click(`button('0.402')`)
	p.until("the retransmission leads back to a send without a known cause",
		`lab.figure.shown().t === 402000 && /^0\.2.*no known cause/.test($('.event-list .is-cause').textContent)`)
	p.must("the verdict stays, verbatim", `$('.answer').innerText.includes(`+text(doubleChargeFailure)+`)`)
	p.click(`button('Go to the failure')`)
	p.until("it is at the failure again", atRecordedFailure)
	p.press("?")
	p.until("the help lists no actions", `(keys => /step back/.test(keys) && !/crash|branch|actions|run until/.test(keys))($('.ql-keys').innerText)`)
}

func TestALargeRecordingOpensOnTheSiteButFitsNoLinkOrRoom(t *testing.T) {
	t.Parallel()
	large := strings.Replace(doubleCharge, "server shop\n", "server shop\n"+strings.Repeat("# "+strings.Repeat("-", 100)+"\n", 11_000), 1)
	p := figure(t, "/play/mutex/contention", desktop)
	p.dropFile(strings.Replace(large, "lose m2", "lose m9", 1))
	p.until("an excerpt shows the error's line", `$('.paint .err')?.textContent.includes('lose m9') &&
		$('.ql-drawer .alarm').innerText.includes('Line 11016') && $('textarea').value.length < 50000`)
	p.dropFile(large)
	p.until("the error is gone", `$('.ql-drawer .alarm').hidden`)
	p.click(`button('Open the recording')`)
	p.until("it is at the failure", atRecordedFailure)

	p.run(`await lab.linkToMoment()`)
	p.until("a link is refused", `/too long for a link.*Share the file/.test($('.notice').innerText)`)
	p.click(inviteButton)
	p.until("a room is refused", `/too large for a room.*Share the file/.test(document.querySelector('dialog[open]').innerText)`)
	p.press(kb.Escape)

	p.run(`await lab.figure.opener.reopen(` + text(wrongEcho) + `)`)
	const numbered = `$('.citations [aria-current]')?.textContent`
	p.until("a checker's failure opens at its first citation", `lab.figure.shown().t === 1000 && `+numbered+` === '1'`)
	p.must("the hint is shown, and the idle client is not", `$('.answer').innerText.includes('unchanged') && $$('.st .life').length === 2`)
	p.click(`$$('.steps li button')[1]`)
	p.until("the diagram follows a step", `lab.figure.shown().t === 9000000 && `+numbered+` === '2'`)
	p.click(`button('Show all 3 hosts')`)
	p.until("every host has a line", `$$('.st .life').length === 3`)

	p.run(`await lab.figure.opener.reopen('cluster mutex')`)
	p.until("a scenario gets its stage and tools back", `button('Crash') && $('.scene > .cluster').checkVisibility() && !$('.event-list')`)
}

func TestARecordingOpensFromALinkAndInARoom(t *testing.T) {
	t.Parallel()
	host := figure(t, "/play/mutex?at=10ms", desktop)
	host.run(`await lab.figure.opener.reopen(` + text(doubleCharge) + `)`)
	host.until("it replaces the sandbox", atRecordedFailure+` && `+offersNoActions)
	other := figure(t, "/play/mutex/contention"+get[string](host, `lab.runAddress()`), phone)
	other.until("the link opens at the failure", atRecordedFailure)
	other.must("it fits a phone", `document.documentElement.scrollWidth <= innerWidth`)

	host.invites()
	other = open(t, get[string](host, `location.pathname + location.search`), desktop)
	other.inRoom()
	other.until("the guest sees the failure", atRecordedFailure+` && $('.answer').innerText.includes('twice') && `+offersNoActions)
	other.click(`button('0.402')`)
	host.until("the guest moves everyone's playhead", `lab.figure.shown().t === 402000`)
}

func TestAnEmbeddedRecordingShowsAPanicsStack(t *testing.T) {
	t.Parallel()
	panicked := strings.Replace(doubleCharge, `fail "`+doubleChargeFailure+`"`, `panic "nil map" "main.charge()\n\tbank.go:41"`, 1)
	p := openAt(t, guest(t, `<quorum-lab><pre slot="text">`+html.EscapeString(panicked)+`</pre></quorum-lab>`, only(policy(t))), desktop)
	p.alive()
	p.until("the stack keeps its lines", `$('.stack').checkVisibility() && $('.stack').innerText === 'main.charge()\n\tbank.go:41'`)
	p.must("it has the verdict, and no actions", `$('.end-card').innerText.includes('nil map') && `+offersNoActions)
}
