package browsertest

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/server/servertest/cluster/clustertest"
	"quorumlab/web/tests/internal/testkit"
)

// serveUnderPath serves the site under a path of another site, behind a proxy that strips the prefix. astray lists the requests outside that path.
func serveUnderPath(t *testing.T, path string) (address string, astray func() []string) {
	t.Helper()
	behind := clustertest.FreeAddress(t) // a private port behind the proxy

	var mu sync.Mutex
	var lost []string
	mux := http.NewServeMux()
	mux.Handle(path+"/", http.StripPrefix(path, httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: behind})))
	mux.HandleFunc("/favicon.ico", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }) // browsers request it unprompted
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		lost = append(lost, r.URL.Path)
		http.NotFound(w, r)
	})
	front := httptest.NewServer(mux)
	t.Cleanup(front.Close)
	_, stop, err := testkit.Serve(program, "--addr", behind, "--data", t.TempDir(), "--url", front.URL+path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	return front.URL + path, func() []string {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(lost)
	}
}

func TestTheSiteWorksBehindAProxyUnderABasePath(t *testing.T) {
	site, astray := serveUnderPath(t, "/depts/cs/lab")
	student := openAt(t, site+"/lessons/elections", phone)
	student.until("a lesson's figure is live", `document.querySelector('quorum-lab')?.shadowRoot || document.querySelector('.ql-fig .alive, .figure.alive')`)

	player := openAt(t, site+"/play/raft/leader-crash", desktop)
	player.alive()
	player.press("ArrowLeft")
	player.click(`document.querySelector('[data-opens=room]')`) // this loads a separate script
	player.inRoom()

	p := openRoomAt(t, site, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher := enterAt(t, site, p, desktop)
	teacher.inRoom()
	ana := openAt(t, site+"/room/"+p.Code, phone)
	ana.enters("Ana")
	teacher.asks(`act('crash n1')`)
	same(t, teacher, ana)

	teacher.do(chromedp.Navigate(site + "/teach/what-breaks"))
	teacher.until("the plan can be started", `customElements.get('quorum-lab')`)
	teacher.pressOnPage("Start class")
	teacher.pressOnPage("New class")
	teacher.insert("Systems")
	teacher.pressOnPage("Create class")
	teacher.pressOnPage("Continue")
	teacher.inRoom()
	teacher.do(chromedp.Navigate(site + "/teach"))
	teacher.pressOnPage("Return to class")
	teacher.inRoom()
	teacher.must("a class meets on its plan's page", `location.href.startsWith(`+text(site+"/play/")+`)`)

	reader := openAt(t, site+"/healthz", desktop)
	for _, path := range []string{"/", "/lessons", "/map", "/labs", "/docs", "/docs/analysis", rpcLab, "/glossary", "/roles", "/roles/twophase", "/evidence/swim", "/teach", "/setup", "/embed", "/find?q=leader", "/interview", "/interview/practice", "/protocols/raft", "/embed/raft/leader-crash"} {
		reader.do(chromedp.Navigate(site + path))
		links := get[[]string](reader, `[...document.querySelectorAll('[href],[src],[action]')].flatMap(e => [e.href, e.src, e.action]).filter(u => typeof u === 'string' && u.startsWith(location.origin))`)
		if len(links) == 0 {
			t.Errorf("%s has no link", path)
		}
		for _, l := range links {
			if !strings.HasPrefix(l, site+"/") && l != site {
				t.Errorf("%s links to %s, outside the base path", path, l)
			}
		}
	}
	student.do(chromedp.Navigate(site + "/room"))
	if got := astray(); len(got) > 0 {
		t.Errorf("requests outside the base path: %q", got)
	}
}
