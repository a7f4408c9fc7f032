package crosstest

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestAFigureOnAnotherPageLeavesTheAuthorsConsoleEmpty(t *testing.T) {
	t.Parallel()
	author := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/" {
			w.WriteHeader(http.StatusNoContent) // the favicon
			return
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		fmt.Fprintf(w, `<!doctype html><html lang="en"><meta charset="utf-8"><title>Notes</title><style>body { background: #101418; color: #ddd }</style>
			<script type="module" src="%s/element.js"></script><h1>Notes</h1><quorum-lab scenario="mutex/contention"></quorum-lab>
			<iframe src="%[1]s/embed/raft/leader-crash?at=513ms&compact" title="a figure" width="800" height="360"></iframe>`, site)
	}))
	t.Cleanup(author.Close)
	f := startFirefox(t).(*firefox)
	p := page{t, f}
	p.check(f.call("session.subscribe", object{"events": []string{"log.entryAdded"}, "contexts": []string{f.context}}, nil))
	p.run(`console.warn('heard')`)
	p.run(`0`) // earlier console events arrive before this response
	if len(f.said) != 1 {
		t.Fatalf("logged one warning, but received %q", f.said)
	}
	p.figure(author.URL)
	p.must("the figure is dark, like the page", `getComputedStyle($('.lab')).colorScheme === 'dark'`)
	p.click(`button('Step')`)
	p.run(`document.querySelector('iframe').scrollIntoView()`)
	var frames struct {
		Contexts []struct {
			Children []struct{ Context, URL string }
		}
	}
	p.check(f.call("browsingContext.getTree", object{"root": f.context}, &frames))
	for _, frame := range frames.Contexts[0].Children {
		if strings.Contains(frame.URL, "/embed/") {
			f.context = frame.Context
		}
	}
	p.run(helpers)
	p.until("the figure in the frame is live", `$('.lab.alive:not(.waiting)')`)
	if len(f.said) > 1 {
		t.Errorf("the console has %q", f.said[1:])
	}
}
