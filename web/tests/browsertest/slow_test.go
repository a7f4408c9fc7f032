package browsertest

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// fastClock returns a script that speeds up a page's clocks and timers by a factor, so that tests needn't wait for long timeouts.
func fastClock(times int) string {
	return fmt.Sprintf(`(() => {
		const fast = %d, began = Date.now(), now = performance.now.bind(performance), date = Date.now, later = setTimeout, each = setInterval;
		performance.now = () => now() * fast;
		Date.now = () => began + (date() - began) * fast;
		window.setTimeout = (go, ms, ...rest) => later(go, ms / fast, ...rest);
		window.setInterval = (go, ms, ...rest) => each(go, ms / fast, ...rest);
	})()`, times)
}

// moduleProxy proxies the site, and lets send write the body of each WebAssembly response. It returns the proxy's URL.
func moduleProxy(t *testing.T, send func(w http.ResponseWriter, r *http.Request, body []byte)) string {
	t.Helper()
	return inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
		if !strings.HasSuffix(r.URL.Path, ".wasm") {
			behind.ServeHTTP(w, r)
			return
		}
		there := r.Clone(r.Context())
		there.URL.Scheme, there.URL.Host, there.RequestURI = "http", strings.TrimPrefix(site, "http://"), ""
		answer, err := http.DefaultTransport.RoundTrip(there)
		if err != nil {
			return // the browser has disconnected
		}
		defer answer.Body.Close()
		body, err := io.ReadAll(answer.Body)
		if err != nil {
			return
		}
		for name, values := range answer.Header {
			w.Header()[name] = values
		}
		w.WriteHeader(answer.StatusCode)
		send(w, r, body)
	})
}

const (
	busyMessage  = `[...(lab.shadowRoot?.querySelectorAll('.busy') ?? [])].find(e => e.checkVisibility())?.innerText ?? ''`
	figureIsLive = `fig()?.matches('.alive:not(.waiting)')`
)

func TestAFigureWaitsForASlowEngineDownloadAndShowsProgress(t *testing.T) {
	t.Parallel()
	requireRelease(t)
	more := make(chan int) // the percentage of the body to have sent
	line := moduleProxy(t, func(w http.ResponseWriter, r *http.Request, body []byte) {
		sent := 0
		for upto := range more {
			_, _ = w.Write(body[sent : len(body)*upto/100])
			w.(http.Flusher).Flush()
			sent = len(body) * upto / 100
		}
	})
	finish := sync.OnceFunc(func() { close(more) })
	defer finish() // also after a failure, or the proxy would never stop
	p := openAt(t, line+"/about", firstVisit(phone)).unsettled()
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: fastClock(20)})
	p.do(chromedp.Navigate(line + "/play/mutex/contention"))
	more <- 30
	p.until("the download progress is shown", `/^Engine: 0\.\d of 1\.\d MB\. The run starts when the download finishes\.$/m.test(`+busyMessage+`)`)
	p.must("the progress message doesn't shift the layout", `lab.getBoundingClientRect().top === document.querySelector('main').getBoundingClientRect().top`)
	p.run(`window.was = parseFloat((` + busyMessage + `).slice(8))`)
	more <- 70
	p.until("the progress has increased", `parseFloat((`+busyMessage+`).slice(8)) > was`)
	p.until("a minute has passed on the page's clock", `performance.now() > 60_000`)
	p.must("the page is still waiting, without an error", `$('.notice').hidden && !`+figureIsLive)
	more <- 100
	finish()
	p.until("the figure is live", figureIsLive)
	p.until("the progress message is gone", `!(`+busyMessage+`)`)
}

func TestAnInterruptedDownloadResumes(t *testing.T) {
	t.Parallel()
	var asked, sent, whole atomic.Int64
	reading, startedReading := context.WithCancel(t.Context())
	defer startedReading()
	line := moduleProxy(t, func(w http.ResponseWriter, r *http.Request, body []byte) {
		switch n := asked.Add(1); {
		case n == 1:
			whole.Store(int64(len(body)))
			body = body[:len(body)*6/10]
		case n < 4: // a brief outage
			panic(http.ErrAbortHandler)
		case n == 6: // a resumed download is interrupted too
			body = body[:len(body)/2]
		}
		sent.Add(int64(len(body)))
		if _, err := w.Write(body); err != nil || asked.Load() == 1 || asked.Load() == 6 {
			w.(http.Flusher).Flush()
			<-reading.Done() // the browser discards a preload that fails before a script reads it
			panic(http.ErrAbortHandler)
		}
	})
	s := firstVisit(phone)
	s.allow = "net::ERR"
	p := openAt(t, line+"/play/mutex/contention", s).unsettled()
	p.until("the first bytes have arrived", `parseFloat((`+busyMessage+`).slice('Engine: '.length)) > 0`)
	startedReading()
	p.until("the figure is live", figureIsLive)
	if got, all := sent.Load(), whole.Load(); got > all*3/2 {
		t.Errorf("%d bytes were sent for a module of %d, in %d responses", got, all, asked.Load())
	}
}

func TestASlowEngineIsNotKilledAndCanBeRestarted(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/mutex/contention", phone)
	busy := p.unsettled()
	const halfAMinute = `lab.figure.engine.silent = 30`
	p.run(`window.post = Worker.prototype.postMessage; window.kept = []; Worker.prototype.postMessage = function (...m) { kept.push([this, m]) }`)
	p.click(`button('Step')`)
	busy.run(halfAMinute)
	busy.until("the page says that the engine is slow", `/^This is taking longer/.test(`+busyMessage+`)`)
	busy.run(`Worker.prototype.postMessage = post; for (const [worker, m] of kept.splice(0)) post.apply(worker, m)`)
	p.until("the response has arrived, and the message is gone", `!(`+busyMessage+`)`)
	p.run(`Worker.prototype.postMessage = () => undefined`)
	p.click(`button('Step')`)
	busy.run(halfAMinute)
	busy.until("the message is shown again", busyMessage)
	busy.run(`Worker.prototype.postMessage = post; [...lab.shadowRoot.querySelectorAll('.busy button')][0].click()`)
	p.until("the same run is back", figureIsLive+` && !(`+busyMessage+`)`)
}

func TestReloadingRecoversAScriptThatFailedToLoad(t *testing.T) {
	t.Parallel()
	var back atomic.Bool
	front := inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
		if strings.HasPrefix(r.URL.Path, "/assets/overlays-") && !back.Load() {
			panic(http.ErrAbortHandler)
		}
		behind.ServeHTTP(w, r)
	})
	s := desktop
	s.allow = "net::ERR"
	p := openAt(t, front+"/play/mutex/contention", s)
	p.alive()
	p.run(`lab.openHelp()`)
	p.until("the load failure is reported", `/failed to load/.test($('.notice').innerText)`)
	back.Store(true)
	p.click(`button('Reload')`)
	p.until("the page has reloaded", figureIsLive+` && $('.notice').hidden`)
	p.run(`lab.openHelp()`)
	p.until("the help opens", `$('.help')?.checkVisibility()`)
}
