package testkit

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/gorilla/websocket"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/web/tests/chromium"
)

// A heldSite serves a blank page, and responds to /held, /held.js and a room's frames only once it is released.
type heldSite struct {
	released chan struct{}
}

// heldWorker reports progress at once, and answers a request when the site is released.
const heldWorker = `onmessage = async () => { postMessage({coming: {}}); await fetch('/held'); postMessage({answer: ''}) }`

func (s *heldSite) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/javascript")
	w.Header().Set("Cache-Control", "no-store")
	switch r.URL.Path {
	case "/worker.js":
		_, _ = io.WriteString(w, heldWorker)
	case "/held", "/held.js":
		<-s.released
	case "/held-body":
		_ = http.NewResponseController(w).Flush()
		<-s.released
	case "/ws":
		s.serveRoom(w, r)
	default:
		w.Header().Set("Content-Type", "text/html")
		_, _ = io.WriteString(w, `<!doctype html><link rel="icon" href="data:,">`)
	}
}

// serveRoom welcomes a client at once, unless it asks to be held. Others' entries come only right before an echo.
func (s *heldSite) serveRoom(w http.ResponseWriter, r *http.Request) {
	socket, err := new(websocket.Upgrader).Upgrade(w, r, nil)
	if err != nil {
		return
	}
	defer socket.Close()
	say := func(frame string) { _ = socket.WriteMessage(websocket.TextMessage, []byte(frame)) }
	if r.URL.Query().Has("held") {
		<-s.released
	}
	say(`{"m":"welcome","p":2}`)
	for {
		var frame struct{ M string }
		if socket.ReadJSON(&frame) != nil {
			return
		}
		say(`{"m":"log","e":[{"by":1,"k":7}]}`)
		<-s.released
		say(map[string]string{
			"do": `{"m":"log","e":[{"by":2,"k":7}]}`, "vote": `{"m":"ok","q":1}`, "echo": `{"m":"echo"}`,
		}[frame.M])
	}
}

// heldPage opens an instrumented page of a new heldSite, and returns the function that releases that site.
func heldPage(t *testing.T, browser context.Context, timing Timing) (p Page, release func()) {
	t.Helper()
	site := &heldSite{released: make(chan struct{})}
	release = sync.OnceFunc(func() { close(site.released) })
	server := httptest.NewServer(site)
	t.Cleanup(server.Close)
	t.Cleanup(release)
	imports := new(Imports)
	ctx, cancel := chromedp.NewContext(browser, chromedp.WithListener(imports.Listen))
	t.Cleanup(cancel)
	if err := Prepare(ctx, Instrument(timing)); err != nil {
		t.Fatal(err)
	}
	Do(t, ctx, chromedp.Navigate(server.URL))
	p = ChromiumPage(t, ctx)
	p.Imports = imports
	p.Run(`window.finish = () => window.done = true;
		window.work = message => { const w = new Worker('/worker.js'); w.onmessage = e => 'answer' in e.data && finish(); w.postMessage(message); return w };
		window.join = query => new Promise(go => { const s = new WebSocket('ws://' + location.host + '/ws' + query); s.onmessage = () => go(s) })`)
	return p, release
}

func startBrowser(t *testing.T) context.Context {
	t.Helper()
	prereq.Require(t, chromium.Installed)
	cheapest, err := Cheapest()
	if err != nil {
		t.Fatal(err)
	}
	browser, stop, err := chromium.Start(t.TempDir(), cheapest)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	return browser
}

// waitsFor fails the test unless the page can't settle, and names some work as the reason.
func (p Page) waitsFor(work string) {
	p.Helper()
	p.patience = 200 * time.Millisecond
	var err error
	// On a busy machine, the first attempts may end before the page has got as far as that work.
	for began := time.Now(); time.Since(began) < Patience; {
		if err = p.await(`true`); err == nil || strings.Contains(err.Error(), work) {
			break
		}
	}
	if err == nil || !strings.Contains(err.Error(), work) {
		p.Fatalf("got %v, want a timeout that names %s", err, work)
	}
}

func TestSettled(t *testing.T) {
	browser := startBrowser(t)
	const (
		request = `{id: 1, request: new TextEncoder().encode('frame 1 2\nbody')}`
		lab     = `const lab = document.body.appendChild(document.createElement('quorum-lab'));`
	)

	for _, c := range []struct{ name, script, work string }{
		{"an engine", `work(` + request + `)`, `the engine request "frame 1 2"`},
		{"a pool's worker", `work({request: 'find 1'})`, `the engine request "find 1"`},
		{"the search's worker", `work('quorum')`, `the engine request "quorum"`},
		{"an engine in a frame", `const {port1, port2} = new MessageChannel();
			port2.onmessage = () => import('/held.js').then(() => port2.postMessage({answer: ''}));
			port1.onmessage = finish;
			port1.postMessage(` + request + `)`, `the engine request "frame 1 2"`},
		{"a fetch", `fetch('/held').then(finish)`, "a fetch of /held"},
		{"a response's body", `fetch('/held-body').then(r => r.text()).then(finish)`, "the body of http"},
		{"a stream", `fetch('/held-body').then(r => r.body.getReader().read()).then(finish)`, "a read of a stream"},
		{"an import", `import('/held.js').then(finish)`, "the import of http"},
		{"a welcome", `join('?held').then(finish)`, "the room's welcome"},
		{"an action", `(await join('')).send('{"m":"do","is":"act","k":7}'); finish()`, `the room's acknowledgement of "act"`},
		{"a vote", `(await join('')).send('{"m":"vote","q":1}'); finish()`, "the room's acknowledgement of a vote"},
		{"others' actions", `(await join('')).onmessage = e => window.done = JSON.parse(e.data).m === 'log'`, "the room's echo"},
		{"a room that is behind", lab + `lab.room = {line: {is: 'catching'}, state: {}};
			fetch('/held').then(() => finish(lab.room.line.is = 'well'))`, "a room that is catching up"},
		{"a picture", lab + `lab.figure = {element: {dataset: {k: '3', frame: '-1'}}};
			fetch('/held').then(() => finish(lab.figure.element.dataset.frame = '3'))`, "the picture of event 3"},
		{"frames", `fetch('/held').then(finish); (function draw() { window.done || requestAnimationFrame(draw) })()`, "an animation frame"},
		{"a debounce", `fetch('/held').then(finish); (function wait() { window.done || setTimeout(wait, 250) })()`, "a timer of 250 ms"},
	} {
		t.Run("waits for "+c.name, func(t *testing.T) {
			p, release := heldPage(t, browser, Timing{})
			p.Run(c.script)
			p.waitsFor(c.work)
			release()
			p.Must("the work is done", `window.done`)
		})
	}

	for name, script := range map[string]string{
		"a long timer":        `setTimeout(finish, 600_000)`,
		"what was canceled":   `clearTimeout(setTimeout(finish, 100)); cancelAnimationFrame(requestAnimationFrame(finish))`,
		"a terminated worker": `work(` + request + `).terminate()`,
		"a closed connection": `const s = await join(''); s.send('{"m":"do","k":7}'); s.close()`,
		"a test's own watch":  `everyFrame(() => {})`,
		"the end of playback": lab + `lab.figure = {player: {playing: true}, element: lab}; (function draw() { requestAnimationFrame(draw) })()`,
	} {
		t.Run("does not wait for "+name, func(t *testing.T) {
			p, _ := heldPage(t, browser, Timing{})
			p.Run(script)
			p.Must("nothing has finished", `!window.done`)
		})
	}

	for name, timing := range map[string]Timing{"on time": {}, "late": {FrameDelay: 300 * time.Millisecond, EngineDelay: 300 * time.Millisecond}} {
		t.Run("follows a chain of work that is "+name, func(t *testing.T) {
			p, release := heldPage(t, browser, timing)
			release()
			p.Run(`const observe = () => new ResizeObserver(() => work(` + request + `)).observe(document.body);
				setTimeout(() => import('/held.js').then(() => requestAnimationFrame(observe)), 50)`)
			p.Must("its last link is done", `window.done`)
		})
	}

	t.Run("lets a test opt out", func(t *testing.T) {
		p, _ := heldPage(t, browser, Timing{})
		p.Run(`fetch('/held').then(finish); import('/held.js')`)
		p.Unsettled = true
		p.Until("the page is read while it loads", `!window.done`)
	})

	t.Run("holds Until back from a passing state", func(t *testing.T) {
		p, _ := heldPage(t, browser, Timing{})
		p.Run(`window.state = 'passing'; setTimeout(() => state = 'final', 200)`)
		p.Until("the state is known", `window.seen ??= state`)
		p.Must("it was the final one", `seen === 'final'`)
	})

	const (
		skipped = `performance.now() - new Event('').timeStamp`
		play    = lab + `lab.figure = {player: {playing: true}, element: lab};
			const began = performance.now();
			(function draw(now) { window.played = now - began; requestAnimationFrame(draw) })(began);`
	)

	t.Run("fast-forwards playback only after a check has failed", func(t *testing.T) {
		p, _ := heldPage(t, browser, Timing{FastForward: true})
		p.Run(play + `setTimeout(finish, 250)`)
		p.Must("settling skipped nothing", skipped+` < 40`)
		p.Until("waiting skips time", skipped+` > 400`)
	})

	t.Run("draws few frames of playback, and none of a fade", func(t *testing.T) {
		p, _ := heldPage(t, browser, Timing{FewFrames: true})
		p.Run(play + `window.times = []; (function watch() { times.push(performance.now()); requestAnimationFrame(watch) })()`)
		p.Until("playback has gone on", `times.length > 6`)
		p.Must("it rested between frames", `times[6] - times[1] > 5 * 60`)
		p.Must("fades take no time", `getComputedStyle(lab).getPropertyValue('--fade') === '0s'`)
	})

	t.Run("shows a slow test each passing state in lockstep", func(t *testing.T) {
		p, _ := heldPage(t, browser, Timing{Lockstep: true})
		const passing = `played > 200 && played < 300`
		p.Run(play + `await rest(400)`)
		p.Until("playback has reached the state", `played > 200`)
		p.Run(`await rest(400)`)
		p.Must("it is still there", passing)
		p.Run(`lab.figure.player.playing = false; const before = performance.now(); await rest(200);
			window.elapsed = performance.now() - before; lab.figure.player.playing = true`)
		p.Must("the clock runs during a pause", `elapsed > 100`)
	})

	t.Run("fast-forwards frames while it waits, but not in a room", func(t *testing.T) {
		p, release := heldPage(t, browser, Timing{FastForward: true})
		release()
		for _, first := range []string{``, `await join('');`} {
			p.Run(first + `window.before = ` + skipped + `; let n = 0; (function draw() { ++n > 100 || requestAnimationFrame(draw) })()`)
			p.Must("time was skipped only outside a room", fmt.Sprintf(`(%s - before > 40) === %v`, skipped, first == ""))
		}
	})
}
