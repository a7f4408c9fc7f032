package browsertest

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// storyButton is the home page's visible button that does something.
func storyButton(does string) string {
	return `[...document.querySelectorAll('[data-does=` + does + `]')].find(b => b.checkVisibility({visibilityProperty: true}))`
}

// storyRests is a condition: playback has ended at a step of the story, with these balances on the stage.
func storyRests(step, balances string) string {
	return `document.querySelector('[data-step=` + step + `][data-playback=ended]') && drawn() &&
		$$('.cluster .t-l').map(e => e.textContent).join(' ') === ` + text(balances)
}

func TestHomeTellsWhyTheMoneyIsStuck(t *testing.T) {
	t.Parallel()
	useFullBrowser(t)
	p := figure(t, "/", inLockstep(firstVisit(desktop)))
	p.until("it plays by itself, in plain words", `lab.figure.player.playing && $('.sg-pill')?.textContent === 'Ready?'`)
	p.must("it runs on the starter", `lab.figure.player.session.module === 'commit-starter'`)
	p.must("the protocol has no name yet", `!/two-phase/i.test(document.querySelector('.ql-tale').innerText)`)
	height := get[int](p, `document.body.offsetHeight`)
	p.click(storyButton("toggle"))
	p.must("it can be paused", `!lab.figure.player.playing`)
	p.run(`lab.figure.keepSpeed(1 / 10)`)
	p.click(storyButton("toggle"))
	p.until("it waits after both votes", storyRests("second", "$200 $100")+` && option('n1').includes('Both said yes')`)
	p.run(`window.labels = new Set(); lab.addEventListener('ql-moment', () => labels.add($$('.cluster text').filter(t => t.checkVisibility() && t.textContent.includes('Any news?')).map(t => t.textContent).join('|')))`)
	p.click(storyButton("crash"))
	p.until("the money is stuck", storyRests("stuck", "$200 $100")+` && option('n1').includes('crashed') && option('n2').includes('Still locked')`)
	p.must("no lost question had a label of its own", `labels.has('Any news?') && ![...labels].some(l => l.includes('lost'))`)
	p.must("the explanation has the focus", `document.activeElement.innerText.includes('weak spot of two-phase commit')`)
	p.press(kb.Tab, kb.Enter)
	p.until("a restart completes the transfer", storyRests("repaired", "$100 $200"))
	p.must("the page has not moved", `document.body.offsetHeight === `+itoa(height))
	p.click(storyButton("rewind"))
	p.until("the crash is undone", storyRests("second", "$200 $100")+` && document.activeElement === `+storyButton("crash"))
	p.click(storyButton("toggle"))
	p.until("it plays from the start", `lab.figure.player.playing && $('.cluster .t-l').textContent === '$300'`)
}

func TestHomeRemembersAPressBeforeItsScriptAndSharesThatRun(t *testing.T) {
	t.Parallel()
	pressed := make(chan struct{})
	release := sync.OnceFunc(func() { close(pressed) })
	defer release()
	front := inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
		if strings.HasPrefix(r.URL.Path, "/assets/home-story-") {
			<-pressed
		}
		behind.ServeHTTP(w, r)
	})
	p := openAt(t, front+"/healthz", firstVisit(desktop))
	p.unsettled().run(`location.assign('/')`)
	p.unsettled().until("the button is there", storyButton("crash"))
	p.unsettled().run(storyButton("crash") + `.click()`)
	release()
	p.until("it has skipped to the crash", storyRests("stuck", "$200 $100"))
	hash := get[string](p, `fig().dataset.hash`)
	p.unsettled().click(storyButton("invite"))
	p.until("a room has the same run", `lab?.room?.view && drawn() && fig().dataset.hash === `+text(hash))
	p.must("it has the same cards", `option('n2').includes('Still locked')`)
}

// A laptop's window is lower than its screen, and a phone's is lower still.
func TestWithReducedMotionHomeOpensAtThePauseWithItsButtonOnTheFirstScreen(t *testing.T) {
	t.Parallel()
	p := figure(t, "/", sight{width: 390, height: 844, theme: "dark", calm: true})
	p.until("it is at the pause", storyRests("second", "$200 $100"))
	for _, size := range [][2]int64{{1440, 720}, {768, 900}, {360, 640}} {
		p.look(sight{width: size[0], height: size[1], theme: "dark", calm: true})
		p.until("the button is seen and can be pressed", `(b => {
			const {left, top, width, height, bottom} = b.getBoundingClientRect();
			return bottom <= innerHeight && document.elementFromPoint(left + width / 2, top + height / 2)?.closest('button') === b;
		})(`+storyButton("crash")+`)`)
		p.must("the page does not scroll sideways", `document.documentElement.scrollWidth <= innerWidth`)
	}
	p.click(storyButton("crash"))
	p.until("it shows the result", storyRests("stuck", "$200 $100"))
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
