package clonetest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// dependencyFlags returns the GOFLAGS of a module that requires Quorumlab. Go's cache shares none of this checkout's
// compiled packages with such a module, which compiles them faster without inlining.
func dependencyFlags() string {
	return "GOFLAGS=" + os.Getenv("GOFLAGS") + " '-gcflags=quorumlab/...=-dwarf=false -l'"
}

// thirdPartyModule writes a module to an empty folder: a protocol, its tests, and a command line for it.
func thirdPartyModule(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	for to, from := range map[string]string{
		"counter.go":                    "protocols/search/testdata/module/counter.go.txt",
		"counter_test.go":               "protocols/search/testdata/module/counter_test.go.txt",
		"lab/main.go":                   "server/servertest/clonetest/testdata/lab/main.go.txt",
		"lab/scenarios/two-workers.txt": "server/servertest/clonetest/testdata/lab/scenarios/two-workers.txt",
		"go.sum":                        "go.sum", // covers the shared dependencies
	} {
		text, err := os.ReadFile(filepath.Join(root(t), from))
		if err != nil {
			t.Fatal(err)
		}
		to = filepath.Join(dir, to)
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(to, text, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestAThirdPartyModuleGetsTheCheckerTestSuiteAndCLIFromTheRepositoryURL(t *testing.T) {
	env := publish(t)
	here := command{root(t), env}
	cache, proxy := strings.TrimSpace(here.must(t, "go", "env", "GOMODCACHE")), strings.TrimSpace(here.must(t, "go", "env", "GOPROXY"))
	c := command{thirdPartyModule(t), append(env,
		"GOMODCACHE="+t.TempDir(), "GOPROXY=file://"+filepath.ToSlash(cache)+"/cache/download,"+proxy, // reuse modules that are already downloaded
		"GONOSUMDB=*", dependencyFlags()+" -modcacherw", "GOWORK=off")}
	c.must(t, "go", "mod", "init", "example.com/counter")
	c.must(t, "go", "mod", "edit", "-require=quorumlab@v0.0.0", "-replace=quorumlab="+address+"@main")
	c.must(t, "go", "mod", "tidy")
	c.must(t, "go", "test", "./...")
	for _, want := range []struct {
		args   string
		code   int
		prints string
	}{
		{"run counter/two-workers", 0, "ok  expect acknowledged w2"},
		{"check counter", 0, "counter: no violations found. The search was exhaustive."},
		{"check counter --variant blind", 1, "# nothing-is-lost is violated"},
		{"list protocols --json", 0, `"about": "keeps whatever it is sent"`},
	} {
		stdout, stderr, code := c.run(t, "go", append([]string{"run", "./lab"}, strings.Fields(want.args)...)...)
		if code != want.code || !strings.Contains(stdout, want.prints) {
			t.Errorf("%s: got %d\n%s\n%s\nwant %d, %q", want.args, code, stdout, stderr, want.code, want.prints)
		}
	}
}
