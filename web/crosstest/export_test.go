package crosstest

import (
	"net/http"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
)

func TestEveryBrowserOpensAnExportedSite(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	export := sync.OnceValues(exec.Command(program, "export", filepath.Join(dir, "course"), "--url", "/course").CombinedOutput) // only if a browser is installed
	inEachBrowser(t, func(p page) {
		if out, err := export(); err != nil {
			p.Fatalf("quorumlab export: %v\n%s", err, out)
		}
		host := countModules(p.T, http.FileServer(http.Dir(dir)))
		const saved = `document.documentElement.dataset.offline === 'saved'`
		p.figure(host.url + "/course/embed/mutex/contention")
		p.until("the service worker has saved the page", saved)
		host.expect(p, "on the first visit", 1)
		p.figure(host.url + "/course/embed/raft/leader-crash")
		p.until("the service worker has saved the second page", saved)
		host.expect(p, "after a page with another module, under the service worker", 2)
		p.figure(host.url + "/course/play/twophase/all-yes")
		p.visit(host.url + "/course/lessons/two-phase-commit")
		p.run(`lab.scrollIntoView()`)
		p.until("the lesson's figure is live", `$('.lab.alive:not(.waiting)')`)
	})
}
