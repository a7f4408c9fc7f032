package browsertest

import (
	"math"
	"strconv"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/chromedp/chromedp"
)

// BenchmarkDesignVerdict measures the CPU time of all the browser's processes, from changing acks until the checkout's verdict.
func BenchmarkDesignVerdict(b *testing.B) {
	seconds := func(s float64) float64 { return s }
	for range b.N {
		own, other := takeTurns(3, func(site string) float64 { return verdictCPU(b, site) })
		b.ReportMetric(median(own, seconds), "cpu-s")
		if other != nil {
			b.ReportMetric(median(own, seconds)/median(other, seconds), "cpu-ratio")
			b.Logf("this build: %.2f; the other: %.2f", own, other)
		}
	}
}

// BenchmarkDesignDrag reports the longest task above 50 ms, or 0, while one of 20 boxes is dragged, dropped and saved.
func BenchmarkDesignDrag(b *testing.B) {
	const boxes = `document.querySelectorAll('#design-diagram [data-box]')`
	for range b.N {
		p, end := checkoutCanvas(b, site)
		for n := get[int](p, boxes+`.length`); n < 20; n++ {
			p.run(`document.querySelector('#design-palette [data-gesture^="add service"]').click()`)
			p.until("a box is added", boxes+`.length > `+strconv.Itoa(n))
		}
		p.press("\x1b")
		p.until("the design has run", designReady)
		p.untilIdle()
		// A box with arrows, away from its ports and machines.
		at := get[[2]float64](p, `(r => [r.x + r.width * 0.7, r.y + r.height / 2])(document.querySelector('#design-diagram [data-box=api]').getBoundingClientRect())`)
		before := get[string](p, designText)
		p.run(`window.began = performance.now()`)
		p.mouse("mousePressed", at[0], at[1])
		for i := 1.0; i <= 100; i++ {
			p.mouse("mouseMoved", at[0]-i, at[1]+40*math.Sin(i/10))
		}
		p.mouse("mouseReleased", at[0]-100, at[1])
		p.until("the box has moved", designText+` !== `+text(before))
		p.untilIdle()
		b.ReportMetric(get[float64](p, `Math.max(0, ...long.filter(([start]) => start >= began).map(([, took]) => took))`), "task-ms")
		end()
	}
}

// checkoutCanvas opens the checkout with reduced motion, so that it doesn't play.
func checkoutCanvas(b *testing.B, site string) (p *tab, end func()) {
	b.Helper()
	p, end = stranger(b, measured)
	p.media(sight{theme: "light", calm: true})
	p.do(chromedp.Navigate(site + "/design?from=system/checkout-acks-1"))
	p.until("the checkout has run", designReady)
	return p, end
}

func verdictCPU(b *testing.B, site string) float64 {
	b.Helper()
	// Earlier releases select a box with a button.
	const kafka = `document.querySelector('#design-diagram [data-box=log], #design-boxes [data-select=log]')`
	const acksAll = `[...document.querySelectorAll('button[data-gesture*=acks]')].find(b => b.textContent === 'all')`
	p, end := checkoutCanvas(b, site)
	defer end()
	p.until("Kafka is shown", kafka)
	p.untilIdle()
	p.click(kafka)
	p.until("its settings are shown", acksAll)
	before := p.untilIdle()
	if _, err := chromedp.Run(p.ctx, chromedp.Evaluate[bool](`new Promise(done => {
		const page = document.getElementById('design-page');
		let ran = false;
		new MutationObserver(() => { ran ||= page.dataset.outcome === 'running'; if (ran && `+designReady+`) done(true) }).observe(page, {attributeFilter: ['data-outcome']});
		`+acksAll+`.click();
	})`, chromedp.EvalAwaitPromise)); err != nil {
		b.Fatal(err)
	}
	return p.browserCPU() - before
}

// untilIdle waits until the browser has finished its background work, for 30 s at most, and returns its CPU time.
func (p *tab) untilIdle() float64 {
	p.Helper()
	now := p.browserCPU()
	for before, turns := -1.0, 0; now-before > 0.03 && turns < 60; turns++ {
		time.Sleep(500 * time.Millisecond)
		before, now = now, p.browserCPU()
	}
	return now
}

// browserCPU returns the seconds of CPU time that the browser's processes have used, including workers.
func (p *tab) browserCPU() (seconds float64) {
	p.Helper()
	result, err := chromedp.CallBrowser(p.ctx, systeminfo.GetProcessInfo, cdp.Empty{})
	if err != nil {
		p.Fatal(err)
	}
	for _, process := range result.ProcessInfo {
		seconds += process.CPUTime
	}
	return seconds
}
