// Package programtest builds the quorumlab binary for end-to-end tests.
package programtest

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
)

// builtEnv is the environment variable in which `make test-all` passes the path of the release binary that it has just built.
const builtEnv = "QUORUMLAB_TEST_PROGRAM"

// Build builds the program at the path to. Under `make test-all`, it copies the release binary instead.
func Build(to string) error {
	if built := os.Getenv(builtEnv); built != "" {
		if err := copyFile(built, to); err != nil {
			return fmt.Errorf("programtest: %s: %w", builtEnv, err)
		}
		return nil
	}
	if out, err := exec.Command("go", "build", "-buildvcs=false", "-o", to, "quorumlab/server/cmd/quorumlab").CombinedOutput(); err != nil {
		return fmt.Errorf("building the program (`make build` makes what it embeds): %w\n%s", err, out)
	}
	return nil
}

func copyFile(from, to string) error {
	// A process that a parallel test forks meanwhile would hold the copy open, and running it would fail with ETXTBSY.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o755)
	if err != nil {
		return err
	}
	if _, err := io.Copy(out, in); err != nil {
		return err
	}
	return out.Close()
}
