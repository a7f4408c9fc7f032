//go:build linux || darwin

package seeded_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/protocols/gotest/internal/seeded"
	"quorumlab/protocols/internal/gocmd"
)

func TestGobKeepsItsBytesValuesAndErrors(t *testing.T) {
	testinput.Files(t, "testdata/gob")
	dir, err := filepath.Abs("testdata/gob")
	if err != nil {
		t.Fatal(err)
	}
	stock := gocmd.Go{Dir: dir, Env: os.Environ()}
	want := buildAndRun(t, stock, nil)

	// The flags are those of a checkout's build, so that both use the same entries of Go's cache.
	edited, goRoot, err := stock.With("GOFLAGS=-buildvcs=false", "CGO_ENABLED=0").ReplaceableRoot(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	overlay, err := seeded.Overlay(goRoot)
	if err != nil {
		t.Fatal(err)
	}
	flag, err := overlay.Write(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	got := buildAndRun(t, edited, seeded.Env(), "-tags="+seeded.Tags, "-gcflags=all=-dwarf=false", flag)

	if len(got) != len(want) || len(want) < 1000 {
		t.Fatalf("got %d streams, and %d without the overlay", len(got), len(want))
	}
	for i := range want {
		if got[i] != want[i] {
			t.Fatalf("got %q, and without the overlay %q", got[i], want[i])
		}
	}
}

// buildAndRun returns the lines that the program in the go command's folder prints.
func buildAndRun(t *testing.T, goCommand gocmd.Go, env []string, flags ...string) []string {
	t.Helper()
	binary := filepath.Join(t.TempDir(), "program")
	if err := goCommand.Compile(t.Context(), binary, ".", append([]string{"build", "-ldflags=-s -w"}, flags...)...); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), binary)
	cmd.Env = append(cmd.Environ(), env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out[max(0, len(out)-4000):])
	}
	return strings.Split(string(out), "\n")
}
