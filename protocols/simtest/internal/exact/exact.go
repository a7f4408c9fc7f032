// Package exact compiles the package under test for WASI, and runs it in the command exacthost.
package exact

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"

	"quorumlab/protocols/internal/gocmd"
)

// The guest sees the same paths on every machine, because even their lengths can change a run.
const (
	ModuleDir = "/module" // read-only
	RunDir    = "/run"
)

// A Request is one run of the guest. The host reads requests from standard input as JSON. It writes a JSON string when it is ready, and
// one after each run: how the guest ended.
type Request struct {
	Seed              uint64
	Args, Env         []string
	ModuleDir, RunDir string // on the host
	Output            string // the file for the guest's standard output and error
}

// A Host is a process that runs the guest.
type Host struct {
	cmd       *exec.Cmd
	requests  io.Writer
	responses *json.Decoder
	stderr    bytes.Buffer
	moduleDir string
	guestDir  string // the package's
}

// Start compiles the tests in packageDir and starts a host for them. It keeps its files in tempDir.
func Start(ctx context.Context, packageDir, tempDir string, env []string) (*Host, error) {
	goCommand := gocmd.Go{Dir: packageDir, Env: env}.With("CGO_ENABLED=0")
	goMod, err := goCommand.Run(ctx, "env", "GOMOD")
	if err != nil {
		return nil, fmt.Errorf("exact mode needs the go command and the package's source: %w", err)
	}
	h := &Host{moduleDir: filepath.Dir(goMod)}
	relative, err := filepath.Rel(h.moduleDir, packageDir)
	if err != nil || goMod == os.DevNull {
		return nil, fmt.Errorf("exact mode must run in the package's source folder, and %s is in no module", packageDir)
	}
	h.guestDir = filepath.ToSlash(filepath.Join(ModuleDir, relative))

	guest, host := filepath.Join(tempDir, "test.wasm"), filepath.Join(tempDir, "exacthost.exe")
	if err := goCommand.ForWASI().Compile(ctx, guest, ".", "test", "-c", "-vet=off", "-tags="+BuildSetting("-tags")); err != nil {
		return nil, compileError(err)
	}
	if err := goCommand.Compile(ctx, host, hostPackage, "build"); err != nil {
		return nil, fmt.Errorf("cannot build the host for exact mode; go mod tidy adds the module that it needs: %w", err)
	}
	h.cmd = exec.CommandContext(ctx, host, guest)
	h.cmd.Env, h.cmd.Stderr = env, &h.stderr
	return h, h.start()
}

const hostPackage = "quorumlab/protocols/simtest/internal/exacthost"

// BuildSetting returns the value of a flag, such as "-tags", with which this binary was built, or "".
func BuildSetting(flag string) string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if s.Key == flag {
				return s.Value
			}
		}
	}
	return ""
}

func compileError(err error) error {
	if failure, ok := errors.AsType[*gocmd.Error](err); ok && failure.Package() != "" {
		return fmt.Errorf("package %s does not compile for WASI (GOOS=wasip1), which exact mode needs; "+
			"use the default mode, or keep that package out of this test\n%s", failure.Package(), failure.Output)
	}
	return fmt.Errorf("cannot compile the test for exact mode: %w", err)
}

func (h *Host) start() (err error) {
	if h.requests, err = h.cmd.StdinPipe(); err != nil {
		return err
	}
	stdout, err := h.cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := h.cmd.Start(); err != nil {
		return err
	}
	h.responses = json.NewDecoder(stdout)
	_, err = h.response()
	return err
}

func (h *Host) response() (status string, err error) {
	if err := h.responses.Decode(&status); err != nil {
		h.Close()
		return "", fmt.Errorf("the host for exact mode ended (%v): %s", h.cmd.ProcessState, &h.stderr)
	}
	return status, nil
}

// Run runs the guest once, and returns how it ended. Canceling ctx ends the host, because nothing else can interrupt a guest.
func (h *Host) Run(ctx context.Context, r Request) (status string, err error) {
	r.ModuleDir, r.Env = h.moduleDir, append(r.Env, "PWD="+h.guestDir)
	defer context.AfterFunc(ctx, h.kill)()
	if err := json.NewEncoder(h.requests).Encode(r); err != nil {
		return "", err
	}
	return h.response()
}

func (h *Host) kill() { _ = h.cmd.Process.Kill() } // it fails only if the host has ended

// Close ends the host and waits for it.
func (h *Host) Close() {
	h.kill()
	_ = h.cmd.Wait() // it reports the kill
}
