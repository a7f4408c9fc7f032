package browsertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/protocols/play/roomlog"
)

// projectors are the screen sizes that are common in classrooms.
var projectors = []sight{{width: 1280, height: 720, theme: "light"}, {width: 1920, height: 1080, theme: "dark"}, {width: 1024, height: 768, theme: "light"}}

// seenTexts is a script that lists the visible texts of a page and its figure, each with its font size and position.
const seenTexts = `(() => {
	const larger = document.body.getBoundingClientRect().width / document.body.offsetWidth, all = [];
	for (const root of [document.body, lab.shadowRoot]) {
		const walk = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
		for (let n; (n = walk.nextNode()); ) {
			const e = n.parentElement, range = document.createRange();
			if (!n.data.trim() || !e?.checkVisibility({visibilityProperty: true}) || e.closest('.ql-vh, .ql-skip, script, style, template, [role=listbox] > div')) continue;
			range.selectNodeContents(n);
			for (const {left, top, right, bottom} of range.getClientRects()) {
				if (right - left > 2) all.push({says: n.data.trim(), px: parseFloat(getComputedStyle(e).fontSize) * larger, left, top, right, bottom});
			}
		}
	}
	return all;
})()`

// A seenText is one result of seenTexts.
type seenText struct {
	Says                         string
	Px, Left, Top, Right, Bottom float64
}

// checkProjected fails the test unless the page is legible from the back row and fits on the screen.
func (p *tab) checkProjected(what string, s sight) {
	p.Helper()
	p.look(s)
	p.do(chromedp.Reload()) // a projector is never resized while in use
	p.until(what+": the page has settled", `lab?.room?.line.is === 'well' && $('.lab.projected') && lab.dataset.beside`)
	size, wide, high := fmt.Sprintf("%s, %d × %d", what, s.width, s.height), float64(s.width), float64(s.height)
	if scrolls := get[bool](p, `document.documentElement.scrollHeight > innerHeight || document.documentElement.scrollWidth > innerWidth`); scrolls {
		p.Errorf("%s: the page scrolls", size)
	}
	all, thirds := get[[]seenText](p, seenTexts), [3]bool{}
	for i, t := range all {
		if t.Px < high/40-0.1 {
			p.Errorf("%s: %q has a font size of %.1f px, less than 1/40 of the height", size, t.Says, t.Px)
		}
		if t.Left < -1 || t.Top < -1 || t.Right > wide+1 || t.Bottom > high+1 {
			p.Errorf("%s: %q extends beyond the page: %+v", size, t.Says, t)
		}
		for _, o := range all[:i] {
			// A line box has some space above and below its glyphs.
			x, y := min(t.Right, o.Right)-max(t.Left, o.Left), min(t.Bottom, o.Bottom)-max(t.Top, o.Top)
			if x > 3 && y > 0.4*min(t.Bottom-t.Top, o.Bottom-o.Top) {
				p.Errorf("%s: %q overlaps %q", size, t.Says, o.Says)
			}
		}
		for third := range thirds {
			thirds[third] = thirds[third] || t.Left < wide*float64(third+1)/3 && t.Right > wide*float64(third)/3 && t.Top > high/10
		}
	}
	if thirds != [3]bool{true, true, true} {
		p.Errorf("%s: a third of the page is empty: %v", size, thirds)
	}
}

func TestTheProjectorViewIsLegibleFromTheBackRow(t *testing.T) {
	t.Parallel()
	raft := func(nodes int) string {
		return fmt.Sprintf("cluster raft nodes=%d client=1 seed=5\nat 230ms command c1 put key=x value=8\n", nodes)
	}
	for name, run := range map[string]struct {
		scenario string
		at       int
	}{
		"three nodes":     {raft(3), 300_000},
		"nine nodes":      {raft(9), 300_000},
		"a hundred hosts": {"cluster envoy host=100 check=none workers=1 takes=exp(100ms) lb=least-request outliers=true seed=1\nat 0ms load c1 get every=5ms\n", 2_000_000},
		"a map": {"cluster raft nodes=5 client=2 seed=1\nregion us n1 n2 c1\nregion eu n3 n4 c2\nregion asia n5\n" +
			"link us eu latency=40ms both=true\nlink us asia latency=100ms both=true\nlink eu asia latency=80ms both=true\n", 900_000},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": run.scenario, "at": []int{run.at}, "can": 3})
			p := open(t, "/room/"+r.Code+"/screen", projectors[0])
			p.until("the room has loaded", `lab?.room?.line.is === 'well' && fig()?.matches('.alive')`)
			p.checkProjected(name+", and how to join", projectors[0])
			p.must("the join code is visible", `document.querySelector('.ql-joins b.ql-typed').checkVisibility()`)
			if did, err := joinAsGuest(t, r.Code, "Ana").Do(t.Context(), roomlog.Entry{Is: "act", Do: "crash n1"}); err != nil || did.Say != "" {
				t.Fatalf("Ana's action was refused: %s (%v)", did.Say, err)
			}
			p.until("the class has started", `lab.room.deeds.some(d => d.p) && lab.dataset.beside !== 'joins'`)
			for _, s := range projectors {
				p.checkProjected(name, s)
			}
			p.must("the join code is still visible", `document.querySelector('.ql-joins b.ql-typed').checkVisibility()`)
		})
	}
}

func TestAProjectedPollFitsBesideASystemAndBesideConsoles(t *testing.T) {
	t.Parallel()
	for lesson, run := range map[string]string{"retry-storm": ".cluster", "isolation-levels": ".consoles"} {
		t.Run(lesson, func(t *testing.T) {
			teacher := open(t, "/teach/"+lesson, desktop)
			teacher.startClass(teachOnce)
			teacher.takeStep("Start poll")
			p := open(t, "/room/"+get[string](teacher, `lab.room.code`)+"/screen", projectors[0])
			p.until("the poll and the run have loaded", `document.querySelector('.ql-votes') && fig()?.matches('.alive') && $$('.results .line, .console').length`)
			p.must("the run and the poll have most of the height",
				`$$('`+run+`, slot[name=annex]').filter(e => e.getBoundingClientRect().height > 0.6 * innerHeight).length === 2`)
			p.must("no button is behind the drawing", `!$$('.open-part').some(e => e.checkVisibility())`)
		})
	}
}

func TestTheProjectorNeverHidesPartOfThePollsStage(t *testing.T) {
	t.Parallel()
	lessons := []string{"two-phase-commit"}
	if *every {
		lessons = append(lessons, "elections", "paxos", "saga-orchestrated", "retries")
	}
	for _, lesson := range lessons {
		t.Run(lesson, func(t *testing.T) {
			teacher := open(t, "/teach/"+lesson, desktop)
			teacher.startClass(teachOnce)
			teacher.takeStep("Start poll")
			p := open(t, "/room/"+get[string](teacher, `lab.room.code`)+"/screen", sight{width: 1280, height: 800, theme: "light"})
			p.until("the poll and the run have loaded", `document.querySelector('.ql-votes') && fig()?.matches('.alive') && drawn()`)
			// This observer is called after the projector's, and before the frame is painted.
			p.run(`window.hidden = () => $('.cluster .field > svg').getBoundingClientRect().bottom - $('.cluster').getBoundingClientRect().bottom;
				window.resizes = [];
				new ResizeObserver(() => resizes.push(hidden())).observe($('.cluster'))`)
			teacher.takeStep("Close poll and play the answer")
			p.until("the answer has taken its room", `document.querySelector('.ql-correct') && resizes.length > 1`)
			p.must("no frame has cut the stage off", `Math.max(...resizes) < 4`)
			for _, size := range [][2]int64{{1366, 768}, {1024, 768}, {1920, 1080}} {
				p.look(sight{width: size[0], height: size[1], theme: "light"})
				p.must(fmt.Sprint("the stage is whole at ", size), `hidden() < 4`)
			}
		})
	}
}

func TestProjectedQuestionsAndChallengesAreLegibleFromTheBackRow(t *testing.T) {
	t.Parallel()
	r := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{250_000}, "can": 1})
	teacher, p := teach(t, r, desktop), open(t, "/room/"+r.Code+"/screen", projectors[0])
	teacher.asks(`challenge('leader n3', 'crash=2 hold=2', 4)`)
	p.until("the challenge is shown", `document.querySelector('.ql-screen')?.innerText.includes('Challenge')`)
	for _, s := range projectors {
		p.checkProjected("a challenge", s)
	}
	teacher.asks(`ask({text: 'n1 has fallen, and the others have not heard from it for a while. Who will lead the next term, and why?', options: ['n1', 'n2', 'n3', 'Nobody, since two of three are too few', 'Whoever asks first']})`)
	p.until("the question is shown", `document.querySelector('.ql-votes')`)
	for _, s := range projectors {
		p.checkProjected("a question", s)
	}
	teacher.asks(`close(1)`)
	p.until("the answers are shown", `document.querySelector('.ql-votes .num')`)
	p.checkProjected("its answers", projectors[0])
}

func TestTheProjectorViewLabelsNodesWithTheirOwners(t *testing.T) {
	t.Parallel()
	r := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": "cluster raft nodes=5 seed=5\n", "at": []int{300_000}, "can": 1, "rules": []string{"adopt"}})
	teacher, p := teach(t, r, desktop), open(t, "/room/"+r.Code+"/screen", projectors[0])
	names := []string{"Ana", "Wolfeschlegelsteinhausen", "مرحبا", "Jo", "Maximiliane von Hohenstein"}
	for i, name := range names {
		joinOverHTTP(t, r.Code, name)
		teacher.asks(fmt.Sprintf(`own('n%d', %d)`, i+1, i+2))
	}
	const owners = `[...lab.shadowRoot.querySelectorAll('.cluster .owner')].filter(e => e.checkVisibility()).map(e => e.textContent)`
	p.until("each node has a name", owners+`.length === 5`)
	for i, name := range get[[]string](p, owners) {
		if start, cut := strings.CutSuffix(name, "…"); !strings.HasPrefix(names[i], start) || !cut && name != names[i] {
			t.Errorf("n%d is labeled %q, want %q or a truncation of it", i+1, name, names[i])
		}
	}
	for _, s := range projectors {
		p.checkProjected("nodes with owners", s)
	}
	teacher.asks(`own('n4', 0)`)
	p.until("a released node has no name", owners+`.length === 4`)
	teacher.must("the teacher's page doesn't show owners", `!lab.shadowRoot.querySelector('.cluster .owner:not([display=none])')`)
}

// joinOverHTTP joins a participant to a room without a browser.
func joinOverHTTP(t *testing.T, code, name string) {
	t.Helper()
	body, err := json.Marshal(map[string]string{"code": code, "name": name})
	if err != nil {
		t.Fatal(err)
	}
	r, err := http.Post(site+"/rooms/join", "application/json", bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	if r.StatusCode != http.StatusOK {
		t.Fatalf("%s can't join: %s", name, r.Status)
	}
}
