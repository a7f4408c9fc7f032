package browsertest

import (
	"fmt"
	"math"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// manualClock lets a test take over a page's time. After takeClock(), timers and animation frames happen only in frames(n, hz), which
// simulates n refreshes of a display and returns how many of them the figure painted. Long timers never fire.
const manualClock = `(() => {
	const real = {now: performance.now.bind(performance), later: setTimeout.bind(window), clear: clearTimeout.bind(window), frame: requestAnimationFrame.bind(window)};
	const timers = new Map();
	let now, ids = 1e6, waiting = [], paints = 0;
	const fire = (of, t) => { for (const [id, [at, go]] of [...of]) if (at <= t && of.delete(id)) go() };
	addEventListener('ql-moment', () => paints++);
	performance.now = () => now ?? real.now();
	window.rest = ms => new Promise(r => real.later(r, ms));
	window.setTimeout = (go, ms = 0) => {
		if (ms >= 30_000) ++ids;
		else if (now !== undefined && ms > 0) timers.set(++ids, [now + ms, go]);
		else return real.later(go, ms);
		return ids;
	};
	window.clearTimeout = id => timers.delete(id) || real.clear(id);
	window.requestAnimationFrame = go => now === undefined ? real.frame(t => now === undefined ? go(t) : waiting.push(go)) : waiting.push(go);
	window.takeClock = async () => { now = real.now(); await new Promise(r => real.frame(() => real.later(r, 50))) };
	window.frames = async (n, hz = 60) => {
		const before = paints;
		while (n--) {
			fire(timers, now += 1000 / hz);
			for (const go of waiting.splice(0)) go(now);
			do await rest(0); while (lab.figure.engine.asked);
		}
		return paints - before;
	};
})()`

// withManualClock opens a page that has manualClock, and waits until its figure has been drawn.
func withManualClock(t *testing.T, address string, s sight) *tab {
	t.Helper()
	p := open(t, "/about", s).unsettled()
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: manualClock})
	p.do(chromedp.Navigate(address))
	p.until("the figure is live", figureIsLive)
	return p
}

func TestPlaybackIsCappedOnTouchDevicesAndTheHomePageAndKeepsItsSpeed(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, path string
		sight      sight
		capped     bool
	}{
		{"home", "/", desktop, true},
		{"touch", "/play/kafka", phone, true},
		{"mouse", "/play/raft/leader-crash", desktop, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			p := withManualClock(t, site+c.path, c.sight)
			p.until("a story has begun", `!document.querySelector('[data-playback=loading]')`)
			p.run(`await takeClock(); window.player = lab.figure.player; player.stop = undefined; lab.figure.keepSpeed(1 / 20); player.play(); await frames(10)`)
			for _, hz := range []int{60, 120} {
				from := get[float64](p, `player.t`)
				paints, want := get[int](p, fmt.Sprintf(`frames(%d, %[1]d)`, hz)), hz
				if c.capped {
					want = 30
				}
				if paints < want-1 || paints > want {
					t.Errorf("at %d Hz, a second of playback was painted %d times, want %d", hz, paints, want)
				}
				// The playhead may be one frame of 30 behind.
				if played := get[float64](p, `player.t`) - from; math.Abs(played-50_000) > 1700 {
					t.Errorf("at %d Hz, a second at 1/20 speed played %.0f µs", hz, played)
				}
			}
			p.run(`window.seeks = 0; for (let i = 0; i < 6; i++) { player.seek(player.t - 1000); seeks += await frames(1) }`)
			p.must("each seek during playback is painted in the next frame", `seeks === 6 && player.playing`)
			p.run(`player.pause(); await frames(1)`)
			p.must("so is a pause", `button('Play') ?? document.querySelector('[data-playback]:not([data-playback=playing])')`)
		})
	}
}
