package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// termsReady is true once the lesson's deferred script has run.
const termsReady = `!!document.querySelector('.ql-term[aria-expanded]')`

func TestATermShowsItsDefinitionInPlace(t *testing.T) {
	t.Parallel()
	const term, box = `document.querySelector('.ql-term')`, `document.querySelector('.ql-definition')`
	p := open(t, "/lessons/elections", phone)
	p.until("terms are interactive", termsReady)
	p.click(term)
	p.until("the definition is shown", box+`?.textContent.startsWith(`+term+`.dataset.definition)`)
	p.must("it is below the term and within the window", `(r => r.top >= `+term+`.getBoundingClientRect().top && r.left >= 0 && r.right <= innerWidth)(`+box+`.getBoundingClientRect())`)
	p.press(kb.Escape)
	p.until("Escape closes it and returns to the term", `!`+box+` && document.activeElement === `+term)
}

func TestSavedAnswersReturnUnlessTheirOptionWasRevised(t *testing.T) {
	t.Parallel()
	const answered = `(n => !!document.querySelector('#question-' + n + ' .right'))`
	p := open(t, "/lessons/cassandra", desktop)
	p.until("the page is interactive", termsReady)
	p.must("option A of question 2 is revised", `document.querySelector('#question-2 input').value === 'A2'`)
	p.run(`localStorage.setItem('ql-lesson-cassandra', JSON.stringify({'question-1': 'A', 'question-2': 'A'}));
		const field = document.querySelector('.ql-exercise textarea'); field.value = '<b>mine</b>'; field.dispatchEvent(new Event('input'))`)
	p.do(chromedp.Reload())
	p.until("the written answer returns", `document.querySelector('.ql-exercise textarea').value === '<b>mine</b>'`)
	p.must("the unchanged question is answered, and the revised one is asked again", answered+`(1) && !`+answered+`(2)`)
}
