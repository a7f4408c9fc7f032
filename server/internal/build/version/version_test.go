package version

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
)

func run(t *testing.T, dir string, args ...string) string {
	t.Helper()
	cmd := exec.Command("git", append([]string{"-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
	cmd.Dir = dir
	// It is already 1 March in the committer's time zone.
	cmd.Env = append(os.Environ(), "GIT_COMMITTER_DATE=2026-03-01T08:00:00+09:00", "GIT_CONFIG_GLOBAL="+os.DevNull)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("git %v: %v\n%s", args, err, out)
	}
	return strings.TrimSpace(string(out))
}

func write(t *testing.T, dir, name, text string) {
	t.Helper()
	path := filepath.Join(dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// repository returns a checkout with one commit, and the version that it should have.
func repository(t *testing.T) (dir, version string) {
	t.Helper()
	prereq.Require(t, prereq.Program("git", "git"))
	dir = t.TempDir()
	run(t, dir, "init")
	write(t, dir, ".gitignore", "build\n")
	run(t, dir, "add", ".")
	run(t, dir, "commit", "-m", "first")
	return dir, "2026-02-28-" + run(t, dir, "rev-parse", "--short=8", "HEAD")
}

func TestAVersionIsTheCommitAndItsDateAndSaysIfFilesDiffer(t *testing.T) {
	for file, suffix := range map[string]string{"build/output": "", ".gitignore": "-modified", "lessons/new.md": "-modified"} {
		dir, version := repository(t)
		write(t, dir, file, "text\n")
		if got := OfCheckout(dir, t.Output()); got != version+suffix {
			t.Errorf("after writing %s: got %s, want %s", file, got, version+suffix)
		}
	}
}

func TestAWorktreeHasItsOwnCommit(t *testing.T) {
	dir, first := repository(t)
	run(t, dir, "worktree", "add", "--detach", "build/worktree")
	run(t, dir, "commit", "--allow-empty", "-m", "second")
	if got := OfCheckout(filepath.Join(dir, "build", "worktree"), t.Output()); got != first {
		t.Errorf("got %s, want %s", got, first)
	}
}

func TestACopyInsideAnotherRepositoryIsUnversioned(t *testing.T) {
	dir, _ := repository(t)
	write(t, dir, "copy/go.mod", "module quorumlab\n")
	var warnings strings.Builder
	if got := OfCheckout(filepath.Join(dir, "copy"), &warnings); got != Unknown || warnings.Len() > 0 {
		t.Errorf("got %s, with the warning %q", got, &warnings)
	}
}

func TestWithoutTheGitProgramABuildIsUnversionedAndSaysWhy(t *testing.T) {
	dir, _ := repository(t)
	t.Setenv("PATH", t.TempDir())
	var warnings strings.Builder
	if got := OfCheckout(dir, &warnings); got != Unknown || !strings.Contains(warnings.String(), "not found") {
		t.Errorf("got %s, with the warning %q", got, &warnings)
	}
}
