package browsertest

import (
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// A fetchLog records which WebAssembly modules a page has requested.
type fetchLog struct {
	sync.Mutex
	names []string
}

func (f *fetchLog) note(file string) {
	if name, ok := strings.CutSuffix(path.Base(file), ".wasm"); ok {
		f.Lock()
		defer f.Unlock()
		f.names = append(f.names, name[:strings.LastIndex(name, "-")])
	}
}

func (f *fetchLog) sofar() []string {
	f.Lock()
	defer f.Unlock()
	return slices.Compact(slices.Clone(f.names))
}

// expect waits until the page has fetched as many modules as want has, and checks that they are the same.
func (f *fetchLog) expect(t *testing.T, when string, want ...string) {
	t.Helper()
	for began := time.Now(); len(f.sofar()) < len(want) && time.Since(began) < patience; {
		time.Sleep(20 * time.Millisecond)
	}
	if got := f.sofar(); !slices.Equal(got, want) {
		t.Errorf("%s: the page fetched the modules %v, want %v", when, got, want)
	}
}

// moduleLoggingProxy proxies the site, and adds the page /two: a figure that uses core at the top, and one that uses another module far below.
func moduleLoggingProxy(t *testing.T) (address string, modules *fetchLog) {
	t.Helper()
	modules = new(fetchLog)
	return inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
		if r.URL.Path == "/two" {
			w.Header().Set("Content-Type", "text/html; charset=utf-8")
			page := guestPage(`<quorum-lab scenario="mutex/contention"></quorum-lab><div style="height: 9000px"></div><quorum-lab scenario="rpc/four-charges"></quorum-lab>`)
			_, _ = w.Write([]byte(strings.ReplaceAll(page, site, "")))
			return
		}
		modules.note(r.URL.Path)
		behind.ServeHTTP(w, r)
	}), modules
}

func TestASecondModuleIsFetchedWhenItsFigureComesIntoView(t *testing.T) {
	t.Parallel()
	address, modules := moduleLoggingProxy(t)
	p := openAt(t, address+"/two", desktop)
	p.run(asleep)
	p.until("the first figure is live", `labs().length === 2 && awake(labs()[0])`)
	modules.expect(t, "for the first figure", "core")
	p.settled()
	modules.expect(t, "before the second figure is in view", "core")
	p.run(`labs()[1].scrollIntoView({block: 'center'})`)
	p.until("the second figure is live", `awake(labs()[1])`)
	modules.expect(t, "once it is in view", "core", "services")
}

func TestAPageFetchesOnlyTheModuleOfItsProtocol(t *testing.T) {
	t.Parallel()
	address, modules := moduleLoggingProxy(t)
	p := openAt(t, address+"/play/mutex/contention", desktop)
	p.until("the figure is live", `fig()?.matches('.alive:not(.waiting)')`)
	p.run(`await lab.openScenario(); window.types = text => { const t = $('textarea'); t.value = text; t.dispatchEvent(new InputEvent('input')) }; types('cluster rcp\n')`)
	p.until("an unknown protocol is rejected", `/Line 1: .*rcp/.test($('.ql-drawer:has(textarea) [role=status]').innerText)`)
	modules.expect(t, "for an unknown protocol", "core")
	p.run(`types('cluster rpc queue=-1\n')`)
	p.until("an invalid parameter is reported", `/queue: expected at least 0, not -1/.test($('.ql-drawer:has(textarea) [role=status]').innerText)`)
	modules.expect(t, "for a protocol in services", "core", "services")

	p.put("cluster rpc\n")
	p.put(get[string](p, `lab.figure.options.text`))
	p.must("the page's own scenario runs in its module again", `lab.figure.shown().decl.name === 'mutex'`)
}
