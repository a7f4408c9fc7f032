package browsertest

import (
	"fmt"
	"io/fs"
	"path"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"quorumlab/lessons"
	"quorumlab/protocols"
	"quorumlab/protocols/all"
	course "quorumlab/server/lesson"
)

// shifts keeps what moves in a page, from its first paint on: by how much, and what.
const shifts = `window.shifts = []; new PerformanceObserver(l => { for (const e of l.getEntries()) if (!e.hadRecentInput)
	shifts.push([e.value, e.sources.map(s => (s.node?.className || s.node?.nodeName) + ' ' + Math.round(s.previousRect.top) + ' to ' + Math.round(s.currentRect.top)).join(', ')]) }).observe({type: 'layout-shift', buffered: true})`

// stillMax is how far a page may shift until its figure is alive. That is: not at all, but for what a browser rounds.
const stillMax = 0.001

func TestNothingMovesWhileTheFigureComesAlive(t *testing.T) {
	t.Parallel()
	requireRelease(t)
	for _, at := range figured(t) {
		sizes := []sight{desktop, phone}
		sampled := at == "/lessons/elections" || at == "/lessons/retries" || at == "/lessons/tail-latency"
		if !*every && strings.Count(at, "/") > 1 && !sampled && !strings.HasPrefix(at, "/play/raft/") && !strings.HasPrefix(at, "/play/saga/") && at != "/embed/raft/leader-crash" {
			continue
		}
		if at == "/" || strings.HasPrefix(at, "/embed") || strings.HasPrefix(at, "/play/raft/") {
			sizes = append(sizes, sight{width: 768, height: 900, theme: "light"})
		}
		for _, size := range sizes {
			t.Run(fmt.Sprintf("%s/%d", subtestOf(at), size.width), func(t *testing.T) {
				t.Parallel()
				var p *tab
				var all [][]any
				sum, scrolled := 0.0, 0.0
				// On a busy machine a typeface may come after the first paint, now and then; a figure that moves does so each time.
				for range 2 {
					p = open(t, "/about", firstVisit(size))
					call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: shifts})
					p.do(chromedp.Navigate(site + at))
					p.unsettled().until("a first frame stands there, or the figure already", `lab && (lab.querySelector('ql-first') || fig()?.classList.contains('alive'))`)
					scrolled = p.unsettled().reachFirstFigure()
					p.until("every figure near what is seen is alive", `[...document.querySelectorAll('quorum-lab')].every(q => !q.checkVisibility() || q.getBoundingClientRect().top > innerHeight + 600 || q.shadowRoot?.querySelector('.lab.alive:not(.waiting)'))`)
					sum, all = 0, get[[][]any](p, `shifts`)
					for _, s := range all {
						sum += s[0].(float64)
					}
					if sum <= stillMax {
						break
					}
				}
				if sum > stillMax {
					t.Errorf("the layout shifted by %.4f: %v", sum, all)
				}
				if y := get[float64](p, `scrollY`); y != scrolled {
					t.Errorf("the page has gone %.0f px down by itself", y-scrolled)
				}
			})
		}
	}
}

// reachFirstFigure scrolls to a page's first figure if that is too far down to start by itself, and returns how far it scrolled.
func (p *tab) reachFirstFigure() float64 {
	p.Helper()
	if !get[bool](p, `lab.getBoundingClientRect().top > innerHeight + 600`) {
		return 0
	}
	p.until("the exercise above it has its script", `[...document.querySelectorAll('form[data-draws]')].every(f => f.querySelector('[data-controls] button'))`)
	return get[float64](p, `(lab.scrollIntoView({behavior: 'instant'}), scrollY)`)
}

// subtestOf names the subtest for a page with a figure. The first level is a lesson's ID or a protocol's name, for -run to select.
func subtestOf(page string) string {
	kind, rest, _ := strings.Cut(strings.TrimPrefix(page, "/"), "/")
	switch kind {
	case "":
		return "home"
	case "lessons":
		return rest
	}
	return path.Dir(rest) + "/" + kind
}

// A browser may paint a page of which it has parsed only the beginning.
func TestALessonsTitleIsNotPaintedWhereItWillNotStay(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/paxos", desktop)
	got := get[struct {
		Whole, Begun float64
		Shown        [2]bool
	}](p, `(() => {
		const head = document.querySelector('.ql-lesson-head'), spread = head.closest('ql-spread'), begun = spread.cloneNode();
		const top = e => e.getBoundingClientRect().top, shown = e => getComputedStyle(e).visibility === 'visible';
		const Whole = top(head), title = head.cloneNode(true);
		begun.appendChild(head.parentNode.cloneNode()).append(title);
		spread.before(begun);
		const seen = {Whole, Begun: top(title), Shown: [shown(head), shown(title)]};
		begun.remove();
		return seen;
	})()`)
	if !got.Shown[0] {
		t.Error("the whole page hides its title")
	}
	if got.Shown[1] && got.Begun != got.Whole {
		t.Errorf("the title is painted at %.0f px, and then moves to %.0f px", got.Begun, got.Whole)
	}
}

func TestNothingMovesWhileARunPlays(t *testing.T) {
	t.Parallel()
	p := open(t, "/about", desktop)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: shifts})
	p.do(chromedp.Navigate(site + "/play/mutex/contention"))
	p.alive()
	// The end card takes the top of the side column, but only once playback has stopped.
	p.run(`$('.end-card.full').style.display = 'none'`)
	// Two ask and wait for an answer, enter in turn, and leave: rows come and go at the side.
	p.run(`window.shifts = []; window.waited = new Set(); lab.addEventListener('ql-moment', () => waited.add($$('.ops li').length)); button('Play').click()`)
	p.until("the run is over", `shown() >= 19`)
	p.must("some have waited, and then nobody", `waited.has(2) && waited.has(0)`)
	sum := 0.0
	all := get[[][]any](p, `shifts`)
	for _, s := range all {
		sum += s[0].(float64)
	}
	if sum > stillMax {
		t.Errorf("the layout shifted by %.4f: %v", sum, all)
	}
}

// figured are the pages with a figure, one of each kind, protocol and lesson.
func figured(t *testing.T) []string {
	t.Helper()
	paths := []string{"/", "/embed/raft/leader-crash", "/embed/mutex/contention"}
	for _, e := range all.Protocols() {
		name := e.Protocol.Name
		scenarios, err := fs.Glob(protocols.Scenarios(name), "scenarios/*.txt")
		if err != nil || len(scenarios) == 0 {
			t.Fatalf("%s: expected scenarios, got %v, %v", name, scenarios, err)
		}
		paths = append(paths, "/play/"+name+"/"+strings.TrimSuffix(path.Base(scenarios[0]), ".txt"))
	}
	onPath, err := course.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range onPath.Lessons() {
		paths = append(paths, "/lessons/"+l.ID)
	}
	return paths
}

// That state lasts until the next frame, so the test puts the figure back into it.
func TestAHiddenFigureDoesNotWidenThePageBeforeItIsMeasured(t *testing.T) {
	t.Parallel()
	p := open(t, "/interview/rep-2", phone)
	p.run(`lab.scrollIntoView()`)
	p.until("the figure is live", `fig()?.matches('.alive.narrow')`)
	overflow := get[int](p, `(() => {
		fig().classList.replace('narrow', 'waiting');
		const {scrollWidth, clientWidth} = document.documentElement;
		fig().classList.replace('waiting', 'narrow');
		return scrollWidth - clientWidth;
	})()`)
	if overflow > 0 {
		t.Errorf("the page is %d px wider than the window", overflow)
	}
}
