// Package exact compiles the package under test for WASI, and runs it in the command exacthost.
package exact

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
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
	goCommand := func(extraEnv []string, args ...string) (string, error) {
		cmd := exec.CommandContext(ctx, "go", args...)
		cmd.Dir, cmd.Env = packageDir, slices.Concat(env, []string{"CGO_ENABLED=0", "PWD=" + packageDir}, extraEnv)
		out, err := cmd.CombinedOutput()
		return strings.TrimSpace(string(out)), err
	}
	goMod, err := goCommand(nil, "env", "GOMOD")
	if err != nil {
		return nil, fmt.Errorf("exact mode needs the go command and the package's source: %w\n%s", err, goMod)
	}
	h := &Host{moduleDir: filepath.Dir(goMod)}
	relative, err := filepath.Rel(h.moduleDir, packageDir)
	if err != nil || goMod == os.DevNull {
		return nil, fmt.Errorf("exact mode must run in the package's source folder, and %s is in no module", packageDir)
	}
	h.guestDir = filepath.ToSlash(filepath.Join(ModuleDir, relative))

	guest, host := filepath.Join(tempDir, "test.wasm"), filepath.Join(tempDir, "exacthost.exe")
	common := []string{"-trimpath", "-buildvcs=false", "-race=false", "-cover=false", "-o"}
	if out, err := goCommand([]string{"GOOS=wasip1", "GOARCH=wasm"},
		slices.Concat([]string{"test", "-c", "-vet=off", "-tags=" + BuildSetting("-tags")}, common, []string{guest})...); err != nil {
		return nil, compileError(out, err)
	}
	if out, err := goCommand(nil, slices.Concat([]string{"build"}, common, []string{host, hostPackage})...); err != nil {
		return nil, fmt.Errorf("cannot build the host for exact mode; go mod tidy adds the module that it needs: %w\n%s", err, out)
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

func compileError(output string, err error) error {
	for _, pattern := range []string{`(\S+): build constraints exclude all Go files`, `(?m)^# (\S+)`} {
		if m := regexp.MustCompile(pattern).FindStringSubmatch(output); m != nil {
			return fmt.Errorf("package %s does not compile for WASI (GOOS=wasip1), which exact mode needs; "+
				"use the default mode, or keep that package out of this test\n%s", m[1], output)
		}
	}
	return fmt.Errorf("cannot compile the test for exact mode: %w\n%s", err, output)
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
