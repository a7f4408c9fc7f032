package browsertest

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"quorumlab/protocols/sim"
	"quorumlab/web/tests/internal/testkit"
)

// astray describes how a figure differs from a step at time t and, if it isn't 0, after that many events of that time. It is "" if the
// figure shows the step and follows the text.
const astray = `window.astray = (name, step, t, place) => {
	const lab = pinned(name), {player, element} = lab.figure, {run, branch, first, decl, now} = player.session;
	const link = step.querySelector('a[data-moment]'), wantBranch = link.dataset.branch ?? lab.getAttribute('branch') ?? 'main';
	const event = Math.max(first, place ? Math.min(run.countAt(t - 1) + place, run.countAt(t)) : run.countAt(t));
	return [
		!lab.hasAttribute('data-guided') && 'it has stopped following',
		!link.hasAttribute('aria-current') && 'the step is not marked',
		player.playing && 'it is playing',
		branch !== wantBranch && 'it shows the branch ' + branch,
		player.t !== Math.min(t, now) && 'it is at ' + player.t + ' µs',
		// Of bulk traffic, the playhead may know more events than the run does now.
		(decl.masses ? player.k < event : player.k !== event) && 'it is after event ' + player.k + ', not ' + event,
		+element.dataset.k !== player.k && 'it has drawn event ' + element.dataset.k,
	].filter(Boolean).join('; ');
};`

// Motion is on, and each step is read until the page has settled: the glide has ended, and what it made the figure load has arrived.
// Without -every, it reads only one figure of a lesson with bulk traffic.
func TestAPinnedFigureComesToRestAtEachStep(t *testing.T) {
	t.Parallel()
	for _, page := range lessonPaths(t) {
		id := path.Base(page)
		if !*every && id != "retries" {
			continue
		}
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			moving := readingLaptop
			moving.calm = false
			p := open(t, page, moving)
			p.run(lessonHelpers + testkit.StepHelpers + fitHelpers + astray)
			names := get[[]string](p, `[...document.querySelectorAll('ql-spread > figure')].map(f => f.id.slice('fig-'.length))`)
			if !*every {
				// A figure that directly follows a prediction is hidden until that is answered.
				names = get[[]string](p, text(strings.Join(names, " "))+`.split(' ').filter(n => stepsOf(n).length > 1 && spreadOf(n).checkVisibility()).slice(-1)`)
			}
			read := 0
			for _, name := range names {
				read += p.followSteps(name)
			}
			t.Logf("read %d steps of %d figures", read, len(names))
			if read == 0 && !*every {
				t.Error("the lesson has no figure with steps: choose another")
			}
		})
	}
}

// followSteps answers a figure's predictions, scrolls through its steps, and returns how many it has read.
func (p *tab) followSteps(name string) int {
	p.Helper()
	p.beginFigure(name)
	p.answerPredictions(name)
	p.run(`await readAt(one, spreadOf(one))`)
	moments := get[[]string](p, `stepsOf(one).map(step => step.querySelector('a[data-moment]').dataset.moment)`)
	for i, moment := range moments {
		at, err := sim.ParsePosition(moment)
		if err != nil {
			p.Fatal(err)
		}
		p.run(fmt.Sprintf(`window.step = stepsOf(one)[%d]; await readAt(one, step)`, i))
		// A step may wait for the reader to lift a curtain, or to press the button that it describes.
		p.run(`if (led(one).veiled) step.querySelector('a[data-moment]').click();
			else if (pinned(one).querySelector('.ql-rail > p:not([hidden])')) pinned(one).querySelector('.follow').click()`)
		if wrong := get[string](p, fmt.Sprintf(`astray(one, step, %d, %d)`, at.At, at.Place)); wrong != "" {
			p.Errorf("%s, step %d at %s: %s", name, i+1, moment, wrong)
		}
	}
	return len(moments)
}

func TestTheLatestCommandDecidesWhatAFigureShows(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), desktop)
	p.run(`const lab = [...document.querySelectorAll('quorum-lab')].find(l => l.figure.player.session.branches.length > 1);
		window.c = lab.conductor; c.gate(); c.veil();
		[window.own, window.other] = [c.branch, lab.figure.player.session.branches.find(b => b.name !== c.branch).name]`)
	for _, older := range []string{`follow('30ms', {branch: other})`, `show('30ms', {branch: other})`, `playUntil('30ms', {branch: other})`} {
		// The engine is switching to the other branch when the second command comes.
		p.run(`void c.` + older + `; for (let i = 0; i < 10; i++) await null; void c.follow('20ms', {branch: own})`)
		p.must("a step overrides "+older, `c.branch === own && c.time === 20000 && !c.playing`)
	}
}
