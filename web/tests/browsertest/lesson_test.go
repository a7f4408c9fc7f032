package browsertest

import (
	_ "embed"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp/kb"

	"quorumlab/server/assets"
)

// A lesson of the agreed markup, so that what the script does is tried on nothing that an author may change.
//
//go:embed testdata/lesson.html
var lessonPage string

// What the site says of every page.
const pagePolicy = "default-src 'self'; img-src 'self' blob:; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

// lessonSite serves the lesson above, with the files that the program has.
func lessonSite(t testing.TB) string {
	t.Helper()
	files, err := assets.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	page := regexp.MustCompile(`\{[\w-]+\.(?:js|css|svg)\}`).ReplaceAllStringFunc(lessonPage, func(name string) string {
		url, err := files.URL(strings.Trim(name, "{}"))
		if err != nil {
			t.Fatal(err)
		}
		return url
	})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", pagePolicy)
		if r.URL.Path == "/lesson" {
			w.Header().Set("Content-Type", "text/html; charset=utf-8")
			_, _ = w.Write([]byte(page)) // a browser that has left needs no page
			return
		}
		if !files.Serve(w, r, strings.TrimPrefix(r.URL.Path, "/assets/")) {
			http.NotFound(w, r)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// What the lesson's tests say of it.
const lessonHelpers = `
	window.on = name => document.querySelector('#fig-' + name + ' quorum-lab');
	window.led = name => on(name).conductor;
	window.$in = (name, s) => [...on(name).shadowRoot.querySelectorAll(s)];
	window.press = (name, label) => $in(name, 'button').find(b => named(b) === label);
	window.form = s => document.querySelector('form' + s);
	window.does = (f, label) => [...f.querySelectorAll('button')].filter(b => b.checkVisibility()).find(b => b.textContent.trim() === label);
	window.option1 = (f, v) => f.querySelector('[data-ask] input[value="' + v + '"]');
	window.saw = v => form('.ql-predict').querySelector('[data-saw] input[value="' + v + '"]');
	window.challenge = n => document.querySelectorAll('form.ql-challenge')[n];
	window.tried = n => challenge(n).nextElementSibling.querySelector('quorum-lab');
	window.verdict = n => [challenge(n), challenge(n).nextElementSibling].map(e => e.querySelector('.ql-verdict:not([hidden])')).find(v => v);
	window.chips = n => [...tried(n).querySelectorAll('.ql-chip')].map(c => c.textContent.trim()).join('; ');
	window.toTheEnd = n => [...tried(n).querySelectorAll('button')].find(b => b.textContent === 'Run to the end');`

// lesson opens the lesson and waits until all its figures are alive.
func lesson(t testing.TB, url string, s sight) *tab {
	t.Helper()
	p := openAt(t, url+"/lesson", s)
	p.run(lessonHelpers + `; await customElements.whenDefined('quorum-lab'); for (const l of document.querySelectorAll('quorum-lab')) l.wake()`)
	p.until("all figures are alive", `[...document.querySelectorAll('quorum-lab')].every(l => l.conductor && l.shadowRoot.querySelector('.lab').dataset.frame)`)
	return p
}

func TestAFigureStopsAtADecisionUntilSomethingIsChosen(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.click(`press('two-leaders', 'Play')`)
	p.until("it says why it stops", `on('two-leaders').shadowRoot.querySelector('.notice').innerText.includes('until you make a prediction')`)
	p.must("it stands at the decision", `led('two-leaders').time === 118413 && !led('two-leaders').playing`)
	p = p.unsettled() // the seek has the figure compute hours ahead
	p.run(`$in('two-leaders', '.chapters [role=slider]')[0].dispatchEvent(new KeyboardEvent('keydown', {key: 'End'})); on('two-leaders').figure.seek(9e9); press('two-leaders', 'Step').click(); window.furthest = 0; for (let i = 0; i < 20; i++) { await new Promise(requestAnimationFrame); furthest = Math.max(furthest, led('two-leaders').time) }`)
	p.must("no scrubbing and no step goes past it", `furthest <= 118413`)
	p.until("it stands at the decision again", `led('two-leaders').time === 118413`)
	p.must("nothing of the other leader is drawn", `!$in('two-leaders', '.st text').some(t => t.textContent.includes('leader 2'))`)
	p.must("no later chapter and no ending is shown", `on('two-leaders').figure.shown().story.chapters.every(c => c.t <= 118413) && !$in('two-leaders', '.caption.ended').length`)
	p.must("nor told to those who do not see", `!$in('two-leaders', '.spoken')[0].textContent.includes('n3 becomes leader')`)
	p.run(`led('two-leaders').play()`)
	p.until("all that may be seen is shown", `led('two-leaders').shut`)
	p.run(`await led('two-leaders').act('crash n1')`)
	p.must("no hand changes the run yet", `!led('two-leaders').text.includes('crash n1')`)
	p.click(`$in('two-leaders', '.notice button').find(b => b.textContent === 'Go to the question')`)
	p.until("the keyboard is at the question", `document.activeElement === option1(form('.ql-predict'), 'A')`)
}

func TestAPredictionIsRunSeenAndAnsweredWhereItWasChosen(t *testing.T) {
	t.Parallel()
	useFullBrowser(t)
	url := lessonSite(t)
	p := lesson(t, url, inLockstep(phone))
	p.run(`option1(form('.ql-predict'), 'A').focus()`)
	p.press(" ")
	p.until("it can be run", `!does(form('.ql-predict'), 'Run it').hasAttribute('aria-disabled')`)
	p.run(`does(form('.ql-predict'), 'Run it').focus()`)
	p.press(kb.Enter)
	p.until("it plays", `led('two-leaders').playing`)
	p.must("no answer is given away", `!form('.ql-predict').querySelector('.right')`)
	p.until("it comes to the decisive event and asks what was seen", `form('.ql-predict').querySelector('[data-saw]').checkVisibility()`)
	p.must("it stands there", `Math.abs(led('two-leaders').time - 267652) < 1 && !led('two-leaders').playing`)
	p.must("the keyboard stays at the figure", `document.activeElement.matches('#fig-two-leaders .ql-move-on button')`)
	p.press(kb.Enter)
	p.until("the keyboard is at the question", `document.activeElement === saw('A') && !document.querySelector('.ql-move-on')`)
	p.must("the explanation waits", `!document.querySelector('[data-explains]').checkVisibility()`)
	p.click(`saw('A').closest('label')`)
	p.until("the choice is answered right under it", `option1(form('.ql-predict'), 'A').closest('label').nextElementSibling.matches('[data-why="A"]')`)
	p.must("so is the right one", `option1(form('.ql-predict'), 'C').closest('label').nextElementSibling.matches('[data-why="C"]')`)
	p.must("focus is at the answer", `document.activeElement.matches('[data-why="A"]')`)
	p.must("the verdict names the letters", `form('.ql-predict').querySelector('[data-ask] [role=status]').textContent.startsWith('Option A is incorrect. The answer is option C.')`)
	p.must("the explanation is open", `document.querySelector('[data-explains]').checkVisibility() && document.querySelector('[data-explains]').open`)
	p.run(`led('two-leaders').play(); `)
	p.until("the figure plays on", `led('two-leaders').time > 267652`)
	p.run(`window.former = true; setTimeout(() => location.reload())`)
	p.until("it is there again", `!window.former && document.querySelectorAll('quorum-lab').length >= 3 && document.readyState === 'complete'`)
	p.run(lessonHelpers)
	p.until("the choice is remembered", `option1(form('.ql-predict'), 'A').checked && document.querySelector('[data-explains]').open`)
	p.must("the path is told that it was seen", `JSON.parse(localStorage['ql-progress'])['a-lesson'].seen && !JSON.parse(localStorage['ql-progress'])['a-lesson'].done`)
	p.run(`localStorage.clear()`)
}

func TestRunWithoutAChoiceSaysThatNotKnowingIsOne(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.click(`does(form('.ql-predict'), 'Run it')`)
	p.until("it says so", `form('.ql-predict').querySelector('[role=status]').textContent.includes('I don’t know')`)
	p.must("nothing runs", `!led('two-leaders').playing && led('two-leaders').time === 100000`)
}

func TestALinkOfTheTextGoesToItsEventAndLightsItsCauses(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.run(`document.querySelector('[data-explains]').hidden = false; document.querySelector('[data-explains]').open = true; led('two-leaders').gate()`)
	p.run(`document.querySelector('a[data-moment="267.652ms"]').click()`)
	p.until("the figure is there", `Math.abs(led('two-leaders').time - 267652) < 1`)
	p.until("its causes are lit", `$in('two-leaders', '.st-faded').length > 0`)
	p.run(`form('.ql-question').scrollIntoView(); document.querySelector('a[data-branch=heal]').click()`)
	p.until("another order is another branch", `led('two-leaders').branch === 'heal' && Math.abs(led('two-leaders').time - 682448) < 1`)
	p.until("a way back stands in the figure", `on('two-leaders').querySelector('[data-back]')`)
	p.run(`on('two-leaders').querySelector('[data-back]').click()`)
	p.must("it leads to the sentence", `document.activeElement.dataset.branch === 'heal' && !on('two-leaders').querySelector('[data-back]')`)
}

func TestASliderRunsAgainAtTheSameMoment(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.run(`window.before = $in('later', '.st small')[0].textContent; press('later', 'Zoom out').click()`)
	p.until("it shows a longer time", `$in('later', '.st small')[0].textContent !== before`)
	shown := get[string](p, `$in('later', '.st small')[0].textContent.split(' of ')[0]`)
	p.run(`const s = on('later').querySelector('[type=range]'); for (const v of [120, 160, 200, 240]) { s.value = v; s.dispatchEvent(new InputEvent('input', {bubbles: true})); }`)
	p.until("the last place counts", `led('later').text.includes('at 240ms partition')`)
	p.must("the moment is the same", `led('later').time === 200000`)
	p.must("so is the zoom", `$in('later', '.st small')[0].textContent.startsWith(`+text(shown)+`)`)
	p.must("its value is beside it", `on('later').querySelector('output').value === '240 ms'`)
	p.must("between its label and the slider", `(o => o.getBoundingClientRect().right <= o.previousElementSibling.getBoundingClientRect().left)(on('later').querySelector('output'))`)
	p.run(`on('later').querySelector('[type=checkbox]').click()`)
	p.until("a switch changes the same text", `led('later').text.includes('count-old-terms=true') && led('later').text.includes('at 240ms partition')`)
	p.run(`await led('later').show('150ms')`)
	p.until("a link of the text has the run that it tells of, and the controls say so", `led('later').text.includes('at 100ms partition') && on('later').querySelector('output').value === '100 ms' && !on('later').querySelector('[type=checkbox]').checked`)
}

func TestASliderAndASwitchKeepTheirOwnKeys(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.run(`on('later').querySelector('[type=range]').focus()`)
	p.press(kb.ArrowRight)
	p.until("an arrow moves the slider", `led('later').text.includes('at 120ms partition')`)
	p.must("and not the moment", `led('later').time === 200000`)
	p.run(`on('later').querySelector('[type=checkbox]').focus()`)
	p.press(" ")
	p.until("a space turns the switch", `led('later').text.includes('count-old-terms=true')`)
	p.must("and plays nothing", `!led('later').playing && led('later').time === 200000`)
	p.run(`$in('later', '.chapters [role=slider]')[0].focus()`)
	p.press(kb.ArrowLeft)
	p.until("where time is moved an arrow steps back", `led('later').time < 200000`)
	p.run(`await led('later').show('200ms'); await led('later').open(led('later').text.replace('at 100ms', 'at 140ms'));
		$in('later', '.chapters [role=slider]')[0].dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowLeft', bubbles: true}))`)
	p.until("an arrow works before a new run has rendered", `led('later').text.includes('at 140ms') && led('later').time < 200000`)
}

func TestANumberOfTheTextIsCountedInTheReadersOwnRun(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.run(`window.votes = () => document.querySelector('.ql-count').textContent`)
	p.until("n2 has voted once", `votes() === '1'`)
	p.run(`await led('later').show('0ms')`)
	p.until("at the start it had not", `votes() === '0'`)
}

func TestAChanceIsCountedWhileThePageGoesOn(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	draw := func(seed string) {
		p.click(`form('.ql-draws').querySelector('button')`)
		p.until("it has drawn", `form('.ql-draws').querySelector('[role=status]').textContent.startsWith('Seed `+seed+`. A different')`)
	}
	p.run(`window.few = () => Number(form('.ql-draws').querySelector('[data-few]').textContent); window.told = new Set();
		new MutationObserver(() => told.add(few())).observe(form('.ql-draws').querySelector('[data-few]'), {childList: true})`)
	draw("1")
	// 8,560 of a million are to be expected, by a binomial law with a deviation of 92.
	p.must("it comes near the formula", `Math.abs(few() - 8560) < 5 * 92`)
	p.must("the others are counted, too", `Number(form('.ql-draws').querySelector('[data-enough]').textContent) === 1e6 - few()`)
	p.must("the page was drawn meanwhile", `told.size > 1`)
	first := get[int](p, `few()`)
	draw("2")
	p.must("another seed gives another number", `few() !== `+strconv.Itoa(first)+` && Math.abs(few() - 8560) < 5 * 92`)
}

func TestAShareIsGuessedThenDrawnAndHoldsUntilThingsAreSoTogether(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.run(`window.f = form('[data-number="2"]'); window.cell = n => Number(f.querySelector('[data-' + n + ']').textContent); window.set = (s, how) => { const i = f.querySelector(s); how(i); i.dispatchEvent(new Event('input', {bubbles: true})) }`)
	p.until("it asks first", `f.querySelector('button') && !f.querySelector('table').checkVisibility()`)
	p.click(`f.querySelector('button')`)
	p.until("it waits for a choice", `f.querySelector('[role=status]').textContent.includes('Choose an answer first')`)
	p.click(`f.querySelector('input[value="A"]').closest('label')`)
	p.click(`f.querySelector('button')`)
	p.until("the guess is answered", `f.querySelector('table').checkVisibility() && f.querySelector('[role=status]').textContent.startsWith('Option A is incorrect. The answer is option B.')`)
	// The deviation of 10,000 draws is 48.
	p.must("the draws come near the formula", `cell('enough-said') === 6340 && Math.abs(cell('enough') - 6340) < 250`)
	p.run(`set('[data-bind]', i => i.value = 10)`)
	p.until("they do with fewer servers, too", `cell('enough-said') === 956 && Math.abs(cell('enough') - 956) < 150`)
	p.run(`set('[data-together]', i => i.checked = true)`)
	p.until("they no longer do where servers are slow together", `cell('enough-said') === 956 && Math.abs(cell('enough') - 100) < 50`)
}

func TestAnOptionRunsABranchOfItsOwn(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), inLockstep(desktop))
	p.run(`window.f = form('[data-predict="2"]')`)
	p.until("the run is over", `led('over').time === 900000 && led('over').branch === 'main'`)
	p.click(`press('over', 'Play')`)
	p.until("it can be played again", `led('over').playing && led('over').time < 800000`)
	p.until("up to its end, and no further", `!led('over').playing && led('over').time > 800000 && $in('over', '.notice')[0].innerText.includes('until you make a prediction')`)
	p.click(`option1(f, 'A').closest('label')`)
	p.click(`does(f, 'Run it')`)
	p.until("its branch is run from where it parts", `led('over').branch === 'no-cut' && led('over').time < 300000`)
	p.until("then it is answered", `f.querySelector('[role=status]').textContent.startsWith('Option A is incorrect. The answer is option B.')`)
	p.click(`f.querySelector('[data-why="B"] button')`)
	p.until("the other answer shows the other branch", `led('over').branch === 'no-crash' && led('over').time === 100000`)
	p.click(`does(f, 'Guess again')`)
	p.until("it is as it was", `led('over').branch === 'main' && led('over').time === 900000`)
}

func TestAReaderWhoComesBackFindsThePlaceAndCanStartAnew(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.must("a first visit has no place to go back to", `!document.querySelector('ql-left-off').textContent`)
	p.click(`form('.ql-question').querySelector('[value=B]').closest('label')`)
	p.click(`does(form('.ql-question'), 'Check answer')`)
	p.run(`document.querySelector('#curtain').scrollIntoView()`)
	p.until("the section is kept", `JSON.parse(localStorage['ql-lesson-a-lesson']).place === 'curtain'`)

	comesBack := func(by string) {
		p.run(`window.former = true; setTimeout(() => ` + by + `)`)
		p.until("the page is there again", `!window.former && document.readyState === 'complete' && document.querySelector('form.ql-question button')`)
		p.run(lessonHelpers)
	}
	comesBack(`location.reload()`)
	p.must("the section has a link", `document.querySelector('ql-left-off a').hash === '#curtain' && document.querySelector('ql-left-off').textContent.startsWith('You were at “A curtain”')`)
	p.until("the answers can be cleared", `does(document.querySelector('button[data-anew]').parentElement, 'Earlier versions')`)
	p.click(`document.querySelector('ql-left-off a')`)
	p.until("the link leads there", `location.hash === '#curtain'`)
	p.must("what was answered is answered", `form('.ql-question').querySelector('[value=B]').checked`)
	comesBack(`(document.querySelector('button[data-anew]').click(), scrollBy(0, 900))`) // what happens until the page is gone is forgotten, too
	p.must("nothing is chosen, and there is no place to go back to", `!form('.ql-question').querySelector(':checked') && !document.querySelector('ql-left-off').textContent`)
	p.must("it stands at its beginning", `scrollY === 0`)
	p.click(`does(document.querySelector('button[data-anew]').parentElement, 'Earlier versions')`)
	p.until("what was cleared can be read", `document.querySelector('.ql-versions pre')?.textContent.includes('Question 1: B')`)
	p.click(`document.querySelector('.ql-versions .main')`)
	p.until("and restored", `form('.ql-question').querySelector('[value=B]').checked`)
}

func TestAnswersGivenInTwoTabsAreBothKept(t *testing.T) {
	t.Parallel()
	url := lessonSite(t)
	p := lesson(t, url, desktop)
	other := p.besideAt(url+"/lesson", desktop)
	other.run(lessonHelpers)
	other.until("its script has come", `does(form('.ql-question'), 'Check answer')`)
	p.run(`form('.ql-question').querySelector('[value=B]').click(); does(form('.ql-question'), 'Check answer').click()`)
	other.run(`option1(form('.ql-predict'), 'C').click()`)
	const both = `form('.ql-question').querySelector('[value=B]').checked && option1(form('.ql-predict'), 'C').checked`
	p.until("one tab follows the other", both)
	other.until("and the other way around", both)
	other.run(`Storage.prototype.setItem = () => { throw new DOMException('no', 'QuotaExceededError') }; option1(form('.ql-predict'), 'A').click()`)
	other.until("an answer that can't be stored is reported", `document.querySelector('.ql-unsaved')?.checkVisibility()`)
}

func TestAnActIsOnePressAndCanBeTakenBack(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), inLockstep(desktop))
	p.run(`led('two-leaders').gate()`)
	p.click(`on('two-leaders').querySelector('[data-act]')`)
	p.until("n1 is down", `$in('two-leaders', '[role=option]').some(o => o.textContent.startsWith('n1, ') && o.textContent.includes('crashed'))`)
	p.until("the run goes on by itself", `led('two-leaders').playing`)
	p.run(`[...on('two-leaders').querySelectorAll('button')].find(b => b.textContent === 'Start over').click()`)
	p.until("it is as it was", `led('two-leaders').time === 100000 && !$in('two-leaders', '[role=option]').some(o => o.textContent.includes('crashed'))`)
}

func TestACurtainShowsOneClientsViewUntilItIsLifted(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.until("a branch is drawn", `['paused', 'crashed', 'cut'].includes(led('curtain').branch) && led('curtain').time === 500000`)
	p.must("n1 says nothing of itself", `$in('curtain', '[role=option]').find(o => o.textContent.startsWith('n1')).textContent.trim() === 'n1'`)
	p.must("no message and no cut is drawn", `!$in('curtain', '.cluster .m, .cluster .link.cut').some(e => e.checkVisibility())`)
	p.run(`window.before = led('curtain').time; led('curtain').play()`)
	p.until("it plays", `led('curtain').time > before`)
	p = p.unsettled() // the seek has the figure compute hours ahead
	p.run(`on('curtain').figure.seek(9e9)`)
	p.must("no chapter, operation or score is shown", `!$in('curtain', '.chapters li, .chapters [class^=op-], .scoreboard:not([hidden])').length`)
	p.must("nothing shows past where it would tell", `led('curtain').time <= 900000`)
	p.until("the table of events tells of nobody else, not even that something was", `(all => all.length > 0 && all.every(td => td.textContent === 'c1'))($in('curtain', '.spoken td:nth-child(3)'))`)
	p.click(`does(on('curtain').querySelector('.ql-curtain'), 'crashed')`)
	p.until("it says which", `on('curtain').querySelector('.ql-curtain').innerText.includes('The answer: ' + led('curtain').branch)`)
	p.until("what became of n1 is seen", `$in('curtain', '[role=option]').find(o => o.textContent.startsWith('n1')).textContent.trim() !== 'n1'`)
	p.must("guesses are counted", `/[01] of 1 guess correct/.test(on('curtain').querySelector('.ql-curtain').innerText)`)
	branch := get[string](p, `led('curtain').branch`)
	p.click(`does(on('curtain').querySelector('.ql-curtain'), 'Replay this seed')`)
	p.until("the same is behind it again", `does(on('curtain').querySelector('.ql-curtain'), 'paused') && led('curtain').branch === `+text(branch))
	p.run(`localStorage.clear()`)
}

func TestAChallengeIsJudgedOnAFreshRun(t *testing.T) {
	t.Parallel()
	useFullBrowser(t)
	p := lesson(t, lessonSite(t), mac)
	p.click(`does(challenge(0), 'Start')`)
	p.until("it has a figure of its own", `tried(0)?.querySelector('.ql-chip')`)
	p.must("what may be done stands at it", `chips(0).includes('Crash a server 1 left') && chips(0).includes('n3: off limits')`)
	p.must("the locked node is marked", `[...tried(0).shadowRoot.querySelectorAll('[role=option]')].some(o => o.textContent.startsWith('n3') && o.textContent.includes('locked'))`)
	p.must("par stands beside the count", `challenge(0).innerText.includes('0 actions so far; the best known solution uses 1')`)
	p.must("how near one is stands beside Play", `tried(0).querySelector('.ql-near').textContent === 'Still to achieve: n3 is the leader of term 2'`)
	p.must("and so does the deadline", `tried(0).querySelector('.ql-deadline').textContent.startsWith('Ends at 1.08')`)
	p.click(`toTheEnd(0)`)
	p.until("a miss names the goal", `verdict(0)?.innerText.includes('Goal not reached. Goal never met: n3 is the leader of term 2')`)
	p.must("focus is at the verdict", `document.activeElement.matches('.ql-verdict')`)
	p.run(`window.refusal = (await tried(0).conductor.act('crash n3'))?.message`)
	p.must("what the rules forbid is refused with the reason", `refusal.includes('n3 is locked')`)
	p.click(`tried(0).querySelector('button.ql-chip')`) // a budget opens its menu
	p.click(`[...tried(0).shadowRoot.querySelectorAll('.ql-menu .ql-choice')].find(b => b.textContent.includes('n1'))`)
	p.until("the budget is less", `chips(0).includes('Crash a server none left')`)
	p.must("the verdict on the earlier attempt is gone", `!verdict(0)`)
	p.run(`[...tried(0).shadowRoot.querySelectorAll('button')].find(b => named(b) === 'Step back').click()`)
	p.until("stepping back gives it back", `chips(0).includes('Crash a server 1 left')`)
	p.run(`await tried(0).conductor.act('crash n1'); await tried(0).conductor.show('700ms')`)
	p.until("it is won without being asked for", `verdict(0)?.innerText.includes('Goal reached at')`)
	p.must("only now is the goal met", `tried(0).querySelector('.ql-near').textContent === 'Goal met: n3 is the leader of term 2'`)
	p.must("what it shows is open", `verdict(0).parentNode.querySelector('[data-won]').checkVisibility() && verdict(0).parentNode.querySelector('[data-won]').open`)
	p.run(`localStorage.clear()`)
}

func TestAnAttemptCountsIfTheReaderStartsOverDuringItsCheck(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.click(`does(challenge(0), 'Start')`)
	p.until("its figure is open", `tried(0)?.querySelector('.ql-chip')`)
	p.run(`await tried(0).conductor.act('crash n1');
		Object.defineProperty(tried(0).figure.player.session, 'slice', {value: 1, writable: true});
		toTheEnd(0).click();
		does(challenge(0), 'Start over').click()`)
	p.until("the win is saved", `challenge(0).querySelector('.ql-best').checkVisibility()`)
	p.must("the new run has no verdict", `!verdict(0) && chips(0).includes('Crash a server 1 left')`)
}

func TestPlayPausesInAChallengeAndGivesTheVerdictAtItsDeadline(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.click(`does(challenge(0), 'Start')`)
	p.until("it has a figure of its own", `tried(0)?.querySelector('.ql-chip')`)
	p.run(`window.c = tried(0).conductor; window.began = c.time`)
	p.click(`tried(0).querySelector('.ql-deadline button')`)
	p.until("Wait lets a tenth of the time pass", `c.time === began + 100000`)
	p = p.unsettled() // at this speed, the figure goes on to compute minutes ahead
	p.run(`await c.show(began + 'us'); tried(0).figure.keepSpeed(100); c.play()`)
	p.until("it pauses and says why", `!c.playing && /^Paused: .+ sent /.test(tried(0).querySelector('.ql-paused').textContent)`)
	p.must("time is left", `c.time < 1080000 && !verdict(0)`)
	p.run(`tried(0).addEventListener('ql-stopped', () => c.over || c.play()); c.play()`)
	p.until("the verdict comes unasked", `verdict(0)?.innerText.includes('Goal not reached')`)
	p.must("it has stopped at the deadline", `c.time === 1080000 && !c.playing`)
}

func TestSettingsAreJudgedOnSeedsThatTheReaderHasNotSeen(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.run(`window.slide = i => { const s = tried(3).querySelector('[data-set]'); s.value = i; s.dispatchEvent(new Event('input')) }`)
	p.click(`does(challenge(3), 'Start')`)
	p.until("its sliders are in its figure", `tried(3)?.querySelector('[data-settings]')?.checkVisibility()`)
	p.run(`await tried(3).conductor.show('23ms'); slide(5)`)
	p.until("the run begins anew with what is set, and stays where it was", `/set latency=100ms/.test(tried(3).conductor.text) && tried(3).conductor.time === 23000`)
	p.run(`slide(3)`)
	p.until("what is back where it was is not set", `!/set latency/.test(tried(3).conductor.text)`)
	p.must("many runs are judged only when that is asked for", `!performance.getEntriesByType('resource').some(r => /pool|find-/.test(r.name))`)
	p.click(`toTheEnd(3)`)
	p.until("the first seed on which it is missed ends it", `/^Failed on hidden seed \d+ of 60\./.test(verdict(3)?.innerText)`)
	p.click(`[...verdict(3).querySelectorAll('button')].find(b => b.textContent === 'See that run')`)
	p.until("and can be opened", `/seed=\d{5}/.test(document.querySelector('.ql-tried + figure quorum-lab')?.conductor?.text)`)
	p.run(`slide(0)`)
	p.until("another setting is tried", `/set latency=1ms/.test(tried(3).conductor.text)`)
	p.click(`toTheEnd(3)`)
	p.until("it is won on all of them", `verdict(3)?.innerText.includes('It also passes with 60 hidden seeds')`)
	p.run(`localStorage.clear()`)
}

func TestAChallengeMayStartWithFewerNodesThanItsFigure(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.click(`does(challenge(2), 'Start')`)
	p.until("its figure has three nodes", `tried(2)?.querySelector('.ql-chip') && tried(2).shadowRoot.querySelector('.lab').innerText && [...tried(2).shadowRoot.querySelectorAll('[role=option]')].filter(o => /^n\d/.test(o.textContent)).length === 3`)
	p.click(`does(challenge(2), 'It can’t be done')`)
	p.until("a claim is answered", `verdict(2)?.innerText.includes('can be done')`)
	p.click(`does(challenge(2).nextElementSibling, 'Play that run')`)
	p.until("the shortest run is done in it", `tried(2).conductor.text.includes('crash n1')`)
	p.run(`localStorage.clear()`)
}

func TestThatItCantBeDoneIsAnAnswer(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.click(`does(challenge(1), 'It can’t be done')`)
	p.until("a right claim is proved", `verdict(1)?.innerText.includes('no run under these rules')`)
	p.must("with the bounds of the search", `challenge(1).querySelector('[data-proof]').innerText.includes('12,345 states')`)
	p.click(`does(challenge(0), 'It can’t be done')`)
	p.until("a wrong one is answered", `verdict(0)?.innerText.includes('can be done')`)
	p.click(`does(challenge(0), 'Play that run')`)
	p.until("the shortest run is done in the figure", `tried(0)?.conductor?.text.includes('crash n1') && (tried(0).conductor.playing || verdict(0)) && chips(0).includes('none left')`)
	p.run(`toTheEnd(0).click()`)
	p.until("watching it earns nothing", `verdict(0)?.innerText.includes('doesn’t count as yours') && !challenge(0).innerText.includes('Your best')`)
	p.click(`verdict(0).querySelector('button')`)
	p.until("the reader's own run begins", `challenge(0).nextElementSibling.innerText.includes('Your run.') && chips(0).includes('Crash a server 1 left') && document.activeElement === tried(0)`)
	p.run(`await tried(0).conductor.act('crash n1'); toTheEnd(0).click()`)
	p.until("that counts", `verdict(0)?.matches('.won') && challenge(0).innerText.includes('Your best: 1 action')`)
	p.run(`window.former = true; setTimeout(() => location.reload())`)
	p.until("the page is there again", `!window.former && document.querySelector('.ql-best button')`)
	p.run(lessonHelpers)
	p.must("the claim is remembered", `challenge(1).innerText.includes('You correctly said')`)
	p.click(`does(challenge(0), 'Replay your solution')`)
	p.until("the win can be replayed", `tried(0)?.conductor?.text.includes('crash n1')`)
	p.run(`localStorage.clear()`)
}

func TestAQuestionExplainsEachOption(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.run(`form('.ql-question').querySelector('input[value=A]').focus()`)
	p.press(" ")
	p.press(kb.Enter)
	p.until("the chosen one is answered", `form('.ql-question').querySelector('input[value=A]').closest('label').nextElementSibling.matches('[data-why="A"]')`)
	p.must("and the right one", `form('.ql-question').querySelector('input[value=B]').closest('label').nextElementSibling.matches('[data-why="B"]')`)
	p.click(`form('.ql-question').querySelector('summary')`)
	p.until("the others are one press away", `form('.ql-question').querySelector('[data-why=C]').checkVisibility()`)
	p.click(`does(form('.ql-question'), 'Try again')`)
	p.must("it can be asked again", `!form('.ql-question').querySelector('[data-why=B]').checkVisibility() && !form('.ql-question').querySelector('input:disabled')`)
	p.run(`for (const v of 'BC') { does(form('.ql-question'), 'Try again')?.click(); form('.ql-question').querySelector('input[value=' + v + ']').click(); form('.ql-question').requestSubmit() }`)
	p.must("a later wrong answer doesn't undo a right one", `form('.ql-question').querySelector('[role=status]').textContent === 'Option C is incorrect. The answer is option B. Your earlier correct answer counts.'`)
	p.run(`localStorage.clear()`)
}

func TestPaperHasTheLessonAndNeitherItsHintsNorItsAnswers(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.run(`dispatchEvent(new Event('beforeprint'))`)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	p.must("what explains is open", `[...document.querySelectorAll('[data-explains]')].every(d => d.open && d.checkVisibility())`)
	p.must("hints, rules, solutions and answers are not there", `document.querySelectorAll('[data-hint], [data-rules], [data-why]').length > 0 && ![...document.querySelectorAll('.ql-box details, .ql-box pre')].some(d => d.checkVisibility())`)
	p.run(`dispatchEvent(new Event('afterprint'))`)
	p.must("and all is as it was", `![...document.querySelectorAll('details')].some(d => d.open) && [...document.querySelectorAll('[data-explains]')].every(d => d.hidden)`)
}
