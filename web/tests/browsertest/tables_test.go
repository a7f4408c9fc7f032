package browsertest

import (
	"testing"
	"time"

	"quorumlab/protocols/enginetest/prereq"
)

func TestAProjectorAndTwoPhonesFinishARoundWithoutSeeingEachOthersQuestions(t *testing.T) {
	t.Parallel()
	prereq.Require(t, prereq.NodeModules)
	const (
		option  = `document.querySelector('[data-option]')`
		debrief = `document.querySelector('.rp-debrief')`
	)
	control := func(name string) string { return `document.querySelector('[data-do=` + name + `]')` }
	press := func(p *tab, element string) {
		t.Helper()
		p.until(element+" can be pressed", element+` && !`+element+`.disabled && !document.querySelector('[data-settling]')`)
		p.click(element)
	}
	teacher := open(t, "/roles/twophase", desktop)
	press(teacher, `document.querySelector('[data-play=class]')`)
	teacher.until("the projector shows the code", `document.querySelector('.rp-hall .ql-typed')`)
	link := get[string](teacher, `location.pathname + location.search`)
	phones := []*tab{open(t, link, phone), open(t, link, phone)}
	phones[0].givesName("Ana")
	phones[1].givesName("Ben")
	teacher.until("both have joined", `document.querySelectorAll('.rp-roster li').length === 2`)
	passesAxe(t, teacher)
	passesAxe(t, phones[0])
	press(teacher, control("tables"))
	for _, p := range phones {
		press(p, control("start"))
	}

	// The server has taken a choice once the projector counts it, and each phone follows within a moment.
	asked := map[*tab]bool{}
	for status := ""; ; {
		teacher.until("the table moves", `![undefined, `+text(status)+`].includes(document.querySelector('.rp-table > div > p')?.textContent)`)
		status = get[string](teacher, `document.querySelector('.rp-table > div > p').textContent`)
		if get[bool](teacher, `!!document.querySelector('.rp-table[data-state=finished]')`) {
			break
		}
		chooser, other := whoIsAsked(t, phones[0], phones[1])
		asked[chooser] = true
		question := text(get[string](chooser, `document.querySelector('.rp-ask h2').textContent`))
		other.until("the other phone waits", `document.querySelector('.rp-ask[data-waiting]')`)
		for _, p := range []*tab{other, teacher} {
			p.must("the question is only on its own phone", `!`+option+` && !document.body.textContent.includes(`+question+`)`)
		}
		press(chooser, option)
	}
	if len(asked) != len(phones) {
		t.Errorf("%d of %d players got a question", len(asked), len(phones))
	}
	teacher.must("the projector has the outcome, but not the debrief", `document.querySelector('.rp-table [data-verdict]') && !`+debrief)
	passesAxe(t, teacher)

	press(phones[0], control("next"))
	phones[1].until("the other keeps the debrief", debrief+` && `+control("continue")+`.checkVisibility()`)
	press(phones[1], control("continue"))
	phones[1].until("round 2 begins", control("start"))
	press(teacher, control("debrief"))
	teacher.until("the teacher has opened the debrief", debrief)

	const steps = `[...document.querySelectorAll('.rp-steps > li')].filter(e => e.checkVisibility()).length`
	projector := open(t, link+"&screen", desktop)
	projector.until("a projector that joins late shows the key steps", steps+` === 5`)
	passesAxe(t, projector)
	press(teacher, control("steps"))
	projector.until("the projector shows all steps", steps+` > 5`)
	press(teacher, control("back"))
	projector.until("the projector is back at the tables", `document.querySelector('.rp-board')`)

	teacher.run(`const s = document.querySelector('.rp-round select'); s.selectedIndex = 2; s.dispatchEvent(new Event('change'))`)
	press(teacher, control("round"))
	for _, p := range phones {
		p.until("the teacher's round begins", `document.querySelector('.rp-intro .rp-eyebrow')?.textContent === 'Round 3 of 3'`)
	}
}

// whoIsAsked waits until one of two phones has a question that it has not answered.
func whoIsAsked(t *testing.T, a, b *tab) (chooser, other *tab) {
	t.Helper()
	for began := time.Now(); time.Since(began) < patience; a, b = b, a {
		if get[bool](a, `rest(15).then(() => !!document.querySelector('.rp-screen:not([aria-busy], [data-sending]) [data-option]'))`) {
			return a, b
		}
	}
	t.Fatal("neither phone has a question")
	return nil, nil
}
