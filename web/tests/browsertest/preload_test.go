package browsertest

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"quorumlab/lessons"
	texts "quorumlab/server/lesson"
)

// withHeader replaces one header of a response.
type withHeader struct {
	http.ResponseWriter
	name, value string
}

func (w withHeader) WriteHeader(status int) {
	w.Header().Set(w.name, w.value)
	w.ResponseWriter.WriteHeader(status)
}

func TestTheFirstFiguresModuleIsRequestedBeforeTheScriptsRunAndOnlyOnce(t *testing.T) {
	t.Parallel()
	paths := []string{"/", "/lessons/replicated-log", "/play/raft", "/play/mutex/contention", "/embed/mutex/contention"}
	for _, path := range paths {
		t.Run(path, func(t *testing.T) {
			t.Parallel()
			var requests atomic.Int64
			requested := make(chan struct{})
			front := inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
				if strings.HasSuffix(r.URL.Path, ".wasm") {
					w = withHeader{w, "Cache-Control", "no-store"} // the cache would hide a second request
					if requests.Add(1) == 1 {
						close(requested)
					}
				} else if strings.HasPrefix(r.URL.Path, "/assets/quorum-lab-") {
					select {
					case <-requested:
					case <-time.After(patience):
						t.Error("the module is not requested until the page's script has run")
					}
				}
				behind.ServeHTTP(w, r)
			})
			p := openAt(t, front+path, firstVisit(desktop))
			p.run(`lab.scrollIntoView()`)
			p.until("the figure is live", figureIsLive)
			if n := requests.Load(); n != 1 {
				t.Errorf("%d requests for modules, want 1", n)
			}
		})
	}
}

func TestAStagesCodeLoadsWhileTheModuleDownloads(t *testing.T) {
	t.Parallel()
	requireRelease(t)
	const loaded = `performance.getEntriesByType('resource').some(e => e.name.includes('/assets/%s-'))`
	for _, path := range []string{"/lessons/replicated-log", "/play/twophase"} {
		t.Run(path, func(t *testing.T) {
			t.Parallel()
			held := make(chan struct{})
			release := sync.OnceFunc(func() { close(held) })
			defer release()
			front := moduleProxy(t, func(w http.ResponseWriter, _ *http.Request, body []byte) {
				<-held
				_, _ = w.Write(body)
			})
			p := openAt(t, front+path, firstVisit(desktop))
			p.unsettled().run(`lab.scrollIntoView()`)
			p.unsettled().until("the diagram's code has loaded", fmt.Sprintf(loaded, "diagram"))
			release()
			p.until("the figure is live", figureIsLive)
			p.must("it loaded no code for panels that it doesn't show", "!"+fmt.Sprintf(loaded, "rare"))
		})
	}
}

func TestEveryLessonPreloadsTheModuleOfItsFirstFigure(t *testing.T) {
	t.Parallel()
	suite.Require(t)
	course, err := texts.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	preloaded := regexp.MustCompile(`<link rel="preload" as="fetch" href="/assets/([\w-]+)-\w{8}\.wasm"`)
	used := regexp.MustCompile(`<quorum-lab [^>]*\bmodule="([^"]+)"`)
	for _, l := range course.Lessons() {
		response, err := http.Get(site + "/lessons/" + l.ID)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(response.Body)
		response.Body.Close()
		if err != nil {
			t.Fatal(err)
		}
		got, want := preloaded.FindAllSubmatch(body, -1), used.FindSubmatch(body)
		if want == nil || len(got) != 1 || string(got[0][1]) != string(want[1]) {
			t.Errorf("%s: preloads %q, but its first figure is %q", l.ID, got, want)
		}
	}
}

func TestAModuleThatIsRedirectedToAnotherOriginStillLoads(t *testing.T) {
	t.Parallel()
	mirror := inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
		behind.ServeHTTP(withHeader{w, "Access-Control-Allow-Origin", "*"}, r)
	})
	front := inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
		if strings.HasSuffix(r.URL.Path, ".wasm") {
			http.Redirect(w, r, mirror+r.URL.RequestURI(), http.StatusFound)
			return
		}
		w = withHeader{w, "Cross-Origin-Embedder-Policy", "unsafe-none"} // as behind a proxy that sets its own headers
		behind.ServeHTTP(withHeader{w, "Content-Security-Policy", "connect-src 'self' " + mirror}, r)
	})
	openAt(t, front+"/embed/mutex/contention", firstVisit(desktop)).until("the figure is live", figureIsLive)
}
