package wasm_test

import (
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/andybalholm/brotli"

	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/server/assets/manifest"
	"quorumlab/wasm/modules"
)

// built holds the modules that have been compiled in this process.
var built = struct {
	sync.Mutex
	dir   string
	names map[string]bool
}{names: map[string]bool{}}

func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "quorumlab-wasm-")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	defer os.RemoveAll(dir)
	built.dir = dir
	m.Run()
}

// siteEnv names the directory of a site that make has just built from the same sources.
const siteEnv = "QUORUMLAB_TEST_SITE"

var drafts = flag.Bool("drafts", false, "compile drafts instead of the shipped modules")

// compiled returns the file of a module. The first test that asks for it compiles it, or takes it from make's site.
func compiled(t testing.TB, name string) string {
	t.Helper()
	built.Lock()
	defer built.Unlock()
	file := filepath.Join(built.dir, name+".wasm")
	if !built.names[name] {
		if err := makeModule(t, name, file); err != nil {
			t.Fatal(err)
		}
		built.names[name] = true
	}
	return file
}

func makeModule(t testing.TB, name, file string) error {
	if site := os.Getenv(siteEnv); site != "" {
		return unpackModule(os.DirFS(site), name, file)
	}
	testinput.WasmPackages(t, "./cmd/"+name)
	if !*drafts {
		return modules.Build("..", name, file)
	}
	if err := modules.LinkDrafts(t.Context(), "..", built.dir, name); err != nil {
		return err
	}
	return modules.Optimize(file)
}

func unpackModule(site fs.FS, name, file string) error {
	m, err := manifest.Load(site)
	if err != nil {
		return err
	}
	stored, ok := m.File(name + ".wasm")
	if !ok {
		return fmt.Errorf("the site in %s has no module %s", siteEnv, name)
	}
	packed, err := site.Open(stored.Path + ".br")
	if err != nil {
		return err
	}
	defer packed.Close()
	module, err := io.ReadAll(brotli.NewReader(packed))
	if err != nil {
		return err
	}
	return os.WriteFile(file, module, 0o644)
}
