package browsertest

import (
	"fmt"
	"html"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/all"
)

// embedHelpers measure an embedded sandbox. flaws lists what keeps a reader from using it.
const embedHelpers = `
	window.inFigure = e => {
		const a = e?.getBoundingClientRect(), b = lab.getBoundingClientRect();
		return a?.height > 0 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1 && a.left >= b.left - 1 && a.right <= b.right + 1;
	};
	window.smallestText = () => Math.min(...$$('.cluster text').filter(t => t.textContent && t.checkVisibility())
		.map(t => parseFloat(getComputedStyle(t).fontSize) * Math.hypot(t.getScreenCTM().a, t.getScreenCTM().b)));
	const framed = document.body.matches('.ql-embed'), controls = '.ql-b, .as-link, .switch, [role=slider], textarea';
	const seen = e => e.checkVisibility({visibilityProperty: true}), box = selector => $(selector).getBoundingClientRect();
	const scrolls = e => e.scrollHeight > e.clientHeight + 1 && getComputedStyle(e).overflowY !== 'visible';
	const isSandbox = lab.figure.options.sandbox;
	window.flaws = () => Object.entries({
		'the iframe scrolls': framed && document.documentElement.scrollHeight > innerHeight,
		'wider than its column': document.documentElement.scrollWidth > innerWidth,
		'a counter is hidden': !$('.scoreboard b') || !$$('.scoreboard :is(b, dt)').every(inFigure),
		'a note is hidden': !$$('.scoreboard small').every(e => inFigure(e) && e.offsetWidth > 8),
		'the stage is too low': box('.cluster').height < 150,
		'the stage is cut off': !inFigure($('.cluster .field > svg')) || box('.cluster .field > svg').bottom > box('.cluster .field').bottom + 2,
		'the stage has text that is too small': smallestText() < (framed ? 7 : lab.figure.options.show ? 10.99 : 9), // the small layout scales a diagram
		'a control is cut off': !$$(controls).filter(seen).every(inFigure),
		'a part has to be scrolled': $$('.lab *').some(e => e.querySelector(controls + ', .cluster') && scrolls(e)),
		'no way to the incidents': isSandbox && ![$('.incidents .ql-b'), button('Incidents')].some(inFigure),
		'no way to the settings': isSandbox && !inFigure(button('Settings')),
		'no way to a fault': !isSandbox && !$$('.acting').some(inFigure),
		'no playback controls': !inFigure(button('Play') ?? button('Replay')) || !inFigure($('.chapters [role=slider]')),
		'the page has scrolled': scrollY !== window.scrolled,
	}).filter(([, is]) => is).map(([flaw]) => flaw);
	// The test scrolls to what it clicks.
	addEventListener('click', () => { window.scrolled = scrollY }, true);
	window.skipToEnd = () => lab.figure.seek(lab.figure.shown().story.end)`

// inColumn opens a dark page on another origin with markup in a column, scrolled so that the figure fills the window.
func inColumn(t *testing.T, markup string, s sight) *tab {
	t.Helper()
	p := openAt(t, guest(t, `<style>body { max-width: 600px; margin: auto; padding: 0 0 2000px; background: #111; color: #eee }</style>`+markup, nil), s)
	p.alive()
	p.run(sandboxHelpers + ";" + embedHelpers + `; lab.scrollIntoView(); window.scrolled = scrollY`)
	return p
}

func (p *tab) flawless(when string) {
	p.Helper()
	if flaws := get[[]string](p, `flaws()`); len(flaws) > 0 {
		p.Errorf("%s: %s", when, strings.Join(flaws, "; "))
	}
}

// finishIncident skips to the end card of the incident that is playing.
func (p *tab) finishIncident() {
	p.Helper()
	p.until("the incident has an end", `lab.figure.shown()?.story?.outcome && !lab.figure.player.teller.stale`)
	p.run(`lab.figure.player.pause(); skipToEnd()`)
	p.until("the end card shows", `$('.caption.ended .end-card')?.checkVisibility()`)
}

// offered returns the code that a player's Embed dialog has under an ID.
func offered(t *testing.T, page, id string) string {
	t.Helper()
	r, err := http.Get(site + page)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile(`id="` + id + `"[^>]*>([^<]+)</pre>`).FindSubmatch(body)
	if found == nil {
		t.Fatalf("%s has no %s", page, id)
	}
	return html.UnescapeString(string(found[1]))
}

// embedWidths are those of a column of text and of two phones.
var embedWidths = []int{640, 390, 360}

// pasted opens the element or the iframe that a page offers. fits checks it at each of embedWidths, and leaves it at the last.
func pasted(t *testing.T, page, form string) (p *tab, fits func(when string)) {
	t.Helper()
	var address string
	height, lost := 720, 0
	if form == "element" {
		address = guest(t, offered(t, page, "tag-lines")+`<div style="height: 2000px"></div>`, nil)
	} else {
		// Scripts can't look into another origin's iframe, so its page gets a window of the iframe's size.
		found := regexp.MustCompile(`(?s)src="([^"]+)".*height="(\d+)"`).FindStringSubmatch(offered(t, page, "frame-lines"))
		address, lost = html.UnescapeString(found[1]), 16 // to a plain page's margins
		height, _ = strconv.Atoi(found[2])
	}
	at := func(width int) sight { return sight{width: int64(width - lost), height: int64(height), theme: "light"} }
	p = openAt(t, address, at(embedWidths[0]))
	p.alive()
	p.run(sandboxHelpers + ";" + embedHelpers)
	return p, func(when string) {
		p.Helper()
		for _, width := range embedWidths {
			p.look(at(width))
			p.run(`window.scrolled = scrollY`)
			p.flawless(fmt.Sprintf("%s, at %d px", when, width))
		}
	}
}

func TestAnEmbeddedSandboxFitsItsColumn(t *testing.T) {
	t.Parallel()
	// The last step of the end card is a restart in rabbitmq, and a violation in replication.
	sample := []string{"kafka/iframe", "saga/element", "rabbitmq/iframe", "replication/element"}
	for _, e := range all.Playable() {
		for _, form := range []string{"element", "iframe"} {
			name := e.Protocol.Name
			if e.Protocol.Sandbox == nil || !*every && !slices.Contains(sample, name+"/"+form) {
				continue
			}
			t.Run(name+"/"+form, func(t *testing.T) {
				t.Parallel()
				p, fits := pasted(t, "/play/"+name, form)
				p.until("an incident applies", `$('.setting [aria-pressed], .setting [aria-checked], .setting output') && $('.incidents .ql-b:not([aria-disabled])')`)
				fits("at first")
				p.must("it leaves the focus to the page", `document.activeElement === document.body`)
				for _, sheet := range []string{"Settings", "Incidents"} {
					p.click(`button('` + sheet + `')`)
					p.flawless("with its " + sheet)
				}
				p.click(`$('.incidents .ql-b:not([aria-disabled])')`)
				p.finishIncident()
				fits("with the end card")
				p.run(`button('Show why')?.click()`)
				p.flawless("at the end card's first step")
				for get[bool](p, `!!button('Next step')`) {
					p.click(`button('Next step')`)
				}
				p.flawless("at its last step")
			})
		}
	}
}

func TestAnEmbeddedScenarioFitsItsColumn(t *testing.T) {
	t.Parallel()
	cases := [][2]string{{"raft/leader-crash", "iframe"}}
	if *every {
		cases = append(cases, [2]string{"raft/leader-crash", "element"}, [2]string{"twophase/blocked", "iframe"}, [2]string{"kafka/acks-1", "iframe"})
	}
	for _, c := range cases {
		t.Run(c[0]+"/"+c[1], func(t *testing.T) {
			t.Parallel()
			p, fits := pasted(t, "/play/"+c[0], c[1])
			fits("at first")
			p.finishIncident()
			fits("with the end card")
			if c[1] == "iframe" {
				p.click(`button('Space-time')`)
				p.must("a tab has the whole diagram", `inFigure($('.st .field')) && $('.st .field').checkVisibility({visibilityProperty: true})`)
				p.flawless("with the diagram")
			}
		})
	}
}

func TestAWideEmbedHasTheFullEndCardBesideItsStage(t *testing.T) {
	t.Parallel()
	p := figure(t, "/embed/twophase/sandbox", sight{width: 1200, height: 720, theme: "light"})
	p.run(sandboxHelpers + ";" + embedHelpers)
	p.until("an incident applies", `$('.setting [aria-pressed]') && $('.incidents .ql-b:not([aria-disabled])')`)
	p.click(`$('.incidents .ql-b:not([aria-disabled])')`)
	p.until("the incident has an end", `lab.figure.shown()?.story?.outcome && !lab.figure.player.teller.stale`)
	p.run(`lab.figure.player.pause(); skipToEnd()`)
	p.until("only the full card shows", `inFigure($('.answer h2')) && !$('.caption.ended')`)
	p.must("it fits the iframe", `document.documentElement.scrollHeight <= innerHeight && inFigure($('.cluster .field > svg'))`)
	p.look(sight{width: 640, height: 720, theme: "light"})
	p.until("in one column, the short card has the repair", `!inFigure($('.answer h2')) && $$('.caption .choices button').some(b => b.textContent === lab.figure.shown().story.outcome.recover.title)`)
}

func TestACompactEmbedShowsAProgramsFields(t *testing.T) {
	t.Parallel()
	const program = "class Server:\n    def start(self):\n        self.status = \"open\"\n        self.balance = 4711\n====\ncluster script\nrun 100ms"
	p := inColumn(t, `<quorum-lab compact at="50ms"><pre slot="text">`+program+`</pre></quorum-lab>`, phone)
	p.until("each node shows the field", `$$('.cluster text').filter(t => /4,?711/.test(t.textContent) && inFigure(t)).length === 3`)
	p.must("it is still compact", `lab.offsetHeight <= 360`)
}

func TestADiagramWithoutRoomLogsNoError(t *testing.T) {
	t.Parallel()
	p := inColumn(t, `<quorum-lab scenario="mutex/contention"></quorum-lab>`, desktop)
	p.run(`$('.st').style.width = '2px'`)
	p.must("its drawing keeps a valid width", `Number($('.st-well').getAttribute('width')) > 0`)
}

func TestAReaderOnAPhoneLosesARecordAndFixesItInAnEmbed(t *testing.T) {
	t.Parallel()
	p := inColumn(t, `<quorum-lab sandbox="kafka" nodes="5" seed="9" settings="min.insync.replicas=1" show="counters stage incidents settings code"></quorum-lab>`, sight{width: 390, height: 844, theme: "light", safari: true})
	p.must("it is dark, like the page, and has the author's setting", `getComputedStyle(fig()).colorScheme === 'dark' && brokers() === 5`)
	p.must("starting over would keep the overrides", `/ nodes=5 .*min-insync-replicas=1 .*seed=9/.test(lab.figure.options.text)`)
	p.flawless("at first")
	p.click(`button('Incidents')`)
	p.click(`usable('Isolate the leader')`)
	p.finishIncident()
	p.must("a record is lost, and the code has the incident", `counter('Lost') > 0 && /partition|isolate|cut/.test($('.code pre').textContent.replace(/#.*/g, ''))`)
	p.flawless("with the end card")
	p.until("the fix is offered", `inFigure(button('Rerun with acks=all'))`)
	p.run(`window.before = lab.figure.player`)
	p.click(`button('Rerun with acks=all')`)
	p.until("it reruns", `lab.figure.player !== before`)
	p.finishIncident()
	p.must("nothing is lost", `counter('Lost') === '0'`)
	p.flawless("after the rerun")
}

func TestMistakesInAnEmbedAreExplained(t *testing.T) {
	t.Parallel()
	p := openAt(t, guest(t, `<quorum-lab sandbox="raft" show="score stage"></quorum-lab><quorum-lab sandbox="raft" settings="prevote"></quorum-lab>
		<quorum-lab><pre>cluster rafts</pre></quorum-lab>
		<quorum-lab scenario="raft/leader-crash" at="40"></quorum-lab><quorum-lab at="40 sec"><pre>cluster raft</pre></quorum-lab>
		<quorum-lab id="zero" scenario="raft/leader-crash" at="0"></quorum-lab>`, nil), desktop)
	p.run(`window.notices = () => [...document.querySelectorAll('quorum-lab')].map(l => l.shadowRoot?.querySelector('.failed .notice')?.innerText ?? '')`)
	p.until("an unknown part gets the valid ones", `/“score”.*counters, stage, incidents, settings, code/.test(notices()[0])`)
	p.until("a setting needs a value", `/prevote has no value.*name=value/.test(notices()[1])`)
	p.until("a bad scenario is reported", `notices()[2].includes('rafts')`)
	p.run(`document.querySelectorAll('quorum-lab').forEach(l => l.wake())`)
	p.until("a time needs its unit", `/“40”.*513ms/.test(notices()[3]) && /“40 sec”.*513ms/.test(notices()[4])`)
	p.until("zero needs none", `document.getElementById('zero').shadowRoot?.querySelector('.cluster') && notices()[5] === ''`)
	p.run(`lab.setAttribute('show', 'stage')`)
	p.alive()
	p.must("only the listed part shows", `$('.cluster') && !$('.scoreboard') && !$('.incidents') && !button('Settings') && !$('.code')`)
	p.must("no editor has taken the focus", `document.activeElement === document.body`)
}

func TestTheEmbedDialogWritesASandboxsPartsAndSettings(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/kafka", desktop)
	p.run(sandboxHelpers + `; window.code = id => document.getElementById(id + '-lines').textContent; window.before = lab.figure.player`)
	p.click(`[...setting('acks').querySelectorAll('button')].find(b => b.textContent === 'all')`)
	p.until("it has rerun", `lab.figure.player !== before`)
	p.run(`document.getElementById('embedding').showPopover()`)
	p.click(`document.querySelector('[data-parts] [value=counters]')`)
	p.until("every recipe has the parts and the setting", `['tag', 'markdown', 'vitepress'].every(id => code(id).includes('<quorum-lab sandbox="kafka" show="stage incidents settings" settings="acks=all">'))`)

	frame := get[string](p, `new DOMParser().parseFromString(code('frame'), 'text/html').querySelector('iframe').src`)
	there := openAt(t, frame, sight{width: 600, height: 720, theme: "light"})
	there.alive()
	there.run(sandboxHelpers)
	there.until("so has the iframe's page", `!$('.scoreboard') && setting('acks')?.querySelector('[aria-pressed=true]')?.textContent === 'all'`)
	there.must("it fits the iframe", `document.documentElement.scrollHeight <= innerHeight`)
}

func TestPythonInMarkdown(t *testing.T) {
	t.Parallel()
	fenced := get[string](open(t, "/embed", desktop), `document.getElementById('fenced-lines').textContent`)
	const (
		first  = "class Server:\n    def start(self):\n        send(self.peers, \"hello\")\n\n    def on_hello(self, sender):\n        self.status = \"greeted\"\n\n# It only waits.\n\n"
		second = "class Client:\n    def start(self):\n        self.status = \"idle\"\n"
		unsure = "class Client:\n    def start(self):\n        if self.peers:\n            print(1)\n        print(2)\n"
	)
	tight := func(program string) string {
		return "<quorum-lab show=\"code\">\n<pre slot=\"text\">\n" + program + "\n====\ncluster script\nrun 100ms\n</pre>\n</quorum-lab>\n\n"
	}
	for name, render := range renderers {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openAt(t, guest(t, render(t, tight(first+second)+tight(first+unsure)+fenced), nil), desktop)
			p.run(`window.part = (i, selector) => { const l = document.querySelectorAll('quorum-lab')[i]; l.wake?.(); return l.shadowRoot?.querySelector(selector)?.textContent ?? '' }`)
			p.until("text that Markdown has rendered is recovered", `part(0, '.alive .code pre').replace(/\n+/g, '\n').startsWith(`+text(first+second)+`.replace(/\n+/g, '\n'))`)
			p.until("unless its indentation is lost", `part(1, '.failed .notice').includes('fenced code block')`)
			p.until("the documented fenced block runs, and shows its code", `part(2, '.alive .code pre').includes('    def on_hello') && part(2, '.cluster').includes('n3')`)
		})
	}
}

// protocols/all tries every control and number of nodes. This follows the attributes from the element to the picture.
func TestASandboxTakesEveryAttribute(t *testing.T) {
	t.Parallel()
	p := inColumn(t, `<quorum-lab sandbox="twophase"></quorum-lab>`, desktop)
	p.run(`window.embed = attributes => {
		for (const name of lab.getAttributeNames()) lab.removeAttribute(name);
		for (const [name, value] of Object.entries(attributes)) lab.setAttribute(name, value);
	}`)
	for _, e := range all.Playable() {
		name, box := e.Protocol.Name, e.Protocol.Sandbox
		if box == nil || !*every && name != "twophase" && name != "mapreduce" { // mapreduce has too many nodes for icons
			continue
		}
		shows := func(attributes, condition string) {
			p.run(`embed({sandbox: '` + name + `', ` + attributes + `})`)
			p.until(name+" with "+attributes, `lab.figure.shown() && fig() === lab.figure.element && $('.cluster svg *') && `+condition)
		}
		control := box.Settings[0]
		overridden := `[/ seed=9/, / (nodes|` + control.Param + `)=/].every(s => s.test(lab.figure.player.session.text))`
		shows(`seed: 9, at: '50ms', theme: 'light', show: 'stage code', settings: "`+control.Name+"="+control.Choices[0]+`"`,
			overridden+` && lab.figure.shown().t === 50000 && getComputedStyle(fig()).colorScheme === 'light' && !$('.incidents')`)
		p.run(`window.fragment = ''; void lab.runFragment().then(f => { window.fragment = f })`)
		p.until(name+" has a link", `fragment !== ''`)
		shows(`compact: '', run: fragment`, overridden+` && lab.offsetHeight <= 360`) // the height that the manual gives its iframe
		shows(`clocks: 'lamport'`, `$('select.clocks')?.value === 'lamport'`)
		p.run(`embed({sandbox: '` + name + `', nodes: 99999})`)
		p.until(name+" says which sizes it allows", `/expected \d|fixed number/.test(lab.figure.notice.element.innerText)`)
	}
}

func TestACandidateShowsItsVotes(t *testing.T) {
	t.Parallel()
	const text = "cluster raft nodes=5 latency=10ms\npartition n1 n2 | n3 n4 | n5\ncommand n1 campaign\ncommand n4 campaign\nrun 50ms"
	p := inColumn(t, `<quorum-lab show="stage" at="30ms"><pre slot="text">`+text+`</pre></quorum-lab>`, desktop)
	p.until("each tally names its voters", `/^n1n2.*;n4n3/.test($$('.sg-tally').map(e => e.textContent).join(';'))`)
	p.must("no tally covers other text", `$$('.sg-tally').every(tally => $$('.cluster text').every(text => {
		const a = tally.getBoundingClientRect(), b = text.getBoundingClientRect();
		return tally.contains(text) || a.right <= b.left + 1 || b.right <= a.left + 1 || a.bottom <= b.top + 1 || b.bottom <= a.top + 1;
	}))`)
	p.until("a screen reader gets the votes", `['2 votes, needs 3: n4, n3', 'voted for n4'].every(s => $$('[role=option]').some(o => o.textContent.includes(s)))`)
}
