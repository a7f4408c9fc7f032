package host

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const emptyProgram = "package main\nfunc main() {}\n"

// folderWith returns a new folder with the given files, and a go.mod for module shop unless they have one.
func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	must(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module shop\ngo 1.24\n"), 0o666))
	for name, text := range files {
		must(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(name)), 0o777))
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666))
	}
	return dir
}

func buildModule(t *testing.T, dir string) ([]byte, error) {
	t.Helper()
	out := filepath.Join(t.TempDir(), "node.wasm")
	if err := Build(t.Context(), dir, out, true); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

func TestABuildDependsNeitherOnItsFolderNorOnGit(t *testing.T) {
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -trimpath=false -buildvcs=true -race")
	first, err := buildModule(t, folderWith(t, map[string]string{"main.go": emptyProgram}))
	must(t, err)
	// Stamping the build would fail in this damaged repository.
	second, err := buildModule(t, folderWith(t, map[string]string{"main.go": emptyProgram, ".git/HEAD": ""}))
	must(t, err)
	wantEqual(t, bytes.Equal(first, second), true)
}

func TestLogrusGetsItsTagInAWorkspaceAndTheUsersTagsStay(t *testing.T) {
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -tags=mine,other")
	t.Setenv("GOWORK", "")
	dir := folderWith(t, map[string]string{
		"go.work":          "go 1.24\nuse .\nuse ./logrus\n",
		"logrus/go.mod":    "module github.com/sirupsen/logrus\ngo 1.24\n",
		"logrus/logrus.go": "//go:build appengine && mine\n\npackage logrus\n",
		"cmd/main.go":      "package main\nimport _ \"github.com/sirupsen/logrus\"\nfunc main() {}\n",
	})
	_, err := buildModule(t, filepath.Join(dir, "cmd"))
	must(t, err)
}

func TestAVendoredProgramBuilds(t *testing.T) {
	_, err := buildModule(t, folderWith(t, map[string]string{
		"go.mod":                        "module shop\ngo 1.24\nrequire example.com/lib v1.0.0\n",
		"vendor/modules.txt":            "# example.com/lib v1.0.0\n## explicit; go 1.24\nexample.com/lib\n",
		"vendor/example.com/lib/lib.go": "package lib\n",
		"main.go":                       "package main\nimport _ \"example.com/lib\"\nfunc main() {}\n",
	}))
	must(t, err)
}

// The go command keeps a toolchain that it downloaded in the module cache, and refuses overlays there.
func TestSignalsAreRemovedFromAToolchainInTheModuleCache(t *testing.T) {
	goRoot, err := exec.Command("go", "env", "GOROOT").Output()
	must(t, err)
	cache := t.TempDir()
	toolchain := filepath.Join(cache, "toolchain")
	if err := os.Symlink(strings.TrimSpace(string(goRoot)), toolchain); err != nil {
		t.Skip(err)
	}
	dir := folderWith(t, map[string]string{"main.go": "package main\nimport \"os/signal\"\nfunc main() { signal.Stop(nil) }\n"})
	want, err := buildModule(t, dir)
	must(t, err)
	t.Setenv("GOROOT", toolchain)
	t.Setenv("GOMODCACHE", cache)
	got, err := buildModule(t, dir)
	must(t, err)
	wantEqual(t, bytes.Equal(got, want), true)
}

func TestBuildSaysWhatIsWrong(t *testing.T) {
	const usesDB = "package main\nimport _ \"shop/db\"\nfunc main() {}\n"
	for _, c := range []struct {
		main, db, want string
		blamesWASI     bool
	}{
		{usesDB, "//go:build !wasip1\n\npackage db", "package shop/db does not compile for WASI", true},
		{"package main\nfunc main() { missing() }", "", "main.go:2:15: undefined: missing", false},
		{"package shop", "", "package shop, which is not a program", false},
		{"package main\nimport _ \"shop/none\"", "", "shop/none", false},
	} {
		_, err := buildModule(t, folderWith(t, map[string]string{"main.go": c.main, "db/db.go": c.db}))
		wantText(t, err, c.want)
		wantEqual(t, err != nil && strings.Contains(err.Error(), "WASI"), c.blamesWASI)
	}
	wantText(t, Build(t.Context(), folderWith(t, nil), os.DevNull, false), "no Go files")
	t.Setenv("PATH", "")
	wantText(t, Build(t.Context(), "testdata/node", os.DevNull, true), "install Go")
}

func TestIsGoBinaryRecognizesOnlyGoPrograms(t *testing.T) {
	wantEqual(t, IsGoBinary(program(t, "node.exe")), true)
	for _, path := range []string{"/bin/sh", "build.go", "testdata", "missing"} {
		wantEqual(t, IsGoBinary(path), false)
	}
}

func TestOneOfSeveralProgramsInAFolderBuilds(t *testing.T) {
	dir := folderWith(t, map[string]string{"cmd/echo.go": emptyProgram, "cmd/kafka.go": emptyProgram})
	_, err := buildModule(t, filepath.Join(dir, "cmd", "echo.go"))
	must(t, err)
	_, err = buildModule(t, filepath.Join(dir, "cmd"))
	wantText(t, err, "name one of them")
}
