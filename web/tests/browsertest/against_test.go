package browsertest

import (
	"strconv"
	"strings"
	"testing"
)

// opposed opens an order as one transaction beside the same order as a saga, in the middle of the second in which n1 is down.
func opposed(t *testing.T, s sight) *tab {
	p := figure(t, "/play/twophase/order-blocked?against=saga/order-goes-on", s)
	p.until("both are there", `$$('.against .half').length === 2 && $$('.against .half')[1].querySelectorAll('[role=option]').length > 3 && $('.costs td')`)
	p.goTo("the middle", 50)
	return p
}

// goTo seeks to so many hundredths of the script's length.
func (p *tab) goTo(what string, hundredths int) {
	p.Helper()
	p.moved(what, func() {
		p.run(`const { session } = lab.figure.player; await session.reachScriptEnd(); lab.figure.seek(Math.round(session.wanted * ` + strconv.Itoa(hundredths) + ` / 100))`)
	})
}

const (
	// cost gives a row of the table, left and right.
	cost = `(name => [...($$('.costs tbody tr').find(r => r.firstChild.textContent === name)?.querySelectorAll('td') ?? [])].map(c => c.textContent))`
	// crashed tells of each side whether a node is down.
	crashed = `(id => $$('.against .half').map(h => [...h.querySelectorAll('[role=option]')].some(o => o.textContent.startsWith(id + ',') && o.textContent.includes('crashed'))).join())`
)

func TestTwoProtocolsAreHeldAgainstEachOtherOnOneClock(t *testing.T) {
	t.Parallel()
	p := opposed(t, desktop)
	p.until("both stand at the same time", `(([a, b]) => a === b && a >= 400 && a < 700)($$('.against .st .field').map(f => Number(f.getAttribute('aria-valuenow'))))`)
	p.until("one locks, and the other shows", cost+`('longest lock held')[1] === 'none' && `+cost+`('longest uncommitted exposure')[0] === 'none'`)
	p.must("for as long as n1 is down", `parseFloat(`+cost+`('longest lock held')[0]) > 300 && parseFloat(`+cost+`('longest uncommitted exposure')[1]) > 300`)
}

func TestWhatIsDoneToOneRunIsDoneToTheOther(t *testing.T) {
	t.Parallel()
	p := opposed(t, desktop)
	p.must("n3 is up in both", crashed+`('n3') === 'false,false'`)
	p.run(`$('.against .cluster .field').focus()`)
	p.press("3", "k")
	p.until("n3 is down in both", crashed+`('n3') === 'true,true'`)
}

func TestARunIsHeldAgainstItselfWithAMistakeOrOtherValues(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/saga/orchestrator-crashes", desktop)
	p.click(`button('Manage branches')`)
	p.click(`$$('.ql-menu button').find(b => b.innerText.startsWith('Compare with another run'))`)
	p.until("the same run stands at its side", `$$('.against .half').length === 2 && $$('.against .half')[1].querySelectorAll('[role=option]').length > 3`)
	p.until("there is a choice of others", `$('.against select').options.length > 20`)
	choose := func(element, value string) {
		p.run(`const e = $('.against ` + element + `'); e.value = '` + value + `'; e.dispatchEvent(new Event('change'))`)
	}
	beside := `$$('.against .half')[1].querySelector('.narr').textContent`
	choose("select", "no-keys=true")
	p.goTo("nearly the end", 99)
	// The violation is shown in place of the narration.
	p.until("without keys the card is charged once more", `/executed Charge for o1 2 times/.test($$('.against .half')[1].querySelector('.wrong').innerText)`)
	p.until("and only its chapters say so", `$$('.against .half').map(h => h.querySelector('.chapters li .broken')?.textContent.includes('1 duplicate write') ?? false).join() === 'false,true'`)
	p.must("and it is said what that breaks", `/once/i.test($$('.against .half')[1].querySelector('.wrong').innerText) && !$$('.against .half')[0].querySelector('.wrong').checkVisibility()`)
	choose(".values", "credit=1")
	p.until("with other values it is another run", `/canceled|rejects|rejected/.test(`+beside+`)`)
}

func TestOneTextStandsBesideItselfInAnotherProtocol(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/multi-paxos/old-log-leads?against=raft-small", desktop)
	p.until("both are there", `$$('.against .half').length === 2 && $$('.against .half')[1].querySelectorAll('[role=option]').length > 3 && $('.costs td')`)
	p.must("the list says what it is", `$('.against select').selectedOptions[0].textContent === 'Same scenario in Raft (minimal)'`)
	p.goTo("the end", 99)
	p.until("for longer nobody led where n5 may not", `(([a, b]) => parseFloat(a) > 0 && parseFloat(b) > 2 * parseFloat(a))(`+cost+`('longest time without a leader'))`)
	p.must("the table names the protocols", `$$('.costs thead th').map(c => c.textContent).join().endsWith('Multi-Paxos,Raft (minimal)')`)
	asked := `Number(` + cost + `('successful operations')[1].split(' of ')[1])`
	p.run(`window.before = ` + asked + `; lab.figure.act('command n5 propose value=blue')`)
	p.until("what is proposed at the left is proposed at the right", asked+` === window.before + 1`)
	p.until("and refused there, since n5 does not lead", cost+`('rejected operations').join() === '0,1'`)
}

func TestAPhoneHoldsTwoRunsOneOverTheOther(t *testing.T) {
	t.Parallel()
	p := opposed(t, phone)
	p.must("one stands over the other", `(([a, b]) => b.getBoundingClientRect().top >= a.getBoundingClientRect().bottom)($$('.against .half'))`)
	p.must("nothing is wider than the window", `document.documentElement.scrollWidth <= innerWidth`)
	p.must("what is pressed is large enough", `$$('.against button, .against select, .against input').filter(b => b.checkVisibility() && !b.matches('.tiny')).every(b => b.getBoundingClientRect().height >= 44)`)
}

func TestAPhoneShowsInALessonWhatBothHaveCost(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/commit-or-saga", phone)
	p.run(`for (const f of document.querySelectorAll('quorum-lab:not([scenario$="/shows"])')) f.remove(); lab.scrollIntoView()`)
	p.until("it is alive", `$('.lab.alive:not(.waiting)')`)
	p.must("the lesson's long name fits the header", `document.documentElement.scrollWidth <= 360`)
	p.click(`button('Compare')`)
	p.until("it is counted", `$('.costs td')`)
	p.must("neither run shows what follows the unanswered prediction", `$$('.against .half').every(h => !/blocked|aborted/.test(h.textContent))`)
	p.must("both columns are in sight", `$$('.costs td').every(c => c.getBoundingClientRect().right <= innerWidth) && $('.costs').scrollWidth <= $('.costs').parentElement.clientWidth`)
}

func TestAFigureOfALessonStandsBesideAnotherAndOneSliderMovesBoth(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/commit-or-saga", desktop)
	p.run(`for (const f of document.querySelectorAll('quorum-lab:not([scenario$="/locks"])')) f.remove(); lab.scrollIntoView()`)
	p.until("it is alive", `$('.lab.alive:not(.waiting)') && lab.conductor`)
	p.click(`button('Compare')`)
	p.until("the saga stands beside it", `$$('.against .half').length === 2 && $$('.against .half')[1].querySelectorAll('[role=option]').length > 3`)
	p.must("the comparison has the page's width", `lab.offsetWidth > 1000`)
	p.run(`const s = lab.closest('ql-spread').querySelector('input[type=range]'); s.value = '60'; for (const e of ['input', 'change']) s.dispatchEvent(new Event(e, {bubbles: true}))`)
	p.until("n1 falls later", `lab.conductor.text.includes('at 60ms crash n1')`)
	scrub := func(t string) {
		p.run(`lab.figure.seek(` + t + `)`)
	}
	scrub("65e3")
	p.until("in both", crashed+`('n1') === 'true,true'`)
	scrub("55e3")
	p.until("and in neither before that", crashed+`('n1') === 'false,false'`)
}

func TestComparedRunsHaveTheirOwnStagesScoresAndChapters(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/kafka/acks-1?against=kafka/acks-all", sight{width: 1440, height: 900, theme: "light", calm: true})
	p.until("both have a stage and chapters", `$$('.against .half').filter(h => h.querySelector('[data-card=n1]') && h.querySelector('.chapters li')).length === 2`)
	p.run(`lab.figure.seek(lab.figure.shown().story.end)`)
	const lost = `$$('.against .scoreboard').map(s => Number([...s.children].find(d => d.textContent.startsWith('Lost')).querySelector('b').textContent))`
	p.until("only acks=1 loses records", `(([a, b]) => a > 0 && b === 0)(`+lost+`)`)
	p.until("and only its chapters say so", `$$('.against .half').map(h => Boolean(h.querySelector('.chapters li .broken'))).join() === 'true,false'`)
	p.must("each stage fits its column", `$$('.against .half').every(h => h.querySelector('.cluster svg').getBoundingClientRect().right <= h.getBoundingClientRect().right + 1)`)
}

func TestComparedRunsAreAlignedWhenOnlyOneHasAScoreboard(t *testing.T) {
	t.Parallel()
	// A user's program declares no counters, and in this run it gets no command.
	program, _, _ := strings.Cut(exampleProgram(t, "twophase"), "\n====\n")
	path, hash := linkToEnd(t, program+"\n====\ncluster script seed=3\nrun 100ms\n")
	p := figure(t, path, desktop)
	p.until("the program has run", `fig().dataset.hash === `+text(hash))
	p.run(`await lab.figure.against('kafka/acks-1')`)
	p.until("both are drawn", `$$('.against .half').filter(h => h.querySelector('[role=option]')).length === 2`)
	p.must("only one has a scoreboard", `$$('.against .scoreboard').filter(s => s.checkVisibility()).length === 1`)
	p.must("their diagrams are aligned at the top", `(([a, b]) => Math.abs(a - b) < 1)($$('.against .half .cluster').map(c => c.getBoundingClientRect().top))`)
}
