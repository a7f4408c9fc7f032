package browsertest

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// predictCases ticks the cases with these letters, submits the prediction, and waits until the engine has run every case.
func predictCases(p *tab, letters string) {
	p.Helper()
	p.until("the form is ready", `document.querySelector('.ql-cases [type=submit]')`)
	p.run(`for (const l of ` + text(letters) + `) document.querySelector('.ql-cases input[value=' + l + ']').click();
		document.querySelector('.ql-cases').requestSubmit()`)
	p.until("every case has a result", `document.querySelectorAll('.ql-cases .tag').length === document.querySelectorAll('.ql-cases input').length`)
}

// questionStates are the states of the interview pages: a question before and after it is answered, and a practice session.
func questionStates() []state {
	return []state{
		{name: "a question with settings", path: "/interview/ft-1", sizes: both, reach: func(p *tab) { p.alive() }},
		{name: "a question that is answered", path: "/interview/tx-1", sizes: both, reach: func(p *tab) { predictCases(p, "AD") }},
		{name: "a question of a practice", path: "/interview", sizes: both, reach: startPractice},
		{name: "a practice that is over", path: "/interview", sizes: both, reach: func(p *tab) {
			startPractice(p)
			p.do(chromedp.Navigate(site + "/interview/practice"))
			p.click(`[...document.querySelectorAll('.ql-practice button')].at(-1)`)
			p.until("the review is shown", `document.querySelectorAll('.ql-review [data-question]:not([hidden])').length === 6`)
		}},
	}
}

// startPractice starts a practice session with fixed randomness: the first question of each topic, in list order.
func startPractice(p *tab) {
	p.Helper()
	p.run(`let n = 0; crypto.getRandomValues = a => a.fill(n++ % 2 ? 2 ** 32 - 1 : 0)`)
	p.click(`document.querySelector('.ql-practice button')`)
	p.until("the first question is shown", `location.pathname === '/interview/con-1' && document.querySelector('.ql-clock')`)
}

func TestAPracticeInterviewRunsFromStartToReview(t *testing.T) {
	t.Parallel()
	calm := phone
	calm.calm = true // so that nothing scrolls during a click
	p := open(t, "/interview", calm)
	startPractice(p)
	clock := func() string {
		return get[string](p, `document.querySelector('.ql-clock').innerText.replace(/\s+/g, ' ')`)
	}
	if got := clock(); got != "1 of 6 45 minutes left Hide Next" {
		t.Errorf("got %q", got)
	}
	predictCases(p, "AC")
	p.must("the model answer stays closed until the user has written one", `!document.querySelector('[data-model]').open`)
	p.run(`document.querySelector('[data-model] summary').click()`)
	p.must("opening it focuses the answer field instead", `!document.querySelector('[data-model]').open && document.activeElement.id === 'sentence'`)
	p.insert("It depends.")
	p.until("the answer is entered", `document.querySelector('[data-sentence]').value === 'It depends.'`)
	p.press(kb.Tab, kb.Tab, kb.Enter) // past Earlier versions
	p.until("the model answer opens", `document.querySelector('[data-model]').open`)

	p.run(`const k = JSON.parse(localStorage.getItem('ql-practice')); k.began -= 20.5 * 60000; localStorage.setItem('ql-practice', JSON.stringify(k))`)
	p.run(`document.querySelector('.ql-clock a:last-child').click()`)
	p.until("Next opens the next question", `location.pathname === '/interview/tx-1' && document.querySelector('.ql-clock')`)
	p.do(chromedp.Reload())
	p.until("the page has reloaded", `document.querySelector('.ql-clock')`)
	if got := clock(); got != "2 of 6 25 minutes left Hide Next" {
		t.Errorf("after a reload: got %q", got)
	}
	// The figure above may still be loading, and could move the button away from a mouse click.
	p.run(`document.querySelector('.ql-clock button').click()`)
	p.must("the timer can be hidden", `!document.querySelector('.ql-clock').innerText.includes('left')`)

	p.do(chromedp.Navigate(site + "/interview"))
	p.until("the list links to the current question", `document.querySelector('.ql-practice a')?.pathname === '/interview/tx-1'`)
	p.click(`document.querySelector('.ql-practice button')`)
	const shown = `[...document.querySelectorAll('.ql-review [data-question]:not([hidden])')]`
	p.until("the review shows six questions", `location.pathname === '/interview/practice' && `+shown+`.length === 6`)
	p.must("they are in the order asked", shown+`.map(e => e.dataset.question).join(' ') === 'con-1 tx-1 ft-1 rep-1 cap-1 to-1'`)
	p.must("the first shows its result and the user's answer", `/wrong in the simulator/.test(`+shown+`[0].innerText) && `+shown+`[0].querySelector('[data-yours] .ql-say').textContent === 'It depends.'`)
	p.must("the second is shown as unanswered", `/not tested/.test(`+shown+`[1].innerText) && /You didn’t write an answer/.test(`+shown+`[1].innerText)`)
	p.must("the reading list starts with the skipped question", `document.querySelector('.tonight li').innerText.includes(`+shown+`[1].querySelector('h2 q').innerText) && !document.querySelector('.tonight li').innerText.includes(`+shown+`[0].querySelector('h2 q').innerText)`)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	p.must("the print view has all six questions and no buttons", shown+`.every(e => e.checkVisibility()) && ![...document.querySelectorAll('main button')].some(b => b.checkVisibility())`)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "screen"})
	p.must("the review is available as text", `(t => t.includes('Your answer: It depends.') && t.match(/^\d\. /gm).length === 6)(document.getElementById('practice-text').textContent)`)
	p.click(`document.querySelector('.ql-practice button')`)
	p.until("a new session has different questions", `/^\/interview\/..?.?-[2-9]$/.test(location.pathname)`)
}

func TestAWatchedSampleAndAMissedPartAreWrongInAReviewThatStays(t *testing.T) {
	t.Parallel()
	p := open(t, "/interview/practice", desktop)
	p.run(`localStorage['ql-practice'] = JSON.stringify({questions: ['tx-2', 'rep-4'], at: 0, began: Date.now()})`)
	p.do(chromedp.Navigate(site + "/interview/tx-2"))
	p.run(lessonHelpers)
	p.click(`does(challenge(0), 'It can’t be done')`)
	p.click(`does(challenge(0), 'Play that run')`)
	p.until("the sample plays past its actions", `(tried(0)?.conductor?.playing || verdict(0)) && challenge(0).innerText.includes('2 actions so far')`)
	p.run(`toTheEnd(0).click()`)
	p.until("it reaches the goal", `verdict(0)?.matches('.watched')`)
	p.run(`const s = document.querySelector('[data-sentence]'); s.value = 'Ask around.'; s.dispatchEvent(new Event('input'))`)

	p.do(chromedp.Navigate(site + "/interview/rep-4"))
	for _, letters := range []string{"A", "AB"} {
		p.until("the form is ready", `document.querySelector('.ql-cases [type=submit]')`)
		p.run(`document.querySelector('.ql-cases .quiet').click(); for (const l of ` + text(letters) + `) document.querySelector('.ql-cases input[value=' + l + ']').click();
			document.querySelector('.ql-cases').requestSubmit()`)
		p.until("the first part is checked", `document.querySelector('.ql-cases .tag')`)
	}
	p.must("the miss is corrected", `document.querySelector('.ql-cases [role=status]').innerText === 'Your prediction was correct.'`)
	p.run(`document.querySelector('.ql-clock a:last-child').click()`)
	const review = `document.getElementById('practice-text')?.textContent`
	p.until("both are wrong", review+`?.match(/wrong in the simulator/g)?.length === 2`)
	p.must("and listed for review", `document.querySelectorAll('.tonight li a').length === 2 && `+review+`.includes('got 0 right, and answered 1')`)
	before := get[string](p, review)

	p.do(chromedp.Navigate(site + "/interview/tx-2"))
	p.until("the sentence is back", `document.querySelector('[data-sentence]').value === 'Ask around.'`)
	p.run(`const s = document.querySelector('[data-sentence]'); s.value = ''; s.dispatchEvent(new Event('input'))`)
	p.click(`document.querySelector('.ql-field-versions button')`)
	p.until("it is an earlier version", `document.querySelector('.ql-versions pre')?.textContent.trim() === 'Ask around.'`)
	p.run(`document.querySelector('.ql-versions').close(); Storage.prototype.setItem = () => { throw new DOMException('no', 'QuotaExceededError') };
		const field = document.querySelector('[data-sentence]'); field.value = 'No room.'; field.dispatchEvent(new Event('input'))`)
	p.until("a sentence that can't be stored is reported", `document.querySelector('.ql-unsaved')`)
	p.do(chromedp.Navigate(site + "/interview/practice"))
	p.until("the review is the same", review+` === `+text(before))
}

func TestAPracticeInterviewPicksSixQuestionsWithoutStorage(t *testing.T) {
	t.Parallel()
	p := open(t, "/interview", phone)
	p.run(`Storage.prototype.setItem = () => { throw new DOMException('no', 'QuotaExceededError') }`)
	p.click(`document.querySelector('.ql-practice button')`)
	p.until("six questions are linked, with advice to set a timer", `document.querySelectorAll('.ql-practice li a').length === 6 && /Set your own for 45 minutes/.test(document.querySelector('.ql-practice').innerText)`)
	p.must("each shows its question text", `[...document.querySelectorAll('.ql-practice li')].every(li => li.innerText.length > 15)`)
}

func TestPredictionsAreCheckedAgainstRunsAndSavedInTheBrowser(t *testing.T) {
	t.Parallel()
	p := open(t, "/interview/tx-1", phone)
	p.must("the model answer is closed", `!document.querySelector('[data-model]').open`)
	p.alive()
	p.until("the figure is at its end", `(f => (f.seek(f.player.teller.story?.end ?? 0), f.player.atEnd && f.shown().k === f.player.k))(
		document.querySelector('quorum-lab').figure)`)
	p.must("it has no end card yet", `!$('.caption.ended')`)
	predictCases(p, "ABD")
	p.until("now it has one", `$('.caption.ended')?.innerText.includes('committed at every participant')`)
	p.must("the number of wrong predictions is shown", `document.querySelector('.ql-cases [role=status]').innerText === '2 of 6 differ from your prediction.'`)
	p.must("the number of runs is shown", `/n2 waits · 6 of 6 runs · your choice/.test(document.querySelector('.ql-cases').innerText)`)
	p.must("the model answer is shown", `document.querySelector('[data-model] p').checkVisibility()`)
	p.run(`const s = document.querySelector('[data-sentence]'); s.value = 'It waits.'; s.dispatchEvent(new Event('input'))`)
	p.click(`document.querySelector('.ql-cases .see')`)
	p.until("the figure plays that run", `!lab.conductor.playing && narration().includes('n2 is still in doubt')`)
	p.must("n1 has crashed in it", `lab.conductor.text.includes('at 2ms crash n1') && option('n1').includes('crashed')`)
	p.do(chromedp.Navigate(site + "/interview"))
	p.must("the list marks the question as answered", `document.querySelectorAll('.ql-topic [data-state=done]').length === 1`)
	p.do(chromedp.Navigate(site + "/interview/tx-1"))
	p.until("the answer and the prediction are restored", `document.querySelector('[data-model]').open && document.querySelector('[data-sentence]').value === 'It waits.'
		&& [...document.querySelectorAll('.ql-cases :checked')].map(i => i.value).join('') === 'ABD'`)
}

func TestTheRunOfACaseIsPlayedToTheEventThatDecidesIt(t *testing.T) {
	t.Parallel()
	p := open(t, "/interview/con-1", phone)
	predictCases(p, "A")
	p.must("a case that should have been ticked is marked wrong", `document.querySelector('.ql-cases input[value=B]').closest('label').matches('.wrong')`)
	p.click(`document.querySelectorAll('.ql-cases .see')[1]`)
	p.until("n2 wins, and the run stops there", `fig() && $('.narr').innerText.includes('n2 becomes leader of term 8') && !document.querySelector('quorum-lab').conductor.playing`)
}
