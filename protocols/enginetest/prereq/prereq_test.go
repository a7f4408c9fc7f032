package prereq_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
)

// A recorder notes how a test would have ended.
type recorder struct {
	testing.TB
	outcome string
}

func (r *recorder) Skip(args ...any)  { r.outcome = "skip: " + fmt.Sprint(args...) }
func (r *recorder) Fatal(args ...any) { r.outcome = "fail: " + fmt.Sprint(args...) }
func (r *recorder) Fatalf(format string, args ...any) {
	r.Fatal(fmt.Sprintf(format, args...))
}

func TestAMissingPrerequisiteSkipsUnlessItShouldBeThere(t *testing.T) {
	present := func() error { return nil }
	tool := prereq.Program("quorumlab-no-such-tool", "tools")
	site := func() error { return &prereq.Missing{Reason: "no site", Built: true} }
	misconfigured := func() error { return errors.New("a wrong setting") }
	const noTool = "missing prerequisite: quorumlab-no-such-tool is not installed; " +
		"on Debian, run `sudo apt-get install -y tools`"
	for _, c := range []struct {
		check         prereq.Check
		ci, makeLevel string
		want          string
	}{
		{present, "true", "1", ""},
		{tool, "", "", "skip: " + noTool},
		{tool, "", "1", "skip: " + noTool},
		{tool, "true", "", "fail: " + noTool + " (an error because CI is set)"},
		{site, "", "", "skip: missing prerequisite: no site"},
		{site, "", "1", "fail: missing prerequisite: no site (an error under make)"},
		{site, "true", "", "fail: missing prerequisite: no site (an error because CI is set)"},
		{misconfigured, "", "", "fail: a wrong setting"},
	} {
		t.Setenv("CI", c.ci)
		t.Setenv("MAKELEVEL", c.makeLevel)
		r := &recorder{TB: t}
		if prereq.Require(r, present, c.check); r.outcome != c.want {
			t.Errorf("CI=%s MAKELEVEL=%s: got %q, want %q", c.ci, c.makeLevel, r.outcome, c.want)
		}
	}
}

func write(t *testing.T, file, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
		t.Fatal(err)
	}
}

func TestACachedSkipEndsWhenThePrerequisiteAppears(t *testing.T) {
	module, bin := filepath.Join(t.TempDir(), "a module"), t.TempDir()
	for _, name := range []string{"prereq.go", "programs.go"} {
		testinput.Files(t, name)
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		write(t, filepath.Join(module, "prereq", name), string(source))
	}
	write(t, filepath.Join(module, "go.mod"), "module scratch\n\ngo 1.27\n")
	write(t, filepath.Join(module, "check", "check_test.go"), `package check
import ("testing"; "scratch/prereq")
func Test(t *testing.T) { prereq.Require(t, prereq.Site, prereq.NodeModules, prereq.Program("scratch-tool", "x")) }`)
	expect := func(want string) {
		t.Helper()
		test := exec.Command("go", "test", "-vet=off", "-v", "./check")
		test.Dir = module
		test.Env = append(test.Environ(), "GOWORK=off", "CI=", "MAKELEVEL=",
			"PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"))
		if out, err := test.CombinedOutput(); err != nil || !strings.Contains(string(out), want) {
			t.Fatalf("want %q, got %v:\n%s", want, err, out)
		}
	}
	expect("missing prerequisite: the site is not built; run `make site`")
	write(t, filepath.Join(module, "server/assets/dist/manifest.json"), "")
	expect("missing prerequisite: web/node_modules is not installed; run `make site`")
	write(t, filepath.Join(module, "web/node_modules/.package-lock.json"), "")
	expect("missing prerequisite: scratch-tool is not installed")
	expect("(cached)")
	write(t, filepath.Join(bin, "scratch-tool"), "")
	expect("--- PASS: Test")
}
