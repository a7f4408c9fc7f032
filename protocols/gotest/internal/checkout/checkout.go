// Package checkout builds the test binary of one package of a course's checkout, without changing a file there.
package checkout

import (
	"context"
	"errors"
	"fmt"
	"go/build"
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"quorumlab/protocols/gotest/internal/seeded"
	"quorumlab/protocols/internal/gocmd"
)

// A checkout is a package and the go command that can build it.
type checkout struct {
	dir       string // absolute
	name      string // of the package
	temp      string
	goCommand gocmd.Go
	goRoot    string
	root      string // the folder of go.mod, or ""
}

// Build compiles the tests of the package in dir to a file in temp, and returns its path.
func Build(ctx context.Context, dir, temp string) (binary string, err error) {
	if runtime.GOOS != "linux" && runtime.GOOS != "darwin" {
		return "", fmt.Errorf("virtual time needs Linux or macOS, not %s; on Windows, run Quorumlab in WSL 2, as the course's labs are", runtime.GOOS)
	}
	c, err := open(ctx, dir, temp)
	if err == nil {
		binary, err = c.build(ctx)
	}
	failure, ran := errors.AsType[*gocmd.Error](err)
	switch {
	case ctx.Err() != nil:
		return "", ctx.Err()
	case errors.Is(err, exec.ErrNotFound):
		return "", errors.New("the go command is not in PATH; install Go from https://go.dev/dl/")
	case ran && failure.Output != "":
		return "", fmt.Errorf("cannot build %s:\n%s", dir, failure.Output)
	}
	return binary, err
}

func open(ctx context.Context, dir, temp string) (*checkout, error) {
	absolute, err := filepath.Abs(dir)
	if err == nil {
		absolute, err = filepath.EvalSymlinks(absolute)
	}
	if err != nil {
		return nil, fmt.Errorf("there is no folder %s; name the folder of a lab, such as %s", dir, suggestion(filepath.Dir(dir)))
	}
	p, _ := build.ImportDir(absolute, 0) // the compiler reports what is wrong with a file
	if len(p.TestGoFiles)+len(p.XTestGoFiles)+len(p.InvalidGoFiles) == 0 {
		return nil, fmt.Errorf("%s has no Go tests; name the folder of a lab, such as %s", dir, suggestion(dir))
	}
	c := &checkout{dir: absolute, name: p.Name, temp: temp}
	// These flags replace the user's, which could update go.mod. A go command that is killed leaves its work in GOTMPDIR.
	c.goCommand = gocmd.Go{Dir: absolute, Env: os.Environ()}.With("GOFLAGS=-buildvcs=false", "CGO_ENABLED=0", "GOTMPDIR="+temp,
		"GOOS="+runtime.GOOS, "GOARCH="+runtime.GOARCH)
	if c.goCommand, c.goRoot, err = c.goCommand.ReplaceableRoot(ctx, temp); err != nil {
		return nil, err
	}
	values, err := c.goCommand.Run(ctx, "env", "GOVERSION", "GOMOD")
	if err != nil {
		return nil, err
	}
	release, goMod, _ := strings.Cut(values, "\n")
	if version.Lang(release) != seeded.Release {
		return nil, wrongRelease("this is " + release)
	}
	switch {
	case slices.ContainsFunc(p.Imports, build.IsLocalImport): // 2020: such imports work only outside of a GOPATH
		c.goCommand = c.goCommand.With("GO111MODULE=off", "GOPATH="+filepath.Join(temp, "gopath"))
	case goMod == "" || goMod == os.DevNull:
		goPath, _ := splitAtSrc(absolute)
		c.goCommand = c.goCommand.With("GO111MODULE=off", "GOPATH="+goPath)
	default:
		c.root = filepath.Dir(goMod)
	}
	return c, nil
}

func wrongRelease(reason string) error {
	return fmt.Errorf("virtual time needs the runtime of %s, and %s; run this command again with GOTOOLCHAIN=%[1]s.0 in front of it, "+
		"and Go will download that release", seeded.Release, reason)
}

// suggestion returns the folder of a Raft lab below dir, or a typical one.
func suggestion(dir string) string {
	for _, below := range []string{"", "src", "*/src"} {
		if found, _ := filepath.Glob(filepath.Join(dir, below, "raft*", "raft.go")); len(found) > 0 { // a bad pattern matches nothing
			return filepath.Dir(found[0])
		}
	}
	return "src/raft"
}

// splitAtSrc splits a path before its last folder named src. Without one, the path's parent takes its place.
func splitAtSrc(dir string) (before, after string) {
	if before, after, ok := strings.CutLast(dir+"/", "/src/"); ok {
		return before, filepath.Clean(after)
	}
	return filepath.Dir(filepath.Dir(dir)), filepath.Base(dir)
}

// MakeWorkDir makes an empty folder below temp for a run of the package in dir, so that what the run writes stays out of the checkout.
// It lies below src, where the 2026 tester expects to be, and has the same folders in it, where students keep their logs.
func MakeWorkDir(dir, temp string) (string, error) {
	absolute, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	_, below := splitAtSrc(absolute)
	workDir := filepath.Join(temp, "src", below)
	entries, err := os.ReadDir(dir)
	err = errors.Join(err, os.MkdirAll(workDir, 0o777))
	for _, entry := range entries {
		if entry.IsDir() {
			err = errors.Join(err, os.Mkdir(filepath.Join(workDir, entry.Name()), 0o777))
		}
	}
	return workDir, err
}
