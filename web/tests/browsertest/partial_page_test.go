package browsertest

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

func TestNothingMovesWhereAPageArrivesInPieces(t *testing.T) {
	t.Parallel()
	requireRelease(t)
	for path, marks := range map[string][]string{
		"/play/raft/leader-crash":  {`data-opens="share"`, `class="narr`, `class="st `, `class="ql-transport`, `</ql-first>`},
		"/embed/raft/leader-crash": {`title="Writes committed`, `title="n1 is elected"`, `title="n1 restarts"`, `class="ql-b acting"`, `</ql-first>`},
		"/lessons/health-checks":   {`href="/play"`, `class="ql-site-end`, `class="scoreboard`, `class="narr`, `class="ql-ctl bar`, `</ql-first>`, ` data-step=`},
	} {
		for _, size := range []sight{desktop, phone} {
			size.allow = ".wasm was preloaded using link preload but not used" // the page is served without its scripts
			address := serveInChunks(t, path, marks)
			p := open(t, "/about", firstVisit(size))
			call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: shifts})
			p.do(chromedp.Navigate(address))
			p.until("the page has loaded", `document.readyState === 'complete' && lab?.querySelector('ql-first')?.checkVisibility({visibilityProperty: true})`)
			for _, s := range get[[][]any](p, `shifts`) {
				if by := s[0].(float64); by > stillMax {
					t.Errorf("%s, %d px wide: the layout shifted by %.4f: %v", path, size.width, by, s[1])
				}
			}
		}
	}
}

// serveInChunks serves a page without its scripts, one chunk every 300 ms, and returns its URL. A chunk ends before the tag that has
// the next mark.
func serveInChunks(t *testing.T, path string, marks []string) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got, err := http.Get(site + r.URL.Path)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		defer got.Body.Close()
		text, err := io.ReadAll(got.Body)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		w.Header().Set("Content-Type", got.Header.Get("Content-Type"))
		if r.URL.Path == path {
			text = bytes.ReplaceAll(text, []byte(` type="module"`), []byte(` type="text/plain"`))
			// A lesson would otherwise change to its layout for failed scripts.
			text = bytes.ReplaceAll(text, []byte(` data-lesson=`), []byte(` data-served data-lesson=`))
			for _, mark := range marks {
				at := bytes.Index(text, []byte(mark))
				if at < 0 {
					t.Errorf("%s has no %s", path, mark)
					break
				}
				at = max(0, bytes.LastIndexByte(text[:at], '<'))
				_, _ = w.Write(text[:at])
				_ = http.NewResponseController(w).Flush()
				time.Sleep(300 * time.Millisecond)
				text = text[at:]
			}
		}
		_, _ = w.Write(text)
	}))
	t.Cleanup(server.Close)
	return server.URL + path
}

// Opening a page waits for it to load, but following a link doesn't, so until has to wait for the new page itself.
func TestUntilWaitsForANewPageToLoadCompletely(t *testing.T) {
	t.Parallel()
	front := inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
		switch r.URL.Path {
		case "/halves":
			w.Header().Set("Content-Type", "text/html")
			_, _ = io.WriteString(w, `<!doctype html><link rel="icon" href="data:,"><script type="module" src="/halves.js"></script><p>one`)
			_ = http.NewResponseController(w).Flush()
			time.Sleep(300 * time.Millisecond)
			_, _ = io.WriteString(w, `<p>two`)
		case "/halves.js":
			time.Sleep(600 * time.Millisecond)
			w.Header().Set("Content-Type", "text/javascript")
			_, _ = io.WriteString(w, `document.title = 'begun'`)
		default:
			behind.ServeHTTP(w, r)
		}
	})
	p := openAt(t, front+"/about", desktop)
	p.run(`setTimeout(() => location.assign('/halves'))`)
	p.until("the new page is open", `location.pathname === '/halves'`)
	p.must("the page has loaded completely", `document.querySelectorAll('p').length === 2`)
	p.must("its script has run", `document.title === 'begun'`)
}
