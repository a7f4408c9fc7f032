package browsertest

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// shareHelpers looks into the Share menu, and records what the page saves and copies.
const shareHelpers = `window.inShare = s => document.getElementById('share-menu')?.shadowRoot.querySelector(s);
	window.shareStatus = () => inShare('[role=status]')?.textContent ?? '';
	window.files = {};
	const blobs = new Map(), createURL = URL.createObjectURL;
	URL.createObjectURL = blob => { const url = createURL.call(URL, blob); blobs.set(url, blob); return url };
	HTMLAnchorElement.prototype.click = async function () {
		delete files[this.download]; // reading takes time, and an earlier file of that name must not stand in for it
		files[this.download] = await blobs.get(this.href).text();
	};
	navigator.clipboard.write = async ([item]) => { window.copied = await (await item.getType('text/plain')).text() }`

const shareButton = `document.querySelector('[data-opens=share]')`

// openShare opens the Share menu by keyboard.
func (p *tab) openShare() {
	p.Helper()
	p.run(shareButton + `.focus()`)
	p.press(kb.Enter)
	p.until("the Share menu has the focus", `inShare('dialog[open] :focus')`)
}

// share clicks an entry of the Share menu.
func (p *tab) share(label string) {
	p.Helper()
	p.click(shareButton)
	p.click(`[...document.getElementById('share-menu')?.shadowRoot.querySelectorAll('button') ?? []].find(b => b.textContent.startsWith('` + label + `'))`)
}

// pickShare moves down the open Share menu to an entry, and presses Enter.
func (p *tab) pickShare(label string) {
	p.Helper()
	for range get[int](p, `inShare('.ql-menu').querySelectorAll('button, input').length`) {
		if get[bool](p, `inShare(':focus').textContent.startsWith(`+text(label)+`)`) {
			p.press(kb.Enter)
			return
		}
		p.press(kb.ArrowDown)
	}
	p.Fatalf("the Share menu has no entry %q", label)
}

func TestTheShareMenuExportsWhatTheCommandLineDoes(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/mutex/contention?at=20ms", phone)
	p.run(shareHelpers)
	p.run(`await lab.figure.act('crash n2'); lab.figure.seek(0)`)
	p.until("the playhead is back before the crash", `lab.figure.shown().t === 0 && lab.figure.shown().story?.end > 20000`)
	// The run as a scenario that ends where playback would stop.
	scenario := get[string](p, `(async ({session, story}) => (await session.ask(['text', session.id, story.last, story.end].join(' '))).text)(lab.figure.shown())`)
	fromCommandLine := func(format string) string {
		run := exec.Command(program, "run", "-", "--format", format)
		if format == "otlp" { // the menu dates the run now
			start := `new Date(Number(/"startTimeUnixNano":"(\d+)0{6}"/.exec(files['mutex-contention-otlp.json'])[1]))`
			p.must("the spans start after the page was opened", `(t => t >= Math.floor(performance.timeOrigin) && t <= Date.now())(+`+start+`)`)
			run.Args = append(run.Args, "--start-time", get[string](p, start+`.toISOString()`))
		}
		run.Stdin = strings.NewReader(scenario)
		out, err := run.Output()
		if err != nil {
			t.Fatalf("run --format %s: %v, on\n%s", format, err, scenario)
		}
		return string(out)
	}

	p.openShare()
	for _, c := range []struct{ label, format, file string }{
		{"Mermaid", "mermaid", "mutex-contention.mmd"},
		{"ShiViz", "shiviz", "mutex-contention-shiviz.log"},
		{"OTLP", "otlp", "mutex-contention-otlp.json"},
		{"Perfetto", "perfetto", "mutex-contention-perfetto.json"},
		{"CSV", "csv", "mutex-contention.csv"},
	} {
		p.pickShare(c.label)
		p.until(c.file+" is saved", `files[`+text(c.file)+`] && shareStatus() === `+text("Saved "+c.file+"."))
		got, want := get[string](p, `files[`+text(c.file)+`]`), fromCommandLine(c.format)
		if got != want || !strings.Contains(got, "crash") {
			t.Errorf("%s has\n%s\nwant the command line's text, with the reader's crash:\n%s", c.file, got, want)
		}
	}
	p.pickShare("Copy Mermaid")
	p.until("the diagram is copied", `window.copied`)
	p.must("it is a Markdown code block", `copied === `+text("```mermaid\n"+fromCommandLine("mermaid")+"```\n"))
	p.press(kb.Escape)
	p.must("Escape returns the focus to the button", `!inShare('dialog[open]') && document.activeElement === `+shareButton)

	p.openShare()
	p.pickShare("Link to this moment")
	p.until("the link is copied", `copied === location.href`)

	p.run(`lab.figure.veil.client = '*'`)
	p.openShare()
	p.must("while a fault is hidden, it offers nothing", `!inShare('.ql-choice') && shareStatus().startsWith('Not available')`)
}

func TestTheShareMenuExportsTheVisiblePartOfARunThatIsTooLarge(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/leader-crash?at=20s", phone)
	p.run(shareHelpers)
	p.openShare()
	p.pickShare("Mermaid")
	p.until("it is saved", `files['raft-leader-crash.mmd'] && shareStatus().startsWith('Saved')`)
	p.must("the notice names the limit and the range", `/Mermaid.* only the visible part: 19\.\d+–20 s\.$/.test(shareStatus())`)
	p.must("the notice is on screen", `(r => r.top >= 0 && r.bottom <= innerHeight)(inShare('.ql-toast').getBoundingClientRect())`)
	p.must("the file has messages, but not the early crash", `(d => d.length < 50000 && d.includes('>>') && !d.includes('crash n1'))(files['raft-leader-crash.mmd'])`)

	p.click(`inShare('.option input')`)
	p.pickShare("Mermaid")
	p.until("without heartbeats, the whole run fits", `shareStatus() === 'Saved raft-leader-crash.mmd.' &&
		(d => d.includes('crash n1') && d.includes('Heartbeats and polling are left out'))(files['raft-leader-crash.mmd'])`)
	p.click(`inShare('.option input')`)

	typeRange := func(from, to string) {
		p.run(`[inShare('.range label:first-child input').value, inShare('.range label + label input').value] = [` + text(from) + `, ` + text(to) + `]`)
	}
	typeRange("300", "")
	p.pickShare("Mermaid")
	p.until("a time without a unit is refused", `/“From” must be a time with a unit.* not “300”/.test(shareStatus())`)
	typeRange("300 ms", "0,6 s")
	p.pickShare("Mermaid")
	p.until("a range is saved whole", `shareStatus() === 'Saved raft-leader-crash.mmd.' && files['raft-leader-crash.mmd'].includes('crash n1')`)
	p.must("it ends before the restart", `!files['raft-leader-crash.mmd'].includes('restart n1')`)
	p.pickShare("Space-time diagram as SVG")
	p.until("the picture shows the election in that range", `/>candidate 2</.test(files['raft-leader-crash-spacetime.svg'] ?? '')`)

	p.pickShare("Embed")
	p.until("the embed code opens, with the focus", `document.querySelector('#embedding:popover-open :focus')`)
}
