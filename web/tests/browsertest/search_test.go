package browsertest

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario"
)

// searchHelpers are script helpers for the search panel.
const searchHelpers = `
	window.finds = () => $('.finds');
	window.press = label => [...(finds()?.querySelectorAll('button') ?? [])].filter(b => b.checkVisibility()).find(b => b.textContent.startsWith(label));
	window.told = () => finds()?.querySelector('.says').textContent ?? ''`

func TestACounterexampleCanBeFoundExploredAndShared(t *testing.T) {
	t.Parallel()
	useFullBrowser(t)
	p := open(t, "/play/twophase/all-yes", inLockstep(desktop))
	p.alive()
	p.run(searchHelpers)
	p.must("the search module has not been fetched yet", `!performance.getEntriesByType('resource').some(r => /pool|find-/.test(r.name))`)
	p.click(`$('.ql-transport .search')`)
	p.until("the search form is open", `press('Find a bad run')`)
	p.must("the form is prefilled with the run's upcoming commands", `/^n1 begin /.test(finds().querySelector('textarea').value)`)
	p.run(`const s = [...finds().querySelectorAll('select')].find(s => [...s.options].some(o => o.value === 'gives-up')); s.value = 'gives-up'`)
	p.click(`press('Find a bad run')`)
	p.until("money is lost", `/is 40 too low/.test(told()) && finds().querySelector('li')`)
	p.until("the turning point is marked", `finds().querySelector('.lost')`)
	p.must("the counterexample is a branch, positioned where the search started", `$('.branches [aria-selected=true]').textContent === 'bad-run' && !fig().matches('.over')`)
	p.must("the other run's narration is gone", `!/Both participants vote yes, so/.test(narration())`)
	p.until("the probability chart is under the diagram", `$('.likely .odds-lost').textContent === 'Turning point: 0% → 100%' && $('.likely').getBoundingClientRect().top >= $('.st .field').getBoundingClientRect().bottom`)
	p.click(`$('.likely circle')`)
	p.until("clicking the chart seeks to that step", `finds().querySelector('[aria-current] .lost')`)
	p.until("only failing runs follow that step", `press('A failing run') && !press('A passing run')`)
	p.click(`press('A failing run')`)
	p.until("a failing run plays as a branch and ends in a violation", `$('.branches [aria-selected=true]').textContent === 'bad-future' && lab.figure.player.playing && (r => r.event(r.count).bad.name === 'money')(lab.figure.player.session.run)`)
	p.click(`finds().querySelector('li:has(+ li .lost) > button')`)
	p.click(`finds().querySelector('li:has(+ li .lost)[aria-current]') && press('A passing run')`)
	p.until("a passing run follows the previous step", `$('.branches [aria-selected=true]').textContent === 'good-future' && /from this step, there is no violation/.test($('.notice').innerText) && (r => !r.event(r.count).bad)(lab.figure.player.session.run)`)
	p.click(`press('What if this had not happened?')`)
	p.until("without the action there is no violation, and the chart is hidden", `$('.branches [aria-selected=true]').textContent === 'what-if' && !$('.likely') && /Without that action, there is no violation/.test($('.notice').innerText)`)
	p.click(`press('Why does it fail?')`)
	p.until("the last step violates the invariant, and its causes are highlighted", `fig().matches('.over') && $('.end-card.is-violated') && $('.st.lit') && $('.likely')`)

	p.click(`press('Link to this run')`)
	p.until("the URL links to the run", `location.hash.startsWith('#1.')`)
	hash := get[string](p, `fig().dataset.hash`)
	other := openAt(t, get[string](p, `location.href`), desktop)
	other.until("the link opens the same state in another page", `fig()?.dataset.hash === `+text(hash))

	p.run(`await lab.openScenario()`)
	p.until("the scenario text has the branch", `/^branch bad-run /m.test($('.ql-drawer textarea')?.value)`)
	s, err := scenario.Parse(get[string](p, `$('.ql-drawer textarea').value`), all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(s)
	if err != nil {
		t.Fatal(err)
	}
	if end := result.Branches[1].Recording().Head().Ending(); end == nil || !strings.Contains(end.Text, "40 too low") {
		t.Errorf("the native run ends with %+v", end)
	}
}

func TestAnExhaustiveSearchReportsThatItCheckedEveryRun(t *testing.T) {
	t.Parallel()
	p := open(t, "/play/twophase/all-yes", phone)
	p.alive()
	p.run(searchHelpers)
	p.click(`$$('button').find(b => b.checkVisibility() && b.textContent === 'Break')`)
	p.until("the menu offers the search", `$$('.ql-menu button').some(b => /Find a bad run/.test(b.textContent))`)
	p.click(`$$('.ql-menu button').find(b => /Find a bad run/.test(b.textContent))`)
	p.until("the search form is open", `press('Find a bad run')`)
	p.must("the cluster stays visible", `finds().getBoundingClientRect().top >= innerHeight * .45`)
	p.run(`finds().querySelector('textarea').value = 'n1 begin tx=t1 from=n2.alice to=nobody'; finds().querySelector('textarea').dispatchEvent(new Event('input'))`)
	p.click(`press('Find a bad run')`)
	p.until("an invalid command is reported", `/nobody/.test(told()) && press('Find a bad run')`)
	p.run(`finds().querySelector('textarea').value = 'n1 begin tx=t1 from=n2.alice to=n3.bob amount=40'`)
	p.click(`press('Find a bad run')`)
	p.until("the search is exhaustive", `/^Checked every run from here \([\d,]+ states\)\. No violations\.$/.test(told())`)
	p.click(`press('Allow one more crash')`)
	p.unsettled().until("the search is running", `press('Stop') && /^Still searching/.test(told())`)
	p.unsettled().click(`finds().querySelector('h2 button')`)
	p.run(`await lab.figure.search()`)
	p.until("the search can be resumed after its panel was closed", `/^Stopped\. No violation in any run of up to/.test(told()) && press('Continue')`)
}

// finding opens a figure's search panel and, unless mistake is empty, selects that bug to inject.
func (p *tab) finding(mistake string) {
	p.Helper()
	p.run(searchHelpers + `; await lab.figure.search()`)
	p.until("the search form is open", `press('Find a bad run')`)
	if mistake != "" {
		p.run(`finds().querySelector('select:has([value=` + mistake + `])').value = '` + mistake + `'`)
	}
}

func TestARunThatCantBeSearchedLeadsToASmallClusterThatCan(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/twophase/all-yes", desktop)
	p.put("cluster twophase gives-up=true seed=1\ndecide n2 vote no\nrun 1s\n")
	p.run(`lab.figure.seek(500000)`)
	p.finding("")
	p.click(`press('Find a bad run')`)
	p.until("the panel explains why the run can't be searched", `/has not taken effect yet/.test(told())`)
	p.click(`press('Look for the bug in a small cluster')`)
	p.until("the run's bug is found in the small cluster", `/is 40 too low/.test(told()) && $('.branches [aria-selected=true]')?.textContent === 'bad-run'`)
}

func TestAPlayingSandboxIsSearchedFromTheDefaultForm(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/quorum", desktop)
	p.run(`lab.figure.player.play()`)
	p.finding("")
	p.must("the form has commands", `lab.figure.player.playing && finds().querySelector('textarea').value`)
	p.run(`lab.figure.player.pause()`)
	p.must("the commands don't depend on the load's phase", `/^c1 put.*A\nc2 get.*\nc2 get/.test(finds().querySelector('textarea').value)`)
	p.click(`press('Find a bad run')`)
	p.until("a stale read is shown", `$('.branches [aria-selected=true]')?.textContent === 'bad-run' && finds().querySelector('li')`)
	p.must("the loads have ended, and the run fails as expected",
		`(s => /^at 0ms load .* until=/m.test(s.text) && s.expectations.length > 0 && s.expectations.every(e => e.ok))(lab.figure.player.session)`)
}

func TestABugThatNeedsOtherSettingsIsFoundInTheSmallCluster(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/saga/order-goes-on", desktop)
	p.finding("no-outbox") // an orchestrated saga doesn't use an outbox
	p.run(`finds().querySelector('input').value = 0`)
	p.click(`press('Find a bad run')`)
	p.until("the bug doesn't show in this cluster", `/^The injected bug was not found/.test(told()) && /Not explored: crashes/.test(finds().innerText)`)
	p.click(`press('Look for the bug in a small cluster')`)
	p.until("the bug is found in a choreographed saga", `/^A run of \d+ steps? violates/.test(told()) && finds().querySelector('li') && /style=choreographed/.test(lab.figure.player.session.text)`)
}

func TestASearchThatRunsOutOfMemoryOffersRandomRuns(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/twophase/all-yes", phone)
	p.run(`const post = Worker.prototype.postMessage;
		Worker.prototype.postMessage = function (m, ...more) { post.call(this, typeof m.request === 'string' ? {request: m.request.replace(/^memory 128$/m, 'memory 16')} : m, ...more) }`)
	p.finding("")
	p.run(`finds().querySelector('input').value = 9`) // crashes
	p.click(`press('Find a bad run')`)
	p.until("the search reaches its memory limit", `/^The search is incomplete\. No violation in any run of up to \d+ steps.* memory limit of \d+ MB\.$/.test(told()) && press('Continue with 256 MB')`)
	p.click(`press('Try random runs instead')`)
	p.unsettled().until("random runs are being tried", `/can’t prove there is none/.test(told()) && /[\d,]+ random runs so far/.test(finds().innerText)`)
	p.unsettled().click(`press('Stop')`)
	p.until("both options are offered again", `press('Continue with 256 MB') && press('Try random runs instead')`)
}

func TestALargeClusterIsSearchedWithRandomRunsFirst(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/twophase/all-yes", desktop)
	p.put("cluster twophase nodes=7 seed=1\nrun 5ms\n")
	p.finding("")
	p.run(`finds().querySelector('input').value = 9`) // crashes; this many make the exhaustive search slow
	p.click(`press('Find a bad run')`)
	p.unsettled().until("random runs are being tried", `/^This cluster is too large/.test(told()) && /random runs so far/.test(finds().innerText)`)
	p.unsettled().click(`press('Stop')`)
	p.until("nothing is claimed about every run", `told() === 'Stopped.' && press('Continue')`)
	p.click(`press('Check every run anyway')`)
	p.unsettled().until("the exhaustive search is running", `/^Still searching/.test(told()) && !press('Check every run anyway')`)
}

// delayedSearch holds back the search request to the workers until the page calls go.
const delayedSearch = `const post = Worker.prototype.postMessage, open = new Promise(go => window.go = go);
	Worker.prototype.postMessage = function (m, ...more) { /^find 1\n/.test(m.request) ? open.then(() => post.call(this, m, ...more)) : post.call(this, m, ...more) }`

func TestActionsDuringASearchAreNotSilentlyDiscarded(t *testing.T) {
	t.Parallel()
	meanwhile := func(at int) *tab {
		p := figure(t, "/play/twophase/all-yes", desktop)
		p.put("cluster twophase nodes=3 client=0 gives-up=true seed=1\nrun 50ms\n")
		p.run(delayedSearch + `; lab.figure.seek(20000)`)
		p.finding("")
		p.click(`press('Find a bad run')`)
		p.unsettled().until("the search is running", `press('Stop')`)
		p.unsettled().run(fmt.Sprintf(`lab.figure.seek(%d); await lab.figure.act('crash n3'); go()`, at))
		p.click(`press('Show it')`)
		return p
	}
	const shown = `$('.branches [aria-selected=true]')?.textContent === 'bad-run' && finds().querySelector('li')`
	p := meanwhile(30000)
	p.until("the run is shown", shown)
	p.must("an action after the search's starting point is kept", `/crash n3[^]*^branch bad-run /m.test(lab.figure.player.session.text)`)

	p = meanwhile(10000)
	p.until("a run with a different history is not replaced without confirmation", `press('Replace my run') && /crash n3/.test(lab.figure.player.session.text) && !/bad-run/.test(lab.figure.player.session.text)`)
	p.click(`press('Replace my run')`)
	p.until("confirming replaces the run", shown+` && !/can’t be added as a branch/.test(finds().innerText)`)
}

func TestASearchCanBeRetriedAfterItsModuleFailsToLoad(t *testing.T) {
	t.Parallel()
	var there atomic.Bool
	front := inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
		if strings.Contains(r.URL.Path, "/find-") && strings.HasSuffix(r.URL.Path, ".wasm") && !there.Load() {
			http.NotFound(w, r)
			return
		}
		behind.ServeHTTP(w, r)
	})
	lacking := desktop
	lacking.allow = "404"
	p := openAt(t, front+"/play/twophase/all-yes", lacking)
	p.alive()
	p.run(searchHelpers + `; await lab.figure.search()`)
	p.until("the panel offers a retry", `press('Try again')`)
	there.Store(true)
	p.click(`press('Try again')`)
	p.until("the search form is open", `press('Find a bad run')`)
}

// BenchmarkSearch measures the time to find the run that loses money, the time to check every run without that bug, the page's
// longest task during both, and the time to stop a search.
func BenchmarkSearch(b *testing.B) {
	const timed = `window.timed = async (go, is) => { const began = performance.now(); go(); while (!is()) await rest(5); return performance.now() - began }`
	for range b.N {
		p := figure(b, "/play/twophase/all-yes", desktop)
		p.finding("")
		p.run(measured + `;` + timed + `; window.since = performance.now()`)
		const begin = `timed(() => finds().querySelector('form').requestSubmit(), () => `
		b.ReportMetric(get[float64](p, begin+`/^Checked every run/.test(told()))`), "all-ms")
		p.run(`press('Allow one more crash').click(); await rest(500)`)
		b.ReportMetric(get[float64](p, `timed(() => press('Stop').click(), () => /^Stopped/.test(told()))`), "stop-ms")
		p.run(`press('Edit the search').click(); finds().querySelector('select:has([value=gives-up])').value = 'gives-up'`)
		b.ReportMetric(get[float64](p, begin+`finds().querySelector('li'))`), "found-ms")
		p.until("the turning point is marked", `finds().querySelector('.lost')`)
		b.ReportMetric(get[float64](p, `Math.max(0, ...long.filter(([at]) => at >= since).map(([, ms]) => ms))`), "task-ms")
	}
}

const givesUp = "cluster twophase nodes=3 client=0 gives-up=true seed=1\nrun 5ms\n"

func TestASearchResultInARoomIsPrivateUntilShared(t *testing.T) {
	t.Parallel()
	r := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": givesUp, "at": []int{5000}, "can": 3})
	teacher, ana := teach(t, r, desktop), joinRoom(t, r.Code, "Ana", phone)
	teacher.asks(`act('command n1 begin tx=t0 from=n3.bob to=n2.alice amount=5')`) // exactly when the search starts
	before := same(t, teacher, ana)

	ana.finding("")
	ana.click(`press('Find a bad run')`)
	ana.until("Ana has the run", `finds().querySelector('.lost') && lab.room.aside`)
	ana.must("she can't create a branch, and the panel says that the run is private", `!press('Show it to the room') && /Only you can see this run/.test(finds().innerText)`)
	if now := teacher.shows(); now != before {
		t.Errorf("the teacher's view changed from %+v to %+v", before, now)
	}
	ana.click(`press('Back to the room')`)
	ana.until("she follows the room again, and the panel says so", `lab.room.following && /shows the room’s run/.test(finds().innerText) && !press('Back to the room')`)

	teacher.finding("")
	teacher.click(`press('Find a bad run')`)
	teacher.until("the teacher has the run too", `finds().querySelector('.lost')`)
	teacher.click(`finds().querySelector('li:last-of-type > button')`)
	teacher.until("the run reaches the violation", `fig().matches('.over')`)
	found := teacher.shows()
	teacher.click(`press('Show it to the room')`)
	teacher.until("the run is a branch of the room, and the chart is still shown", `lab.room.clock.branch === 1 && lab.room.following && $('.likely')`)
	same(t, teacher, ana) // until the page has caught up, a later step counts as "where the room is"
	teacher.click(`finds().querySelector('li:has(.lost) > button')`)
	teacher.click(`finds().querySelector('[aria-current] .lost') && press('A failing run')`)
	teacher.until("a sampled continuation is private, and the panel says so", `lab.room.aside && /Only you can see this run/.test(finds().innerText) && !$('.likely')`)
	teacher.click(`press('Back to the room')`)
	teacher.until("the panel is back on the room's run", `lab.room.following && /The room can now see this run/.test(finds().innerText) && $('.likely') && !press('Back to the room')`)
	teacher.asks(`until('violated')`)
	ana.until("Ana sees the violation", `fig().matches('.over') && /Money is never created or destroyed/.test($('.notice').innerText)`)
	if now := same(t, teacher, ana); now.K != found.K || now.Hash != found.Hash {
		t.Errorf("the search found %+v, but the room shows %+v", found, now)
	}
}

func TestARunFoundAtTimeZeroIsUnchangedWhenSharedWithTheRoom(t *testing.T) {
	t.Parallel()
	for _, done := range []string{"", "command n1 begin tx=t0 from=n3.bob to=n2.alice amount=5"} {
		teacher := teach(t, openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": "cluster twophase seed=7\n"}), desktop)
		if done != "" {
			teacher.asks(`act('` + done + `')`)
		}
		same(t, teacher)
		teacher.finding("")
		teacher.run(`const look = finds().querySelector('select:has([value=goal])'); look.value = 'goal'; look.dispatchEvent(new Event('change')); finds().querySelector('[list]').value = 'aborted'`)
		teacher.click(`press('Find a bad run')`)
		teacher.click(`finds().querySelector('li:last-of-type > button')`)
		teacher.until("the last step is shown", `finds().querySelector('li:last-of-type[aria-current]')`)
		teacher.must("no probabilities are shown for a goal that is not a violation", `!/%/.test(finds().querySelector('ol').innerText) && !$('.likely')`)
		found := teacher.shows()
		teacher.click(`press('Show it to the room')`)
		teacher.until("the room has the branch", `lab.room.clock.branch === 1 && lab.room.following`)
		teacher.asks(fmt.Sprintf(`seek([%d])`, int(found.T)))
		teacher.until("it is the same run", `lab.room.view.frame.hash === `+text(found.Hash))
	}
}

func TestARoomShowsWhoIsSearchingAndPlaysTheTeachersCounterexample(t *testing.T) {
	t.Parallel()
	r := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": "cluster twophase nodes=3 client=0 seed=1\n", "can": 1})
	teacher, ana := teach(t, r, desktop), joinRoom(t, r.Code, "Ana", phone)
	ana.run(searchHelpers)
	ana.click(`button('Find a bad run')`)
	ana.until("a spectator can search", `press('Find a bad run')`)
	ana.run(`finds().querySelector('input').value = 9`) // crashes; this many make the search slow
	searching := ana.unsettled()
	searching.click(`press('Find a bad run')`)
	const searches = `/searching for bugs/.test(document.querySelector('[data-p="2"]')?.textContent)`
	teacher.until("the teacher sees that Ana is searching", searches)
	searching.click(`press('Stop')`)
	teacher.until("the teacher sees that she has stopped", `!`+searches)

	teacher.finding("gives-up")
	teacher.click(`press('Find a bad run')`)
	teacher.until("a counterexample is found", `press('Show it to the room')`)
	teacher.click(`press('Show it to the room')`)
	ana.until("the room switches to the counterexample", `lab.room.part?.title === 'A counterexample found by a search'`)
	teacher.until("the teacher follows the room", `lab.room.following && lab.room.clock.branch === 1`)
	teacher.asks(`speed(1, 1)`)
	teacher.asks(`play()`)
	ana.until("Ana sees the violation", `fig().matches('.over') && /40 too low/.test($('.notice').innerText)`)
	teacher.until("the teacher sees the violation", `fig().matches('.over')`)
	teacher.click(`button('Stop')`)
	teacher.until("the room can be stopped, and shows the end of the run", `!lab.room.clock.playing && lab.room.view.t === lab.room.view.run.timeOf(lab.room.view.k)`)
}

func TestAReaderCanRerunTheSearchesThatALessonCites(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/acked-and-kept", phone)
	p.run(lessonHelpers)
	p.must("the search module has not been fetched yet", `!performance.getEntriesByType('resource').some(r => /searches|pool|find-/.test(r.name))`)
	const proof, note = `document.querySelector('#proof-cut-by-epoch')`, `document.querySelector('#find-2')`
	p.click(`does(document.querySelector('form[data-impossible]'), 'It can’t be done')`)
	p.run(proof + `.scrollIntoView()`)
	p.click(`does(` + proof + `, 'Check every run')`)
	p.until("the browser reproduces the proof's state count", proof+`.querySelector('.says').textContent === 'Checked every run from here (35,148 states). None reaches the goal.'`)

	p.run(note + `.scrollIntoView()`)
	p.click(`does(` + note + `, 'Find a bad run')`)
	p.until("the note's search finds the run and its turning point", `/^A run of 11 steps violates.*\. c1 got an acknowledgment/.test(`+note+`.querySelector('.says').textContent) && `+note+`.querySelector('.lost')`)
	p.until("its figure has the chart", `document.querySelector('.ql-model + figure quorum-lab').shadowRoot.querySelector('.likely .odds-lost')?.textContent`)
	p.must("the page doesn't overflow horizontally", `document.documentElement.scrollWidth <= innerWidth`)
}
