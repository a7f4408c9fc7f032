package crosstest

import (
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
)

func TestEveryBrowserOpensAnExportedSite(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	export := sync.OnceValues(exec.Command(program, "export", filepath.Join(dir, "course"), "--url", "/course").CombinedOutput) // only if a browser is installed
	host := httptest.NewServer(http.FileServer(http.Dir(dir)))
	t.Cleanup(host.Close)
	inEachBrowser(t, func(p page) {
		if out, err := export(); err != nil {
			p.Fatalf("quorumlab export: %v\n%s", err, out)
		}
		p.figure(host.URL + "/course/play/twophase/all-yes")
		p.visit(host.URL + "/course/lessons/two-phase-commit")
		p.run(`lab.scrollIntoView()`)
		p.until("the lesson's figure is live", `$('.lab.alive:not(.waiting)')`)
		for _, size := range [][2]int{{1366, 768}, {390, 844}} {
			p.check(p.size(size[0], size[1]))
			p.visit(host.URL + "/course/lessons/elections")
			p.kit().FollowElection()
		}
	})
}
