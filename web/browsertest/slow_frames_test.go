package browsertest

import (
	"flag"
	"fmt"
	"testing"
	"time"
)

var frameDelay = flag.Duration("frame-delay", 0, "delay every animation frame by this long, as a busy machine does")

// delayedFrames returns a script that makes animation frames late. Callbacks still share a frame and keep their order.
func delayedFrames(delay time.Duration) string {
	return fmt.Sprintf(`{
		const request = requestAnimationFrame, later = setTimeout, waiting = new Map();
		let last = 0, scheduled = false;
		const frame = now => {
			scheduled = false;
			for (const [id, callback] of [...waiting]) {
				try { if (waiting.delete(id)) callback(now) } catch (e) { reportError(e) }
			}
		};
		window.requestAnimationFrame = callback => {
			if (!scheduled) later(() => request(frame), %d);
			scheduled = true;
			waiting.set(++last, callback);
			return last;
		};
		window.cancelAnimationFrame = id => void waiting.delete(id);
	}`, delay.Milliseconds())
}

// withoutFrames returns statements that run a script, and hold back the animation frames that are requested meanwhile.
func withoutFrames(script string) string {
	return `const request = requestAnimationFrame, held = [];
		window.requestAnimationFrame = callback => held.push(callback);
		` + script + `;
		window.requestAnimationFrame = request;
		for (const callback of held) request(callback);`
}

// Other tests wait for still() and then read the figure, so it must not hold between a change and the frame that shows it.
func TestAFigureIsNotStillUntilItHasDrawnAChange(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/leader-crash", desktop)
	p.run(`window.player = lab.figure.player; player.pause(); await player.session.reachScriptEnd()`)
	for _, change := range []struct{ name, script string }{
		{"a jump to another event", `player.show(40)`},
		{"a seek between two events", `player.seek(player.t + 0.5)`},
		{"a new branch", `await player.session.fork(player.k, 'other')`},
		{"a switch to another branch", `await player.session.switchTo('main')`},
	} {
		p.until("the figure is still before "+change.name, `still()`)
		p.must("the figure is not still right after "+change.name, `(async () => {
			`+withoutFrames(change.script)+`
			return !still();
		})()`)
	}
	p.until("the last change is drawn", `still()`)
	p.must("a redraw of the same moment leaves it still", `(lab.figure.redraw(), still())`)
}
