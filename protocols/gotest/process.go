package gotest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"quorumlab/protocols/gotest/internal/checkout"
	"quorumlab/protocols/gotest/internal/guest/kernel"
	"quorumlab/protocols/gotest/internal/seeded"
)

// realPerCPULimit bounds a run's real time, for code that blocks in a system call and so uses no CPU.
const realPerCPULimit = 30

// A process is one finished execution of the test binary.
type process struct {
	events []byte
	stderr string // what the runtime printed; the program's own output is among the events
	cpu    time.Duration
	status string
}

// execute runs the binary in a new folder, which is also its place for temporary files. The binary can't start processes, and ends by
// itself if this one is killed.
func (t *tester) execute(ctx context.Context, seed uint64, args ...string) (*process, error) {
	dir, err := os.MkdirTemp(t.temp, "run-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	workDir, err := checkout.MakeWorkDir(t.Dir, dir)
	if err != nil {
		return nil, err
	}
	events, err := os.Create(filepath.Join(dir, "events"))
	if err != nil {
		return nil, err
	}
	defer events.Close()

	limited, cancel := context.WithTimeout(ctx, realPerCPULimit*t.CPULimit)
	defer cancel()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(limited, t.binary, args...)
	cmd.Dir, cmd.Stderr, cmd.ExtraFiles = workDir, &stderr, []*os.File{events}
	cmd.Env = slices.Concat(t.env, seeded.Env(), []string{"PWD=" + workDir, "TMPDIR=" + dir,
		fmt.Sprintf("%s=%d", kernel.SeedVariable, seed), fmt.Sprintf("%s=%d", kernel.CPULimitVariable, t.CPULimit/time.Second)})
	cmd.SysProcAttr = endsWithParent()
	err = cmd.Run()
	if _, ran := errors.AsType[*exec.ExitError](err); ctx.Err() != nil || err != nil && !ran {
		return nil, errors.Join(ctx.Err(), err)
	}
	state := cmd.ProcessState
	p := &process{stderr: stderr.String(), cpu: state.UserTime() + state.SystemTime(), status: state.String()}
	p.events, err = os.ReadFile(events.Name())
	return p, err
}
