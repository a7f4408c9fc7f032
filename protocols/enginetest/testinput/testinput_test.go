package testinput_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/testinput"
)

// A module is a scratch module with a copy of this package and a test that records some of the module's files.
type module struct {
	t     *testing.T
	dir   string
	clock time.Time // the modification time of the last file written
}

func newModule(t *testing.T) *module {
	source, err := os.ReadFile("testinput.go")
	if err != nil {
		t.Fatal(err)
	}
	// The go command caches no result that depends on a file written in the last two seconds, so files are backdated.
	m := &module{t, t.TempDir(), time.Now().Add(-time.Hour)}
	for name, text := range map[string]string{
		"go.mod":                 "module scratch\n\ngo 1.27\n",
		"testinput/testinput.go": string(source),
		"check/check_test.go": `package check
import ("testing"; "scratch/testinput")
func Test(t *testing.T) {
	testinput.Files(t, "../web")
	testinput.Packages(t, "scratch/program")
	testinput.WasmPackages(t, "scratch/module")
}`,
		"web/src/deep/script.js":              "",
		"web/node_modules/.package-lock.json": "",
		"web/node_modules/library/index.js":   "",
		"program/main.go":                     "package main\nimport _ \"scratch/library\"\nfunc main() {}",
		"library/library.go":                  "package library\nimport \"embed\"\n//go:embed data\nvar Data embed.FS",
		"library/data/deep/first.txt":         "",
		"module/main_js.go":                   "package main\nimport _ \"scratch/browser\"\nfunc main() {}",
		"browser/browser.go":                  "package browser",
		"unrelated/unrelated.go":              "package unrelated",
	} {
		m.append(name, text)
	}
	return m
}

// append adds text to a file, which it creates if necessary.
func (m *module) append(name, text string) {
	m.t.Helper()
	path := filepath.Join(m.dir, filepath.FromSlash(name))
	old, _ := os.ReadFile(path) // nothing, for a new file
	m.clock = m.clock.Add(time.Second)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		m.t.Fatal(err)
	}
	if err := os.WriteFile(path, append(old, text...), 0o644); err != nil {
		m.t.Fatal(err)
	}
	if err := os.Chtimes(path, m.clock, m.clock); err != nil {
		m.t.Fatal(err)
	}
}

// cached runs the module's test and reports whether the go command reused an earlier result.
func (m *module) cached() bool {
	m.t.Helper()
	test := exec.Command("go", "test", "-vet=off", "./check")
	test.Dir, test.Env = m.dir, append(os.Environ(), "GOWORK=off")
	out, err := test.CombinedOutput()
	if err != nil {
		m.t.Fatalf("go test: %v\n%s", err, out)
	}
	return strings.Contains(string(out), "(cached)")
}

func TestAResultIsReusedUntilARecordedInputChanges(t *testing.T) {
	testinput.Files(t, "testinput.go")
	m := newModule(t)
	m.cached()
	m.append("unrelated/unrelated.go", "\n")
	m.append("web/node_modules/library/index.js", "\n")
	if !m.cached() {
		t.Fatal("the test ran again although no recorded input changed")
	}
	for _, name := range []string{
		"web/src/deep/script.js",
		"web/node_modules/.package-lock.json",
		"library/library.go",
		"library/data/deep/added.txt",
		"browser/browser.go",
	} {
		m.append(name, "\n")
		if m.cached() {
			t.Errorf("the result was reused after a change to %s", name)
		}
	}
}
