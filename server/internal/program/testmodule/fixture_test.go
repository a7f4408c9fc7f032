package testmodule

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
)

// files maps paths to contents.
type files map[string]string

// stub stands in for Quorumlab where the first test need not run.
var stub = files{
	"go.mod":                       "module quorumlab\n\ngo 1.27.0\n",
	"protocols/simtest/simtest.go": "package simtest\n",
}

// shop is a user's module with a command and an internal package.
var shop = files{
	"go.mod":                  "module shop.example/shop.git\n\ngo 1.21\n",
	"shop.go":                 "package shop\n",
	"cmd/shop/main.go":        "package main\n\nfunc main() {}\n",
	"internal/stock/stock.go": "package stock\n",
}

// checkout returns the root of the real Quorumlab.
func checkout(t *testing.T) string {
	t.Helper()
	testinput.Packages(t, "-test", "quorumlab/protocols/simtest")
	root, err := filepath.Abs("../../../..")
	if err != nil {
		t.Fatal(err)
	}
	return root
}

// tempDir returns a path with a space, for a new folder.
func tempDir(t *testing.T) string {
	t.Helper()
	return filepath.Join(t.TempDir(), "my code")
}

// write returns dir.
func (f files) write(t *testing.T, dir string) string {
	t.Helper()
	for name, text := range f {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// snapshot returns the files below dir, and its folders as empty files.
func snapshot(t *testing.T, dir string) files {
	t.Helper()
	all := files{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			all[name] = ""
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		all[name] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// isolate keeps go and git off the network, and away from the user's settings and module cache.
func isolate(t *testing.T) {
	t.Helper()
	prereq.Require(t, prereq.Program("git", "git"))
	config := files{"config": "[user]\nname = a\nemail = a@shop.example\n" +
		"[protocol]\nallow = never\n[protocol \"file\"]\nallow = always\n"}
	for name, value := range map[string]string{
		"GIT_CONFIG_GLOBAL":   filepath.Join(config.write(t, t.TempDir()), "config"),
		"GIT_CONFIG_NOSYSTEM": "1",
		"GOPROXY":             "off",
		"GOPRIVATE":           "*.example",
		"GOMODCACHE":          t.TempDir(),
		"GOFLAGS":             os.Getenv("GOFLAGS") + " -modcacherw",
		"GOWORK":              "",
	} {
		t.Setenv(name, value)
	}
}

// publish commits dir, and makes Git take url for it.
func publish(t *testing.T, dir, url string) {
	t.Helper()
	run(t, dir, "git", "init", "--quiet", "--initial-branch=trunk")
	run(t, dir, "git", "add", "--all")
	run(t, dir, "git", "commit", "--quiet", "--message=one")
	run(t, dir, "git", "config", "--global", "url.file://"+dir+".insteadOf", url)
}

func try(dir, program string, args ...string) (output string, err error) {
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	return strings.TrimSpace(string(out)), err
}

func run(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	out, err := try(dir, program, args...)
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", program, strings.Join(args, " "), err, out)
	}
	return out
}

func mustInit(t *testing.T, dir, from string) Result {
	t.Helper()
	made, err := Init(t.Context(), dir, from)
	if err != nil {
		t.Fatal(err)
	}
	return made
}
