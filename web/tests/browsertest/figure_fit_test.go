package browsertest

import (
	"fmt"
	"path"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func phoneOf(width, height int64) sight {
	return sight{width: width, height: height, theme: "light", calm: true, safari: true}
}

var (
	readingLaptop = sight{width: 1366, height: 768, theme: "light", calm: true}
	readingPhone  = phoneOf(390, 664)
	// These are what phones' browsers leave for the page, lowest first. Neighbors differ in width, because a page takes a small
	// change of only the height for a toolbar's.
	readingPhones = []sight{phoneOf(375, 553), readingPhone, phoneOf(360, 640), phoneOf(390, 720)}
)

func (s sight) window() string { return fmt.Sprintf("%d×%d", s.width, s.height) }

// This uses the heights that the build measured, so it needs no live figure.
func TestEveryLessonFigureIsPinned(t *testing.T) {
	t.Parallel()
	p := open(t, "/about", readingLaptop)
	p.run(`window.heights = {}`)
	for _, page := range lessonPaths(t) {
		p.run(`const html = await (await fetch(` + text(page) + `)).text();
			for (const part of html.split(/(?=<ql-spread )|<\/ql-spread>/))
				for (const [, name] of part.matchAll(/ scenario="lesson\/([^"]+)"/g)) heights[name] = /^<ql-spread data-heights="([^"]+)"/.exec(part)?.[1]`)
	}
	p.must("the lessons have figures", `Object.keys(heights).length >= 200`)
	for _, size := range append([]sight{readingLaptop}, readingPhones...) {
		p.look(size)
		inline := get[[]string](p, `Object.keys(heights).filter(name => {
			const spread = document.createElement('ql-spread');
			spread.dataset.heights = heights[name];
			document.body.appendChild(spread).remove();
			return !heights[name] || spread.dataset.place === 'inline';
		})`)
		if len(inline) > 0 {
			t.Errorf("these are not pinned at %s; hide more of them: %v", size.window(), inline)
		}
	}
}

// fitHelpers defines misfit, which describes what is wrong with the figure named window.one while an element is read, or is "".
const fitHelpers = `
	window.frontPane = () => $in(one, '.pane:not(.tabbed > .behind)').at(-1);
	window.misfit = element => {
		const lab = pinned(one), isOnTop = spreadOf(one).dataset.place === 'top', {top, height} = element.getBoundingClientRect();
		const textTop = isOnTop ? lab.getBoundingClientRect().bottom : 44, line = parseFloat(getComputedStyle(element).lineHeight);
		const cut = frontPane().firstElementChild.getBoundingClientRect().bottom + frontPane().scrollTop - $in(one, '.panes')[0].getBoundingClientRect().bottom;
		const mayScroll = isOnTop && lab.offsetHeight > 0.66 * innerHeight && frontPane().tabIndex === 0;
		return [
			cut > 1 && !mayScroll && 'a view is cut off by ' + Math.round(cut) + ' px',
			!isWhole(one) && 'the figure is not wholly in the window',
			(top < textTop - 1 || top + Math.min(height, 2 * line) > innerHeight + 1) && 'the text does not begin in view',
			innerHeight - (isOnTop ? lab.offsetHeight : 44) < (isOnTop ? 5 * line : height) && 'there is too little room for the text',
			lab.offsetHeight !== window.frameHeight && 'the figure has changed its size',
		].filter(Boolean).join('; ');
	};
	window.gapAfter = spread => {
		const blocks = e => [...e.querySelectorAll(':scope > div > *')].filter(block => block.offsetHeight > 0), next = spread.nextElementSibling;
		// On a phone, a figure is in the text's column, and may come before any text.
		const leadsWithFigure = next.dataset.place === 'top' && !next.firstElementChild.firstElementChild;
		const following = leadsWithFigure ? next.querySelector('figcaption') : next.matches('ql-spread') ? blocks(next)[0] : next;
		return following?.offsetHeight ? following.getBoundingClientRect().top - blocks(spread).at(-1).getBoundingClientRect().bottom : 0;
	};`

func TestAPinnedFigureFitsWithEachOfItsSteps(t *testing.T) {
	t.Parallel()
	devices := map[string][]sight{"laptop": {readingLaptop}, "phone": readingPhones[:1]}
	if *every {
		devices["phone"] = readingPhones
	}
	for _, page := range lessonPaths(t) {
		id := path.Base(page)
		if !*every && id != "two-phase-commit" {
			continue
		}
		for device, sizes := range devices {
			t.Run(id+"/"+device, func(t *testing.T) {
				t.Parallel()
				p := open(t, page, sizes[0])
				p.run(lessonHelpers + testkit.StepHelpers + fitHelpers + `await customElements.whenDefined('quorum-lab')`)
				names := get[[]string](p, `[...document.querySelectorAll('ql-spread > figure')].map(f => f.id.slice('fig-'.length))`)
				for i, size := range sizes {
					p.look(size)
					for _, name := range names {
						what := id + "/" + name + " at " + size.window()
						p.beginFigure(name)
						if i == 0 {
							p.answerPredictions(what)
						}
						p.readSteps(what)
					}
				}
			})
		}
	}
}

func TestAFigureThatIsTooHighForAPhoneScrollsToWhatChanges(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/isolation-levels", readingPhones[0])
	p.run(lessonHelpers + testkit.StepHelpers + fitHelpers + `
		window.shows = e => (r => r.top >= 0 && r.bottom <= frontPane().getBoundingClientRect().bottom)(e.getBoundingClientRect());
		window.row = () => $in(one, '.cluster text').findLast(t => t.textContent === 'f')`)
	p.beginFigure("doctors")
	p.must("it begins with the consoles", `shows($in(one, '.console')[1]) && frontPane().scrollHeight > 1.5 * frontPane().clientHeight`)
	p.must("the narration makes room", `$in(one, '.told')[0].offsetHeight === 0`)
	p.answerPredictions("doctors")
	p.until("the row that the run has written is in view", `frontPane().scrollTop > 0 && shows(row())`)
	p.run(`frontPane().scrollTop = 0; pinned(one).figure.redraw()`)
	p.must("the reader's own scrolling stays", `frontPane().scrollTop === 0`)

	p.beginFigure("by-hand")
	p.run(`frontPane().scrollTop = 0; window.before = led(one).event; $in(one, '.console .main')[0].click()`)
	p.until("the statement has run", `led(one).event > before && !led(one).playing`)
	p.must("a console stays where it is used", `frontPane().scrollTop === 0`)
}

// beginFigure scrolls to a figure, waits until it is live, and names it window.one.
func (p *tab) beginFigure(name string) {
	p.Helper()
	p.run(`window.one = ` + text(name) + `; spreadOf(one).querySelector('figure').scrollIntoView({behavior: 'instant'}); pinned(one).wake()`)
	p.until(name+" is live", `isLive(one)`)
	p.run(`window.frameHeight = pinned(one).offsetHeight`)
}

// mustFit reports what is wrong with the figure named window.one while an element is read.
func (p *tab) mustFit(what, element string) {
	p.Helper()
	if wrong := get[string](p, `misfit(`+element+`)`); wrong != "" {
		p.Errorf("%s: %s", what, wrong)
	}
}

// answerPredictions answers those in the spread of the figure named window.one. What follows each press must appear with the figure.
func (p *tab) answerPredictions(what string) {
	p.Helper()
	for i := range get[int](p, `spreadOf(one).querySelectorAll('.ql-predict').length`) {
		p.run(fmt.Sprintf(`window.asked = spreadOf(one).querySelectorAll('.ql-predict')[%d]; option1(asked, 'A').click();
			does(asked, 'Run it').scrollIntoView({block: 'end', behavior: 'instant'})`, i))
		p.run(`does(asked, 'Run it').click()`)
		p.until("the prediction has run", `asked.matches('.saying') || asked.querySelector('.ql-opt.right')`)
		if get[bool](p, `asked.matches('.saying')`) {
			p.mustFit(what+", the follow-up question", `asked.querySelector('[data-saw] legend')`)
			p.run(`asked.querySelector('[data-saw] input').click()`)
		}
		p.mustFit(what+", the feedback", `asked.querySelector('[data-ask] [data-why=A]')`)
	}
}

// readSteps scrolls to each step of the figure named window.one, and clicks those that wait for an action or a curtain.
func (p *tab) readSteps(what string) {
	p.Helper()
	p.run(`await readAt(one, spreadOf(one))`)
	steps := get[int](p, `stepsOf(one).length`)
	for i := range steps {
		p.run(fmt.Sprintf(`window.step = stepsOf(one)[%d]; await readAt(one, step)`, i))
		p.run(`if (led(one).veiled || pinned(one).querySelector('.ql-rail > p:not([hidden])')) step.querySelector('a[data-moment]').click()`)
		p.until(fmt.Sprintf("%s shows step %d", what, i+1), `step.querySelector('[aria-current]')`)
		p.mustFit(fmt.Sprintf("%s, step %d", what, i+1), `step`)
	}
	// Stacked views need a frame so high that its text may end long before it.
	const views = `spreadOf(one).dataset.view.split(' ').filter(name => name !== 'narration' && name !== 'consoles')`
	if steps > 0 && !get[bool](p, `$in(one, '.views').length > 0 || `+views+`.length > 1`) {
		if gap := get[float64](p, `gapAfter(spreadOf(one)) / innerHeight`); gap > 0.36 {
			p.Errorf("%s: after it, the text is empty for %.0f%% of the window", what, 100*gap)
		}
	}
}
