// Package suite runs the examples' test binaries as a user would, to check that the bugs fail and the fixes pass.
package suite

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/protocols/internal/recording"
)

// A program is the compiled tests of one example.
type program struct {
	binary, source string
}

func build(t testing.TB, pkg string, flags ...string) program {
	t.Helper()
	p := program{filepath.Join(t.TempDir(), "example.exe"), filepath.Join("..", "..", pkg)}
	testinput.Files(t, filepath.Join("..", ".."))
	cmd := exec.Command("go", append([]string{"test", "-c", "-vet=off", "-o", p.binary}, flags...)...)
	if cmd.Dir = p.source; slices.Contains(flags, "-race") {
		cmd.Env = append(cmd.Environ(), "CGO_ENABLED=1")
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("compiling %s: %v\n%s", pkg, err, out)
	}
	return p
}

type result struct {
	passed bool
	output string
	cpu    time.Duration // including child processes
	text   string        // the recording of the last seed
	*recording.Recording
}

// run runs one test, which must save a recording.
func (p program) run(t testing.TB, test string, args ...string) result {
	t.Helper()
	cmd := exec.Command(p.binary, append([]string{"-test.v", "-test.run=^" + test + "$", "-simtest.keep"}, args...)...)
	if cmd.Dir = p.source; !slices.Contains(args, "-simtest.exact") { // which needs the source and the go command
		cmd.Dir, cmd.Env = t.TempDir(), append(os.Environ(), "PATH=") // so that no installed quorumlab makes a page
	}
	out, err := cmd.CombinedOutput()
	saved := regexp.MustCompile(`saved: (.+)`).FindSubmatch(out)
	if saved == nil {
		t.Fatalf("%s %v saved no recording: %v\n%s", test, args, err, out)
	}
	r := result{passed: err == nil, output: string(out), cpu: cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()}
	text, err := os.ReadFile(strings.TrimSpace(string(saved[1])))
	if r.text = string(text); err == nil {
		r.Recording, err = recording.Parse(r.text)
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// pass is like run, and the test must pass.
func (p program) pass(t testing.TB, test string, args ...string) result {
	t.Helper()
	r := p.run(t, test, args...)
	if !r.passed {
		t.Fatalf("%s %v failed:\n%s", test, args, r.output)
	}
	return r
}

func runs(n int) string { return "-simtest.runs=" + strconv.Itoa(n) }
func seed(n int) string { return "-simtest.seed=" + strconv.Itoa(n) }
