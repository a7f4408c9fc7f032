package browsertest

import (
	"os"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/protocols/enginetest/prereq"
)

// soloScreen is the screen of "Play a node" once it accepts a tap.
const soloScreen = ".rp-screen:not([data-settling], [aria-busy]) "

// pressSolo clicks a button of the game, and waits for the screen that follows.
func (p *tab) pressSolo(selector string) {
	p.Helper()
	p.run(`window.pressed = undefined; addEventListener('click', e => window.pressed = e.target, {capture: true, once: true})`)
	p.click(`document.querySelector(` + text(soloScreen+selector) + `)`)
	p.until("the screen after "+selector+" is ready", `window.pressed?.isConnected === false && document.querySelector(`+text(soloScreen)+`)`)
}

// finishSoloRound picks the first option until the debrief appears.
func (p *tab) finishSoloRound() {
	p.Helper()
	for get[bool](p, `!!document.querySelector('[data-option]')`) {
		p.pressSolo("[data-option]")
	}
}

// passesAxe checks a screen of "Play a node" against all accessibility rules.
func passesAxe(t *testing.T, p *tab) {
	t.Helper()
	axe, err := os.ReadFile("../../node_modules/axe-core/axe.min.js")
	if err != nil {
		t.Fatal(err)
	}
	get[int](p, `if (!window.axe) {`+string(axe)+"\n};0")
	p.faultless(state{over: true}, allRules)
}

func TestAPlayerAloneBreaksAtomicityRewindsAndFinishes(t *testing.T) {
	t.Parallel()
	prereq.Require(t, prereq.NodeModules)
	small := phone
	small.width, small.height, small.calm = 360, 640, true
	p := open(t, "/roles/twophase", small)
	accessible := func() {
		t.Helper()
		passesAxe(t, p)
		p.must("nothing scrolls sideways", `document.documentElement.scrollWidth === 360`)
	}
	accessible()
	p.click(`document.querySelector('[data-play=alone]')`)
	p.pressSolo("[data-do=start]")
	p.finishSoloRound()
	p.pressSolo("[data-do=next]")
	accessible()
	p.pressSolo("[data-do=start]")

	// The observer runs before any timer, so this does not depend on the machine's speed.
	p.run(`new MutationObserver((_, observer) => {
		observer.disconnect();
		const button = document.querySelector('[data-option]'), {x, y} = button.getBoundingClientRect();
		window.secondTapHits = button.contains(document.elementFromPoint(x + 20, y + 20));
	}).observe(document.querySelector('.rp-offers'), {childList: true})`)
	p.pressSolo("[data-option=yes]")
	p.must("a double tap can't answer the next question", `secondTapHits === false`)
	p.must("the question has the focus", `document.activeElement.matches('.rp-ask h2')`)
	p.must("new messages are announced", `document.querySelector('.rp-screen > .ql-vh[role=status]').textContent.includes('timeout')`)

	p.do(chromedp.Reload())
	p.until("the question survives a reload", `document.querySelector('`+soloScreen+`[data-option=abort]')`)
	p.must("every option and the newest message are in view", `document.documentElement.scrollHeight === innerHeight &&
		[...document.querySelectorAll('[data-option], .rp-messages > :last-child')].every(e => {
			const {x, y, height} = e.getBoundingClientRect();
			return e.contains(document.elementFromPoint(x + 30, y + height - 4));
		})`)
	accessible()
	p.pressSolo("[data-option=abort]")
	p.finishSoloRound()
	p.must("the abort is blamed", `['[data-verdict=violated]', '.rp-steps [data-kind=blamed]', '[data-seat="0"][data-blamed]'].every(s => document.querySelector(s))`)
	p.click(`document.querySelector('[data-seat="1"]')`)
	p.until("another node's messages are shown", `document.querySelector('.rp-seen .rp-messages li') && document.querySelector('[data-do=replay]')`)
	accessible()
	replay := get[string](p, `document.querySelector('[data-do=replay]').href`)

	p.pressSolo("[data-do=rewind]")
	p.must("the same choice is offered again", `document.querySelector('[data-option=abort]')`)
	p.finishSoloRound()
	p.must("waiting keeps the guarantee", `document.querySelector('[data-verdict=safe]')`)
	p.pressSolo("[data-do=next]")
	p.pressSolo("[data-do=start]")
	p.finishSoloRound()
	p.pressSolo("[data-do=next]")
	p.must("the summary has each round, and the broken rule", `document.querySelectorAll('.rp-summary .rp-verdict').length === 3 && document.querySelector('.rp-summary li:nth-child(2) [data-kind=blamed]')`)
	accessible()

	p.do(chromedp.Navigate(replay))
	p.until("the replay has the choice", `lab?.figure?.player?.session.text.includes('decide n2')`)
}
