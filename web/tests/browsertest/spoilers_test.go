package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// lessonFigure opens a built-in lesson, and waits until one of its figures is alive.
func lessonFigure(t *testing.T, id, name string) *tab {
	t.Helper()
	p := open(t, "/lessons/"+id, sight{width: 1366, height: 768, theme: "light", calm: true})
	p.run(lessonHelpers + `; await customElements.whenDefined('quorum-lab'); window.name1 = ` + text(name) +
		`; on(name1).scrollIntoView(); on(name1).wake()`)
	p.until("the figure is alive", `led(name1) && $in(name1, '.lab')[0].dataset.frame`)
	return p
}

func TestAPastThatGivesAwayAPredictionIsHiddenUntilItIsAnswered(t *testing.T) {
	t.Parallel()
	p := lessonFigure(t, "paxos", "interrupted")
	const spoken = `$in(name1, '.spoken tbody')[0].textContent`
	p.until("screen readers get only the latest events", spoken+`.includes('Erin promises ballot 2') && !`+spoken+`.includes('is chosen')`)
	p.run(`window.asked = led(name1).event`)
	p.click(`press(name1, 'Step back')`)
	p.until("it says why it stays", `$in(name1, '.notice')[0].innerText.includes('until you make a prediction')`)
	p.must("a step does not go back", `led(name1).event === asked`)
	p.run(`$in(name1, '.chapters [role=slider]')[0].focus()`)
	p.press(kb.Home)
	p.must("nor does a jump", `led(name1).event === asked`)
	p.run(`on(name1).figure.seek(40000)`)
	p.must("nor does scrubbing", `led(name1).event === asked && led(name1).time === 65000`)

	p.run(`window.asking = form('.ql-predict[data-figure=interrupted]'); window.seenA = asking.querySelector('[data-saw] input[value=A]')`)
	p.click(`option1(asking, 'C').closest('label')`)
	p.click(`does(asking, 'Run it')`)
	p.until("it asks what was seen", `seenA.checkVisibility()`)
	p.click(`seenA.closest('label')`)
	p.click(`document.querySelector('[data-explains] a[data-figure=interrupted][data-moment="40ms"]')`)
	p.until("the explanation can show the past", `led(name1).time === 40000 && `+spoken+`.includes('foo is chosen')`)
}

func TestAnOpenPredictionHidesAStateMachinesReasonFromScreenReadersToo(t *testing.T) {
	t.Parallel()
	p := lessonFigure(t, "circuit-breaker", "nineteen")
	const described = `$in(name1, '[role=option]').map(o => o.textContent).join()`
	p.until("the state is described without its reason", described+`.includes('state: Closed') && !`+described+`.includes('of 20 calls')`)
	p.run(`led(name1).gate()`)
	p.until("without the gate, it has its reason", described+`.includes('only 14 of 20 calls')`)
}
