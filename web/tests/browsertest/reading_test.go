package browsertest

import "testing"

func TestAFinishedRunDoesNotScrollTheReaderBack(t *testing.T) {
	t.Parallel()
	p := lesson(t, lessonSite(t), inLockstep(phone))
	p.click(`option1(form('.ql-predict'), 'A').closest('label')`)
	p.click(`does(form('.ql-predict'), 'Run it')`)
	p.until("the run is playing", `led('two-leaders').playing`)
	p.run(`await rest(900); scrollTo({top: form('.ql-predict').getBoundingClientRect().bottom + scrollY + 20, behavior: 'instant'})`)
	p.run(`led('two-leaders').arrive()`) // an offscreen figure pauses
	p.until("the run has ended, and the form asks what happened", `!form('.ql-predict').querySelector('[data-saw]').hidden`)
	p.must("the scroll position is unchanged, and the form has not taken focus", `Math.abs(form('.ql-predict').getBoundingClientRect().bottom + 20) < 2 && !form('.ql-predict').querySelector('[data-saw]').contains(document.activeElement)`)
}

// figureOf opens a lesson and activates one of its figures, which scripts can refer to as window.the.
func figureOf(t *testing.T, id, name string) *tab {
	t.Helper()
	p := open(t, "/lessons/"+id, phone)
	p.run(`window.the = document.querySelector('#fig-` + name + ` quorum-lab'); the.scrollIntoView({block: 'center', behavior: 'instant'}); the.wake()`)
	p.until("the figure is live", `the.conductor && the.shadowRoot.querySelector('.lab.alive:not(.waiting)')`)
	return p
}

func TestALessonsButtonDropsAMessageThatWasAlreadyDelivered(t *testing.T) {
	t.Parallel()
	p := figureOf(t, "calls-and-timeouts", "key")
	p.run(`await the.conductor.show('300ms')`)
	p.run(`the.closest('ql-spread').querySelector('[data-act^="drop "]').click()`)
	p.until("the client times out, as the first step says", `the.conductor.branch === 'lost' && the.conductor.time === 600000`)
	p.run(`the.conductor.play()`)
	p.until("the client retries", `the.conductor.events.filter(e => e.n === 'c1' && e.sends?.some(s => s.kind === 'Request')).length === 2`)
}

func TestALessonsMessageCountIncludesAggregatedMessages(t *testing.T) {
	t.Parallel()
	p := figureOf(t, "tail-latency", "hedged")
	p.run(`await the.conductor.show('3000ms')`) // the figure doesn't advance by itself
	p.until("the count includes aggregated messages, 200 per second", `Number(document.querySelector('[data-count][data-from=c1]').textContent) > 500`)
}

func TestAFinishedRunReplaysFromTheStartAndExplanationsStayHidden(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/traces-and-logs", inLockstep(phone))
	p.until("the lesson's script has loaded", `document.querySelector('.ql-predict [data-controls] button')`)
	p.must("the explanation is hidden until an answer is chosen", `!document.querySelector('[data-figure=published][data-moment="185ms"]').checkVisibility()`)
	p.run(`window.joined = document.querySelector('#fig-joined quorum-lab'); joined.scrollIntoView({block: 'end'})`) // before its first step
	p.until("the first figure is at its end", `joined.conductor?.time === 81000 && joined.figure.player.start`)
	p.run(`joined.conductor.play()`)
	p.until("it plays from the start", `joined.conductor.playing && joined.conductor.time < 81000`)
}
