package browsertest

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp/kb"

	"quorumlab/web/tests/internal/testkit"
)

func TestScrollingLeadsAFigureUntilTheReaderTakesOver(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/elections", sight{width: 1366, height: 768, theme: "light"})
	p.kit().FollowElection()
	p.run(lessonHelpers + `; window.announced = () => $in(first, '[role=log]')[0].textContent; await readStep(first, 0)`)
	p.until("the previous step follows", `led(first).time === 228465 && currentStep(first) === 0`)
	p.run(`await readStep(first, 1); window.y = scrollY`)
	p.until("the next step follows", `led(first).time === 422195 && currentStep(first) === 1`)
	p.must("scrolling announces nothing, and moves neither the page nor the focus",
		`!announced().includes('gets a response') && scrollY === y && document.activeElement === document.body`)
	p.must("the figure shows only what it lists", `$in(first, '.scoreboard > div').length === 0 && !$in(first, '.cluster')[0].textContent.includes('Logs')`)
	p.run(`stepsOf(first)[1].querySelector('a[data-moment]').focus()`)
	p.press(kb.Enter)
	p.until("activating the step announces it", `announced().includes('gets a response')`)

	p.run(`press(first, 'Step back').focus({preventScroll: true})`) // p.click would scroll to another step
	p.press(kb.Enter)
	p.until("the reader has the figure", `currentStep(first) < 0 && led(first).time < 422195`)
	p.run(`window.left = led(first).event; await scrollRests(); await readStep(first, 0); await scrollRests()`)
	p.must("scrolling leaves it alone", `led(first).event === left`)
	p.run(`does(on(first), 'Follow the text').focus({preventScroll: true})`)
	p.press(kb.Enter)
	p.until("it follows again", `currentStep(first) >= 0`)

	p.run(`window.second = 'split-vote'; await readStep(second, 2)`)
	p.until("the second figure follows", `isLive(second) && currentStep(second) === 2`)
	p.run(`window.slider = spreadOf(second).querySelector('[type=range]'); slider.value = 150; slider.dispatchEvent(new Event('input'))`)
	p.until("a slider changes the run", `!led(second).brought`)
	p.run(`await scrollRests(); await readStep(second, 1); await scrollRests()`)
	p.must("scrolling doesn't undo that", `slider.value === '150' && !led(second).brought`)
	p.run(`const restoring = led(second).follow('1ms', {glides: false});
		slider.value = 200; slider.dispatchEvent(new Event('input')); await restoring; window.overtaken = led(second).brought`)
	p.until("a slider wins over a step that is still loading", `!overtaken && slider.value === '200' && led(second).text.includes('200ms')`)

	p.run(`window.third = 'two-leaders'; window.asking = form('.ql-predict[data-figure=two-leaders]'); await readAt(third, asking)`)
	p.until("the third figure is live", `isLive(third)`)
	p.run(`await readAt(third, asking.querySelector('[data-controls]'))`)
	p.must("a prediction stays closed", `led(third).time === 45000 &&
		on(third).querySelectorAll('.ql-rail li').length === stepsOf(third).filter(s => !s.closest('.ql-explain')).length`)

	p.run(`dispatchEvent(new Event('beforeprint'))`)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	p.must("paper has one column, with the first frame", `getComputedStyle(spreadOf(first)).display === 'block' &&
		spreadOf(first).querySelector('ql-first').checkVisibility() && !on(first).checkVisibility()`)
}

func TestAFigureThatFollowsShowsTheNarrationAndCountersThatItLists(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/calls-and-timeouts", readingLaptop)
	p.run(lessonHelpers + testkit.StepHelpers + `window.one = 'key'; await readStep(one, 0)`)
	p.until("the figure is live", `isLive(one)`)
	p.run(`stepsOf(one)[0].querySelector('a[data-moment]').click()`)
	p.until("a click shows the first step", `led(one).time === 600000`)
	p.run(`await scrollRests(); await readStep(one, 2)`)
	p.until("the narration follows", `led(one).time === 908831 && $in(one, '.narr')[0].innerText.includes('recognizes the idempotency key')`)

	p = open(t, "/lessons/health-checks", readingLaptop)
	p.run(lessonHelpers + testkit.StepHelpers + `await readStep('dies', 0)`)
	p.until("only the listed counter shows", `isLive('dies') && $in('dies', '.scoreboard > div').length === 1`)
}

func TestAFigureOnTopOfAPhoneFollowsAnActionAndCoversNoFocus(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/paxos", readingPhone)
	p.run(lessonHelpers + testkit.StepHelpers + `window.first = 'one-value'; await readStep(first, 0)`)
	p.until("the figure is live", `isLive(first)`)
	p.run(`spreadOf(first).querySelector('[data-act]').click()`)
	p.until("the run plays on after the crash", `led(first).time > 5000`)
	p.run(`led(first).pause(); await scrollRests(); await readAt(first, spreadOf(first).querySelector('[data-act]').parentElement); await scrollRests()`)
	p.must("the crash stays while the reader scrolls to its step", `led(first).branch !== 'main'`)
	p.run(`await readStep(first, 1)`)
	p.until("the steps follow the action that the text asked for", `currentStep(first) === 1 && led(first).time === 30000`)
	p.run(`on(first).querySelector('[aria-label="Next step"]').click()`)
	p.until("Next step brings the text along", `currentStep(first) === 2 &&
		(r => r.top > on(first).offsetHeight && r.bottom < innerHeight)(stepsOf(first)[2].getBoundingClientRect())`)
	p.run(`spreadOf(first).querySelector('[data-act]').focus({preventScroll: true})`)
	p.press(kb.Tab)
	p.until("the focus is below the figure", `document.activeElement.getBoundingClientRect().top >= on(first).getBoundingClientRect().bottom`)
	p.run(`await led(first).show('4ms', {branch: 'main'}); await led(first).act('crash n2'); spreadOf(first).querySelector('[data-act]').click()`)
	p.until("the reader keeps a run that has another change too", `led(first).time > 5000 && does(on(first), 'Follow the text')?.checkVisibility()`)
	p.run(`led(first).pause(); does(on(first), 'Hide').click()`)
	p.must("Hide leaves only the controls", `on(first).offsetHeight < 50 && does(on(first), 'Show figure')`)
}

func TestAButtonPlaysTheRunThatItsStepDescribes(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/elections", sight{width: 1366, height: 768, theme: "light"})
	p.run(lessonHelpers + testkit.StepHelpers + `window.one = 'takeover'; await readStep(one, 0)`)
	p.until("the figure is long before the lesson's crash", `isLive(one) && led(one).time === 67788`)
	p.run(`spreadOf(one).querySelector('[data-act]').click()`)
	p.until("it plays until the server that the text names has taken over",
		`led(one).branch === 'crash' && led(one).time === 347045 && !led(one).playing && currentStep(one) === 1`)
}

func TestScrollingBackFromAPredictionShowsTheStepAboveIt(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/replicated-log", readingLaptop)
	p.run(lessonHelpers + testkit.StepHelpers + fitHelpers)
	p.beginFigure("red-and-blue")
	p.answerPredictions("red-and-blue")
	p.must("the figure shows the result", `led(one).time > 500000 && currentStep(one) < 0`)
	p.run(`await readStep(one, 0)`)
	p.until("it shows the step", `currentStep(one) === 0 && led(one).time === 463270`)
}

func TestAPredictionRunsFromItsOwnMoment(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/who-is-asking", sight{width: 1366, height: 768, theme: "light"})
	p.run(lessonHelpers + testkit.StepHelpers + fitHelpers)
	p.beginFigure("signed")
	p.run(`window.asked = spreadOf(one).querySelector('.ql-predict'); await pinned(one).conductor.show('40ms')`)
	p.run(`option1(asked, 'A').click(); does(asked, 'Run it').click()`)
	p.until("it doesn't play the ten minutes before that", `asked.matches('.saying')`)
}

func TestTheActionThatStepsWaitForIsRepeatedUnderTheFigure(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/elections", readingLaptop)
	p.run(lessonHelpers + testkit.StepHelpers + `window.first = 'leader-crash'; await readStep(first, 1)`)
	p.until("the button is there", `isLive(first) && does(on(first), 'Crash the leader')`)
	p.run(`does(on(first), 'Crash the leader').click()`)
	p.until("it shows the step being read", `currentStep(first) === 1 && led(first).time === 422195`)
}

func TestAButtonThatRewindsToItsMessageKeepsTheReadersSwitch(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/calls-and-timeouts", readingLaptop)
	p.run(lessonHelpers + testkit.StepHelpers + `window.one = 'key'; window.toggle = spreadOf(one).querySelector('[data-bind]'); await readStep(one, 2)`)
	p.until("the figure is live", `isLive(one)`)
	p.run(`stepsOf(one)[2].querySelector('a').click()`)
	p.until("the response is long gone", `led(one).time === 908831`)
	p.run(`toggle.click()`)
	p.until("the card is charged twice", `$in(one, '.cluster')[0].textContent.includes('2 charges')`)
	p.run(`spreadOf(one).addEventListener('ql-acted', () => window.acted = true); spreadOf(one).querySelector('[data-act]').click()`)
	p.until("the response is dropped again, and playback ends", `window.acted && !led(one).playing && led(one).time > 900000`)
	p.must("the switch still applies", `toggle.checked && $in(one, '.cluster')[0].textContent.includes('2 charges')`)
}

func TestAControlShowsAndChangesTheValueOfAStepsBranch(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/health-checks", readingLaptop)
	p.run(lessonHelpers + testkit.StepHelpers + `window.one = 'flapping'; window.slider = spreadOf(one).querySelector('[data-bind]')`)
	p.beginFigure("flapping")
	p.run(`await pinned(one).conductor.show('1s', {branch: 'three'})`)
	p.must("the slider has the branch's value", `slider.value === '3' && slider.defaultValue !== '3'`)
	p.run(`slider.value = 2; slider.dispatchEvent(new Event('input'))`)
	p.until("the branch runs with the reader's value", `pinned(one).conductor.branch === 'three' && /^set unhealthy=2$/m.test(pinned(one).conductor.text)`)
	p.run(`await pinned(one).conductor.show('1s', {branch: 'main'})`)
	p.must("a link brings back the page's value", `slider.value === slider.defaultValue`)
}

func TestAComparisonShowsOnlyWhatItsFigureDoes(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/two-phase-commit", phoneOf(390, 844)) // two stages need a tall phone
	p.run(lessonHelpers + testkit.StepHelpers + `for (const e of document.querySelectorAll('.ql-explain')) e.hidden = false;
		window.one = 'two-pasts'; await readStep(one, 0)`)
	p.until("the figure is live", `isLive(one)`)
	p.run(`$in(one, '.compares')[0].click()`)
	p.until("both runs are drawn", `$in(one, '.half .cluster:has(.sg-card)').length === 2`)
	p.must("nothing is added", `!$in(one, '.half :is(.scoreboard, .st)').length && !$in(one, '.halves')[0].textContent.includes('alice pays')`)
	p.until("both fit the screen", `$in(one, '.halves')[0].offsetHeight + $in(one, '.ql-ctl.bar')[0].offsetHeight < innerHeight`)
}

func TestAChallengeKeepsItsPictureBesideItsTaskAndVerdict(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/elections", readingLaptop)
	p.run(lessonHelpers + `window.task = document.querySelector('.ql-task'); task.scrollIntoView({behavior: 'instant'});
		window.part = s => task.querySelector('quorum-lab')?.shadowRoot?.querySelector(s);
		window.fits = e => (r => r.top >= 0 && r.bottom <= innerHeight)(e.getBoundingClientRect())`)
	p.until("it can be started", `does(task, 'Start')`)
	p.click(`does(task, 'Start')`)
	p.until("it has begun", `task.querySelector('button.ql-chip') && part('.cluster text') && fits(task.querySelector('figure'))`)
	p.must("it hides what it names", `!part('.cluster').textContent.includes('Logs')`)
	p.run(`task.querySelector('button.ql-chip').click()`)
	p.until("the menu is open", `part('.ql-pop details')`)
	p.run(`part('.ql-pop details').open = true`)
	p.until("the form that unfolds stays in the window", `fits(part('.ql-pop'))`)
	p.run(`does(task, 'Run to the end').click()`)
	p.until("the verdict is in view with the picture", `verdict(0)?.matches('form .missed') && fits(verdict(0)) && fits(part('.cluster'))`)
}
