package clonetest

import (
	"bufio"
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/web/tests/chromium"
)

// Given a built clone of Quorumlab, a module with its own protocol needs only one call in main to serve the whole site.
func TestAThirdPartyModuleServesTheWholeSiteWithItsProtocol(t *testing.T) {
	prereq.Require(t, prereq.Site, chromium.Installed)
	dir := t.TempDir()
	for to, from := range map[string]string{
		"counter.go":                "protocols/search/testdata/module/counter.go.txt",
		"scenarios/two-workers.txt": "server/servertest/clonetest/testdata/lab/scenarios/two-workers.txt",
		"site/main.go":              "server/servertest/clonetest/testdata/site.go.txt",
		"go.sum":                    "go.sum",
	} {
		text, err := os.ReadFile(filepath.Join(root(t), filepath.FromSlash(from)))
		if err != nil {
			t.Fatal(err)
		}
		write(t, filepath.Join(dir, filepath.FromSlash(to)), string(text))
	}
	c := command{dir, []string{"GOWORK=off", dependencyFlags()}}
	c.must(t, "go", "mod", "init", "example.com/counter")
	c.must(t, "go", "mod", "edit", "-require=quorumlab@v0.0.0", "-replace=quorumlab="+root(t))
	c.must(t, "go", "mod", "tidy")
	program := filepath.Join(dir, "program")
	c.must(t, "go", "build", "-o", program, "./site")
	for _, name := range []string{"GOCACHE", "GOMODCACHE", "GOENV"} { // their defaults depend on HOME
		c.env = append(c.env, name+"="+strings.TrimSpace(c.must(t, "go", "env", name)))
	}
	c.env = append(c.env, "XDG_CACHE_HOME="+t.TempDir(), "HOME="+t.TempDir())
	site := startServer(t, c, program)

	browser, end, err := chromium.Start(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer end()
	waitInPage(t, browser, site+"/play/counter/two-workers", runs)
	for path, says := range map[string]string{
		"/play":                      "/play/counter",
		"/protocols/counter":         "Package counter is a number on a server, to which workers add one.",
		"/find?q=counter":            "/play/counter",
		"/play/raft/leader-crash":    "/play/raft",
		"/embed/counter/two-workers": "data-own=\"counter\"",
	} {
		if page := fetch(t, site+path); !strings.Contains(page, says) {
			t.Errorf("%s does not have %q", path, says)
		}
	}
	stdout, stderr, code := c.run(t, program, "room", "open", "counter/two-workers", "--server", site, "--as", "Ana", "--do", "play", "--until", "100ms")
	if code != 0 || !strings.Contains(stdout, "counter") {
		t.Errorf("the room: exit %d\n%s%s", code, stdout, stderr)
	}
	if stdout, stderr, code := c.run(t, program, "check", "counter", "--variant", "blind"); code != 1 || !strings.Contains(stdout, "# nothing-is-lost is violated") {
		t.Errorf("check: exit %d\n%s%s", code, stdout, stderr)
	}

	exported := t.TempDir()
	c.must(t, program, "export", exported)
	host := httptest.NewServer(http.FileServer(http.Dir(exported)))
	defer host.Close()
	waitInPage(t, browser, host.URL+"/play/counter/two-workers", runs)
}

// startServer starts a program's server and returns the address that it prints.
func startServer(t *testing.T, c command, program string) string {
	t.Helper()
	ctx, end := context.WithTimeout(t.Context(), 10*time.Minute)
	cmd := exec.CommandContext(ctx, program, "serve", "--addr", "127.0.0.1:0", "--admin-addr", "", "--data", t.TempDir())
	var log bytes.Buffer // read only once the program has ended
	cmd.Dir, cmd.Env, cmd.Stderr = c.dir, append(os.Environ(), c.env...), &log
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		end()
		if _ = cmd.Wait(); t.Failed() {
			t.Log(log.String())
		}
	})
	line, err := bufio.NewReader(out).ReadString('\n')
	site, ok := strings.CutPrefix(strings.TrimSpace(line), "Quorumlab is at ")
	if !ok {
		t.Fatalf("expected the site's address, got %q, %v", line, err)
	}
	return site
}
