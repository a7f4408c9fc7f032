package browsertest

import (
	"fmt"
	"math"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// manualClock lets a test take over a page's time. After takeClock(), timers and animation frames happen only in frames(n, hz), which
// simulates n refreshes of a display and returns how many of them the figure painted. Long timers, even if set earlier, wait for skip(ms).
const manualClock = `(() => {
	const real = {now: performance.now.bind(performance), later: setTimeout.bind(window), clear: clearTimeout.bind(window), frame: requestAnimationFrame.bind(window)};
	const timers = new Map(), long = new Map();
	let now, skipped = 0, ids = 1e6, waiting = [], paints = 0;
	const fire = (of, t) => { for (const [id, [at, go]] of [...of]) if (at <= t && of.delete(id)) go() };
	addEventListener('ql-moment', () => paints++);
	performance.now = () => now ?? real.now();
	window.rest = ms => new Promise(r => real.later(r, ms));
	window.setTimeout = (go, ms = 0) => {
		if (ms >= 30_000) long.set(++ids, [skipped + ms, go]);
		else if (now !== undefined && ms > 0) timers.set(++ids, [now + ms, go]);
		else return real.later(go, ms);
		return ids;
	};
	window.clearTimeout = id => timers.delete(id) || long.delete(id) || real.clear(id);
	window.requestAnimationFrame = go => now === undefined ? real.frame(t => now === undefined ? go(t) : waiting.push(go)) : waiting.push(go);
	window.skip = ms => fire(long, skipped += ms);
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

const idleMessage = `/Paused.*Press Play/.test($('.idle-pause').innerText)`

func TestAnUntouchedHeroPausesAfterAMinuteAndSaysSo(t *testing.T) {
	t.Parallel()
	for name, s := range map[string]sight{"laptop": {width: 1366, height: 768, theme: "light"}, "phone": {width: 360, height: 640, theme: "dark"}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := withManualClock(t, heroHome(t), s)
			p.until("it plays by itself", `button('Stop')`)
			p.run(`window.height = lab.offsetHeight; skip(59_000)`)
			p.must("it still plays", `lab.figure.player.playing && !`+idleMessage)
			p.run(`skip(1000)`)
			p.until("it has paused, and says how to resume", `button('Play') && `+idleMessage)
			p.must("the message is on the screen, and moves nothing", `lab.offsetHeight === height &&
				(r => r.top >= 0 && r.bottom <= innerHeight && r.right <= innerWidth)($('.idle-pause').getBoundingClientRect())`)
			p.must("it covers no text", `!$('.invitation').checkVisibility({visibilityProperty: true})`)
			p.click(`button('Play')`)
			p.until("it plays again", `button('Stop') && !`+idleMessage)
			p.run(`skip(600_000)`)
			p.must("playback that the reader started goes on", `lab.figure.player.playing`)
		})
	}
}

func TestInteractionKeepsAHeroPlaying(t *testing.T) {
	t.Parallel()
	for event, pausesLater := range map[string]bool{"pointermove": true, "keydown": false} {
		t.Run(event, func(t *testing.T) {
			t.Parallel()
			p := withManualClock(t, heroHome(t), desktop)
			p.until("it plays by itself", `button('Stop')`)
			p.run(`skip(50_000); $('.story').dispatchEvent(new (` + text(event) + ` === 'keydown' ? KeyboardEvent : PointerEvent)(` + text(event) + `)); skip(50_000)`)
			p.must("it plays past the first minute", `lab.figure.player.playing`)
			if paused := get[bool](p, `skip(10_000), !lab.figure.player.playing`); paused != pausesLater {
				t.Errorf("a minute after the event, paused is %v, want %v", paused, pausesLater)
			}
		})
	}
}
