package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestHomeRunsKafkaAndOneButtonMakesItLoseRecords(t *testing.T) {
	t.Parallel()
	useFullBrowser(t)
	p := figure(t, "/", firstVisit(desktop))
	p.must("three brokers stand in the picture", `$$('.cluster [data-card]').map(c => c.dataset.card).join() === 'n1,n2,n3'`)
	p.until("it plays by itself", `button('Stop')`)
	p.must("the page says sandbox, never playground", `$('.hero-bar > a').textContent.includes('sandbox') && !/playground/i.test(document.body.innerText)`)
	height := get[int](p, `lab.offsetHeight`)
	p.click(`button('Isolate the leader')`)
	p.until("the end card offers the fix", `button('Rerun with acks=all') && /lost/.test($('.end-card').innerText) && $('.cluster .is-lost')`)
	p.must("the page has not moved", `lab.offsetHeight === `+itoa(height))
	p.click(`button('Start over')`)
	p.until("the cluster is healthy and running", `button('Isolate the leader') && button('Stop') && !$('.cluster .is-lost')`)
}

func TestWithReducedMotionHomeStaysAtItsFirstPicture(t *testing.T) {
	t.Parallel()
	p := figure(t, "/", sight{width: 390, height: 844, theme: "dark", calm: true})
	p.must("it waits for Play", `button('Play') && !lab.figure.player.playing`)
	p.must("the stage ends above the caption", `$('.cluster svg').getBoundingClientRect().bottom <= $('.story').getBoundingClientRect().top`)
}

// A laptop's window is lower than its screen, and a phone's is lower still.
func TestHomesSystemsSearchBoxAndButtonAreOnTheFirstScreen(t *testing.T) {
	t.Parallel()
	for _, s := range []sight{{width: 360, height: 640, theme: "light"}, {width: 768, height: 900, theme: "light"}, {width: 1440, height: 720, theme: "light"}} {
		p := figure(t, "/", s)
		p.must("Kafka, Raft, Cassandra and the search box are seen", `['kafka', 'raft', 'cassandra'].map(name => '.ql-lede [href="/play/' + name + '"]').concat('.ql-find')
			.every(s => document.querySelector(s).getBoundingClientRect().bottom <= innerHeight)`)
		p.must("so are Raft, two-phase commit and sagas", `['raft', 'twophase', 'saga'].map(name => document.querySelector('.ql-picks [href="/play/' + name + '"]'))
			.every(a => a.checkVisibility() && a.getBoundingClientRect().bottom <= innerHeight)`)
		p.must("the button is seen and can be pressed", `(b => {
			const {left, top, width, height, bottom} = b.getBoundingClientRect();
			return bottom <= innerHeight && lab.shadowRoot.elementFromPoint(left + width / 2, top + height / 2)?.closest('button') === b;
		})(button('Isolate'))`)
		p.run(`scrollTo(0, document.documentElement.scrollHeight)`)
		p.must("it goes with its figure", `scrollY > 0 && button('Isolate').getBoundingClientRect().bottom <= lab.getBoundingClientRect().bottom`)
	}
}

func TestWhatClosesLeavesThePageWhereItWas(t *testing.T) {
	t.Parallel()
	p := figure(t, "/embed", phone)
	p.run(`scrollTo(0, lab.getBoundingClientRect().bottom + scrollY - innerHeight + 200); window.was = scrollY`)
	p.must("the picture is above what is seen", `$('.cluster .field').getBoundingClientRect().top < 0`)
	p.run(`lab.figure.menu({kind: 'node', id: 'n3'})`)
	p.until("what can be done to a node is open", `$('[role=dialog]:not([hidden]) .ql-menu')`)
	p.press(kb.Escape)
	p.until("it is closed, and the keyboard is where it was", `!$('[role=dialog]:not([hidden])') && lab.shadowRoot.activeElement`)
	p.must("the page stands where it stood", `scrollY === was`)
}

// The first thing that a newcomer tries: break one, step back, see why.
func TestANewcomerCrashesTheLeaderAndStepsBack(t *testing.T) {
	t.Parallel()
	useFullBrowser(t)
	p := figure(t, "/play/raft/leader-crash", desktop)
	p.click(`button('Run until')`)
	p.until("somebody leads", `/leader/.test($$('[role=option]').map(o => o.textContent).join())`)
	leader := get[string](p, `$$('[role=option]').find(o => /, leader/.test(o.textContent)).textContent.split(',')[0]`)

	p.click(`button('Crash')`)
	p.until("the menu names the leader first", `$('.ql-menu button:not([aria-label])')?.textContent.includes('leader')`)
	p.click(`$('.ql-menu button:not([aria-label])')`)
	p.until("the leader is down", `option(`+text(leader)+`).includes('crashed')`)
	p.must("the narration says whose deed it was", `narration().includes('You crash `+leader+`')`)
	crashed := get[int](p, `shown()`)

	p.click(`button('Run until')`)
	p.until("another leads", `$$('[role=option]').some(o => /, leader/.test(o.textContent) && !o.textContent.startsWith(`+text(leader)+`))`)
	p.press("w")
	for range 3 {
		p.moved("it steps back", func() { p.click(`button('Step back')`) })
	}
	p.must("it is past the crash still", `shown() > `+itoa(crashed))
}
