package browsertest

import (
	"io/fs"
	"net/http"
	"path"
	"regexp"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"quorumlab/lessons"
)

// lessonPaths are the pages of all lessons that there are.
func lessonPaths(t *testing.T) []string {
	t.Helper()
	texts, err := fs.Glob(lessons.Files, "*/lesson.md")
	if err != nil || len(texts) == 0 {
		t.Fatalf("expected lessons, got %v, %v", texts, err)
	}
	var paths []string
	for _, text := range texts {
		paths = append(paths, "/lessons/"+path.Dir(text))
	}
	return paths
}

func TestALessonIsWholeWithoutScripts(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons", desktop).unsettled() // settled() needs timers
	call(p, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	p.do(chromedp.Navigate(site + "/lessons/elections"))
	seen := func(what, selector string) {
		t.Helper()
		p.must(what+" can be seen", `(e => e?.checkVisibility() && e.getBoundingClientRect().height > 10)(document.querySelector(`+text(selector)+`))`)
	}
	seen("what a figure shows", "quorum-lab .ql-alt")
	seen("a figure's text", "quorum-lab pre")
	seen("what was to be seen", "[data-saw] legend")
	for _, closed := range []string{"[data-ask] [data-answers]", ".ql-explain", ".ql-challenge [data-hint]", ".ql-challenge [data-rules]"} {
		p.click(`document.querySelector(` + text(closed+" summary") + `)`)
		seen(closed, closed+" > :not(summary)")
	}
}

func TestALessonIsReadableWhenItsScriptsFailToLoad(t *testing.T) {
	t.Parallel()
	for name, missing := range map[string]string{"the lesson's": `/lesson-\w+\.js$`, "the figures'": `/quorum-lab-\w+\.js$`, "all": `\.js$`} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			isMissing := regexp.MustCompile(missing).MatchString
			front := inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
				if isMissing(r.URL.Path) {
					http.NotFound(w, r)
					return
				}
				behind.ServeHTTP(w, r)
			})
			size := readingPhone
			size.allow = "404|Refused to execute script|was preloaded using link preload but not used"
			p := openAt(t, front+"/lessons/elections", size)
			p.must("the page says so", `document.querySelector('.ql-unscripted').checkVisibility()`)
			p.must("no figure covers the text", `[...document.querySelectorAll('ql-spread > figure')].every(f => getComputedStyle(f).position !== 'sticky')`)
			p.run(`window.closedParts = [...document.querySelectorAll('.ql-explain, [data-answers]')]`)
			p.must("each explanation and answer can be opened", `closedParts.length > 1 && closedParts.every(d => d.querySelector('summary').checkVisibility())`)
			switch name {
			case "the lesson's":
				p.run(`lab.wake()`)
				p.until("a figure can be played to its end", `lab.conductor && !lab.figure.player.gate`)
			case "the figures'":
				p.must("a figure is described", `document.querySelector('.ql-alt').checkVisibility()`)
			}
		})
	}
}

func TestPlayBeginsWhereASliderHasChangedTheRun(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/replicated-log", inLockstep(desktop))
	p.run(lessonHelpers + `; await customElements.whenDefined('quorum-lab'); on('one-write').scrollIntoView({block: 'center'}); on('one-write').wake()`)
	p.until("the figure is alive", `led('one-write') && $in('one-write', '.lab')[0].dataset.frame`)
	p.run(`window.begun = 136028; await led('one-write').show('172.076ms');
		const s = on('one-write').closest('ql-spread').querySelector('[type=range]'); s.value = s.max; s.dispatchEvent(new InputEvent('input', {bubbles: true}))`)
	p.until("it is another run", `led('one-write').text.includes('link n1 n5 latency=510ms')`)
	p.must("the reader sees what has become of the moment shown", `led('one-write').time === 172076`)
	p.run(`press('one-write', 'Play').click()`) // p.click would scroll, and the figure would follow the text
	p.until("it plays from where the figure begins", `led('one-write').playing && led('one-write').time >= begun && led('one-write').time < 172076`)
}
