package browsertest

import (
	"errors"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/web/tests/internal/testkit"
)

func draftButton(name string) string {
	return `[...document.querySelectorAll('#design-draft button')].find(b => named(b) === ` + text(name) + `)`
}

func TestANaiveDesignFailsItsRunOpensAndOneSettingPasses(t *testing.T) {
	t.Parallel()
	e := exercise.Find("checkout")
	naive := strings.NewReplacer("acks=all", "acks=1", ": the reference design", "").Replace(e.Reference())
	submission, err := e.Submit(naive, exercise.DefaultSeed)
	if err != nil {
		t.Fatal(err)
	}
	lost := submission.Run(3).Figures[1]
	in := func(selector string) string { return `document.querySelector('.ql-exercise-panel ` + selector + `')` }
	const passed = `JSON.parse(localStorage.getItem('ql-progress'))['design/checkout'].done`
	grade := func(p *tab, verdict string) {
		p.click(in(".act button"))
		p.until(verdict, in(".status")+`.textContent.startsWith(`+text(verdict)+`)`)
	}

	p := figure(t, "/design?exercise=checkout#"+url.Values{"text": {naive}}.Encode(), paused(desktop))
	grade(p, "1 of "+strconv.Itoa(len(submission.Runs()))+" runs failed")
	p.must("the missed target has the native figure", in("tr.missed > td:last-child")+`.textContent === `+text(lost.Got))
	p.must("the run has a cause", in(".cause")+`.textContent.startsWith('The audit found no record')`)
	p.must("the phone's line knows of the grade", designLine+`.dataset.tone === 'failed'`)
	p.click(in(".runs .missed button"))
	const back = `document.querySelector('#design-bars .detour button')`
	p.until("the page shows the graded run", back)
	p.until("a lost order's path ends in a truncation", designReady+` && /truncat|discard/.test(document.querySelector('#design-verdict .verdict-path')?.textContent)`)
	p.click(back)
	p.until("the design's own run is back", `!`+back+` && lab.figure.player.session.opened === `+designText)

	p.selectInDesign("acks=1")
	p.press("acks=all  ")
	p.until("the results are out of date", in(".status")+`.textContent.startsWith('The design has changed')`)
	grade(p, "This design passes")
	p.must("a link's design is not the student's yet", `!`+passed)
	p.click(draftButton("Make this my design"))
	p.until("the pass is theirs", in(".status")+`.textContent.startsWith('Passed')`)
	p.must("the phone's line knows of the pass", designLine+`.dataset.tone === 'passed'`)
	p.must("the pass is saved", `!!`+passed)

	p.click(in("> details[open] > button"))
	p.until("the reference design is loaded", designText+` === `+text(e.Reference()))
	p.dragBy(`#design-diagram [data-box=api]`, 0, 60)
	p.until("a box has moved", designText+` !== `+text(e.Reference()))
	grade(p, "The reference design passes")

	list := p.beside("/interview", desktop)
	list.until("the list marks the exercise", `document.querySelector('[data-exercise=checkout] [data-state=done]')`)
}

func TestAnExercisesDraftSurvivesALinkAReloadAndUndo(t *testing.T) {
	t.Parallel()
	const (
		ready  = `document.querySelector('.ql-exercise-panel .act')`
		noUndo = `document.getElementById('design-undo').ariaDisabled === 'true'`
		bar    = `document.getElementById('design-draft').textContent`
	)
	start := exercise.Find("rate-limiter").Start()
	p := figure(t, "/design?exercise=rate-limiter", paused(desktop))
	moveABox := func() string {
		before := get[string](p, designText)
		p.dragBy(`#design-diagram [data-box=api]`, 0, 60)
		p.until("a box has moved", designText+` !== `+text(before))
		return get[string](p, designText)
	}
	p.until("the exercise starts, with nothing to undo", ready+` && `+designText+` === `+text(start)+` && `+noUndo)
	first := moveABox()
	p.do(chromedp.Reload())
	p.until("it reopens, with nothing to undo", ready+` && `+designText+` === `+text(first)+` && `+noUndo)
	mine := moveABox()
	p.run(`location.hash = new URLSearchParams({text: ` + text(start+"# theirs\n") + `})`)
	p.until("the link is a separate draft", bar+`.includes('came from a link') && `+noUndo)
	theirs := moveABox()
	p.do(chromedp.Reload())
	p.until("a reload finds that draft", ready+` && `+designText+` === `+text(theirs)+` && `+bar+`.includes('came from a link')`)
	p.click(draftButton("Open my design"))
	p.until("the student's design is unchanged", designText+` === `+text(mine)+` && !`+bar+` && `+noUndo)
	p.click(`document.getElementById('design-versions')`)
	p.until("its versions are listed", `document.querySelector('.ql-versions .main')?.checkVisibility()`)
	p.run(`Storage.prototype.setItem = () => { throw new Error('full') }`)
	p.click(`document.querySelector('.ql-versions .main')`)
	p.until("one is restored, and the page says that it can't save", designText+` === `+text(first)+` && `+bar+`.includes('Not saved')`)
}

func TestAnExerciseLeavesTheWayToConnectToTheLearner(t *testing.T) {
	t.Parallel()
	start := strings.Replace(exercise.Find("ticket-sale").Start(), "service api", "part db transactions\nservice api", 1)
	p := figure(t, "/design?exercise=ticket-sale#"+url.Values{"text": {start}}.Encode(), desktop)
	const choose = `[...document.querySelectorAll('#design-verdict button')].find(b => named(b) === 'Connect db')`
	p.until("the next step is a choice", designReady+` && `+choose)
	p.click(choose)
	p.until("the choices are open", `document.activeElement.closest('#design-diagram [role=menu]')?.querySelectorAll('[data-gesture]').length > 1`)
	p.must("nothing is chosen", designText+` === `+text(start))
}

func TestATeachersExerciseIsGradedByItsOwnTargets(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	const brief = "---\ntitle: Quotas <i>now</i>\nbase: rate-limiter\nbudget: 179\ntargets:\n  max-rate: 16\n  max-burst: off\n---\nAllow *15*.\n\n## Discussion\n\nCount.\n"
	if err := errors.Join(os.Mkdir(filepath.Join(dir, "quota"), 0o755), os.WriteFile(filepath.Join(dir, "quota", "exercise.md"), []byte(brief), 0o644)); err != nil {
		t.Fatal(err)
	}
	address, stop, err := testkit.Serve(program, "--data", t.TempDir(), "--lessons", dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	generous := strings.Replace(exercise.Find("rate-limiter").Reference(), "above 10", "above 15", 1) // it costs 180
	const panel = `document.querySelector('.ql-exercise-panel')`

	p := openAt(t, address+"/design?exercise=quota#"+url.Values{"text": {generous}}.Encode(), desktop)
	p.until("the title is text", panel+`?.querySelector('h2')?.textContent === 'Quotas <i>now</i>'`)
	p.must("the brief is the teacher's", panel+`.querySelector('em').textContent === '15'`)
	p.must("a link stands for the discussion", `!`+panel+`.textContent.includes('Count.') && !!`+panel+`.querySelector('a[href="/answers/quota"]')`)
	p.must("no reference design is offered", `!`+panel+`.textContent.includes('Open a copy of this design')`)
	p.click(panel + `.querySelector('.act button')`)
	p.until("only the run with the budget fails", panel+`.querySelector('.status').textContent === '1 of 7 runs failed.'`)
	p.must("the budget is missed", `[...`+panel+`.querySelectorAll('tr.missed > td')].map((td) => td.textContent).join() === '≤\u00a0179,180'`)
	p.click(`document.querySelector('[data-opens=room]')`)
	p.until("a room's address has the exercise", `location.search.startsWith('?exercise=quota&room=')`)

	s := desktop
	s.allow = "/rooms/assignments/about" // there is no such assignment
	p = open(t, "/design?exercise=rate-limiter&assignment=any", s)
	p.until("an assigned exercise has hints", panel+`?.querySelector('.hints')`)
	p.must("but no answer", `!/Open a copy of this design|fixed-window limiter/.test(`+panel+`.textContent)`)
}
