package roomtest

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/protocols/all"
	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/server/servertest/cluster/clustertest"
	"quorumlab/server/servertest/programtest"
	"quorumlab/wasm/bridge"
	"quorumlab/web/tests/internal/testkit"
)

// A site is a running server, and the file with the code that devices load (see harness/device.ts).
// A request to control kills the server and starts it again.
type site struct{ address, control, page string }

func startSite(t *testing.T) site {
	t.Helper()
	prereq.Require(t, prereq.Site, prereq.Node)
	testinput.Packages(t, "quorumlab/server/cmd/quorumlab")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir := t.TempDir()
	program, page := filepath.Join(dir, "quorumlab"), filepath.Join(dir, "page.js")
	must(programtest.Build(program))
	address, control := serveRestartable(t, program, filepath.Join(dir, "data"))

	modules, err := json.Marshal(all.Families())
	must(err)
	defines := map[string]string{
		"import.meta.url": "location.href",
		"__MODULE_OF__":   strconv.Quote(string(modules)),
		"__BRIDGE__":      strconv.Itoa(bridge.Version),
		// The page has no build of its own, so a client loads the room's engines from the server's /builds.
		"__BUILD__":        `""`,
		"__WORKER_URL__":   `""`,
		"__CONFIGURABLE__": `""`,
	}
	files := testkit.Bundle(t, api.BuildOptions{
		EntryPoints: []string{"harness/page.ts"}, Format: api.FormatIIFE, GlobalName: "page", Define: defines,
		Loader: map[string]api.Loader{".css": api.LoaderText},
	})
	must(os.WriteFile(page, files[0].Contents, 0o600))
	return site{address, control, page}
}

func serveRestartable(t *testing.T, program, data string) (address, control string) {
	t.Helper()
	options := []string{"--addr", clustertest.FreeAddress(t), "--data", data}
	address, kill, err := testkit.ServeUntilKilled(program, options...)
	if err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex // guards kill
	restarter := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		kill()
		_, next, err := testkit.ServeUntilKilled(program, options...)
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		kill = next
	}))
	t.Cleanup(func() {
		restarter.Close() // waits for a restart in progress
		kill()
	})
	return address, restarter.URL
}

// runWithDevices runs a script that imports harness/device.ts, and returns its output. An exception fails the test.
func (s site) runWithDevices(t *testing.T, script string, args ...string) []byte {
	t.Helper()
	return testkit.Node(t, script, append([]string{s.address, s.control, s.page}, args...)...)
}
