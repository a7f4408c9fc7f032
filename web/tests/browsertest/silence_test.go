package browsertest

import (
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// A dead connection notifies neither end. roomtest checks the timing; this test uses a real connection.
func TestAPageDetectsADeadConnectionInAPausedRoomAndCatchesUp(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3})
	teacher := teach(t, p, desktop)
	teacher.asks(`ask({text: 'Who leads next?', options: ['n1', 'n2'], free: false})`)
	w, there := newWire(t), phone
	there.allow = "WebSocket"
	ana := openAt(t, w.address+"/about", there)
	call(ana, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: fastClock(5)})
	ana.do(chromedp.Navigate(w.address + "/room/" + p.Code))
	ana.enters("Ana")
	same(t, teacher, ana)

	w.die()
	ana.unsettled().run(`lab.room.vote(1, 'n2')`)
	teacher.asks(`act('crash n1')`)
	ana.unsettled().until("the page shows that it is offline", `/Offline/.test(document.querySelector('.ql-status').innerText)`)
	w.cut(false)
	ana.until("the page has reconnected", `lab.room.line.is === 'well'`)
	same(t, teacher, ana)
	ana.must("the page has the action that it missed", `lab.room.deeds.map(d => d.line).join() === 'crash n1'`)
	teacher.until("the lost vote has been resent", `lab.room.questions[0].who.length === 1`)
}

// This emulates device sleep: Date.now() jumps ahead, but performance.now() does so only on Windows. The page gets no other signal.
func TestAPageReconnectsAfterSleepAndDiscardsStaleActions(t *testing.T) {
	t.Parallel()
	for name, clocks := range map[string]string{
		"performance.now pauses":   `const now = Date.now; Date.now = () => now() + 30 * 60_000`,
		"performance.now advances": `const now = performance.now.bind(performance); performance.now = () => now() + 30 * 60_000; const date = Date.now; Date.now = () => date() + 30 * 60_000`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 3})
			teacher := teach(t, p, desktop)
			ana, w := joinByWire(t, p.Code, "Ana")
			same(t, teacher, ana)
			w.forget()
			asleep := ana.unsettled()
			asleep.run(`window.done = null; lab.room.act('crash n2').then(why => window.done = why ?? 'done')`)
			teacher.asks(`act('crash n1')`)
			asleep.must("nothing has got through in either direction", `lab.room.deeds.length === 0 && window.done === null`)
			asleep.run(clocks)
			asleep.until("she sees that her action was not sent", `/^Not sent/.test(window.done ?? '')`)
			same(t, teacher, ana)
			teacher.must("her action was not applied", `lab.room.deeds.map(d => d.line).join() === 'crash n1'`)
		})
	}
}
