package crosstest

import "testing"

// It is not parallel: WebKit needs seconds of CPU before the first point, which can outlast a wait if more browsers are running.
func TestEveryBrowserRunsAnExperimentAndShowsAnExample(t *testing.T) {
	inEachBrowser(t, func(p page) {
		p.check(p.size(390, 800))
		p.visit("/lessons/elections")
		p.run(`window.tried = document.querySelector('[data-experiment="raft-small/split-vote"]');
			window.does = label => [...tried.querySelectorAll('button')].filter(seen).find(b => b.textContent.startsWith(label))`)
		p.until("the chart is drawn", `tried.querySelector('svg .axis')`)
		p.must("the search module has not been fetched", `!performance.getEntriesByType('resource').some(r => /pool|find-/.test(r.name))`)
		p.click(`does('Run ')`)
		p.unsettled().until("each value has a point", `tried.querySelectorAll('.dot').length === 10`)
		p.unsettled().click(`does('Stop')`)
		p.until("the experiment stops and can be resumed", `does('Continue')`)
		p.click(`tried.querySelector('.col[data-value="45ms"] .hit')`)
		p.until("the value's count is shown", `/At 45.ms, \d+ of \d+ elections/.test(tried.innerText)`)
		p.click(`does('Show an example')`)
		p.until("an example run is live below the chart", `tried.nextElementSibling.querySelector('quorum-lab')?.conductor?.text.includes('latency=45ms')`)
		p.must("the page doesn't overflow horizontally", `document.documentElement.scrollWidth <= innerWidth`)
	})
}
