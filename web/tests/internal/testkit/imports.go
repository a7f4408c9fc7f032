package testkit

import (
	"maps"
	"slices"
	"sync"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
)

// Imports follows the scripts and style sheets that a Chromium tab is loading. settled() can't, because import() is
// syntax that no script can wrap. The zero value is ready to use.
type Imports struct {
	mu       sync.Mutex
	document cdp.LoaderID                 // of the tab's main frame
	loading  map[network.RequestID]string // URLs
	activity int                          // how many loads have begun or ended
}

// Listen takes the tab's events. Give it to chromedp.WithListener, which calls it before a later response is delivered.
func (i *Imports) Listen(event any) {
	i.mu.Lock()
	defer i.mu.Unlock()
	switch e := event.(type) {
	case *page.EventFrameNavigated:
		if e.Frame.ParentID == "" {
			i.document, i.loading = e.Frame.LoaderID, map[network.RequestID]string{}
		}
	case *network.EventRequestWillBeSent:
		// A worker's script has no loader, and its end is reported to the worker.
		ofDocument := e.LoaderID != "" && e.LoaderID == i.document
		if ofDocument && (e.Type == network.ResourceTypeScript || e.Type == network.ResourceTypeStylesheet) {
			i.loading[e.RequestID] = e.Request.URL
			i.activity++
		}
	case *network.EventLoadingFinished:
		i.end(e.RequestID)
	case *network.EventLoadingFailed:
		i.end(e.RequestID)
	}
}

func (i *Imports) end(request network.RequestID) {
	if _, ok := i.loading[request]; ok {
		delete(i.loading, request)
		i.activity++
	}
}

// state returns the URLs that are loading, and a number that changes whenever they do. A nil Imports has none.
func (i *Imports) state() (loading []string, activity int) {
	if i == nil {
		return nil, 0
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	return slices.Sorted(maps.Values(i.loading)), i.activity
}
