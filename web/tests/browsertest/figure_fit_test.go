package browsertest

import (
	_ "embed"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

var (
	readingLaptop = sight{width: 1366, height: 768, theme: "light", calm: true}
	readingPhone  = sight{width: 390, height: 844, theme: "light", calm: true, safari: true}
	readingSights = map[string]sight{"laptop": readingLaptop, "phone": readingPhone}
)

//go:embed testdata/inline-figures.txt
var inlineFigures string

// listedInline reports whether a figure, such as "paxos/one-value", is listed as not pinned on a device.
func listedInline(figure, device string) bool {
	for line := range strings.Lines(inlineFigures) {
		if fields := strings.Fields(line); len(fields) > 0 && fields[0] == figure {
			return slices.Contains(fields[1:], device)
		}
	}
	return false
}

// This uses the heights that the build measured, so it needs no live figure.
func TestEveryLessonFigureIsPinnedUnlessItIsListed(t *testing.T) {
	t.Parallel()
	p := open(t, "/about", readingLaptop)
	p.run(`window.heights = {}`)
	for _, page := range lessonPaths(t) {
		p.run(`const html = await (await fetch(` + text(page) + `)).text();
			for (const part of html.split(/(?=<ql-spread )|<\/ql-spread>/))
				for (const [, name] of part.matchAll(/ scenario="lesson\/([^"]+)"/g)) heights[name] = /^<ql-spread data-heights="([^"]+)"/.exec(part)?.[1]`)
	}
	for device, least := range map[string]int{"laptop": 165, "phone": 100} {
		p.look(readingSights[device])
		places := get[map[string]string](p, `Object.fromEntries(Object.entries(heights).map(([name, list]) => {
			const spread = document.createElement('ql-spread');
			spread.dataset.heights = list;
			document.body.appendChild(spread).remove();
			return [name, list ? spread.dataset.place : 'inline'];
		}))`)
		pinned := 0
		for figure, place := range places {
			if listedInline(figure, device) {
				continue
			}
			pinned++
			if place == "inline" {
				t.Errorf("%s does not fit a %s: hide more of it, or list it in testdata/inline-figures.txt", figure, device)
			}
		}
		t.Logf("%d of %d figures are pinned on a %s", pinned, len(places), device)
		if pinned < least {
			t.Errorf("want at least %d on a %s", least, device)
		}
	}
}

// misfit describes what is wrong with a live figure at one of its steps, or is "".
const misfit = `window.misfit = (name, step) => {
	const lab = pinned(name), within = s => [...lab.shadowRoot.querySelectorAll(s)], room = within('.panes')[0].getBoundingClientRect();
	const cut = Math.max(...within('.panes:not(.tabbed) > * > *, .tabbed > :not(.behind) > *').map(e => e.getBoundingClientRect().bottom - room.bottom));
	const {top, bottom} = step.getBoundingClientRect(), free = innerHeight - (spreadOf(name).dataset.place === 'top' ? lab.offsetHeight : 44);
	return [
		cut > 1 && 'a view is cut off by ' + Math.round(cut) + ' px',
		!isWhole(name) && 'the figure is not wholly in the window',
		bottom - top > free && 'the step is higher than the room for text',
		lab.offsetHeight !== window.frameHeight && 'the figure has changed its size',
	].filter(Boolean).join('; ');
};`

func TestAPinnedFigureFitsWithEachOfItsSteps(t *testing.T) {
	t.Parallel()
	for _, page := range lessonPaths(t) {
		id := path.Base(page)
		if !*every && id != "two-phase-commit" {
			continue
		}
		for device, size := range readingSights {
			t.Run(id+"/"+device, func(t *testing.T) {
				t.Parallel()
				p := open(t, page, size)
				p.run(lessonHelpers + testkit.StepHelpers + misfit + `await customElements.whenDefined('quorum-lab')`)
				for _, name := range get[[]string](p, `[...document.querySelectorAll('ql-spread > figure')].map(f => f.id.slice('fig-'.length))`) {
					p.run(`window.one = ` + text(name) + `; spreadOf(one).scrollIntoView({behavior: 'instant'}); pinned(one).wake()`)
					p.until(name+" is live", `isLive(one)`)
					inline := get[bool](p, `spreadOf(one).dataset.place === 'inline'`)
					if inline != listedInline(id+"/"+name, device) {
						t.Errorf("%s/%s is inline on a %s: %t, but testdata/inline-figures.txt says otherwise", id, name, device, inline)
					}
					p.run(`window.frameHeight = pinned(one).offsetHeight`)
					p.answerPredictions()
					if !inline {
						p.readSteps(id + "/" + name + " on a " + device)
					}
				}
			})
		}
	}
}

// answerPredictions answers those in the spread of the figure named window.one.
func (p *tab) answerPredictions() {
	p.Helper()
	for i := range get[int](p, `spreadOf(one).querySelectorAll('.ql-predict').length`) {
		p.run(fmt.Sprintf(`window.asked = spreadOf(one).querySelectorAll('.ql-predict')[%d]; option1(asked, 'A').click(); does(asked, 'Run it').click()`, i))
		p.until("the prediction has run", `asked.matches('.saying') || !asked.nextElementSibling.hidden`)
		p.run(`asked.querySelector('[data-saw] input')?.click()`)
	}
}

// readSteps scrolls to each step of the figure named window.one, and clicks those that wait for an action or a curtain.
func (p *tab) readSteps(what string) {
	p.Helper()
	p.run(`await readAt(one, spreadOf(one))`)
	for i := range get[int](p, `stepsOf(one).length`) {
		p.run(fmt.Sprintf(`window.step = stepsOf(one)[%d]; await readAt(one, step)`, i))
		p.run(`if (led(one).veiled || pinned(one).querySelector('.ql-rail > p:not([hidden])')) step.querySelector('a[data-moment]').click()`)
		p.until(fmt.Sprintf("%s shows step %d", what, i+1), `step.querySelector('[aria-current]')`)
		if wrong := get[string](p, `misfit(one, step)`); wrong != "" {
			p.Errorf("%s, step %d: %s", what, i+1, wrong)
		}
	}
}
