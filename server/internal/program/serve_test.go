package program

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/rooms/wire"
	"quorumlab/wasm/modules"
)

// serveArgs returns a command line that serves on free ports with the given data folder.
func serveArgs(data string) []string {
	return []string{"serve", "--addr", "127.0.0.1:0", "--admin-addr", "127.0.0.1:0", "--data", data}
}

// served starts the whole program in this process and returns the site's address, "http://127.0.0.1:40001".
func served(t *testing.T, args ...string) string {
	t.Helper()
	prereq.Require(t, prereq.Site)
	address, stop, err := startServing(append(serveArgs(t.TempDir()), args...))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := stop(); err != nil {
			t.Error(err)
		}
	})
	return address
}

// sharedSite is like served without arguments, but all tests get the same server. They must only read its pages.
func sharedSite(t *testing.T) string {
	t.Helper()
	prereq.Require(t, prereq.Site)
	address, err := startSharedSite()
	if err != nil {
		t.Fatal(err)
	}
	return address
}

// stopSharedSite stops that server, if a test has started it.
var stopSharedSite = func() error { return nil }

var startSharedSite = sync.OnceValues(func() (string, error) {
	data, err := os.MkdirTemp("", "quorumlab-test-")
	if err != nil {
		return "", err
	}
	address, stop, err := startServing(serveArgs(data))
	if err != nil {
		return "", errors.Join(err, os.RemoveAll(data))
	}
	stopSharedSite = func() error { return errors.Join(stop(), os.RemoveAll(data)) }
	return address, nil
})

// startServing runs a serve command in this process. stop ends it, and fails unless it exits cleanly.
func startServing(args []string) (address string, stop func() error, err error) {
	ctx, cancel := context.WithCancel(context.Background())
	listening, ended := make(chan string, 1), make(chan int, 1)
	var errs bytes.Buffer
	m := withStreams(strings.NewReader(""), io.Discard, &errs)
	m.Listening = func(site, _ net.Addr) { listening <- "http://" + site.String() }
	go func() { ended <- m.Run(ctx, args) }()
	select {
	case address := <-listening:
		return address, func() error {
			cancel()
			if code := <-ended; code != 0 {
				return fmt.Errorf("exit %d:\n%s", code, errs.String())
			}
			return nil
		}, nil
	case code := <-ended:
		cancel()
		return "", nil, fmt.Errorf("exit %d before it listened:\n%s", code, errs.String())
	}
}

// uncompressed doesn't ask for gzip, which each new server would take seconds to make of the modules. Packages server and assets test it.
var uncompressed = http.Client{Transport: &http.Transport{DisableCompression: true}}

func get(t *testing.T, url string) (*http.Response, []byte) {
	t.Helper()
	r, err := uncompressed.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatalf("%s: %v", url, err)
	}
	return r, body
}

func TestEveryAssetOfTheHomePageIsServedAsImmutable(t *testing.T) {
	site := served(t)
	r, home := get(t, site+"/")
	if r.StatusCode != http.StatusOK {
		t.Fatalf("the home page: %s", r.Status)
	}
	seen := follow(t, site, home)
	for _, name := range append(modules.Names(), "worker", "quorum-lab", "first", "site", "quorumlab", "favicon") {
		found := false
		for path := range seen {
			found = found || strings.HasPrefix(path, manifest.URLPrefix+name+"-")
		}
		if !found {
			t.Errorf("%s is not among the loaded assets %v", name, seen)
		}
	}
}

// follow fetches the assets that a page loads, transitively, and returns them by path.
func follow(t *testing.T, site string, page []byte) map[string][]byte {
	t.Helper()
	loaded := regexp.MustCompile(`/assets/[^"')]+|[a-z-]+-[A-Z2-7]{8}\.wasm`) // the worker uses relative URLs
	seen := make(map[string][]byte)
	var from func(name string, text []byte)
	from = func(name string, text []byte) {
		for _, path := range loaded.FindAllString(string(text), -1) {
			path = manifest.URLPrefix + strings.TrimPrefix(path, manifest.URLPrefix)
			if _, ok := seen[path]; ok {
				continue
			}
			r, body := get(t, site+path)
			seen[path] = body
			if r.StatusCode != http.StatusOK || !strings.Contains(r.Header.Get("Cache-Control"), "immutable") {
				t.Errorf("%s, loaded by %s: %s, %s", path, name, r.Status, r.Header.Get("Cache-Control"))
			}
			if strings.HasPrefix(r.Header.Get("Content-Type"), "text/") {
				from(path, body)
			}
		}
	}
	from("the page", page)
	return seen
}

func TestTheBuildIDIsTheHashOfTheServedModules(t *testing.T) {
	site := served(t)
	_, home := get(t, site+"/")
	files := follow(t, site, home)
	whole := sha256.New()
	for _, name := range modules.Names() {
		found := 0
		for path, module := range files {
			if named := manifest.URLPrefix + name + "-"; strings.HasPrefix(path, named) && len(path) == len(named+"QEUK4U4M.wasm") && bytes.HasPrefix(module, []byte("\x00asm")) {
				whole.Write(module)
				found++
			}
		}
		if found != 1 {
			t.Fatalf("the page loads %d modules %s", found, name)
		}
	}
	_, version, _ := run(t, "version")
	if want := hex.EncodeToString(whole.Sum(nil)); !strings.Contains(version, want) {
		t.Errorf("the modules hash to %s; version says\n%s", want, version)
	}
}

func TestPagesHaveACanonicalURLOnlyWithAPublicURL(t *testing.T) {
	_, page := get(t, served(t, "--url", "https://quorumlab.example/")+"/")
	if !strings.Contains(string(page), `<link rel="canonical" href="https://quorumlab.example/"`) {
		t.Errorf("no canonical URL in\n%s", page)
	}
	_, page = get(t, served(t)+"/")
	if strings.Contains(string(page), "canonical") {
		t.Errorf("a canonical URL without --url in\n%s", page)
	}
}

// A process is the real program, running as a subprocess.
type process struct {
	*exec.Cmd
	site, admin string
	stderr      bytes.Buffer
}

func launch(t *testing.T, args ...string) *process {
	t.Helper()
	prereq.Require(t, prereq.Site)
	p := &process{Cmd: exec.Command(os.Args[0], append(serveArgs(t.TempDir()), args...)...)}
	p.Env = append(os.Environ(), asProgram+"=1")
	p.Cmd.Stderr = &p.stderr
	out, err := p.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := p.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = p.Process.Kill(); _, _ = p.Process.Wait() })
	in := bufio.NewReader(out)
	if _, err := fmt.Fscanf(in, "Quorumlab is at %s\n", &p.site); err != nil {
		t.Fatalf("expected the site's address: %v\n%s", err, p.stderr.String())
	}
	if _, err := fmt.Fscanf(in, "Metrics are at %s\n", &p.admin); err != nil {
		t.Fatalf("expected the address of the metrics: %v\n%s", err, p.stderr.String())
	}
	if line, err := in.ReadString('\n'); line != "Only this machine can reach it.\n" {
		t.Fatalf("expected who can reach the site, got %q: %v", line, err)
	}
	return p
}

func TestTheProgramStopsCleanlyOnEitherSignal(t *testing.T) {
	for _, signal := range []syscall.Signal{syscall.SIGTERM, syscall.SIGINT} {
		p := launch(t)
		if r, _ := get(t, p.site+"/healthz"); r.StatusCode != http.StatusOK {
			t.Errorf("/healthz: %s", r.Status)
		}
		if r, body := get(t, p.admin); r.StatusCode != http.StatusOK || !bytes.Contains(body, []byte("quorumlab_build_info")) {
			t.Errorf("metrics at %s: %s", p.admin, r.Status)
		}
		if err := p.Process.Signal(signal); err != nil {
			t.Fatal(err)
		}
		if err := p.Wait(); err != nil {
			t.Errorf("%v: %v\n%s", signal, err, p.stderr.String())
		}
		if !strings.Contains(p.stderr.String(), "msg=stopped") {
			t.Errorf("%v: the log does not end with the stop:\n%s", signal, p.stderr.String())
		}
	}
}

func TestASecondSignalEndsTheProgramAtOnce(t *testing.T) {
	p := launch(t, "--drain", "1h")
	for _, status := range []int{http.StatusOK, http.StatusServiceUnavailable} { // signal once when ready, and again while draining
		for end := time.Now().Add(time.Minute); ; time.Sleep(5 * time.Millisecond) {
			if r, _ := get(t, p.site+"/readyz"); r.StatusCode == status {
				break
			}
			if time.Now().After(end) {
				t.Fatalf("timed out waiting for /readyz to return %d", status)
			}
		}
		if err := p.Process.Signal(syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
	}
	ended := make(chan error, 1)
	go func() { ended <- p.Wait() }()
	select {
	case err := <-ended:
		if err == nil || !strings.Contains(err.Error(), "terminated") {
			t.Errorf("got %v, want termination by the signal", err)
		}
	case <-time.After(time.Minute):
		t.Error("the server kept draining")
	}
}

func TestTheWholeProgramServesRooms(t *testing.T) {
	p := launch(t)
	for end := time.Now().Add(20 * time.Second); ; time.Sleep(5 * time.Millisecond) {
		if r, _ := get(t, p.site+"/readyz"); r.StatusCode == http.StatusOK {
			break
		}
		if time.Now().After(end) {
			t.Fatal("timed out waiting for /readyz")
		}
	}
	r, err := http.Post(p.site+"/rooms", "application/json", strings.NewReader(`{"name":"Ana","scenario":"cluster mutex nodes=3\n"}`))
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	var pass wire.Pass
	if err := json.NewDecoder(r.Body).Decode(&pass); err != nil || pass.Secret == "" {
		t.Fatalf("%s: %v", r.Status, err)
	}
	c, _, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(p.site, "http")+"/ws", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if err := c.WriteJSON(wire.Hello{M: "hello", V: wire.Version, Room: pass.Room, Who: pass.Who, Secret: pass.Secret}); err != nil {
		t.Fatal(err)
	}
	var w wire.Welcome
	if err := c.ReadJSON(&w); err != nil || w.M != "welcome" || w.P != 1 || w.Code != pass.Code {
		t.Errorf("%+v, %v", w, err)
	}
	if _, all := get(t, p.admin); !bytes.Contains(all, []byte("\nquorumlab_room_sockets 1\n")) {
		t.Error("the metrics do not count the connection")
	}
}
