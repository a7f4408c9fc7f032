package browsertest

import (
	"fmt"
	"testing"
)

// layoutHelpers defines box, an element's rectangle, and onScreen, which reports whether all of it is in the window and above the footer.
const layoutHelpers = `
	window.box = s => $(s).getBoundingClientRect();
	window.onScreen = s => box(s).height > 0 && box(s).top >= 0 && box(s).bottom <= box('.ql-transport').top + 1`

func TestTheStageGetsMostOfADesktopWindow(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"/play/kafka", "/play/kafka/acks-1", "/play/raft/leader-crash"} {
		p := figure(t, path, sight{width: 1440, height: 900, theme: "light", calm: true})
		p.run(layoutHelpers)
		p.must(path+": the stage is 1,056 px wide", `Math.abs(box('.cluster').width - 1056) <= 16`)
		for _, height := range []int64{900, 1200} {
			p.look(sight{width: 1440, height: height, theme: "light", calm: true})
			at := fmt.Sprintf("%s, %d px high: ", path, height)
			p.until(at+"the uncovered stage has 55% of the height",
				fmt.Sprintf(`innerHeight === %d && Math.min(box('.cluster svg').bottom, box('.told').top) - box('.cluster svg').top >= 0.55 * innerHeight`, height))
			p.must(at+"the scoreboard, the caption and the invariants are on screen", `['.scoreboard', '.caption', '[aria-label=Invariants]'].every(onScreen)`)
			p.must(at+"the footer ends with the window", `Math.abs(box('.ql-transport').bottom - innerHeight) < 2`)
		}
	}
}

func TestTheSideColumnShowsOnlyWhatApplies(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/kafka/acks-1", desktop)
	const ticked = `$$('[aria-label="Scenario expectations"] li:not(.open)').length`
	p.must("no node is inspected and no request is pending", `!$('.inspector').checkVisibility() && !$('.pending').checkVisibility()`)
	p.must("the last expectation is still open", `$('[aria-label="Scenario expectations"] li:last-child').matches('.open')`)
	p.must("the panels that repeat the stage are folded", `$('.aside > details').checkVisibility() && !$('.aside > details table')`)
	p.click(`$('.aside summary')`)
	p.until("they open", `$('.aside > details table')?.checkVisibility()`)
	p.run(`lab.figure.choose({kind: 'node', id: 'n2'})`)
	p.until("the selected node is inspected", `$('.inspector').checkVisibility() && $('.inspector h2').textContent.includes('n2')`)
	p.run(`const { player } = lab.figure; await player.session.reachScriptEnd(); player.show(player.session.run.count)`)
	p.until("all expectations are ticked at the end", ticked+` === lab.figure.player.session.expectations.length`)
}

func TestChartsAreOnTheFirstScreen(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"/play/rpc/outage?at=25000ms", "/play/atlas/by-dimension?at=300003ms"} {
		p := figure(t, path, desktop)
		p.run(layoutHelpers)
		p.until(path+" shows its chart", `$('.charts svg') && onScreen('.charts svg')`)
	}
}
