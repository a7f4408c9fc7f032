package statictest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/serviceworker"
	"github.com/chromedp/cdproto/storage"

	"quorumlab/web/tests/internal/testkit"
)

const (
	pageIsSaved = `document.documentElement.dataset.offline === 'saved'`
	pageExport  = `document.querySelector('[data-export]').dataset.export`
	// storedExports lists the IDs of the manifests in all caches.
	storedExports = `(await Promise.all((await caches.keys()).map(async name => (await caches.open(name)).keys())))
		.flat().flatMap(r => r.url.split('/manifest/').slice(1)).sort().join()`

	embedPage     = "embed/raft/leader-crash/index.html"
	aboutPage     = "about/index.html"
	embedScenario = "scenarios/raft/leader-crash.json"
	otherScenario = "scenarios/twophase/all-yes.json"
	// githubPages lets the browser reuse a response for ten minutes.
	githubPages = "max-age=600"
)

// mustGet checks that the page's request for a file returns the one of this edition.
func (p *tab) mustGet(name string, of edition) {
	p.Helper()
	if got := get[string](p, `fetch(`+quote(base+"/"+name)+`).then(r => r.ok ? r.text() : 'status ' + r.status)`); got != string(of.file(name)) {
		p.Errorf("%s is not that of export %s: got %d bytes, starting with %.20q", name, of.id, len(got), got)
	}
}

// receivedBytes is an expression that requests a file. It resolves to the file's size, or to 0 if the request fails.
func receivedBytes(name string) string {
	return `fetch(` + quote(base+"/"+name) + `).then(r => r.arrayBuffer()).then(b => b.byteLength, () => 0)`
}

func (p *tab) mustBeOf(e edition) {
	p.Helper()
	if got := get[string](p, pageExport); got != e.id {
		p.Fatalf("the page is of export %s, want %s", got, e.id)
	}
}

func TestTheFirstPageVisitedWorksOffline(t *testing.T) {
	first, _ := original(t)
	files := &uploads{file: first.file, cacheControl: "no-store"} // so that the HTTP cache cannot help
	host := serveWith(t, files)
	p := open(t, host.site+"/lessons/elections/", "status of 503")
	p.until("the lesson is saved", pageIsSaved)
	if got := files.modules(); !slices.Contains(got, "raft") || slices.Contains(got, "stores") || slices.Contains(got, "script") {
		t.Errorf("downloaded the modules %v, want only the lesson's", got)
	}
	p.visit(host.site + "/lessons/")
	p.until("the list is saved", pageIsSaved)
	host.Close()

	p.visit(host.site + "/lessons/elections?from=mail")
	p.run(`window.last = [...document.querySelectorAll('figure quorum-lab')].at(-1); last.scrollIntoView()`)
	p.until("the last figure runs", `last.shadowRoot.querySelector('.lab.alive:not(.waiting)')`)
	p.visit(host.site + "/lessons?way=on-call")
	p.until("the track is shown", `location.pathname.includes('on-call') && `+pageIsSaved)

	p.visit(host.site + "/glossary/")
	p.must("an unvisited page lists the saved ones", `document.querySelector('h1').textContent.includes('not available offline') && document.querySelectorAll('li').length === 2`)
	p.must("it names an icon, so that the browser requests none", `document.querySelector('link[rel=icon][href^="data:"]')`)
	p.click(`document.querySelector('li a[href$="/lessons/elections/"]')`)
	p.until("the listed lesson opens", `document.querySelector('quorum-lab')`)
}

func TestAnOpenTabKeepsItsExportUntilItIsReloaded(t *testing.T) {
	first, _ := original(t)
	second := update(t, "second", embedPage, aboutPage, embedScenario, otherScenario)
	files := &uploads{file: first.file, cacheControl: githubPages}
	host := serveWith(t, files)
	p := open(t, host.site+"/about/", "status of 410")
	p.until("the first page is saved", pageIsSaved)
	p.visit(host.site + "/embed/raft/leader-crash/")
	p.until("the figure's page is saved", pageIsSaved)

	files.publish(second.file)
	call(p, serviceworker.Enable, cdp.Empty{})
	call(p, serviceworker.StopAllWorkers, cdp.Empty{}) // as browsers do when it is idle
	p.mustGet(embedScenario, first)
	p.must("there is no notice yet", `!document.querySelector('.ql-updated')`)
	p.must("a file of the new export is refused", `!(await fetch(`+quote(base+"/"+otherScenario)+`)).ok`)
	p.click(`document.querySelector('.ql-updated button')`)
	p.until("the new export is loaded and saved", pageExport+` === 'second' && `+pageIsSaved)
	p.mustGet(embedScenario, second) // although the HTTP cache has the old one
	p.until("the old export is deleted", storedExports+` === 'second'`)
	oldHash := sha256.Sum256(first.file(embedScenario))
	p.until("its files are deleted", fmt.Sprintf(`!await caches.match('%s/file/%x')`, base, oldHash[:12]))

	host.Close()
	p.reload()
	p.until("the figure runs offline", `alive()`)
	p.visit(host.site + "/about/")
	p.mustBeOf(second)
}

func TestAHalfFinishedUploadIsNotUsed(t *testing.T) {
	first, _ := original(t)
	script := asset(t, "first-????????.js")
	second := update(t, "second", aboutPage, script)
	files := &uploads{file: first.file, cacheControl: githubPages}
	host := serveWith(t, files)
	p := open(t, host.site+"/about/")
	p.until("the page is saved", pageIsSaved)

	for _, late := range []struct {
		name    string
		instead []byte
	}{
		{second.manifestName(), nil},
		{second.manifestName(), second.file(second.manifestName())[:1000]},
		{script, first.file(script)},
		{aboutPage, second.file(aboutPage)[:len(second.file(aboutPage))-100]},
	} {
		files.publish(func(name string) []byte {
			if name == late.name {
				return late.instead
			}
			return second.file(name)
		})
		p.reload()
		t.Logf("with %d bytes of %s", len(late.instead), late.name)
		p.mustBeOf(first)
		p.mustGet(script, first)
	}
	files.publish(second.file)
	p.reload()
	p.mustBeOf(second)
	p.mustGet(script, second)
}

func TestAPageThatTheHostEditsSaysThatItIsNotSaved(t *testing.T) {
	first, _ := original(t)
	edited := bytes.Replace(first.file(aboutPage), []byte(`href="`+base+`/"`), []byte(`href='`+base+`/'`), 1)
	files := &uploads{file: edition{changed: map[string][]byte{aboutPage: edited}}.file, cacheControl: githubPages}
	const notice, unsaved = `document.querySelector('.ql-updated')`, `document.documentElement.dataset.offline === 'unsaved'`
	p := open(t, serveWith(t, files).site+"/about/", "offline use is disabled")
	p.until("the page says why it is not saved", unsaved+` && `+notice+`?.textContent.includes('host changes its HTML')`)
	p.click(notice + `.querySelector('button')`)
	p.reload()
	p.until("the page is still not saved", unsaved)
	p.must("the notice stays dismissed", `!`+notice)
	files.publish(first.file)
	p.reload()
	p.until("the unedited page is saved", pageIsSaved)
}

func TestATruncatedModuleIsNeverDeliveredOrStored(t *testing.T) {
	first, _ := original(t)
	module := asset(t, "copies-????????.wasm")
	whole := first.file(module)
	files := &uploads{file: edition{changed: map[string][]byte{module: whole[:len(whole)/2]}}.file, cacheControl: githubPages}
	p := open(t, serveWith(t, files).site+"/about/", module)
	p.until("the page is saved", pageIsSaved)
	size := receivedBytes(module)
	if got := get[int](p, size); got != 0 {
		t.Errorf("the page received %d bytes of a truncated module as if it were whole", got)
	}
	files.publish(first.file)
	if got := get[int](p, size); got != len(whole) {
		t.Errorf("after the upload, the page received %d bytes, want %d", got, len(whole))
	}
}

func TestARequestAfterAnUploadDoesNotFailWithAnEarlierDownload(t *testing.T) {
	first, _ := original(t)
	for _, name := range []string{asset(t, "copies-????????.wasm"), otherScenario} {
		t.Run(path.Ext(name), func(t *testing.T) {
			whole := first.file(name)
			half := whole[:len(whole)/2]
			files := &uploads{file: edition{changed: map[string][]byte{name: half}}.file, cacheControl: githubPages}
			// The worker's second attempt has a query. The host gives it the truncated file too, and keeps that response open.
			var retried atomic.Bool
			retrying := make(chan struct{})
			held, release := context.WithCancel(t.Context())
			defer release()
			host := serveWith(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path != "/"+name || r.URL.RawQuery == "" || retried.Swap(true) {
					files.ServeHTTP(w, r)
					return
				}
				w.Write(half)
				close(retrying)
				<-held.Done()
			}))
			p := open(t, host.site+"/about/", name)
			p.until("the page is saved", pageIsSaved)
			p.unsettled = true
			p.run(`window.before = ` + receivedBytes(name))
			select {
			case <-retrying:
			case <-time.After(testkit.Patience):
				t.Fatal("the worker made no second attempt")
			}

			files.publish(first.file)
			p.run(`window.after = ` + receivedBytes(name))
			p.mustGet(embedScenario, first) // by now the worker has the request above
			release()
			if got := get[[]int](p, `Promise.all([before, after])`); !slices.Equal(got, []int{0, len(whole)}) {
				t.Errorf("the requests before and after the upload received %v bytes, want 0 and %d", got, len(whole))
			}
		})
	}
}

func TestTwoSitesOnOneOriginKeepTheirOwnCaches(t *testing.T) {
	const otherBase = "/cs/other"
	first, manifest := original(t)
	// The other site is the same export with another base path, in the files that its page needs.
	moved := edition{changed: map[string][]byte{}}
	text := first.file(first.manifestName())
	for _, name := range append(manifest["common"].([]any), aboutPage) {
		data := first.file(name.(string))
		moved.changed[name.(string)] = bytes.ReplaceAll(bytes.ReplaceAll(data, []byte(base), []byte(otherBase)), []byte(first.id), []byte("other"))
		before, after := sha256.Sum256(data), sha256.Sum256(moved.changed[name.(string)])
		text = bytes.ReplaceAll(text, fmt.Appendf(nil, "%x", before[:12]), fmt.Appendf(nil, "%x", after[:12]))
	}
	moved.changed["offline/other.json"] = bytes.ReplaceAll(text, []byte(first.id), []byte("other"))
	mux := http.NewServeMux()
	mux.Handle(base+"/", http.StripPrefix(base, &uploads{file: first.file, cacheControl: "no-store"}))
	mux.Handle(otherBase+"/", http.StripPrefix(otherBase, &uploads{file: moved.file, cacheControl: "no-store"}))
	origin := httptest.NewServer(mux)
	t.Cleanup(origin.Close)

	p := open(t, origin.URL+base+"/about/")
	p.until("the first site is saved", pageIsSaved)
	p.visit(origin.URL + otherBase + "/about/")
	p.until("the other site is saved", pageIsSaved)
	origin.Close()
	for path, id := range map[string]string{base: first.id, otherBase: "other"} {
		p.visit(origin.URL + path + "/about/")
		p.mustBeOf(edition{id: id})
		p.until("all its files are still stored", pageIsSaved)
	}
}

func TestWithoutStorageOnlyOfflineUseIsLost(t *testing.T) {
	for name, deny := range map[string]func(p *tab, origin string){
		"a full quota": func(p *tab, origin string) {
			call(p, storage.OverrideQuotaForOrigin, storage.OverrideQuotaForOriginParams{Origin: origin, QuotaSize: new(100_000.0)})
		},
		"no service workers": func(p *tab, _ string) {
			call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: `delete Navigator.prototype.serviceWorker`})
		},
	} {
		t.Run(name, func(t *testing.T) {
			host := serve(t)
			p := open(t, host.site+"/find/entries.json") // on the site's origin, but without its scripts
			deny(p, host.URL)
			const unsaved = `document.documentElement.dataset.offline === 'unsaved'`
			p.visit(host.site + "/about/")
			p.until("saving has failed", unsaved)
			p.visit(host.site + "/embed/raft/leader-crash/")
			p.until("the figure runs", `alive() && `+unsaved)
		})
	}
}

func TestANodeIsPlayedAloneOffline(t *testing.T) {
	first, _ := original(t)
	host := serveWith(t, &uploads{file: first.file, cacheControl: "no-store"})
	p := open(t, host.site+"/roles/twophase/", "status of 503")
	p.until("the page is saved", pageIsSaved)
	p.must("it offers no room", `!document.querySelector('[data-play=friends], [data-play=class]')`)
	host.Close()

	p.visit(host.site + "/roles/twophase/")
	p.click(`document.querySelector('[data-play=alone]')`)
	p.click(`document.querySelector('[data-do=start]')`)
	p.until("the round ends", `document.querySelector('[data-option]')?.click(), document.querySelector('[data-do=replay]')`)
	p.must("links have the base path", `[...document.querySelectorAll('.rp-screen a')].every(a => a.pathname.startsWith(`+quote(base+"/")+`))`)
}
