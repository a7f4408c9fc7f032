package crosstest

import "testing"

func TestEveryBrowserFindsABadRunAndChartsHowLikelyItWas(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(390, 800))
		p.visit("/lessons/find-a-bad-run")
		p.run(`window.search = document.querySelector('[data-find]'); search.scrollIntoView()`)
		p.until("the search has its button", `search.querySelector('button')`)
		p.click(`search.querySelector('button')`)
		p.until("money is lost, and the turning point is marked", `/is 40 too low/.test(search.innerText) && search.querySelector('.lost')`)
		p.until("the chart shows the turning point", `search.nextElementSibling.querySelector('quorum-lab').shadowRoot.querySelector('.likely .odds-lost')?.getBBox().width > 100`)
		p.must("the page doesn't overflow horizontally", `document.documentElement.scrollWidth <= innerWidth`)
	})
}
