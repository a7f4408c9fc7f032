package host

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/maelstrom/internal/node"
)

func load(t *testing.T, args ...string) *Module {
	t.Helper()
	m, err := Load(t.Context(), program(t, "node.wasm"), args)
	must(t, err)
	t.Cleanup(m.Close)
	return m
}

// A driver steps one guest, as an event loop would.
type driver struct {
	node.Guest
	t    *testing.T
	now  time.Duration
	last node.Output
	log  string // all standard error
}

// startGuest returns a guest that has had its first step, at the start of the year 2020.
func startGuest(t *testing.T, m *Module, seed byte) *driver {
	t.Helper()
	g, err := m.Start(t.Context(), [32]byte{seed}, time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC))
	must(t, err)
	d := &driver{Guest: g, t: t}
	d.step("")
	return d
}

// step sends a line, unless it is empty, and returns the standard output.
func (d *driver) step(line string) string {
	d.t.Helper()
	if line != "" {
		line += "\n"
	}
	var err error
	d.last, err = d.Step(d.t.Context(), d.now, []byte(line))
	must(d.t, err)
	d.log += string(d.last.Stderr)
	if d.last.Wake < d.now {
		d.t.Fatalf("at %v, the guest wants to wake at %v", d.now, d.last.Wake)
	}
	return string(d.last.Stdout)
}

// ask sends a line, and then wakes the guest when it wants until the output ends with suffix or the guest exits.
func (d *driver) ask(line, suffix string) string {
	d.t.Helper()
	output := d.step(line)
	for !strings.HasSuffix(output, suffix) && d.last.Exit == "" {
		if d.last.Wake > d.now+time.Hour {
			d.t.Fatalf("the guest waits forever, after %.300q", output)
		}
		d.now = d.last.Wake
		output += d.step("")
	}
	return output
}

func TestAStalledOrCanceledStepEndsAndAResetRecovers(t *testing.T) {
	m := load(t)
	g := startGuest(t, m, 1)
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	_, err := g.Step(ctx, 0, []byte("spin\n"))
	wantEqual(t, err, context.DeadlineExceeded)
	m.Close()

	m.stepLimit = 200 * time.Millisecond
	must(t, m.Reset(t.Context()))
	spinner, err := m.Start(t.Context(), [32]byte{}, time.Now())
	must(t, err)
	_, err = spinner.Step(t.Context(), 0, []byte("spin\n"))
	wantEqual(t, err, node.ErrStalled)
	must(t, spinner.Kill(t.Context()))

	m.stepLimit = defaultStepLimit
	must(t, m.Reset(t.Context()))
	wantEqual(t, startGuest(t, m, 1).step("echo alive"), "alive\n")
	_, err = g.Step(t.Context(), 0, nil)
	wantText(t, err, "its module was reset")
}

func TestABusyLoopThatNeverLooksForInputStallsOverManySteps(t *testing.T) {
	m := load(t)
	m.stepLimit = 100 * time.Millisecond // the watchdog keeps the limit with which it started
	polling, spinning := startGuest(t, m, 1), startGuest(t, m, 2)
	polling.step("yield")
	for start := time.Now(); time.Since(start) < 2*m.stepLimit; {
		polling.now = polling.last.Wake
		polling.step("")
	}
	output, err := spinning.Step(t.Context(), 0, []byte("gosched\n"))
	for start := time.Now(); err == nil && time.Since(start) < time.Minute; {
		output, err = spinning.Step(t.Context(), output.Wake, nil)
	}
	wantEqual(t, err, node.ErrStalled)
}

func TestACrashOfTheChildIsAnErrorButNotAStall(t *testing.T) {
	m := load(t)
	g := startGuest(t, m, 1)
	m.child.kill()
	<-m.child.gone
	_, err := g.Step(t.Context(), 0, nil)
	wantText(t, err, "the process for virtual time")
	wantEqual(t, errors.Is(err, node.ErrStalled), false)

	must(t, m.Reset(t.Context()))
	m.child.kill()
	must(t, m.Reset(t.Context()))
	wantEqual(t, startGuest(t, m, 1).step("echo alive"), "alive\n")
}

func TestLoadSaysWhyAModuleIsNotAWASIProgram(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir()) // these modules must not push real ones out of the cache
	const header = "\x00asm\x01\x00\x00\x00"
	sized := func(s string) string { return string(rune(len(s))) + s }
	importing := func(module, name string) string { // a function with no parameters or results
		return header + "\x01" + sized("\x01\x60\x00\x00") + "\x02" + sized("\x01"+sized(module)+sized(name)+"\x00\x00")
	}
	for _, c := range []struct{ code, want string }{
		{"", "not a WebAssembly module"},
		{"#!/bin/sh\n", "not a WebAssembly module"},
		{"\x00asm\x0d\x00\x01\x00", "WASI preview 2"},
		{header + "\x01\x7f", "it is damaged"},
		{header, "no function _start"},
		{importing("gojs", "debug"), `imports "debug" from "gojs"`},
		{importing("wasi_snapshot_preview1", "fd_write"), `"fd_write" with other types`},
	} {
		path := filepath.Join(t.TempDir(), "bad.wasm")
		must(t, os.WriteFile(path, []byte(c.code), 0o666))
		_, err := Load(t.Context(), path, nil)
		wantText(t, err, path, c.want)
	}
}
