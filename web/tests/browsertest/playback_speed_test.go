package browsertest

import (
	"flag"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"
)

var otherBuild = flag.String("against", "", "the URL of another build's running server, which the page benchmarks take turns with")

// takeTurns measures this build's site several times, alternating with the server named by -against. Without it, other is empty.
func takeTurns[T any](turns int, measure func(site string) T) (own, other []T) {
	for range turns {
		own = append(own, measure(site))
		if *otherBuild != "" {
			other = append(other, measure(strings.TrimRight(*otherBuild, "/")))
		}
	}
	return own, other
}

// A playbackCost is what a playing page uses per second.
type playbackCost struct{ busyPercent, paints float64 }

// BenchmarkHomePlayback measures the untouched home page while it plays on a phone's screen. Like [BenchmarkFourG], it needs the
// site of a release build.
func BenchmarkHomePlayback(b *testing.B) {
	busy, paints := func(c playbackCost) float64 { return c.busyPercent }, func(c playbackCost) float64 { return c.paints }
	for range b.N {
		own, other := takeTurns(3, func(site string) playbackCost { return homePlayback(b, site) })
		b.ReportMetric(median(own, busy), "main-thread-%")
		b.ReportMetric(median(own, paints), "paints/s")
		if other != nil {
			b.ReportMetric(median(own, busy)/median(other, busy), "main-thread-ratio")
			b.Logf("this build: %.1f; the other: %.1f", own, other)
		}
	}
}

func homePlayback(b *testing.B, site string) playbackCost {
	b.Helper()
	const warmUp, measured = 4 * time.Second, 6 * time.Second
	p, end := stranger(b, `; window.paints = 0; addEventListener('ql-moment', () => paints++)`)
	defer end()
	p.look(sight{width: 390, height: 844, theme: "light"})
	call(p, performance.Enable, performance.EnableParams{TimeDomain: "threadTicks"})
	p.do(chromedp.Navigate(site + "/"))
	p.run(`lab.scrollIntoView()`)
	p.until("the figure plays", `lab.figure?.player?.playing`)
	time.Sleep(warmUp)
	before, painted := pageMetrics(p), get[float64](p, `paints`)
	time.Sleep(measured)
	after := pageMetrics(p)
	painted = get[float64](p, `paints`) - painted
	p.must("it still plays", `lab.figure.player.playing`)
	seconds := after["Timestamp"] - before["Timestamp"]
	return playbackCost{100 * (after["ThreadTime"] - before["ThreadTime"]) / seconds, painted / seconds}
}

// pageMetrics returns Chromium's counters by name. ThreadTime is the main thread's CPU time, in seconds.
func pageMetrics(p *tab) map[string]float64 {
	p.Helper()
	result, err := chromedp.Call(p.ctx, performance.GetMetrics, cdp.Empty{})
	if err != nil {
		p.Fatal(err)
	}
	metrics := make(map[string]float64)
	for _, m := range result.Metrics {
		metrics[m.Name] = m.Value
	}
	return metrics
}
