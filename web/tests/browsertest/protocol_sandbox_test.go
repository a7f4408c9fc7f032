package browsertest

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// sandboxHelpers defines counter, the number in a scoreboard cell, and setting, the row of the setting with that name.
const sandboxHelpers = `
	window.counter = name => $$('.scoreboard > div').find(d => d.textContent.startsWith(name)).querySelector('b').textContent;
	window.setting = name => $$('.setting').find(s => s.querySelector('code').textContent === name);
	window.usable = name => button(name)?.ariaDisabled === null && button(name);
	window.brokers = () => lab.figure.shown()?.frame.nodes.filter(n => n.role === 'broker').length`

func TestAVisitorOnAPhoneLosesARecordFixesItAndSharesTheRun(t *testing.T) {
	t.Parallel()
	small := sight{width: 390, height: 844, theme: "light", safari: true}
	p := open(t, "/play/kafka", small)
	p.run(sandboxHelpers + `; navigator.clipboard.write = async ([item]) => { window.copied = await (await item.getType('text/plain')).text() }`)
	p.until("the cluster is running by itself", `fig()?.matches('.alive:not(.waiting)') && lab.figure.player.playing && counter('Acknowledged') > 0`)
	p.run(`lab.figure.keepSpeed(4)`) // TestPlayStopsAtTheEndCardWhoseRerunPreventsTheLoss waits for the automatic pace

	p.click(`button('Settings')`)
	p.click(`usable('Increase brokers')`)
	p.click(`usable('Increase brokers')`)
	p.until("it has five brokers", `brokers() === 5 && setting('brokers').querySelector('output').textContent === '5'`)
	p.click(`button('Incidents')`)
	p.click(`usable('Isolate the leader')`)
	p.until("playback ends with a loss", `$('.end-card.broken') && counter('Lost') > 0`)
	p.must("the end card names the record and the setting", `/m\d+/.test($('.end-card').innerText) && $('.end-card').innerText.includes('acks=1')`)
	p.run(layoutHelpers)
	p.until("its title is on screen, in the card or above the controls", `(onScreen('.answer') || onScreen('.banner')) && $('.banner').textContent.includes($('.answer h2').textContent)`)
	p.until("the fix is offered", `button('Rerun with acks=all')`)
	p.must("the card is under the stage, and no wider than the page", `box('.end-card').top >= box('.cluster').bottom && document.documentElement.scrollWidth <= innerWidth`)

	p.click(`button('Rerun with acks=all')`)
	p.until("the same incident does no harm", `$('.end-card.ended:not(.broken)') && counter('Lost') === '0' && $('.scoreboard .was')`)
	p.click(`button('Copy link')`)
	p.until("the link is copied", `window.copied`)
	link := get[string](p, `copied`)
	if !strings.HasPrefix(link, site+"/play/kafka#1.") {
		t.Fatalf("the link is %s", link)
	}

	friend := openAt(t, link, small)
	friend.alive()
	friend.run(sandboxHelpers)
	friend.until("the link opens the sandbox with its settings", `brokers() === 5 && setting('acks')?.querySelector('[aria-pressed=true]')?.textContent === 'all'`)
	friend.until("and with its incident", `/isolated/.test($('.chapters').textContent)`)
	friend.must("at the same moment", `fig().dataset.hash === `+text(get[string](p, `fig().dataset.hash`)))
}

func TestASandboxKeepsTheExpertToolsOnePressAway(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/kafka", sight{width: 1440, height: 900, theme: "light", calm: true})
	p.run(sandboxHelpers)
	const tools = `['.ql-tools', '.st', '.timeline', '.until', '.speed', '.again', '.search', '.branches'].map(s => $(s).checkVisibility())`
	p.must("with reduced motion it waits at the end of the warmup", `!lab.figure.player.playing && lab.figure.player.t === lab.figure.shown().decl.sandbox.warmup`)
	p.must("the expert tools are closed", tools+`.every(shown => !shown)`)
	p.until("only the incidents that apply are enabled", `usable('Kill the leader') && button('Restart brokers').ariaDisabled === 'true'`)

	const listed = `$$('.invariants li').filter(li => li.checkVisibility()).length`
	p.must("two invariants are listed", listed+` === 2`)
	p.click(`$('.invariants button')`)
	p.until("their count opens the rest", listed+` === lab.figure.shown().frame.invariants.length && `+listed+` > 2`)

	p.run(`lab.figure.menu({kind: 'node', id: 'n3'})`)
	p.until("a node's menu is open", `$('[role=dialog]:not([hidden]) [aria-keyshortcuts=p]')`)
	p.press("p")
	p.until("the key that an item shows picks it", `option('n3').includes('paused') && !$('[role=dialog]:not([hidden])')`)
	p.run(`lab.figure.choose({kind: 'node', id: 'n2'}); fig().focus()`)
	p.press("k")
	p.until("shortcuts work, and the incidents follow", `option('n2').includes('crashed') && usable('Restart brokers')`)
	p.click(`button('Start over')`)
	p.until("it starts over", `!lab.figure.player.session.text.includes('crash') && !option('n2').includes('crashed')`)

	p.click(`document.querySelector('[data-opens=expert]')`)
	p.until("the expert tools remove nothing", tools+`.every(Boolean) && ['.settings', '.incidents', '.scoreboard'].every(s => $(s).checkVisibility())`)
	p.until("the timeline has the chapters' scale", `(([a, b]) => Math.abs(a - b) < 2)(['.timeline .head', '.chapters .playhead'].map(s => (r => r.left + r.width / 2)($(s).getBoundingClientRect())))`)
	p.share("Embed")
	p.until("the sandbox can be embedded", `document.querySelector('#tag-lines').innerText.includes('sandbox="kafka"')`)

	p.run(`location.hash = 'runs-2'; setTimeout(() => location.reload())`)
	p.until("a link to a group of scenarios leads to their tab", `location.pathname === '/protocols/kafka/scenarios' && document.querySelector(':target')?.id === 'runs-2'`)
}

func TestALinkStartsAnIncidentWhoseEndCardExplainsIt(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/kafka?incident=isolate-the-leader", inLockstep(sight{width: 1366, height: 768, theme: "light"}))
	p.run(layoutHelpers)
	p.until("the incident has started", `lab.figure.shown()?.story?.end && /isolated/.test($('.chapters').textContent)`)
	p.run(`const f = lab.figure; f.show(f.shown().story.chapters.at(-1).event); f.toggle()`)
	p.until("the last chapter plays", `button('Stop') && $('.chapters li:last-child [aria-current]')`)
	p.run(`button('Next chapter').click()`)
	p.until("Next chapter stops on the end card", `$('.end-card.broken') && button('Play')`)
	p.must("it replaces the sidebar, and nothing else", `!$('.incidents').checkVisibility() && ['.answer', '.scoreboard', '.narr'].every(onScreen)`)
	p.must("screen readers hear its title", `$('.told > [role=status]:last-child').textContent.includes($('.answer h2').textContent.replace(/\.$/, ''))`)
	p.must("it leads on", `$('.next a[data-kind=lesson]') && button('Copy link')`)
	p.until("its steps are pinned", `$$('.steps ol:not([aria-busy]) li').length >= 3 && $$('.callout').length > 0 && !$('.callout.is-lit')`)

	p.run(`$('.steps ol').style.paddingBottom = '600px'`)
	p.until("its main choice comes first, and stays in view however long the card is", `$('.choices > :first-child').matches('.main') && onScreen('.choices > .main')`)
	p.run(`$('.steps ol').style.paddingBottom = ''`)

	p.run(`window.first = lab.figure.shown().story.outcome.steps[0]; $('.steps li button').focus()`)
	p.press(kb.Enter)
	p.until("a step goes to its event and lights its pin", `shown() === first.event && $('.callout.is-lit')?.textContent === '1' && $('.steps li [aria-current]')`)
	p.must("the card stays, with the focus", `onScreen('.answer') && lab.shadowRoot.activeElement === $('.steps li button')`)

	p.click(`button('Incidents and settings')`)
	p.until("the sidebar is back, and the focus is on the way to the card", `$('.incidents').checkVisibility() && !$('.callout') && lab.shadowRoot.activeElement === $('.reopen')`)
	p.press(kb.Enter)
	p.until("the card is back", `onScreen('.answer')`)
	p.run(`window.storyEnd = lab.figure.shown().story.end`)
	p.click(`$$('.next button').find(b => named(b) === 'Heal the network')`)
	p.until("the repair follows the story's end, not the step", `(run => run.timeOf(run.actions.at(-1)) >= storyEnd)(lab.figure.player.session.run) && $('.incidents').checkVisibility()`)

	p = figure(t, "/play/raft?incident=%3Cb%3Eflood", sight{width: 1366, height: 768, theme: "light", calm: true})
	p.until("an unknown name gets the valid ones", `/no incident named “<b>flood”.*isolate-the-leader, /.test($('.notice').innerText)`)
	p.run(sandboxHelpers + `; window.headline = () => document.getElementById('question').textContent; window.original = headline()`)
	p.must("the scoreboard has the engine's counters", `lab.figure.shown().frame.counters.every(c => counter(c.name) === c.value)`)
	p.click(`usable('Isolate the leader')`)
	p.until("the headline follows the incident", `headline() !== original && lab.figure.shown().story.chapters.some(c => c.question === headline())`)
	p.until("the chapter without a leader is amber, and says so", `$('.chapters .played.degraded') && $('.chapters li .degraded').textContent.includes('degraded')`)
	p.run(`lab.figure.show(0)`)
	p.until("neither shows before the incident", `headline() === original && !$('.chapters .degraded')`)
}

func TestALateRivalRewindsPaxos(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/paxos?at=3s", sight{width: 1366, height: 768, theme: "light", calm: true})
	p.run(sandboxHelpers)
	p.until("foo is chosen", `counter('Chosen') === 'foo'`)
	p.click(`usable('Propose a rival')`)
	p.until("the run goes back, and says so", `/A chosen value never changes.*went back to 100/.test($('.notice').innerText) && /bar wins/.test(lab.figure.shown().story?.outcome?.title)`)
}

func TestTimeInDoubtFollowsThePlayhead(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/twophase", sight{width: 1366, height: 768, theme: "light", calm: true})
	p.run(sandboxHelpers)
	p.click(`usable('Kill the coordinator')`)
	p.until("the incident has started", `(o => o?.steps && !o.pending)(lab.figure.shown().story?.outcome)`)
	// The participants vote at the first step. Nothing happens between 2.3 s and 2.4 s later.
	for _, c := range [][2]string{{"2_300_000", "2.3 s"}, {"2_400_000", "2.4 s"}} {
		p.run(`lab.figure.player.pause(); lab.figure.seek(lab.figure.shown().story.outcome.steps[0].t + ` + c[0] + `)`)
		p.until("the counter and the cards say "+c[1], `counter('Time in doubt') === '`+c[1]+`' && $('[data-card=n2]').textContent.includes('in doubt `+c[1]+`')`)
	}
}

func TestTheSpaceTimeDiagramUsesTheStagesNames(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/saga", sight{width: 1366, height: 768, theme: "light", calm: true})
	p.click(`document.querySelector('[data-opens=expert]')`)
	p.until("a lane is labeled Payment, and none n2", `(labels => labels.includes('Payment') && !labels.includes('n2'))($$('.st text').map(e => e.textContent))`)
}
