package browsertest

import (
	"strings"
	"testing"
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

	p.click(`button('Settings')`)
	p.click(`usable('Increase brokers')`)
	p.click(`usable('Increase brokers')`)
	p.until("it has five brokers", `brokers() === 5 && setting('brokers').querySelector('output').textContent === '5'`)
	p.click(`button('Incidents')`)
	p.click(`usable('Isolate the leader')`)
	p.until("playback ends with a loss", `$('.caption.is-harm') && counter('Lost') > 0`)
	p.must("the end card names the record and the setting", `/m\d+/.test($('.end-card').innerText) && $('.end-card').innerText.includes('acks=1')`)
	p.must("the end card is on screen", `(r => r.top >= 0 && r.bottom <= $('.ql-transport').getBoundingClientRect().top)($('.end-card').getBoundingClientRect())`)

	p.click(`button('Rerun with acks=all')`)
	p.until("the same incident does no harm", `$('.caption.is-ok') && counter('Lost') === '0' && $('.scoreboard .was')`)
	p.share("Link to this moment")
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

	p.run(`lab.figure.choose({kind: 'node', id: 'n2'}); fig().focus()`)
	p.press("k")
	p.until("shortcuts work, and the incidents follow", `option('n2').includes('crashed') && usable('Restart brokers')`)
	p.click(`button('Start over')`)
	p.until("it starts over", `!lab.figure.player.session.text.includes('crash') && !option('n2').includes('crashed')`)

	p.click(`document.querySelector('[data-opens=expert]')`)
	p.until("the expert tools replace the settings", tools+`.every(Boolean) && !$('.settings').checkVisibility()`)
	p.share("Embed")
	p.until("the sandbox can be embedded", `document.querySelector('#tag-lines').innerText.includes('scenario="kafka/sandbox"')`)

	p.run(`location.hash = 'runs-2'; setTimeout(() => location.reload())`)
	p.until("a link to a group of scenarios leads to their tab", `location.pathname === '/protocols/kafka/scenarios' && document.querySelector(':target')?.id === 'runs-2'`)
}
