package browsertest

import (
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// oldBrowser makes Chromium fail the page's feature check for the newest feature that figures need.
const oldBrowser = `CSS.supports = () => false;`

func TestAnUnsupportedBrowserGetsAWarningOnInteractivePages(t *testing.T) {
	t.Parallel()
	p := open(t, "/about", phone)
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: oldBrowser})
	for _, address := range []string{site + "/play/raft/leader-crash", site + "/embed/mutex/contention", site + "/room", guest(t, crash, nil)} {
		p.do(chromedp.Navigate(address))
		p.until("a warning appears above the figure or form", `(e => e?.checkVisibility() && e.innerText.includes('iOS 16.4') && e.nextElementSibling.matches('quorum-lab, form'))(document.querySelector('p.ql-toast'))`)
	}
	p.do(chromedp.Navigate(site + "/protocols/raft"))
	p.must("a text-only page has no warning", `!document.body.innerText.includes('iOS 16.4')`)
}
