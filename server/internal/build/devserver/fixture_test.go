package devserver

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
	"quorumlab/server/internal/program"
)

// These tests run the real server on the real site's scripts. Only the compilers are replaced: a module is the text of a
// source file, and the server is a script that starts this test binary.

const (
	realSite  = "../../../assets/dist"
	asServer  = "QUORUMLAB_TEST_AS_SERVER"
	patience  = 2 * time.Minute
	malformed = "syntax error" // a source that doesn't compile
	crashing  = "exit 1"       // a lesson on which the server doesn't start

	lesson   = "lessons/elections/lesson.md"
	styles   = "web/styles/site.css"
	upToDate = "The whole site is up to date"
	lastGood = "The last good build is still being served"
)

var testModules = []string{"raft", "core", "stores", "systems"} // the first is the one that the site opens with

func sourceOf(module string) string { return "protocols/" + module + "/engine.go" }

func TestMain(m *testing.M) {
	if os.Getenv(asServer) != "" {
		program.New().Execute()
		return
	}
	os.Exit(m.Run())
}

// A fixture is a repository with its development server. It is that server's Builder and its terminal.
type fixture struct {
	*testing.T
	root, url string
	real      *manifest.Manifest

	// A builder waits at a step while that is locked. The steps are the modules, "server", and "pictures".
	gates map[string]*sync.Mutex

	mu       sync.Mutex
	terminal string   // what has not been awaited yet
	linked   []string // the modules compiled since the last edit
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	prereq.Require(t, prereq.Site, prereq.Program("sh", "dash"))
	testinput.Files(t, realSite)
	t.Parallel()
	f := &fixture{T: t, root: t.TempDir(), gates: map[string]*sync.Mutex{}}
	var err error
	if f.real, err = manifest.Load(os.DirFS(realSite)); err != nil {
		t.Fatal(err)
	}
	for _, step := range append([]string{"server", "pictures"}, testModules...) {
		f.gates[step] = new(sync.Mutex)
	}
	for _, name := range testModules {
		f.edit(sourceOf(name), name+" 1")
	}
	f.edit(lesson, "# 1")
	f.edit(styles, "/* 1 */")
	return f
}

// hold stops the builders at a step, until the result is called.
func (f *fixture) hold(step string) (release func()) {
	f.gates[step].Lock()
	return f.gates[step].Unlock
}

func (f *fixture) pass(ctx context.Context, step string) error {
	for !f.gates[step].TryLock() {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(5 * time.Millisecond):
		}
	}
	f.gates[step].Unlock()
	return nil
}

// start runs the development server until the test ends, and waits until it says that the site is open.
func (f *fixture) start(built string) {
	f.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		f.Fatal(err)
	}
	f.url = "http://" + listener.Addr().String()
	c := Config{
		Builder: f, Root: f.root, Dir: f.TempDir(), Built: built,
		FirstModules: testModules[:1], LaterModules: testModules[1:], FirstReady: "The home page and Raft",
		Addr: "127.0.0.1:0", Listen: func() (net.Listener, error) { return listener, nil },
		ServerArgs: []string{"--admin-addr", "", "--data", f.TempDir(), "--log-level", "warn"},
		Script:     []byte("reload()"), Out: f,
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() { ended <- Run(ctx, c) }()
	f.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			f.Error(err)
		}
	})
	f.await("Quorumlab is at " + f.url)
}

// started returns a fixture whose first build is complete.
func started(t *testing.T) *fixture {
	f := newFixture(t)
	release := f.hold("pictures")
	f.start("")
	f.await("All engines and rooms are ready")
	release()
	f.await(upToDate)
	return f
}

func (f *fixture) Write(p []byte) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.terminal += string(p)
	return len(p), nil
}

// await waits until the terminal has a text, and forgets everything up to there.
func (f *fixture) await(text string) {
	f.Helper()
	f.until("the terminal says "+text, func() bool {
		f.mu.Lock()
		defer f.mu.Unlock()
		_, rest, found := strings.Cut(f.terminal, text)
		if found {
			f.terminal = rest
		}
		return found
	})
}

func (f *fixture) until(what string, holds func() bool) {
	f.Helper()
	for deadline := time.Now().Add(patience); !holds(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			f.mu.Lock()
			defer f.mu.Unlock()
			f.Fatalf("gave up waiting until %s. The terminal has:\n%s", what, f.terminal)
		}
	}
}

// edit saves a source in one step, as editors do.
func (f *fixture) edit(file, text string) {
	f.Helper()
	f.mu.Lock()
	f.linked = nil
	f.mu.Unlock()
	path, temporary := filepath.Join(f.root, file), filepath.Join(f.root, ".saving")
	err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(temporary, []byte(text), 0o644), os.Rename(temporary, path))
	if err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) compiled() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.linked)
}

func (f *fixture) compile(file string) ([]byte, error) {
	text, err := os.ReadFile(filepath.Join(f.root, file))
	if string(text) == malformed {
		return nil, fmt.Errorf("%s:1:1: %s", file, malformed)
	}
	return text, err
}

func (f *fixture) Server(ctx context.Context, _ bool) (string, error) {
	line, err := f.compile(lesson)
	if err := errors.Join(err, f.pass(ctx, "server")); err != nil {
		return "", err
	}
	self, err := os.Executable()
	file := filepath.Join(f.root, "server.sh")
	script := fmt.Sprintf("#!/bin/sh\n%s\n%s=1 exec %q \"$@\"\n", line, asServer, self)
	// A file that this process has open for writing can leak into another test's child, and then cannot be executed.
	write := exec.Command("sh", "-c", `printf %s "$1" >"$0.part" && chmod +x "$0.part" && mv "$0.part" "$0"`, file, script)
	return file, errors.Join(err, write.Run())
}

func (f *fixture) Modules(ctx context.Context, names iter.Seq[string], linked func(string, []byte) error) error {
	for name := range names {
		if err := f.pass(ctx, name); err != nil {
			return err
		}
		module, err := f.compile(sourceOf(name))
		if err != nil {
			return err
		}
		f.mu.Lock()
		f.linked = append(f.linked, name)
		f.mu.Unlock()
		if err := linked(name, module); err != nil {
			return err
		}
	}
	return nil
}

// site writes the real site's files into dir, without its modules, and with some files replaced or added.
func (f *fixture) site(dir, build string, pictures bool, own map[string][]byte) (*manifest.Manifest, error) {
	own = maps.Clone(own)
	own["firsts.json"] = []byte("{}")
	sheet, err := f.compile(styles)
	if err != nil {
		return nil, err
	}
	own["site.css"] = sheet
	m := &manifest.Manifest{Build: build, Bridge: f.real.Bridge}
	for _, file := range f.real.Files {
		if file.Type == manifest.ModuleType || own[file.Name] != nil || isPictures(file) && !pictures {
			continue
		}
		file.Gz, file.Br = 0, 0
		m.Files = append(m.Files, file)
		err = errors.Join(err, linkOrCopy(filepath.Join(realSite, file.Path), filepath.Join(dir, file.Path)))
	}
	for _, name := range slices.Sorted(maps.Keys(own)) {
		data := own[name]
		path := strings.Replace(name, ".", fmt.Sprintf("-%.4X.", sha256.Sum256(data)), 1)
		file := manifest.File{Name: name, Path: path, Type: "text/plain", Size: len(data)}
		if strings.HasSuffix(name, ".wasm") {
			data, path = accept.Pack(data, "br", 1), path+".br"
			file.Type, file.Br = manifest.ModuleType, len(data)
		}
		m.Files = append(m.Files, file)
		err = errors.Join(err, replaceFile(filepath.Join(dir, path), data, 0o644))
	}
	return m, err
}

func (f *fixture) Draft(dir string) (*manifest.Manifest, error) {
	m, err := f.site(dir, manifest.ProvisionalBuild, false, map[string][]byte{})
	if err != nil {
		return nil, err
	}
	for _, name := range testModules {
		m.Files = append(m.Files, manifest.File{Name: name + ".wasm", Path: DraftPath(name), Type: manifest.ModuleType, Pending: true})
	}
	return m, nil
}

func (f *fixture) Finish(ctx context.Context, dir string, _ bool, built func(string, *manifest.Manifest) error) error {
	files, whole := map[string][]byte{}, sha256.New()
	for _, name := range slices.Sorted(slices.Values(testModules)) {
		module, err := os.ReadFile(filepath.Join(dir, DraftPath(name)))
		if err != nil {
			return err
		}
		files[name+".wasm"] = module
		whole.Write(module)
	}
	build := fmt.Sprintf("%x", whole.Sum(nil))
	files["worker.js"] = []byte("the worker of " + build)
	dist := filepath.Join(f.root, "dist")
	for _, pictures := range []bool{false, true} {
		if pictures {
			if err := f.pass(ctx, "pictures"); err != nil {
				return err
			}
		}
		if err := os.MkdirAll(dist, 0o755); err != nil {
			return err
		}
		m, err := f.site(dist, build, pictures, files)
		if err != nil {
			return err
		}
		if err := errors.Join(m.Write(dist), built(dist, m)); err != nil {
			return err
		}
	}
	return nil
}

func (f *fixture) request(method, path, body string) (*http.Response, string) {
	f.Helper()
	request, err := http.NewRequestWithContext(f.Context(), method, f.url+path, strings.NewReader(body))
	if err != nil {
		f.Fatal(err)
	}
	request.Header.Set("Accept", "text/html")
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		f.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		f.Fatal(err)
	}
	return response, string(text)
}

func (f *fixture) get(path string) string {
	f.Helper()
	response, text := f.request(http.MethodGet, path, "")
	if response.StatusCode != http.StatusOK {
		f.Fatalf("%s: %s: %s", path, response.Status, text)
	}
	return text
}

// named returns the URL at which a page has the file with a name.
func (f *fixture) named(page, name string) string {
	f.Helper()
	stem, ext, _ := strings.Cut(name, ".")
	url := regexp.MustCompile(`/assets/` + stem + `-[A-Z0-9]+\.` + ext).FindString(f.get(page))
	if url == "" {
		f.Fatalf("%s does not load %s", page, name)
	}
	return url
}

// sandboxes has a page for each module.
var sandboxes = map[string]string{"raft": "/play/etcd", "core": "/play/paxos", "stores": "/play/dynamo", "systems": "/play/mapreduce"}

// visit opens the page of a module as a browser does, and returns the module that it gets.
func (f *fixture) visit(module string) string {
	f.Helper()
	return f.get(f.named(sandboxes[module], module+".wasm"))
}

// openRoom opens a room, and returns the server's response and whether it succeeded.
func (f *fixture) openRoom() (string, bool) {
	f.Helper()
	response, text := f.request(http.MethodPost, "/rooms", `{"name": "Ana", "scenario": "cluster raft\n", "num": 1, "den": 1, "can": 1}`)
	return text, response.StatusCode < 300
}

func (f *fixture) requireRooms(when string) {
	f.Helper()
	if text, ok := f.openRoom(); !ok {
		f.Fatalf("%s, no room opens: %s", when, text)
	}
}

// versions returns what a page's script is told when it connects.
func (f *fixture) versions() (v versions) {
	f.Helper()
	socket := f.connect()
	defer socket.Close()
	return f.nextVersions(socket)
}

func (f *fixture) connect() *websocket.Conn {
	f.Helper()
	socket, _, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(f.url, "http")+socketPath, nil)
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(func() { socket.Close() })
	return socket
}

func (f *fixture) nextVersions(socket *websocket.Conn) (v versions) {
	f.Helper()
	if err := socket.SetReadDeadline(time.Now().Add(patience)); err != nil {
		f.Fatal(err)
	}
	_, text, err := socket.ReadMessage()
	if err := errors.Join(err, json.Unmarshal(text, &v)); err != nil {
		f.Fatal(err)
	}
	return v
}
