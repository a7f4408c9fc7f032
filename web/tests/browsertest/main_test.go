package browsertest

import (
	"os"
	"path/filepath"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/assets/manifest"
	"quorumlab/web/tests/chromium"
	"quorumlab/web/tests/internal/testkit"
)

// What all tests share: one program, serving.
var (
	program string // the path of the program
	site    string // "http://127.0.0.1:40001"
	fixture *testkit.Fixture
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
	program, site, fixture = f.Program, address, f
	return nil
}

// requireRelease is for a test that needs what a development build lacks: all prerendered figures, or the release's download sizes.
func requireRelease(t *testing.T) {
	t.Helper()
	prereq.Require(t, func() error {
		m, err := manifest.Load(os.DirFS("../../../server/assets/dist"))
		if err == nil && m.Quality < manifest.QualityRelease {
			return &prereq.Missing{Reason: "the site is a development build; run `make build`", Built: true}
		}
		return err
	})
}
