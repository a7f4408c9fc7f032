package crosstest

import "testing"

func TestEveryBrowserEditsADesign(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(1280, 900))
		p.figure("/design")
		p.until("the first example is drawn", `document.querySelector('[data-box=log]') && !document.getElementById('design-loading')`)
		p.click(`document.getElementById('design-new')`)
		p.until("the empty design has run", `document.querySelector('#design-page[data-outcome=done]') && !document.querySelector('[data-box=log]')`)
		p.click(`document.querySelector('#design-palette button')`)
		p.until("the service is in the text and offers its connections", `document.getElementById('design-page').dataset.text.includes('service api') && document.querySelector('#design-diagram [role=menu]')`)
	})
}

func TestEveryBrowserFollowsALostOrderAndFixesTheCheckout(t *testing.T) {
	t.Parallel()
	const line = `document.getElementById('design-headline')`
	button := func(name string) string {
		return `[...document.querySelectorAll('button')].find(b => seen(b) && (b.getAttribute('aria-label') ?? b.textContent).trim().startsWith('` + name + `'))`
	}
	inEachBrowser(t, func(p page) {
		p.figure("/design?from=system/checkout-acks-1")
		p.until("orders are lost", line+`.dataset.tone === 'failed' && /lost/.test(`+line+`.textContent)`)
		p.click(`document.querySelector('#design-verdict [data-follow]')`)
		p.until("the path leads to the broker", `/truncat|discard/.test(document.getElementById('design-verdict').textContent)`)
		p.click(`document.querySelector('[data-box=log]').firstElementChild`)
		p.click(button("all"))
		p.until("the design passes", line+`.dataset.tone === 'passed'`)
	})
}
