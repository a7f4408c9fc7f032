package clonetest

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
)

// address is the repository's URL in these tests. The domain is reserved (RFC 2606), and git maps it to a local repository.
const address = "quorumlab.invalid/lab/quorumlab.git"

// A command runs programs in dir, with env added to the test's environment.
type command struct {
	dir string
	env []string
}

// run returns a program's output and exit code.
func (c command) run(t *testing.T, name string, args ...string) (stdout, stderr string, code int) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Env = c.dir, append(os.Environ(), c.env...)
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	err := cmd.Run()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return out.String(), errs.String(), cmd.ProcessState.ExitCode()
}

// must is like run, but fails the test unless the program succeeds.
func (c command) must(t *testing.T, name string, args ...string) string {
	t.Helper()
	stdout, stderr, code := c.run(t, name, args...)
	if code != 0 {
		t.Fatalf("%s %s: exit %d\n%s%s", name, strings.Join(args, " "), code, stdout, stderr)
	}
	return stdout
}

// recorded ensures that the checkout is recorded as a test input only once.
var recorded sync.Once

// root returns the checkout's folder. git, go, make and npm read it, so every test that calls root depends on all of it.
func root(t *testing.T) string {
	t.Helper()
	dir, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	recorded.Do(func() { testinput.Files(t, dir) })
	return dir
}

// publish commits this checkout to a local repository, and returns an environment in which address resolves to it.
func publish(t *testing.T) []string {
	t.Helper()
	prereq.Require(t, prereq.Program("git", "git"))
	dir := t.TempDir()
	bare, config := filepath.Join(dir, "quorumlab.git"), filepath.Join(dir, "gitconfig")
	lines := "[user]\n\tname = Somebody\n\temail = somebody@quorumlab.invalid\n[url \"file://" + dir + "/\"]\n\tinsteadOf = https://quorumlab.invalid/lab/\n" +
		"[core]\n\tcompression = 0\n[pack]\n\twindow = 0\n" // a copy on the same disk is not worth compressing
	if err := os.WriteFile(config, []byte(lines), 0o644); err != nil {
		t.Fatal(err)
	}
	env := []string{"GIT_CONFIG_GLOBAL=" + config, "GIT_CONFIG_NOSYSTEM=1", "GOPRIVATE=quorumlab.invalid"}
	// The same files then have the same module version, whose compiled packages Go's cache keeps.
	env = append(env, "GIT_AUTHOR_DATE=2026-01-01T00:00:00Z", "GIT_COMMITTER_DATE=2026-01-01T00:00:00Z")
	here := command{root(t), env}
	here.must(t, "git", "init", "--quiet", "--bare", "--initial-branch=main", bare)
	here.must(t, "git", "--git-dir="+bare, "--work-tree=.", "add", "--all")
	here.must(t, "git", "--git-dir="+bare, "--work-tree=.", "commit", "--quiet", "--message=As it is here")
	return env
}

// clone makes a fresh clone and returns a command that runs in it. Its path has a space.
func clone(t *testing.T, env []string) command {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "quorum lab")
	command{t.TempDir(), env}.must(t, "git", "clone", "--quiet", "https://"+address, dir)
	return command{dir, env}
}
