package testmodule

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// A tool runs go and git in one folder.
type tool struct {
	dir string
	env []string // added to the process's
}

func (t tool) with(env ...string) tool {
	return tool{dir: t.dir, env: slices.Concat(t.env, env)}
}

var downloadPages = map[string]string{"go": "https://go.dev/dl", "git": "https://git-scm.com/downloads"}

// run returns the program's standard output, even if it fails. The error is then what it wrote to standard error.
func (t tool) run(ctx context.Context, program string, args ...string) (string, error) {
	var stdout, stderr strings.Builder
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir = t.dir
	cmd.Env = append(cmd.Environ(), t.env...)
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	cmd.WaitDelay = time.Second // after a cancellation, its children may hold the pipes open
	err := cmd.Run()
	switch complaint := strings.TrimSpace(stderr.String()); {
	case err == nil, errors.Is(err, exec.ErrWaitDelay): // a shared SSH connection outlives a git that succeeded
		return stdout.String(), nil
	case errors.Is(err, exec.ErrNotFound):
		return "", fmt.Errorf("the %s command is not in PATH; install it from %s", program, downloadPages[program])
	case complaint != "":
		return stdout.String(), errors.New(complaint)
	}
	return stdout.String(), fmt.Errorf("%s %s: %w", program, args[0], err)
}

// goJSON runs the go command, and decodes its output into result.
func (t tool) goJSON(ctx context.Context, result any, args ...string) error {
	out, err := t.run(ctx, "go", args...)
	if err != nil {
		return err
	}
	return json.Unmarshal([]byte(out), result)
}
