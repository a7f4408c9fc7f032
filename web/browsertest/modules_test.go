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

// A fetched tells which modules a page has asked the site for.
type fetched struct {
	sync.Mutex
	names []string
}

func (f *fetched) note(file string) {
	if name, ok := strings.CutSuffix(path.Base(file), ".wasm"); ok {
		f.Lock()
		defer f.Unlock()
		f.names = append(f.names, name[:strings.LastIndex(name, "-")])
	}
}

func (f *fetched) sofar() []string {
	f.Lock()
	defer f.Unlock()
	return slices.Compact(slices.Clone(f.names))
}

// are waits until the page has fetched so many modules, which are to be those.
func (f *fetched) are(t *testing.T, when string, want ...string) {
	t.Helper()
	for began := time.Now(); len(f.sofar()) < len(want) && time.Since(began) < patience; {
		time.Sleep(20 * time.Millisecond)
	}
	if got := f.sofar(); !slices.Equal(got, want) {
		t.Errorf("%s the page has fetched the modules %v; expected %v", when, got, want)
	}
}

// watched leads to the site, and to a page with a figure of core at its beginning and one of another family far below.
func watched(t *testing.T) (address string, modules *fetched) {
	t.Helper()
	modules = new(fetched)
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
	address, modules := watched(t)
	p := openAt(t, address+"/two", desktop)
	p.run(asleep)
	p.until("the first figure is alive", `labs().length === 2 && awake(labs()[0])`)
	modules.are(t, "for the first figure", "core")
	p.run(`await rest(500)`)
	modules.are(t, "before the second figure is in view", "core")
	p.run(`labs()[1].scrollIntoView({block: 'center'})`)
	p.until("the second figure is alive", `awake(labs()[1])`)
	modules.are(t, "once it is", "core", "services")
}

func TestAPageKnowsWhichModuleHasAProtocolAndFetchesNoOther(t *testing.T) {
	t.Parallel()
	address, modules := watched(t)
	p := openAt(t, address+"/play/mutex/contention", desktop)
	p.until("the figure is alive", `fig()?.matches('.alive:not(.waiting)') && still()`)
	p.run(`await lab.openScenario(); window.types = text => { const t = $('textarea'); t.value = text; t.dispatchEvent(new InputEvent('input')) }; types('cluster rcp\n')`)
	p.until("a protocol that nobody has is refused", `/Line 1: .*rcp/.test($('.ql-drawer:has(textarea) [role=status]').innerText)`)
	modules.are(t, "for a protocol that nobody has", "core")
	p.run(`types('cluster rpc queue=-1\n')`)
	p.until("what is wrong with one is said", `/queue: expected at least 0, not -1/.test($('.ql-drawer:has(textarea) [role=status]').innerText)`)
	modules.are(t, "for one of services", "core", "services")
}
