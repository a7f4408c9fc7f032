package crosstest

import (
	"bufio"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"syscall"
)

// stop ends a program that has been started.
func stop(cmd *exec.Cmd) {
	_ = cmd.Process.Signal(syscall.SIGTERM) // it may have exited already; a background job would ignore SIGINT
	_ = cmd.Wait()
}

// startAndRead starts a program, and returns what follows mark in the first line that contains it. pipe is cmd.StdoutPipe or
// cmd.StderrPipe. Unless there is an error, the caller must stop the program.
func startAndRead(cmd *exec.Cmd, pipe func() (io.ReadCloser, error), mark string) (string, error) {
	said, err := pipe()
	if err != nil {
		return "", err
	}
	if err := cmd.Start(); err != nil {
		return "", err
	}
	for lines := bufio.NewReader(said); ; {
		line, err := lines.ReadString('\n')
		if _, rest, ok := strings.Cut(line, mark); ok {
			go func() { _, _ = io.Copy(io.Discard, lines) }() // drain the pipe so that the program doesn't block
			return strings.TrimSpace(rest), nil
		}
		if err != nil {
			stop(cmd)
			return "", fmt.Errorf("%s exited before printing %q: %w", cmd, mark, err)
		}
	}
}
