package clonetest

import (
	"bufio"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
)

func TestACloneInstallsASelfContainedProgram(t *testing.T) {
	prereq.Require(t, prereq.Site, prereq.Program("make", "make"))
	c, prefix := clone(t, publish(t)), t.TempDir()
	// Building the assets takes minutes, so copy the ones that make built from the same sources.
	dist := filepath.Join(c.dir, "server", "assets", "dist")
	if err := os.RemoveAll(dist); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(dist, os.DirFS(filepath.Join(root(t), "server", "assets", "dist"))); err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(filepath.Join(c.dir, ".git")); err != nil { // as in a downloaded zip
		t.Fatal(err)
	}
	prefix = filepath.Join(prefix, "my programs")
	c.must(t, "make", "install", "PREFIX="+prefix, "--assume-old=build/node.stamp", "--assume-old=server/assets/dist/manifest.json")
	checkServesSite(t, filepath.Join(prefix, "bin", "quorumlab"), "unversioned")
}

// checkServesSite starts a program in an empty folder with a clean environment, and checks that it serves the whole site.
// The program and its About page must both name the release.
func checkServesSite(t *testing.T, program, release string) {
	t.Helper()
	empty := t.TempDir()
	printed, shown := "quorumlab "+release+"\n", "Version "+release+"<"
	if release == "unversioned" {
		printed, shown = "quorumlab unversioned (built without Git", "built without Git"
	}
	if got := (command{empty, nil}).must(t, program, "version"); !strings.HasPrefix(got, printed) {
		t.Errorf("version printed %q, want %q", got, printed)
	}
	cmd := exec.Command(program, "serve", "--addr", "127.0.0.1:0", "--admin-addr", "")
	cmd.Dir, cmd.Env = empty, []string{"HOME=" + empty}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Process.Kill(); _ = cmd.Wait() })
	line, err := bufio.NewReader(out).ReadString('\n')
	site, ok := strings.CutPrefix(strings.TrimSpace(line), "Quorumlab is at ")
	if !ok {
		t.Fatalf("expected the site's address, got %q, %v", line, err)
	}
	if !strings.Contains(fetch(t, site+"/play/raft/leader-crash"), "<h1") {
		t.Error("the player's page has no heading")
	}
	if !strings.Contains(fetch(t, site+"/about"), shown) {
		t.Errorf("the About page lacks %q", shown)
	}
	// The page refers to its scripts, one script to the worker, and the worker to the engine modules.
	home, worker := fetch(t, site+"/"), ""
	for _, script := range regexp.MustCompile(`/assets/[\w-]+\.js`).FindAllString(home, -1) {
		if found := regexp.MustCompile(`/assets/worker-[A-Z2-7]{8}\.js`).FindString(fetch(t, site+script)); found != "" {
			worker = found
		}
	}
	engines := regexp.MustCompile(`raft-[A-Z2-7]{8}\.wasm`).FindString(fetch(t, site+worker))
	if !strings.HasPrefix(fetch(t, site+"/assets/"+engines), "\x00asm") {
		t.Errorf("%s is not a WebAssembly module", engines)
	}
}

func fetch(t *testing.T, url string) string {
	t.Helper()
	r, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil || r.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, %v", url, r.Status, err)
	}
	return string(body)
}
