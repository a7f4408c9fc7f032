//go:build unix

package program

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// nodeScript writes a script that has no #! line, which Maelstrom accepts too.
func nodeScript(t *testing.T, text string) string {
	path := filepath.Join(t.TempDir(), "node.sh")
	if err := os.WriteFile(path, []byte(text+"\n"), 0o777); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestANodeThatCannotStartShowsItsStandardErrorAndGetsItsArguments(t *testing.T) {
	node := nodeScript(t, `echo "got $1 $2 $PYTHONUNBUFFERED" >&2; test -f "$3" && exit 3`)
	code, stdout, stderr := run(t, "test", "--bin", node, "--", "--rate", "--", "test.go")
	if code != 2 || stdout != "" || !strings.Contains(stderr, "exited with status 3") || !strings.Contains(stderr, "got --rate -- 1") {
		t.Errorf("got %d, %q, %q", code, stdout, stderr)
	}
}

func TestASignalEndsEveryNodeAndItsChildren(t *testing.T) {
	for _, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM} {
		// Each node and its child hold this pipe open, so it ends only when they all have.
		fifo, temp := filepath.Join(t.TempDir(), "alive"), t.TempDir()
		if err := syscall.Mkfifo(fifo, 0o666); err != nil {
			t.Fatal(err)
		}
		node := nodeScript(t, `trap '' INT TERM HUP; exec 3>"$1"; sleep 600 & echo >&3; wait`)
		cmd := exec.Command(os.Args[0], "test", "--bin", node, "--node-count", "2", fifo)
		var output strings.Builder
		cmd.Env, cmd.Stderr = append(os.Environ(), asProgram+"=1", "TMPDIR="+temp), &output
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		alive, err := os.Open(fifo)
		if err != nil {
			t.Fatal(err)
		}
		lines := bufio.NewReader(alive)
		if _, err := io.ReadFull(lines, make([]byte, 2)); err != nil {
			t.Fatal(err)
		}
		if err := cmd.Process.Signal(signal); err != nil {
			t.Fatal(err)
		}
		_, readErr := io.ReadAll(lines)
		_ = cmd.Wait() // its status is checked below
		left, _ := os.ReadDir(temp)
		if readErr != nil || cmd.ProcessState.ExitCode() != 1 || !strings.Contains(output.String(), "interrupted") || len(left) > 0 {
			t.Errorf("%v: got %v, %v, %q, and the files %v", signal, readErr, cmd.ProcessState, &output, left)
		}
		alive.Close()
	}
}

func TestAFlagWithoutItsDashesIsPointedOut(t *testing.T) {
	node := nodeScript(t, "echo not JSON; sleep 600")
	code, stdout, stderr := run(t, "test", "--bin", node, "--out", filepath.Join(t.TempDir(), "run.txt"), "nemesis", "partition")
	if code != 1 || !strings.Contains(stdout, "is not a JSON object: not JSON") || !strings.Contains(stdout, "Did you mean --nemesis?") {
		t.Errorf("got %d, %q, %q", code, stdout, stderr)
	}
}
