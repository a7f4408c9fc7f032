package statictest

import (
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"quorumlab/server/assets/manifest"
)

func TestThePlayerSaysThatRoomsNeedTheServerAndEmbedsFromItsOwnOrigin(t *testing.T) {
	site := serve(t).site
	p := open(t, site+"/play/paxos")
	p.until("the sandbox runs", `alive()`)
	p.run(`document.querySelector('[data-opens=room]').click()`)
	p.until("the dialog explains it", `document.querySelector('.ql-invite')?.innerText.includes('Rooms need the Quorumlab server')`)
	p.must("no request was made for a room", `!performance.getEntriesByType('resource').some(r => /\/(rooms|ws|builds)\b/.test(new URL(r.name).pathname.replace(/\/assets\/.*/, '')))`)
	p.must("the embed code has the site's origin", `(e => [e.textContent, e.dataset.run].every(code => code.includes(`+quote(site+"/element.js")+`)))(document.getElementById('tag-lines'))`)
}

func TestTheCanvasRunsAnExercise(t *testing.T) {
	p := open(t, serve(t).site+"/interview")
	p.click(`document.querySelector('a[href*="/design"][href*="exercise"]')`)
	p.until("the exercise runs", `location.pathname.includes('/design') && alive()`)
}

func TestAnotherSiteEmbedsFigures(t *testing.T) {
	files := http.FileServer(http.Dir(exported))
	site := serveWith(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Access-Control-Allow-Origin", "*") // as GitHub Pages does
		files.ServeHTTP(w, r)
	})).site
	blog := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `<!doctype html><script type="module" src="%s/element.js"></script><quorum-lab scenario="twophase/all-yes"></quorum-lab>`, site)
	}))
	t.Cleanup(blog.Close)
	p := open(t, blog.URL)
	p.until("the element runs", `alive()`)
	p.visit(site + "/embed/twophase/all-yes")
	p.until("the page for an iframe runs", `alive()`)
}

func TestABlogOnTheSameHostEmbedsFigures(t *testing.T) {
	files := http.FileServer(http.Dir(exported))
	site := serveWith(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Frame-Options", "DENY") // the figure needs no iframe here
		if r.URL.Path != "/post" {
			files.ServeHTTP(w, r)
			return
		}
		fmt.Fprint(w, `<!doctype html><body style="background: black; color: white"><script type="module" src="element.js"></script>
			<quorum-lab scenario="twophase/all-yes"></quorum-lab>
			<script>addEventListener('ql-moment', e => window.text = e.detail.text)</script>`)
	})).site
	const lab = `document.querySelector('quorum-lab')`
	p := open(t, site+"/post")
	p.until("the element runs", `alive()`)
	p.until("it has its fonts", `[...document.fonts].some(f => f.family.includes('QL Sans') && f.status === 'loaded')`)
	p.must("it has the page's theme", `getComputedStyle(`+lab+`).colorScheme === 'dark'`)
	p.must("it links to the player", `[...`+lab+`.shadowRoot.querySelectorAll('a')].some(a => a.href.startsWith(`+quote(site+"/play/twophase/all-yes")+`))`)
	p.run(lab + `.setAttribute('seed', '77')`)
	p.until("a changed attribute loads the run again", `window.text?.includes('seed=77')`)
}

func TestAPageAtTheWrongPathGivesTheCommand(t *testing.T) {
	host := httptest.NewServer(http.StripPrefix("/other", http.FileServer(http.Dir(exported))))
	t.Cleanup(host.Close)
	const shown = `document.querySelector('h1').checkVisibility({visibilityProperty: true}) && await new Promise(requestAnimationFrame)`
	p := open(t, host.URL+"/other/", "/assets/")
	command := `document.querySelector('pre').textContent === ` + quote("quorumlab export DIR --url "+host.URL+"/other")
	p.until("the home page has the command", shown+` && `+command)
	p.must("its icon loads", `fetch(document.querySelector('link[rel=icon]').href).then(r => r.ok)`)
	p.visit(host.URL + "/other/lessons/elections")
	p.until("a lesson has the command", shown+` && `+command)
	p.visit("file://" + filepath.ToSlash(exported) + "/index.html")
	p.until("a page on a disk says how to preview it", shown+` && document.querySelector('pre').textContent.includes('http.server')`)
}

// For a page without an icon, a browser requests /favicon.ico, which is outside the base path and not available offline.
func TestEveryExportedPageNamesAnIcon(t *testing.T) {
	suite.Require(t)
	site, pages := os.DirFS(exported), 0
	err := fs.WalkDir(site, ".", func(name string, _ fs.DirEntry, err error) error {
		// The page in assets is only ever loaded in a frame.
		if err != nil || !strings.HasSuffix(name, ".html") || strings.HasPrefix(name, "assets/") {
			return err
		}
		pages++
		page, err := fs.ReadFile(site, name)
		if !strings.Contains(string(page), `<link rel="icon" `) {
			t.Errorf("%s has no icon", name)
		}
		return err
	})
	if err != nil || pages == 0 {
		t.Fatalf("read %d pages: %v", pages, err)
	}
}

// A static host ignores ?part=, so the download has to start over and skip what it has.
func TestAnInterruptedModuleDownloadResumes(t *testing.T) {
	var attempts atomic.Int32
	files := http.FileServer(http.Dir(exported))
	site := serveWith(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/service-worker.js" { // it would download the module itself
			http.NotFound(w, r)
			return
		}
		if !strings.HasSuffix(r.URL.Path, ".wasm") || attempts.Add(1) > 1 {
			files.ServeHTTP(w, r)
			return
		}
		module, err := os.ReadFile(filepath.Join(exported, r.URL.Path))
		if err != nil || len(module) < 2*manifest.PartSize {
			t.Errorf("%s has %d bytes: %v", r.URL.Path, len(module), err)
		}
		// The response ends early but cleanly, because a browser discards the unread data of a broken connection.
		w.Header().Set("Content-Length", strconv.Itoa(len(module)/2))
		w.Header().Set("Cache-Control", "no-store")
		_, _ = w.Write(module[:len(module)/2]) // a failure shows as a figure that does not run
	})).site
	p := open(t, site+"/embed/twophase/all-yes", "404")
	p.until("the figure runs", `alive()`)
	if n := attempts.Load(); n != 2 {
		t.Errorf("the module was requested %d times, want 2", n)
	}
}
