package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestPlayStopsAtTheEndCardWhoseRerunPreventsTheLoss(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/kafka/acks-1", desktop)
	p.run(`window.lost = () => ` + lostCount + `; window.speeds = []; lab.addEventListener('ql-moment', () => speeds.push(lab.figure.shown().speed))`)
	p.until("the chapters are shown", `$$('.chapters li').length >= 3`)
	p.must("nothing gives the loss away", `lost() === '0' && !/lost/.test($('.chapters').textContent) && !$('.op-lost') && !$('.end-card.ended')`)
	p.click(`button('Play')`)
	p.until("playback stops on the end card", `button('Replay') && /lost/.test($('.end-card .answer').innerText)`)
	p.must("it stops exactly at the end", `lab.figure.player.t === lab.figure.shown().story.end`)
	p.must("it slowed down for the key events and skipped the wait", `Math.min(...speeds) < 1 / 20 && Math.max(...speeds) > 5`)
	p.must("the loss is on the scoreboard and the chapters", `lost() === '1' && /m1/.test($('.scoreboard .broken').textContent) && $('.chapters .played.broken') && $('.chapters li .broken') && $('.op-lost')`)

	p.must("the card covers neither the narration nor the expert tools", `$('.narr').checkVisibility({visibilityProperty: true}) && $('.ql-tools').checkVisibility()`)

	p.until("the fix is offered", `button('Rerun with acks=all')`)
	p.click(`button('Rerun with acks=all')`)
	p.until("the rerun plays", `lab.figure.player.session.text.includes('acks=all') && button('Stop') && lab.figure.shown().story?.end`)
	p.must("no comparison is made before its end", `!$('.scoreboard .was')`)
	p.click(`button('Stop')`)
	p.until("it has paused", `button('Play')`)
	p.run(`$('.chapters [role=slider]').focus()`)
	p.press(kb.End)
	p.until("the scoreboard compares the two runs", `$('.end-card.ended:not(.broken)') && lost() === '0' && $$('.scoreboard > div').some(d => /^Lost.*0was 1$/.test(d.textContent))`)
	p.press(kb.Home)
	p.until("Home returns to the start", `lab.figure.player.t === 0 && !$('.end-card.ended')`)
}
