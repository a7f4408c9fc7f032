package statictest

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/web/tests/chromium"
	"quorumlab/web/tests/internal/testkit"
)

// base is the path that the export is written for.
const base = "/cs/course"

// All tests share one export, which they must not change, and one browser.
var (
	program  string // the path of the quorumlab binary
	exported string // the directory of the export
	browser  context.Context
)

var suite = testkit.Suite{Needs: []prereq.Check{chromium.Installed}, Setup: setUp}

func TestMain(m *testing.M)          { suite.Main(m) }
func TestPrerequisites(t *testing.T) { suite.Require(t) }

func setUp(f *testkit.Fixture) (err error) {
	program, exported = f.Program, filepath.Join(f.Dir, "site")
	if out, err := exec.Command(program, "export", exported, "--url", base).CombinedOutput(); err != nil {
		return fmt.Errorf("quorumlab export: %w\n%s", err, out)
	}
	browser, err = f.StartChromium()
	return err
}

// A host is a plain file server. Close it to take the site offline.
type host struct {
	*httptest.Server
	site string // its URL with the base path, without a final slash
}

// serve serves the export under base, on an origin of its own.
func serve(t testing.TB) *host {
	return serveWith(t, http.FileServer(http.Dir(exported)))
}

// serveWith serves files under base. A request outside base fails the test.
func serveWith(t testing.TB, files http.Handler) *host {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasPrefix(r.URL.Path, base+"/"):
			http.StripPrefix(base, files).ServeHTTP(w, r)
		case r.URL.Path == base:
			http.Redirect(w, r, base+"/", http.StatusMovedPermanently)
		case r.URL.Path == "/favicon.ico": // browsers request it for documents that are not HTML
			w.WriteHeader(http.StatusNoContent)
		default:
			t.Errorf("request outside the base path: %s %s", r.Method, r.URL)
			http.NotFound(w, r)
		}
	}))
	t.Cleanup(server.Close)
	return &host{server, server.URL + base}
}
