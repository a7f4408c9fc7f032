package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// Scripts that read a room's story, and the stage on its projector view.
const (
	chapterTitles = `$$('.chapters li').map(li => li.textContent).join()`
	// cardsFit tells whether every card is inside the cluster's box, and whether together they span most of its width or height.
	cardsFit = `((box, cards) => cards.length > 3
		&& cards.every(c => c.left >= box.left - 1 && c.right <= box.right + 1 && c.top >= box.top - 1 && c.bottom <= box.bottom + 1)
		&& (Math.max(...cards.map(c => c.right)) - Math.min(...cards.map(c => c.left)) > 0.85 * box.width
			|| Math.max(...cards.map(c => c.bottom)) - Math.min(...cards.map(c => c.top)) > 0.75 * box.height)
	)($('.cluster').getBoundingClientRect(), $$('.cluster [data-card] .sg-box').map(c => c.getBoundingClientRect()))`
)

func TestAKafkaSandboxOpensInARoomWithItsStageAndChapters(t *testing.T) {
	t.Parallel()
	teacher := figure(t, "/play/kafka", sight{width: 1440, height: 900, theme: "light", calm: true})
	teacher.opensClass()
	code := get[string](teacher, `lab.room.code`)
	ana, screen := joinRoom(t, code, "Ana", phone), open(t, "/room/"+code+"/screen", projectors[0])
	screen.until("the stage fits beside the invitation", `lab?.room?.line.is === 'well' && lab.dataset.beside === 'joins' && `+cardsFit)
	screen.until("the scoreboard is projected", `/Acknowledged\s+[1-9]/.test($('.scoreboard').innerText)`)
	screen.until("the warm-up is one chapter", `$$('.chapters li').length === 1 && $('.chapter-clock').innerText.includes('Healthy cluster')`)

	teacher.asks(`own('n2', 2)`)
	screen.until("Ana's name is on her broker's card", `((name, card) => name && name.left > card.left && name.right < card.right && name.top < card.top && name.bottom > card.top)(
		$('.owner[data-node=n2]')?.getBoundingClientRect(), $('[data-card=n2] .sg-box').getBoundingClientRect())`)
	ana.until("she sees her broker's partitions", `/Broker.*n2.*P0/.test(document.querySelector('.ql-own-card [data-card=n2]')?.textContent)`)
	ana.click(closeDrawer)

	before := get[int](teacher, `Math.floor(lab.room.view.t)`)
	teacher.asks(fmt.Sprintf(`seek([%d])`, before+500_000))
	same(t, teacher, ana, screen)
	teacher.asks(`act('crash n1')`)
	for _, p := range []*tab{teacher, ana, screen} {
		p.until("the crash begins a chapter", chapterTitles+`.includes('n1 crashes')`)
	}
	screen.until("the projector names it", `$('.chapter-clock').innerText.includes('n1 crashes')`)
	for _, s := range projectors[:2] {
		screen.checkProjected("Kafka", s)
		screen.must("the stage fills its place", cardsFit)
		screen.must("its smallest text is at least 1/75 of the screen's height", `11 * $('.cluster svg').getScreenCTM().a >= innerHeight / 75`)
	}

	now := same(t, teacher, ana, screen)
	ana.run(`$('.chapters .track').focus()`)
	ana.press(kb.Home)
	ana.until("Ana looks back alone, and keeps the chapters", `!lab.room.following && lab.room.view.t === 0 && `+chapterTitles+`.includes('n1 crashes')`)
	if after := same(t, teacher, screen); after != now {
		t.Errorf("a student's chapters moved the room from %+v to %+v", now, after)
	}
}

func TestAPausedRoomShowsASandboxsEndCardUnlessAPollIsOpen(t *testing.T) {
	t.Parallel()
	teacher := figure(t, "/play/saga", sight{width: 1200, height: 768, theme: "light", calm: true})
	teacher.opensClass()
	ana := joinRoom(t, get[string](teacher, `lab.room.code`), "Ana", phone)
	const card = `$('.end-card.full')`
	crashed := get[int](teacher, `Math.floor(lab.room.view.t)`)
	teacher.asks(`act('crash n1')`)
	teacher.until("the crash begins a chapter", chapterTitles+`.includes('Order service crashes')`)
	teacher.must("its effects have not shown yet, so there is no card", card+`.hidden`)

	teacher.asks(fmt.Sprintf(`seek([%d])`, crashed+4_000_000))
	teacher.until("the answer shows while the Class drawer covers its card", `$('.banner.degraded')?.checkVisibility({visibilityProperty: true})`)
	teacher.click(`$('.banner')`)
	for _, p := range []*tab{teacher, ana} {
		p.until("the card explains the outage", card+`.checkVisibility() && `+card+`.matches('.degraded') && `+card+`.innerText.includes('Order service')`)
		p.must("it offers no rerun or repair", `!$('.end-card .next').checkVisibility()`)
	}
	teacher.must("it is above the room's panels", card+`.getBoundingClientRect().bottom < innerHeight`)
	ana.until("the steps name the crash", `/crashes/.test($('.steps ol:not([aria-busy])')?.innerText)`)
	ana.click(`$('.end-card .steps button')`)
	ana.until("a step moves Ana's view, and the card stays", `!lab.room.following && $('.end-card .steps [aria-current]')`)

	teacher.asks(`ask({text: 'Who undoes the charge?', options: ['n1', 'n2']})`)
	for _, p := range []*tab{teacher, ana} {
		p.until("the poll hides the card", card+`.hidden`)
	}
	teacher.asks(`close(1)`)
	teacher.until("the card is back", `!`+card+`.hidden`)
}

func TestARoomTellsOnlyTheChaptersThatItHasReached(t *testing.T) {
	t.Parallel()
	r := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": "cluster raft nodes=3 seed=5\n", "at": []int{50_000}, "can": 1})
	teacher := teach(t, r, desktop)
	teacher.asks(`seek([400000])`)
	teacher.until("the election is a chapter", `/elected|leader|wins/.test(`+chapterTitles+`)`)
	teacher.asks(`seek([50000])`)
	teacher.until("the room is back before it", `lab.room.view.t === 50000`)
	teacher.must("the chapter is gone", `!/elected|leader|wins/.test(`+chapterTitles+`)`)
}

func TestAStudentSeesBothRolesOfAPaxosServer(t *testing.T) {
	t.Parallel()
	teacher := figure(t, "/play/paxos", sight{width: 1440, height: 900, theme: "light", calm: true})
	teacher.opensClass()
	ana := joinRoom(t, get[string](teacher, `lab.room.code`), "Ana", phone)
	teacher.asks(`own('n1', 2)`)
	ana.until("she sees her proposer above her acceptor", `(([proposer, acceptor]) => proposer && acceptor && proposer.bottom <= acceptor.top)(
		['n1/proposer', 'n1'].map(id => document.querySelector('.ql-own-card [data-card="' + id + '"]')?.getBoundingClientRect()))`)
}
