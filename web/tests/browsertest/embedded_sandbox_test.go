package browsertest

import (
	"slices"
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
	window.flaws = () => Object.entries({
		'higher than 700 px': lab.offsetHeight > 700,
		'wider than its column': fig().scrollWidth > lab.clientWidth + 1,
		'a counter is hidden': !$('.scoreboard b') || !$$('.scoreboard :is(b, dt)').every(inFigure),
		'the stage is too low': $('.viewport').clientHeight < 240,
		'the stage is cut off': lab.clientWidth >= 600 && !$('.console') && $('.cluster').offsetHeight > $('.viewport').clientHeight,
		'the stage has text under 11 px': smallestText() < 10.99,
		'no way to the incidents': ![$('.incidents .ql-b'), button('Incidents'), button('Incidents and settings')].some(inFigure),
		'no way to the settings': !inFigure(button('Settings')),
		'no playback controls': !inFigure($('.controls .main')),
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
	p.until("the end card shows", `inFigure($('.answer h2'))`)
}

func TestAnEmbeddedSandboxFitsItsColumn(t *testing.T) {
	t.Parallel()
	for _, e := range all.Playable() {
		name := e.Protocol.Name
		// The last step of the end card is a restart in rabbitmq, and a violation in replication.
		if e.Protocol.Sandbox == nil || !*every && !slices.Contains([]string{"raft", "saga", "rabbitmq", "replication"}, name) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := inColumn(t, `<quorum-lab sandbox="`+name+`"></quorum-lab>`, desktop)
			p.until("an incident applies", `$('.setting [aria-pressed], .setting [aria-checked], .setting output') && $('.incidents .ql-b:not([aria-disabled])')`)
			p.flawless("at first")
			p.must("it leaves the focus to the page", `document.activeElement === document.body`)
			p.click(`$('.incidents .ql-b:not([aria-disabled])')`)
			p.finishIncident()
			p.flawless("with the end card")
			p.run(`$$('.steps button').at(-1)?.click()`)
			p.flawless("at a step of the end card")
		})
	}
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
