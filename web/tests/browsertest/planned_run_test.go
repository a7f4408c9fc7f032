package browsertest

import "testing"

const plannedTransfer = `# The participants end up blocked.
cluster twophase nodes=3 client=1 seed=7
disk n2 accounts=alice:100
disk n3 accounts=bob:0
at 10ms command n1 begin from=n2.alice to=n3.bob amount=100
at 20s crash n3
`

// opensPlannedRun opens a room on the page as a class plan does, with students who watch. It returns the room's path.
func (p *tab) opensPlannedRun(view string) string {
	p.Helper()
	p.run(`const ask = fetch, plan = {scenario: ` + text(plannedTransfer) + `, at: [5000], auto: false, can: 1, num: 4, den: 1, view: ` + view + `};
		window.fetch = (at, o) => ask(at, at === '/rooms' ? {...o, body: JSON.stringify({...JSON.parse(o.body), ...plan})} : o)`)
	p.invites()
	return get[string](p, `location.pathname + location.search`)
}

// usesControl presses a sandbox's control once it is enabled, even if a drawer covers it.
func (p *tab) usesControl(selector, label string) {
	p.Helper()
	control := `$$(` + text(selector) + `).find(b => b.textContent === ` + text(label) + ` && !b.closest('[aria-disabled]'))`
	p.until("the control is enabled", control)
	p.run(control + `.click()`)
}

const (
	controlsDisabled = `$$('.setting').length > 0 && $$('.incidents .buttons button, .setting').every(e => e.ariaDisabled)`
	timelineHasPoll  = `$('.poll-future span')?.checkVisibility() && $('.poll-pause').checkVisibility()`
)

func TestATeacherChangesAPlannedRunWithoutRevealingItsFuture(t *testing.T) {
	t.Parallel()
	teacher := figure(t, "/play/twophase?at=1s", desktop)
	student := open(t, teacher.opensPlannedRun(`[]`), phone)
	student.enters("Ana")
	student.until("a watcher's controls are disabled", controlsDisabled)
	opened := teacher.shows().Hash
	both := func(what, condition string) {
		t.Helper()
		teacher.until(what, condition)
		student.until(what, condition)
	}
	const unsafe = `$('.setting .switch')`
	student.must("the text has no description or later action", `lab.room.mirror.script().then(s => !/blocked|crash/.test(s))`)

	teacher.asks(`ask({text: 'What happens?', options: ['Commit', 'Abort']})`)
	teacher.usesControl(".setting .switch", "")
	both("the setting applies, and the run stays at the poll", `lab.room.mirror?.root === 1 && lab.room.mirror.now === 5000 && `+
		unsafe+`.ariaChecked === 'true' && `+timelineHasPoll)
	teacher.asks(`close(1)`)

	teacher.usesControl(".incidents button", "Kill after deciding")
	both("the incident plays, and then stops", `!lab.room.state.running && lab.room.view?.t > 100000 && lab.room.mirror.now < 20e6 &&
		$('.chapters ol').textContent.includes('n1 crashes') && !(`+timelineHasPoll+`)`)
	student.must("the crash is the incident's", `lab.room.mirror.script().then(s => s.includes('drop held'))`)

	teacher.usesControl(".incidents button", "Start over")
	both("the run is as it was opened", `lab.room.mirror?.root === 2 && fig().dataset.hash === `+text(opened)+` && `+
		unsafe+`.ariaChecked === 'false'`)

	teacher.asks(`challenge('violated atomicity', 'crash=1', 0)`)
	teacher.asks(`try(1)`)
	teacher.until("an attempt has no incidents or settings", controlsDisabled+` && $('.sandbox-reason').textContent.includes('challenge')`)
}

func TestTheSandboxControlsSayNothingAboutAHiddenIncident(t *testing.T) {
	t.Parallel()
	teacher := figure(t, "/play/twophase?at=1s", desktop)
	teacher.opensPlannedRun(`['curtain']`)
	teacher.until("all incidents look alike, and no value shows", controlsDisabled+` && $('.setting').closest('[hidden]')`)
	teacher.asks(`ask({text: 'What happened?', options: ['A crash', 'Nothing']})`)
	teacher.asks(`lift(1, {right: 'Nothing'})`)
	teacher.until("the answer brings the controls back", `!(`+controlsDisabled+`) && !$('.setting').closest('[hidden]')`)
}

func TestAPollHidesTheRestOfASharedSandbox(t *testing.T) {
	t.Parallel()
	host := figure(t, "/play/twophase?at=1s", desktop)
	host.invites()
	host.asks(`play()`)
	host.asks(`ask({text: 'What happens?', options: ['Commit', 'Abort']})`)
	host.until("the timeline says so", timelineHasPoll+` && $('.incidents .opens-dialog').ariaDisabled`)
	host.asks(`close(1)`)
	host.until("closing the poll undoes that", `!(`+timelineHasPoll+`) && !$('.incidents .opens-dialog').ariaDisabled`)
}
