// Package child runs work in a copy of this program, within limits on time and memory. The budgets of the evaluator should stop any
// user's program first; these limits hold even if the evaluator has a bug.
//
// The parent calls [Run] with the name of a command. That command must start with:
//
//	if child.Is() {
//		return child.Serve(stdin, stdout, work)
//	}
package child

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"
)

// variable is set in the environment of a child.
const variable = "QUORUMLAB_CHILD"

// Limits bound one child process.
type Limits struct {
	Time     time.Duration // elapsed, not CPU time
	MemoryMB int
}

// Default is far above what a correct solution of a lab needs.
var Default = Limits{Time: 3 * time.Minute, MemoryMB: 2048}

// Stopped says why a child that had started did not finish its work.
type Stopped string

func (s Stopped) Error() string { return string(s) }

// Is reports whether this process is a child.
func Is() bool { return os.Getenv(variable) != "" }

type request[Job any] struct {
	MemoryMB int
	Job      Job
}

// Run starts a child, gives it a job, and calls receive with each reply as it arrives. The child has exited when Run returns. The
// error is a [Stopped] if the child exceeded a limit or crashed, and ctx.Err() if ctx was canceled.
func Run[Job, Reply any](ctx context.Context, command string, limits Limits, job Job, receive func(Reply)) error {
	if Is() {
		return errors.New("a child process can't start another")
	}
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("cannot start a child process: %w", err)
	}
	limited, cancel := context.WithTimeout(ctx, limits.Time)
	defer cancel()
	cmd := exec.CommandContext(limited, self, command)
	var stderr head
	cmd.Env, cmd.Stderr = append(os.Environ(), variable+"=1"), &stderr
	err = exchange(cmd, request[Job]{limits.MemoryMB, job}, receive)
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err == nil:
		return nil
	case limited.Err() != nil:
		return Stopped(fmt.Sprintf("it exceeded the time limit of %v", limits.Time))
	case cmd.ProcessState == nil:
		return fmt.Errorf("cannot start a child process: %w", err)
	case cmd.ProcessState.ExitCode() == exitMemory:
		return Stopped(fmt.Sprintf("it exceeded the memory limit of %d MB", limits.MemoryMB))
	}
	first, _, _ := strings.Cut(stderr.text.String(), "\n")
	return Stopped(strings.TrimSpace(fmt.Sprintf("its process ended unexpectedly (%v) %s", err, first)))
}

// exchange runs cmd. It keeps the child's standard input open, because the child exits when that closes.
func exchange[Reply any](cmd *exec.Cmd, request any, receive func(Reply)) error {
	in, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	err = gob.NewEncoder(in).Encode(request)
	for replies := gob.NewDecoder(out); err == nil; {
		var r reply[Reply]
		if err = replies.Decode(&r); r.Last {
			break
		} else if err == nil {
			receive(r.Reply)
		}
	}
	in.Close()
	if exited := cmd.Wait(); err != nil && exited != nil {
		return exited
	}
	return err
}

// A head keeps the start of what is written to it.
type head struct{ text bytes.Buffer }

func (h *head) Write(p []byte) (int, error) {
	h.text.Write(p[:min(len(p), 300-h.text.Len())])
	return len(p), nil
}
