package browsertest

import (
	"flag"
	"sync"
	"testing"
	"time"

	"quorumlab/web/tests/internal/testkit"
)

var (
	late = flag.Bool("late", false, "look for races: delay frames and engines, and let actions go ahead before the page has settled")

	frameDelay  = flag.Duration("frame-delay", 0, "delay every animation frame by this long (with -late, 100ms by default)")
	engineDelay = flag.Duration("engine-delay", 0, "delay every response of an engine by this long (with -late, 100ms by default)")
)

// instruments returns the first script of a test's pages. A benchmark measures pages as they are.
func instruments(t testing.TB, s sight) string {
	if isBenchmark(t) {
		return testkit.Helpers
	}
	delay := func(given time.Duration) time.Duration {
		if given == 0 && *late {
			return 100 * time.Millisecond
		}
		return given
	}
	return testkit.Instrument(testkit.Timing{
		FrameDelay: delay(*frameDelay), EngineDelay: delay(*engineDelay), FastForward: true, Lockstep: s.lockstep,
		FewFrames: !*late && !s.films && !s.calm && !usesFullBrowser(t),
	})
}

// inLockstep is s for a test that reads or acts in the middle of playback. See [testkit.Timing].
func inLockstep(s sight) sight {
	s.lockstep = true
	return s
}

// unsettled returns the same tab without the waits for settled(), and in real time. It is for tests of what a page does while it
// loads, computes or has lost its connection.
func (p *tab) unsettled() *tab {
	busy := *p
	busy.settles = false
	return &busy
}

// settled waits until the page has finished its work, including what the test's other tabs have caused. Every read does.
func (p *tab) settled() {
	p.Helper()
	p.awaitOthers()
	p.kit().Settled()
}

// actors maps a test to the tab that it has acted in last, until another tab has waited for that one.
var actors sync.Map

func (p *tab) beforeAction() {
	p.Helper()
	if !*late {
		p.settled()
	}
	actors.Store(p.TB, p)
}

// awaitOthers lets the last action in another tab reach the server, so that this tab's barrier comes after it.
func (p *tab) awaitOthers() {
	p.Helper()
	stored, _ := actors.Load(p.TB)
	actor, ok := stored.(*tab)
	if !ok || !p.settles || actor.ctx == p.ctx {
		return
	}
	actors.Delete(p.TB)
	if isOpen := actor.ctx.Err() == nil; isOpen {
		actor.kit().Settled()
	}
}
