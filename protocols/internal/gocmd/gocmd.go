// Package gocmd runs the go command to compile a user's code: for WASI, or with an overlay on the standard library.
package gocmd

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"
)

// A Go runs the go command in a folder.
type Go struct {
	Dir  string   // absolute
	Env  []string // the whole environment
	Path string   // of the command; "" finds it in PATH
}

// With adds environment variables, which replace those of the same name.
func (g Go) With(env ...string) Go {
	g.Env = slices.Concat(g.Env, env)
	return g
}

// ForWASI makes WASI preview 1 the target.
func (g Go) ForWASI() Go { return g.With("GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0") }

// Run returns the command's standard output, trimmed. Its error is an [*Error].
func (g Go) Run(ctx context.Context, args ...string) (string, error) {
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, cmp.Or(g.Path, "go"), args...)
	cmd.Dir, cmd.Env = g.Dir, g.With("PWD="+g.Dir).Env
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	// Killed at once, the command would leave its compiler or linker running.
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(os.Interrupt) }, 3*time.Second
	if err := cmd.Run(); err != nil {
		return "", &Error{Err: err, Output: strings.TrimSpace(stderr.String() + stdout.String())}
	}
	return strings.TrimSpace(stdout.String()), nil
}

// Compile runs a command, such as "build" or "test -c", that writes a package's binary to out. The binary depends neither on where
// the source is nor on its state in version control.
func (g Go) Compile(ctx context.Context, out, importPath string, command ...string) error {
	flags := []string{"-trimpath", "-buildvcs=false", "-race=false", "-cover=false", "-o", out, importPath}
	_, err := g.Run(ctx, slices.Concat(command, flags)...)
	return err
}

// An Error is a failure of the go command.
type Error struct {
	Err    error
	Output string // what the command printed
}

func (e *Error) Error() string { return strings.TrimSpace(fmt.Sprintf("%v\n%s", e.Err, e.Output)) }
func (e *Error) Unwrap() error { return e.Err }

// Package returns the import path of the first package that did not compile, or "" if the failure was of another kind.
func (e *Error) Package() string {
	for _, pattern := range []string{`(\S+): build constraints exclude all Go files`, `(?m)^# (\S+)`} {
		if m := regexp.MustCompile(pattern).FindStringSubmatch(e.Output); m != nil {
			return m[1]
		}
	}
	return ""
}
