package browsertest

import (
	"context"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// The modelled 4G link has 9 Mbit/s and 150 ms round trips, over HTTP/1.1 and without handshakes. It runs in slow
// motion, and the times are divided by the same factor, so they show the network and hardly the machine's CPU.
const (
	linkBytesPerSecond = 9_000_000 / 8
	linkRoundTrip      = 150 * time.Millisecond
	linkSlowdown       = 10
	linkBurst          = 16_000 // the bytes that a response sends before the others get a turn
)

// A slowLink is a proxy whose responses share the modelled link.
type slowLink struct {
	behind http.Handler

	mu       sync.Mutex
	free     time.Time // when all that was sent so far will have arrived
	requests []time.Time
}

func (l *slowLink) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	l.mu.Lock()
	l.requests = append(l.requests, time.Now())
	l.mu.Unlock()
	due, response := time.Now().Add(linkRoundTrip*linkSlowdown), httptest.NewRecorder()
	l.behind.ServeHTTP(response, r)
	for name, values := range response.Header() {
		w.Header()[name] = values
	}
	w.Header().Set("Content-Length", strconv.Itoa(response.Body.Len()))
	sleepUntil(r.Context(), due)
	w.WriteHeader(response.Code)
	for burst := range slices.Chunk(response.Body.Bytes(), linkBurst) {
		due = l.reserve(due, len(burst))
		sleepUntil(r.Context(), due)
		if _, err := w.Write(burst); err != nil || http.NewResponseController(w).Flush() != nil {
			return // the browser has disconnected
		}
	}
}

// reserve queues bytes that are ready at a given time, and returns when they arrive. A timer that fires late costs no bandwidth.
func (l *slowLink) reserve(ready time.Time, bytes int) time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	if ready.After(l.free) {
		l.free = ready
	}
	l.free = l.free.Add(time.Duration(bytes) * linkSlowdown * time.Second / linkBytesPerSecond)
	return l.free
}

func (l *slowLink) requestsBefore(t time.Time) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	n, _ := slices.BinarySearchFunc(l.requests, t, time.Time.Compare)
	return n
}

func sleepUntil(ctx context.Context, due time.Time) {
	select {
	case <-ctx.Done():
	case <-time.After(time.Until(due)):
	}
}

// A linkLoad is a first visit over the link, until the page's first figure is live.
type linkLoad struct{ seconds, requests float64 }

// BenchmarkFourG loads the home page and a lesson on a phone's screen over the modelled link. One load of each is enough,
// because the link sets the times.
func BenchmarkFourG(b *testing.B) {
	for range b.N {
		for _, at := range []struct{ name, path string }{{"home", "/"}, {"lesson", "/lessons/replicated-log"}} {
			own, other := takeTurns(1, func(site string) linkLoad { return loadOverLink(b, site, at.path) })
			b.ReportMetric(own[0].seconds, at.name+"-live-s")
			b.ReportMetric(own[0].requests, at.name+"-requests")
			if other != nil {
				b.ReportMetric(own[0].seconds/other[0].seconds, at.name+"-live-ratio")
				b.Logf("%s: this build: %.2f; the other: %.2f", at.name, own[0], other[0])
			}
		}
	}
}

// firstFigureLive scrolls to the first figure, and notes when its first frame is drawn.
const firstFigureLive = `; addEventListener('DOMContentLoaded', () => lab.scrollIntoView());
	addEventListener('ql-moment', e => { if (e.target === lab && !fig().matches('.waiting')) window.live ??= performance.now() })`

func loadOverLink(b *testing.B, site, path string) linkLoad {
	b.Helper()
	to, err := url.Parse(site)
	if err != nil || to.Host == "" {
		b.Fatalf("-against %q: expected a URL such as http://127.0.0.1:8080", site)
	}
	link := &slowLink{behind: httputil.NewSingleHostReverseProxy(to)}
	server := httptest.NewServer(link)
	defer server.Close()
	p, end := stranger(b, firstFigureLive)
	defer end()
	p.look(sight{width: 390, height: 844, theme: "light"})
	p.do(chromedp.Navigate(server.URL + path))
	p.until("the first figure is live", `window.live`)
	requests := link.requestsBefore(time.UnixMilli(get[int64](p, `Math.floor(performance.timeOrigin + live)`)))
	return linkLoad{get[float64](p, `live`) / 1000 / linkSlowdown, float64(requests)}
}
