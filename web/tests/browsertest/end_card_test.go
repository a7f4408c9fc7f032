package browsertest

import "testing"

var smallLaptop = sight{width: 1366, height: 768, theme: "light", calm: true}

// cardHelpers defines toCard, which applies some action lines and goes to the end of the story.
const cardHelpers = layoutHelpers + `;
	window.toCard = async (...lines) => {
		const {figure} = lab;
		for (const line of lines) await figure.act(line);
		const {teller} = figure.player;
		while (!teller.current || teller.story?.end === undefined) await new Promise(requestAnimationFrame);
		figure.seek(teller.story.end);
	};
	window.choice = name => $$('.next button').find(b => b.textContent === name)`

// lateParts gives a card only its last step. It holds back the others, and a fix, until release is called.
const lateParts = `{
	const {session} = lab.figure.player, ask = session.ask.bind(session), released = new Promise(go => window.release = go);
	session.ask = async (request, body) => {
		if (/ causes$|^fix /.test(request)) await released;
		if (request.startsWith('fix ')) return {fix: {settings: 'pre-vote=true', label: 'pre-vote=true'}};
		const response = await ask(request, body), {outcome} = response;
		if (outcome) outcome.fixable = true;
		if (outcome && request.endsWith(' sandbox')) Object.assign(outcome, {pending: true, steps: outcome.steps.slice(-1)});
		return response;
	};
}`

func TestLateStepsAndALateFixDisturbNothingOnTheCard(t *testing.T) {
	t.Parallel()
	calmPhone := phone
	calmPhone.calm = true
	for name, s := range map[string]sight{"laptop": smallLaptop, "phone": calmPhone} {
		t.Run(name, func(t *testing.T) {
			p := figure(t, "/play/raft", s)
			p.run(cardHelpers + ";" + lateParts)
			p.run(`await toCard('crash n1', 'pause n2', 'isolate n3')`)
			p.until("the card shows before its faults", `$$('.steps ol[aria-busy] li').length === 1 && choice('Repair everything')`)
			p.run(`window.step = $('.steps button'); step.click(); step.focus()`)
			p.until("the step is current", `step.ariaCurrent`)
			p.run(`choice('Repair everything').scrollIntoView({block: 'center'})`)
			p.run(`window.top0 = choice('Repair everything').getBoundingClientRect().top; window.announced = false;
				new MutationObserver(() => announced = true).observe($('.told > [role=status]:last-child'), {childList: true, characterData: true, subtree: true});
				release()`)
			p.until("the faults and the fix arrive", `/n1 crashes/.test($('.steps ol:not([aria-busy])')?.innerText) && $('.next .fix')`)
			p.must("the repair has not moved", `Math.abs(choice('Repair everything').getBoundingClientRect().top - top0) <= 1`)
			p.must("the step keeps the focus, and stays current", `lab.shadowRoot.activeElement === step && step.ariaCurrent && !step.innerText.startsWith('1')`)
			p.must("the card is not announced again", `!announced`)
		})
	}
}

func TestLateStepsDoNotReopenAClosedCard(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft", smallLaptop)
	p.run(cardHelpers + ";" + lateParts)
	p.run(`await toCard('crash n1', 'crash n2', 'crash n3')`)
	p.click(`button('Incidents and settings')`)
	p.run(`release()`)
	p.until("the steps arrive", `$('.steps ol:not([aria-busy]) li')`)
	p.must("the card stays closed", `$('.end-card.closed') && lab.shadowRoot.activeElement === $('.reopen')`)
}

func TestFaultsInTheFirstChapterKeepTheProposalAndEndInACard(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/paxos", smallLaptop)
	p.run(cardHelpers + `; lab.figure.show(0); await toCard('crash n4', 'crash n5')`)
	p.until("the card shows the chosen value", `/foo/.test($('.end-card.ended .answer')?.innerText)`)
}

func TestAFigureThatOpensLateGetsACardForAFaultAtTheStart(t *testing.T) {
	t.Parallel()
	p := inColumn(t, `<quorum-lab sandbox="twophase" at="10s"></quorum-lab>`, smallLaptop)
	p.run(cardHelpers + `; lab.figure.show(0); await lab.figure.incident(0)`)
	p.until("the story ends before the figure's first moment", `lab.figure.player.teller.story?.end < 10e6`)
	p.run(`await toCard()`)
	p.until("the card shows, and the load is kept", `$('.caption.ended > .end-card')?.checkVisibility() && /^at 0ms load /m.test(lab.figure.player.session.text)`)
}

func TestALongCardKeepsAllItsChoicesAboveThePlaybackBar(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/paxos", smallLaptop)
	p.run(cardHelpers)
	p.run(`await toCard('crash n1', 'pause n2', 'isolate n3')`)
	p.until("the card is complete", `$('.steps ol:not([aria-busy]) li')`)
	p.run(`$('.steps ol').style.paddingTop = '400px'`)
	p.must("the answer and the choices are in view", `['.answer', '.next', '.next .links'].every(onScreen)`)
	p.run(`$('.steps li:last-child button').focus()`)
	p.until("the choices don't cover a focused step", `box('.steps li:last-child').bottom <= box('.next').top + 1`)
}

func TestPinsCoverNoMessageLabelAndBridgeNoTwoCards(t *testing.T) {
	t.Parallel()
	for _, protocol := range []string{"saga", "raft"} {
		p := figure(t, "/play/"+protocol, smallLaptop)
		p.run(cardHelpers + `; await lab.figure.incident(0); await toCard();
			window.touched = (pin, selector, reach) => $$(selector).map(e => e.getBoundingClientRect()).filter(b => b.width
				&& b.left < pin.right + reach && pin.left < b.right + reach && b.top < pin.bottom - 3 && pin.top + 3 < b.bottom).length;
			window.pins = () => $$('.callout circle').map(c => c.getBoundingClientRect())`)
		p.until("the steps are pinned", `$('.steps ol:not([aria-busy]) li') && pins().length > 0`)
		p.must(protocol+": no pin covers a label", `pins().every(pin => !touched(pin, '.cluster text.t-halo', -3))`)
		if protocol == "saga" {
			const services = `'[data-card=n2], [data-card=n3], [data-card=n4]'`
			p.must("no pin bridges two services", `pins().every(pin => touched(pin, `+services+`, 3) === 1)`)
		}
	}
}

func TestTheScoreboardShowsTheCountersOfTheRunsEnd(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/board", smallLaptop)
	p.run(cardHelpers + ";" + sandboxHelpers)
	p.put("cluster board server=2 client=2 stamps=clock thinks=200ms latency=50ms seed=1\nload c1 write tell=c2 every=2s\nat 3930ms pause n1\nrun 5s\n")
	p.run(`await toCard()`)
	p.until("the wait lasts until the end", `$('.end-card.ended') && /^[4-9](\.\d+)? s$/.test(counter('Longest wait'))`)
	p.run(`window.was = await lab.figure.player.teller.totals()`)
	p.must("a rerun is compared with that", `was.counters.some(c => c.value === counter('Longest wait'))`)
}

func TestAGuestRepairsSeveralFaultsForTheWholeRoom(t *testing.T) {
	t.Parallel()
	host := figure(t, "/play/raft", smallLaptop)
	host.invites()
	guest := open(t, get[string](host, `location.pathname + location.search`), desktop)
	guest.inRoom()
	const lastActions = `(run => run.actions.slice(-3).map(k => [run.event(k).x, run.timeOf(k)]))(lab.figure.player.session.run)`
	guest.run(cardHelpers + `; for (const line of ['crash n1', 'pause n2', 'isolate n3']) await lab.figure.act(line)`)
	guest.until("the faults have happened", lastActions+`.at(-1)[0] === 'isolate n3'`)
	guest.run(`await toCard()`)
	guest.until("the card offers the repair", `choice('Repair everything') && lab.room.following`)
	end := get[int](guest, `lab.figure.shown().story.end`)
	guest.click(`choice('Repair everything')`)
	for _, p := range []*tab{guest, host} {
		p.until("all repairs happen at the story's end", lastActions+`.join(' ') === ['restart n1', 'resume n2', 'heal'].map(line => line + ',`+itoa(end)+`').join(' ')`)
		p.until("the room plays on", `lab.figure.player.t > `+itoa(end))
	}
}
