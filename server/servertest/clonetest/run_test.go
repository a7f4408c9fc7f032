package clonetest

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/web/tests/chromium"
)

// buildPatience allows for empty caches on a busy machine.
const buildPatience = 15 * time.Minute

// Each message is checked in a browser as soon as it is printed. The tests of server/internal/build/devserver also stop the
// build at each message, and cover the rest of it without compiling; -every follows the real build to its end.
func TestMakeRunShowsALiveClusterThenTheSiteAndThenEachEdit(t *testing.T) {
	prereq.Require(t, prereq.Site, prereq.Program("make", "make"), chromium.Installed)
	c := cloneWithNodeModules(t)
	gate := filepath.Join(t.TempDir(), "gate")
	terminal := makeRun(t, c, "GO="+goThatWaitsFor(t, gate))
	browser, end, err := chromium.Start(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer end()
	page := tab{t, browser}

	site := terminal.await(`^Raft is ready at (http://[\d.:]+)\.`)[1]
	page.open(site)
	page.press("Kill the leader")
	page.shows(`Leaders\s*1\s*n[2-5]`)
	page.shows("Build tools")
	write(t, gate, "")

	terminal.await(`^Quorumlab is at ` + site + `$`)
	terminal.await(`^The home page, Raft, two-phase commit and sagas are ready`)
	for _, protocol := range []string{"raft", "twophase", "saga"} {
		module := regexp.MustCompile(`/assets/\w+-starter-\w+\.wasm`).FindString(fetch(t, site+"/play/"+protocol))
		if module == "" || !strings.HasPrefix(fetch(t, site+module), "\x00asm") {
			t.Errorf("%s does not run on a starter, and only those are built first", protocol)
		}
	}
	page.until("the stand-in has become the home page", `!!document.querySelector("quorum-lab[controls=picture]")?.shadowRoot?.querySelector(".alive")`)
	if *every {
		terminal.await(`^All engines and rooms are ready`)
		c.must(t, filepath.Join(c.dir, "build", "quorumlab"), "room", "open", "raft/leader-crash", "--server", site, "--as", "Ana", "--do", "play", "--until", "100ms")
		terminal.await(`^The whole site is up to date`)
	}

	const engine, title = "protocols/models/twophase/sandbox.go", `"Kill after deciding"`
	page.open(site + "/play/twophase")
	page.shows("Kill after deciding")
	replaceIn(t, c, engine, title, "undeclared")
	terminal.await(engine + `:\d+:\d+: undefined: undeclared`)
	terminal.await(`^The last good build is still being served`)
	page.open(site + "/play/twophase")
	page.shows("Kill after deciding")
	replaceIn(t, c, engine, "undeclared", `"An edited incident"`)
	page.shows("An edited incident")
	if !*every {
		return
	}

	replaceIn(t, c, "web/src/base/words/sandbox.ts", `"Start over"`, `"An edited button"`)
	page.shows("An edited button")
	page.open(site + "/lessons/elections")
	replaceIn(t, c, "lessons/elections/lesson.md", "by majority vote", "in an edited lesson")
	page.shows("in an edited lesson")
	replaceIn(t, c, "server/internal/pages/layout.templ", "{ f.Words.Site.Footer }", "An edited template")
	page.shows("An edited template")
	terminal.await(`^The whole site is up to date`)
}

func TestMakeRunSaysAtOnceThatItsPortIsTaken(t *testing.T) {
	prereq.Require(t, prereq.Node)
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	standIn := filepath.Join(root(t), "web", "standin", "main.js")
	for address, want := range map[string]string{
		taken.Addr().String(): "another program is using it. To use other ports: make run ADDR=",
		"8080":                "ADDR=8080: expected HOST:PORT or :PORT",
	} {
		if _, stderr, code := (command{t.TempDir(), nil}).run(t, "node", standIn, address); code != 1 || !strings.Contains(stderr, want) {
			t.Errorf("%s: exit %d: %s", address, code, stderr)
		}
	}
}

// cloneWithNodeModules makes a fresh clone that shares this checkout's npm packages, so that it downloads nothing.
func cloneWithNodeModules(t *testing.T) command {
	t.Helper()
	c := clone(t, publish(t))
	if err := os.Symlink(filepath.Join(root(t), "web", "node_modules"), filepath.Join(c.dir, "web", "node_modules")); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(c.dir, "build", "node.stamp"), c.must(t, "node", "-p", `[process.version, process.platform, process.arch].join(" ")`))
	return c
}

// goThatWaitsFor returns a go command that compiles the site's builder only once a file exists.
func goThatWaitsFor(t *testing.T, gate string) string {
	t.Helper()
	program := filepath.Join(t.TempDir(), "go")
	script := fmt.Sprintf("#!/bin/sh\n[ \"$1\" != build ] || until [ -e %q ]; do sleep 0.1; done\nexec go \"$@\"\n", gate)
	if err := os.WriteFile(program, []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	return program
}

func replaceIn(t *testing.T, c command, file, old, new string) {
	t.Helper()
	path := filepath.Join(c.dir, filepath.FromSlash(file))
	text, err := os.ReadFile(path)
	if err != nil || !strings.Contains(string(text), old) {
		t.Fatalf("%s does not have %s: %v", file, old, err)
	}
	write(t, path, strings.Replace(string(text), old, new, 1))
}

// A terminal has the lines that make run prints.
type terminal struct {
	*testing.T
	lines <-chan string
}

// makeRun starts make run on a free port. At the end of the test it stops it, and checks that it has cleaned up.
func makeRun(t *testing.T, c command, variables ...string) terminal {
	t.Helper()
	cmd := exec.Command("make", append([]string{"run", "ADDR=127.0.0.1:0", "ADMIN="}, variables...)...)
	cmd.Dir, cmd.Env = c.dir, append(os.Environ(), "MAKEFLAGS=", "XDG_DATA_HOME="+t.TempDir())
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	lines := make(chan string, 1000)
	go func() {
		defer close(lines)
		for in := bufio.NewScanner(out); in.Scan(); {
			t.Log(in.Text())
			lines <- in.Text()
		}
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM) // an error means that it has exited
		for range lines {                       // they end when every process that make has started has exited
		}
		_ = cmd.Wait() // make ends with the signal
		if left, _ := filepath.Glob(filepath.Join(c.dir, "build", "run-*")); len(left) > 0 {
			t.Errorf("make run has left %v", left)
		}
	})
	return terminal{t, lines}
}

// await skips to the next line that matches a regular expression, and returns the submatches.
func (t terminal) await(pattern string) []string {
	t.Helper()
	wanted, deadline := regexp.MustCompile(pattern), time.After(buildPatience)
	for {
		select {
		case line, open := <-t.lines:
			if !open {
				t.Fatalf("make run has ended without printing %s", pattern)
			}
			if match := wanted.FindStringSubmatch(line); match != nil {
				return match
			}
		case <-deadline:
			t.Fatalf("make run has not printed %s", pattern)
		}
	}
}

// A tab is a browser's page, which may reload at any time.
type tab struct {
	*testing.T
	ctx context.Context
}

// pageText is an expression for the text of the page and of its first figure.
const pageText = `document.body.textContent + document.querySelector("quorum-lab")?.shadowRoot?.textContent`

func (p tab) open(url string) {
	p.Helper()
	if err := chromedp.Do(p.ctx, chromedp.Navigate(url)); err != nil {
		p.Fatal(err)
	}
}

func (p tab) press(button string) {
	p.Helper()
	p.until("the figure has the button "+button, fmt.Sprintf(`(() => {
		const buttons = document.querySelector("quorum-lab").shadowRoot.querySelectorAll(".alive button:enabled:not([aria-disabled=true])");
		[...buttons].find((b) => b.textContent.includes(%q)).click();
		return true;
	})()`, button))
}

func (p tab) shows(pattern string) {
	p.Helper()
	p.until("the page shows "+pattern, fmt.Sprintf(`new RegExp(%q).test(%s)`, pattern, pageText))
}

// until waits for an expression to be true. An exception counts as false, as does a reload that interrupts it.
func (p tab) until(what, holds string) {
	p.Helper()
	for deadline := time.Now().Add(buildPatience / 3); ; time.Sleep(100 * time.Millisecond) {
		ok, err := chromedp.Run(p.ctx, chromedp.Evaluate[bool](holds))
		if ok {
			return
		}
		if time.Now().After(deadline) {
			text, _ := chromedp.Run(p.ctx, chromedp.Evaluate[string](pageText))
			p.Fatalf("gave up waiting until %s: %v\n%s", what, err, text)
		}
	}
}
