package browsertest

import (
	"encoding/json"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/protocols/play/link"
	"quorumlab/web/tests/internal/testkit"
)

// script bundles a module of this folder as a global of a page.
func script(t testing.TB, file, global string) string {
	t.Helper()
	options := api.BuildOptions{EntryPoints: []string{file}, Format: api.FormatIIFE, GlobalName: global, Target: api.ES2022}
	return string(testkit.Bundle(t, options)[0].Contents)
}

func TestThePageReadsAndWritesLinksAsTheProgramDoes(t *testing.T) {
	t.Parallel()
	fixtures, err := os.ReadFile("../../../protocols/play/link/testdata/links.json")
	if err != nil {
		t.Fatal(err)
	}
	var named struct {
		Good []struct{ Name, Fragment string }
		Sent []struct{ Name string }
		Bad  []struct{ Name string }
	}
	if err := json.Unmarshal(fixtures, &named); err != nil {
		t.Fatal(err)
	}
	p := open(t, "/healthz", sight{width: 800, height: 600, theme: "light"})
	p.run(script(t, "links.ts", "links") + `; window.links = links; window.fixtures = ` + string(fixtures))

	faults := get[map[string]string](p, `(async () => {
		const found = {}, same = (a, b) => JSON.stringify(Object.entries(a).sort()) === JSON.stringify(Object.entries(b).sort());
		for (const g of fixtures.good) {
			const read = await links.decode(g.fragment).catch(String);
			found[g.name] = same(read, g.link) ? '' : JSON.stringify(read);
		}
		for (const s of fixtures.sent) {
			const read = await links.decode(s.fragment).catch(String);
			found[s.name] = same(read, fixtures.good[0].link) ? '' : JSON.stringify(read);
		}
		const long = {name: 'longer than a link may be', fragment: '#1.' + 'A'.repeat(links.fragmentMax), fault: 'large'};
		for (const b of [...fixtures.bad, long]) {
			const fault = await links.decode(b.fragment).then(l => 'read ' + JSON.stringify(l).slice(0, 300), e => e instanceof links.BadLink ? e.fault : String(e));
			found[b.name] = fault === b.fault ? '' : fault;
		}
		return found;
	})()`)
	if want := len(named.Good) + len(named.Sent) + len(named.Bad) + 1; len(faults) != want {
		t.Errorf("%d fixtures were looked at, of %d", len(faults), want)
	}
	for name, fault := range faults {
		if fault != "" {
			t.Errorf("%s: %s", name, fault)
		}
	}

	for i, g := range named.Good {
		written := get[string](p, `links.encode(fixtures.good[`+itoa(i)+`].link)`)
		theirs, err := link.Parse(written)
		if err != nil {
			t.Errorf("%s: the page wrote %s: %v", g.Name, written, err)
			continue
		}
		if ours, err := link.Parse(g.Fragment); err != nil || *ours != *theirs {
			t.Errorf("%s: the page wrote %+v, want %+v, %v", g.Name, theirs, ours, err)
		}
	}
	if fault := get[string](p, `links.encode({...fixtures.good[0].link, text: '#\n'.repeat(200000)}).then(String, e => e.fault)`); fault != "large" {
		t.Errorf("a run that is too long: got %s", fault)
	}
}

// moment is what two figures at the same moment have in common.
const moment = `(() => ({k: shown(), branch: $('.branches [aria-selected=true]').textContent.trim(), facts: document.querySelector('[data-facts]').textContent, narration: narration()}))()`

func TestALinkOpensTheSameMomentInTheSameBranchWithTheSameHash(t *testing.T) {
	t.Parallel()
	useFullBrowser(t)
	p := figure(t, "/play/mutex/contention", desktop)
	for range 6 {
		p.moved("a step", func() { p.click(`button('Step')`) })
	}
	p.run(`$('.cluster .field').focus()`)
	p.press("2")
	p.press("k")
	p.until("n2 is down", `option('n2').includes('crashed')`)
	p.press("b")
	p.until("there is a branch", `$$('.branches [role=tab]').length === 2`)
	p.press("3")
	p.press("k")
	p.until("n3 is down, too", `option('n3').includes('crashed')`)
	p.moved("a step", func() { p.click(`button('Step')`) })
	p.run(`$('.cluster .field').focus()`)
	p.press("c")
	p.until("the address has a link", `/^#1\.[\w-]{40,}$/.test(location.hash)`)
	p.until("that it can be copied is said", `/Link to this moment|copied to the clipboard/.test($('.notice').innerText)`)
	url := get[string](p, `location.href`)
	want := get[map[string]any](p, moment)

	l, err := link.Parse(url)
	if err != nil {
		t.Fatal(err)
	}
	if l.Scenario != "mutex/contention" || l.Branch != "branch-1" || !strings.Contains(l.Text, "crash n3") {
		t.Errorf("the link says %+v", l)
	}
	if out, err := exec.Command(program, "run", url).CombinedOutput(); err != nil || !strings.HasSuffix(string(out), "ok  the replay matches the link\n") {
		t.Errorf("the program says %v of the page's link:\n%s", err, out)
	}
	other := open(t, strings.TrimPrefix(url, site), phone)
	other.alive()
	got := get[map[string]any](other, `(() => ({k: shown()}))()`)
	if got["k"] != want["k"] {
		t.Errorf("on a phone: event %v, want %v", got["k"], want["k"])
	}
	again := openAt(t, url, firstVisit(desktop))
	again.alive()
	again.until("the run has come as far", `document.querySelector('[data-facts]').textContent === `+text(want["facts"].(string)))
	again.must("it is the same branch", `$('.branches [aria-selected=true]').textContent.trim() === `+text(want["branch"].(string)))
	again.must("at the same event", `shown() === `+strconv.Itoa(int(want["k"].(float64))))
	again.must("with the same hash", `fig().dataset.hash === `+text(get[string](p, `fig().dataset.hash`)))
	again.must("nothing has to be said about it", `$('.notice').hidden`)
	again.must("the bar names the page's scenario still", `/Node IDs break a tie/.test(document.querySelector('.ql-heading').innerText)`)
}

func TestALinkToARunThatNobodyTouchedIsShort(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/leader-crash?against=raft/election", desktop)
	link := func() string {
		p.run(`await lab.linkToMoment()`)
		return strings.TrimPrefix(get[string](p, `location.href`), site)
	}
	if got := link(); got != "/play/raft/leader-crash?against=raft/election" {
		t.Errorf("at its beginning: %s", got)
	}
	p.run(`history.replaceState(null, '', location.pathname)`)
	p.run(`lab.figure.seek(513000)`)
	p.until("it is there", `lab.figure.player.t === 513000`)
	if got := link(); got != "/play/raft/leader-crash?at=513ms" {
		t.Errorf("at 513 ms: %s", got)
	}
	for range 4 { // some of them at one time
		p.moved("a step", func() { p.click(`button('Step')`) })
		to, hash := link(), get[string](p, `fig().dataset.hash`)
		if len(to) > 60 {
			t.Errorf("it leads to %s", to)
		}
		open(t, to, phone).until("the same moment is there: "+to, alive+` && fig().dataset.hash === `+text(hash))
	}
	p.run(`await lab.figure.act('crash n2')`)
	if got := link(); !strings.HasPrefix(got, "/play/raft/leader-crash#1.") {
		t.Errorf("with a node crashed by hand: %s", got)
	}
}

// made is a link as somebody may send it.
func made(t *testing.T, change func(*link.Link)) string {
	t.Helper()
	l := &link.Link{Build: "0123456789abcdef", Scenario: "mutex/contention", Branch: "main", Event: 5, Text: "cluster mutex seed=1\ncommand n1 acquire\nrun 1s\n"}
	change(l)
	f, err := l.Fragment()
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func TestALinkOfAnotherBuildSaysWhetherItIsTheSameRun(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*link.Link){
		"is missing":   func(l *link.Link) { l.Event, l.Time = 1000, 1_000_000 },
		"comes later":  func(l *link.Link) { l.Event, l.Time = 6, 1 },
		"came earlier": func(l *link.Link) { l.Time = 900_000 },
	} {
		p := figure(t, "/play/mutex/contention"+made(t, change), desktop)
		p.until("the run differs if the event "+name, `/another version of Quorumlab, and its run differs/.test($('.notice').innerText)`)
	}
	p := figure(t, "/play/mutex/contention"+made(t, func(l *link.Link) { l.Hash = 1 }), desktop)
	p.must("it is at the link's event", `shown() === 5`)
	p.must("of a link without a time, nothing is said", `$('.notice').hidden`)

	// This build, the event's time and its hash are in the link that is made there.
	p.run(`await lab.linkToMoment()`)
	l, err := link.Parse(get[string](p, `location.href`))
	if err != nil {
		t.Fatal(err)
	}
	p = figure(t, "/play/mutex/contention"+made(t, func(same *link.Link) { same.Hash, same.Time = 1, l.Time }), desktop)
	p.must("with only another hash, nothing is said", `shown() === 5 && $('.notice').hidden`)
	p = figure(t, "/play/mutex/contention"+made(t, func(same *link.Link) { same.Hash, same.Build = l.Hash, l.Build }), desktop)
	p.must("of the same build, nothing is said", `$('.notice').hidden`)
	p = figure(t, "/play/mutex/contention"+made(t, func(same *link.Link) { same.Build = l.Build }), desktop)
	p.until("a link that was altered is said to be", `/This link was modified/.test($('.notice').innerText)`)
}

func TestALinkThatCannotBeReadSaysSoAndLeavesThePage(t *testing.T) {
	t.Parallel()
	good := made(t, func(*link.Link) {})
	for name, c := range map[string]struct{ fragment, says string }{
		"damaged":          {good[:len(good)-8], "This link is incomplete or damaged. It may have been truncated, so ask the sender"},
		"foreign":          {"#7." + good[3:], "created by a different version"},
		"too long":         {"#1." + strings.Repeat("A", link.FragmentMax), "exceeds the maximum length"},
		"no such protocol": {made(t, func(l *link.Link) { l.Text = "cluster rafft\n" }), "Can’t open the run in this link: line 1: "},
	} {
		t.Run(name, func(t *testing.T) {
			p := figure(t, "/play/mutex/contention"+c.fragment, desktop)
			p.until("it is said", `$('.notice').innerText.includes(`+text(c.says)+`)`)
			p.must("the page's own run is there", `/seed 1 /.test(document.querySelector('[data-facts]').textContent)`)
			p.moved("and it goes on", func() { p.click(`button('Step')`) })
		})
	}
	p := figure(t, "/play/mutex/contention#main", desktop)
	p.must("any other fragment is left alone", `$('.notice').hidden`)
}

func TestALinkPutIntoTheAddressBarOpensInThePageThatIsThere(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/mutex/contention", desktop)
	p.run(`location.hash = ` + text(made(t, func(l *link.Link) { l.Text = "cluster twophase nodes=3 seed=9\nrun 1s\n"; l.Event = 4; l.Scenario = "" })))
	p.until("its run is there", `/seed 9 /.test(document.querySelector('[data-facts]').textContent)`)
	p.must("the bar says that it is another", `/twophase/.test(document.querySelector('.ql-heading').innerText) && !/Node IDs break a tie/.test(document.querySelector('.ql-heading').innerText)`)
}

func TestALinkThatMayNotBeCopiedIsShownSelected(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/mutex/contention", desktop)
	p.run(`Object.defineProperty(navigator, 'clipboard', {value: undefined})`)
	p.share("Link to this moment")
	p.until("it stands there, selected", `(f => f && f.value === location.href && f.selectionStart === 0 && f.selectionEnd === f.value.length && lab.shadowRoot.activeElement === f)($('.linked input'))`)
	p.press("k")
	p.must("letters typed there do nothing", `!$$('[role=option]').some(o => o.textContent.includes('crashed'))`)
	p.click(`$('.linked [aria-label=Close]')`)
	p.must("it is put away", `$('.notice').hidden`)
}

func TestAPhoneMakesALinkFromItsSheet(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/mutex/contention", phone)
	// Ordinary Chromium lets the page write to the clipboard and the headless shell doesn't, so the test decides.
	makeLink := func(write string) {
		t.Helper()
		p.run(`navigator.clipboard.write = ` + write)
		p.click(`button('Break')`)
		p.click(`$$('.ql-sheet .ql-menu > button').find(b => b.textContent === 'Link to this moment')`)
	}
	makeLink(`async ([item]) => { window.copied = await (await item.getType('text/plain')).text() }`)
	p.until("the link is copied, and the page says so", `window.copied === location.href && $('.notice').innerText.includes('copied to the clipboard')`)
	makeLink(`() => Promise.reject(new DOMException('denied', 'NotAllowedError'))`)
	p.until("it is there", `$('.linked input')?.value === location.href && !$('.notice').hidden`)
	p.must("what stands there can be seen", `(r => r.top >= 0 && r.bottom <= $('.ql-transport').getBoundingClientRect().top)($('.notice').getBoundingClientRect())`)
	p.must("nothing is wider than the window", `document.documentElement.scrollWidth <= innerWidth`)
	p.press(kb.Escape)
}
