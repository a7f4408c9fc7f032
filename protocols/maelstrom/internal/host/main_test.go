package host

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
)

// programsVariable names the folder with testdata/node's two builds. A test binary that a test starts inherits it.
const programsVariable = "HOST_TEST_PROGRAMS"

func TestMain(m *testing.M) {
	if os.Getenv(programsVariable) != "" {
		m.Run()
	} else if err := buildAndRun(m); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
}

func buildAndRun(m *testing.M) error {
	dir, err := os.MkdirTemp("", "host-test-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	for name, forWASI := range map[string]bool{"node.wasm": true, "node.exe": false} {
		if err := Build(context.Background(), "testdata/node", filepath.Join(dir, name), forWASI); err != nil {
			return err
		}
	}
	if err := os.Setenv(programsVariable, dir); err != nil {
		return err
	}
	m.Run()
	return nil
}

// program returns the path of node.wasm or node.exe.
func program(t *testing.T, name string) string {
	testinput.Files(t, "testdata/node")
	return filepath.Join(os.Getenv(programsVariable), name)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantEqual[T comparable](t *testing.T, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("got %.300q, want %.300q", fmt.Sprint(got), fmt.Sprint(want))
	}
}

// wantText checks that an error or a string contains each of parts.
func wantText(t *testing.T, got any, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(fmt.Sprint(got), part) {
			t.Errorf("got %.1000q, want it to contain %q", fmt.Sprint(got), part)
		}
	}
}
