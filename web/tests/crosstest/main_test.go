package crosstest

import (
	"path/filepath"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

// site is the URL of the server that all tests share, such as "http://127.0.0.1:40001".
var site string

// program is the path of the quorumlab binary.
var program string

// scratch is a folder that lasts as long as the tests.
var scratch string

var suite = testkit.Suite{Setup: setUp}

func TestMain(m *testing.M)          { suite.Main(m) }
func TestPrerequisites(t *testing.T) { suite.Require(t) }

func setUp(f *testkit.Fixture) error {
	address, stop, err := testkit.Serve(f.Program, "--data", filepath.Join(f.Dir, "data"))
	if err != nil {
		return err
	}
	f.Cleanup(stop)
	f.Cleanup(stopFirefoxes)
	program, site, scratch = f.Program, address, f.Dir
	return nil
}
