package browsertest

import "testing"

// withoutFrames returns statements that run a script, and hold back the animation frames that are requested meanwhile.
func withoutFrames(script string) string {
	return `const request = requestAnimationFrame, held = [];
		window.requestAnimationFrame = callback => held.push(callback);
		` + script + `;
		window.requestAnimationFrame = request;
		for (const callback of held) request(callback);`
}

// settled() and the benchmarks rely on what drawn() reads, so it must not hold between a change and the frame that shows it.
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
		p.must("the figure is still before "+change.name, `drawn()`)
		p.must("the figure is not still right after "+change.name, `(async () => {
			`+withoutFrames(change.script)+`
			return !drawn();
		})()`)
	}
	p.must("the last change is drawn", `drawn()`)
	p.must("a redraw of the same moment leaves it still", `(lab.figure.redraw(), drawn())`)
}
