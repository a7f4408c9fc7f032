// Package prereq decides what happens to a test of this repository that needs something the machine lacks:
//
//	prereq.Require(t, prereq.Node, prereq.NodeModules)
//
// Such a test is skipped, with a reason that starts with "missing prerequisite: " and says what to install or build.
// It fails instead if the environment variable CI is not empty. It also fails under make if make should have built
// what is missing.
//
// The checks tell Go's test cache where they looked, so a cached skip ends when the prerequisite appears.
package prereq

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// A Check returns nil if a prerequisite is present, and a [*Missing] if it is not. Any other error, such as a wrong
// setting, always fails the test.
type Check func() error

// Missing is the error for an absent prerequisite.
type Missing struct {
	Reason string // one line: what is missing, and how to get it
	Built  bool   // make builds it before it runs tests
}

// Error returns the reason with the prefix by which the test runner recognises it.
func (m *Missing) Error() string { return "missing prerequisite: " + m.Reason }

// Require skips or fails the test at the first check that does not pass.
func Require(t testing.TB, checks ...Check) {
	t.Helper()
	err := First(checks...)
	if err == nil {
		return
	}
	missing, ok := errors.AsType[*Missing](err)
	switch {
	case !ok:
		t.Fatal(err)
	case os.Getenv("CI") != "":
		t.Fatalf("%v (an error because CI is set)", missing)
	case missing.Built && os.Getenv("MAKELEVEL") != "":
		t.Fatalf("%v (an error under make)", missing)
	default:
		t.Skip(missing)
	}
}

// First returns the error of the first check that does not pass. It is for TestMain, which has no test to skip.
func First(checks ...Check) error {
	for _, check := range checks {
		if err := check(); err != nil {
			return err
		}
	}
	return nil
}

// Site checks that the site, which the program embeds, has been built.
func Site() error {
	return built("server/assets/dist/manifest.json", "the site is not built; run `make site`")
}

// NodeModules checks that the npm packages of web/package.json are installed.
func NodeModules() error {
	// npm writes this file last, so an interrupted installation does not count.
	return built("web/node_modules/.package-lock.json", "web/node_modules is not installed; run `make site`")
}

// built checks for a file that make produces, given by its path in the module.
func built(name, reason string) error {
	root, err := moduleRoot()
	if err != nil {
		return err
	}
	_, err = os.Stat(filepath.Join(root, filepath.FromSlash(name)))
	if errors.Is(err, os.ErrNotExist) {
		return &Missing{Reason: reason, Built: true}
	}
	return err
}

// packageDir is the folder in which the go command started the tests, which may since have changed directory.
var packageDir, errPackageDir = os.Getwd()

func moduleRoot() (string, error) {
	if errPackageDir != nil {
		return "", errPackageDir
	}
	for dir := packageDir; ; dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir, nil
		}
		if dir == filepath.Dir(dir) {
			return "", fmt.Errorf("prereq: no go.mod in %s or above it; run the test in its package's folder", packageDir)
		}
	}
}
