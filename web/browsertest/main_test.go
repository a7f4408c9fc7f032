package browsertest

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/assets/manifest"
	"quorumlab/web/chromium"
	"quorumlab/web/internal/testkit"
)

// What all tests share: one program, serving, and one browser.
var (
	program string          // the path of the program
	site    string          // "http://127.0.0.1:40001"
	browser context.Context // of the browser that pages are opened in
)

var suite = testkit.Suite{Needs: []prereq.Check{chromium.Installed}, Setup: setUp}

func TestMain(m *testing.M)          { suite.Main(m) }
func TestPrerequisites(t *testing.T) { suite.Require(t) }

func setUp(f *testkit.Fixture) error {
	address, stop, err := testkit.Serve(f.Program, "--data", filepath.Join(f.Dir, "data"), "--trusted-proxy", "127.0.0.1")
	if err != nil {
		return err
	}
	f.Cleanup(stop)
	program, site = f.Program, address
	browser, err = f.StartChromium(chromedp.Flag("process-per-site", true)) // the tabs of a profile share its renderer
	return err
}

// requireRelease is for a test that needs what a development build lacks: all prerendered figures, or the release's download sizes.
func requireRelease(t *testing.T) {
	t.Helper()
	prereq.Require(t, func() error {
		m, err := manifest.Load(os.DirFS("../../server/assets/dist"))
		if err == nil && m.Quality < manifest.QualityRelease {
			return &prereq.Missing{Reason: "the site is a development build; run `make build`", Built: true}
		}
		return err
	})
}
