package host

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/maelstrom/internal/node"
	"quorumlab/protocols/maelstrom/internal/trace"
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

func TestAGuestGetsItsArgumentsAndInputAndThenWaits(t *testing.T) {
	g := startGuest(t, load(t, "a b", "", "é"), 1)
	wantEqual(t, g.step("args"), `["a b" "" "é"]`+"\n")
	wantEqual(t, g.step("log hello"), "")
	wantEqual(t, string(g.last.Stderr), "hello\n")
	wantEqual(t, g.last.Wake, trace.Never)
	wantEqual(t, g.step("signals"), "done\n")
	long := strings.Repeat("0123456789", 30_000)
	wantEqual(t, g.ask("echo "+long, "\n"), long+"\n")
}

func TestTimersFireInVirtualTimeWhileAGuestWaitsForInput(t *testing.T) {
	g := startGuest(t, load(t), 1)
	g.step("after 30m")
	g.step("after 2s")
	g.now = time.Second
	wantEqual(t, g.step("now"), "2020-01-01 00:00:01.000\n")
	wantEqual(t, g.ask("", "\n"), "after 2s\n")
	wantEqual(t, g.now.Round(time.Millisecond), 2*time.Second)
	wantEqual(t, g.ask("", "\n"), "after 30m\n")
	wantEqual(t, g.now.Round(time.Millisecond), 30*time.Minute)
}

func TestAPollReportsEverySubscriptionThatIsReady(t *testing.T) {
	m := load(t)
	for _, c := range []struct {
		line, events string
		at           time.Duration
	}{
		{"poll-clocks 2020-01-01 00:00:03", "2:0 \n", 3 * time.Second},
		{"poll-clocks 2020-01-01 00:00:05", "2:0 3:0 \n", 5 * time.Second},
		{"poll-clocks 2020-01-01 00:00:09", "3:0 \n", 5 * time.Second},
		{"poll-clocks 2019-01-01 00:00:00", "2:0 \n", time.Second},
		{"poll-files", "2:0 3:8 \n", time.Second},
	} {
		g := startGuest(t, m, 1)
		g.now = time.Second
		wantEqual(t, g.ask(c.line, "\n"), c.events)
		wantEqual(t, g.now, c.at)
	}
	g := startGuest(t, m, 1)
	g.step("poll-clocks 2020-01-01 00:00:03")
	wantEqual(t, g.step("echo input"), "5:0 \ninput\n")
}

func TestBusyLoopsLetTimePass(t *testing.T) {
	m := load(t)
	for _, line := range []string{"yield", "poll-zero", "watch-clock 1h"} {
		g := startGuest(t, m, 1)
		g.step(line)
		if g.last.Wake <= 0 || g.last.Wake > 2*time.Millisecond {
			t.Errorf("%s: the guest wakes at %v, want a short sleep", line, g.last.Wake)
		}
	}
	g := startGuest(t, m, 1)
	g.ask("watch-clock 20ms", "done\n")
	wantEqual(t, g.now.Round(10*time.Millisecond), 20*time.Millisecond)

	g = startGuest(t, load(t, "busy"), 1)
	wantEqual(t, g.step("hello"), "hello\n")
}

func TestASeedDeterminesAllThatAGuestDoes(t *testing.T) {
	run := func(m *Module, seed byte) (transcript string) {
		must(t, m.Reset(t.Context()))
		g := startGuest(t, m, seed)
		for range 5 {
			transcript += fmt.Sprintln(g.step("random"), g.last.Wake)
			g.now += time.Second
		}
		return transcript
	}
	m := load(t)
	first := run(m, 1)
	wantEqual(t, strings.Count(first, "\n"), 25)
	if run(m, 2) == first {
		t.Errorf("two seeds gave\n%s", first)
	}
	wantEqual(t, run(m, 1), first)
	wantEqual(t, run(load(t), 1), first)
}

func TestTheEndOfAGuestIsReportedAndHarmsNoOther(t *testing.T) {
	m := load(t)
	other := startGuest(t, m, 1)
	for _, c := range []struct{ line, exit, stderr string }{
		{"exit 0", "exited with status 0", ""},
		{"exit 3", "exited with status 3", ""},
		{"panic boom", "exited with status 2", "panic: boom"},
		{"trap", "crashed (WebAssembly trap: out of bounds memory access)", "main.runOnPlatform"},
		{"allocate 600000000", "ran out of memory (a node may have 512 MiB) and exited with status 2", "out of memory"},
		{"bad-address", "crashed (it passed WASI an address outside its memory)", ""},
	} {
		g := startGuest(t, m, 1)
		g.ask(c.line, "never printed")
		wantText(t, g.log, c.stderr)
		wantEqual(t, g.last.Exit, c.exit)
		wantEqual(t, g.last.Wake, trace.Never)
		wantEqual(t, g.step("echo again"), "")
		wantEqual(t, g.last.Exit, c.exit)
		must(t, g.Kill(t.Context()))
	}
	wantEqual(t, other.step("echo alive"), "alive\n")
}

func TestAFloodOfOutputIsReturnedInPartsAndOneOfLogsKeepsItsEnd(t *testing.T) {
	g := startGuest(t, load(t), 1)
	g.now = time.Second
	first := g.step("flood 3000000")
	wantEqual(t, len(first), 1<<20)
	wantEqual(t, g.last.Wake, g.now)
	wantEqual(t, first+g.ask("", "\n"), strings.Repeat("x", 3_000_000)+"\n")

	g.step("flood-log 5000000")
	wantEqual(t, string(g.last.Stderr), strings.Repeat("x", 1<<20-len("end"))+"end")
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

	m.stepLimit = StepLimit
	must(t, m.Reset(t.Context()))
	wantEqual(t, startGuest(t, m, 1).step("echo alive"), "alive\n")
	_, err = g.Step(t.Context(), 0, nil)
	wantText(t, err, "its module was reset")
}

func TestACrashOfTheChildIsAnErrorButNotAStall(t *testing.T) {
	m := load(t)
	g := startGuest(t, m, 1)
	m.child.kill()
	<-m.child.gone
	_, err := g.Step(t.Context(), 0, nil)
	wantText(t, err, "the process for virtual time")
	wantEqual(t, errors.Is(err, node.ErrStalled), false)
}

func TestFilesAreSharedAndSurviveAKillButNotAReset(t *testing.T) {
	m := load(t)
	g := startGuest(t, m, 1)
	g.now = time.Minute
	wantEqual(t, g.step("write state 42"), "<nil>\n")
	wantEqual(t, g.step("write /tmp/log text"), "<nil>\n")
	wantEqual(t, g.step("write /dev/stdout text"), "text<nil>\n")
	must(t, g.Kill(t.Context()))

	g = startGuest(t, m, 2)
	wantEqual(t, g.step("read state"), "42 <nil>\n")
	wantEqual(t, g.step("stat /tmp/log"), "2020-01-01 00:01:00 4\n")
	wantText(t, g.step("read "+filepath.ToSlash(program(t, "node.wasm"))), "No such file")
	g.step("write big")
	wantEqual(t, g.step("grow 1000"), "<nil>\n")
	wantText(t, g.step("grow 200000000"), "No space left")

	must(t, m.Reset(t.Context()))
	wantText(t, startGuest(t, m, 1).step("read state"), "No such file")
}

func TestFilesBehaveAsOnLinux(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the expected results come from this machine's file system")
	}
	g := startGuest(t, load(t), 1)
	for seed := range 20 {
		line := fmt.Sprint("files ", seed)
		native := exec.Command(program(t, "node.exe"))
		native.Dir, native.Stdin = t.TempDir(), strings.NewReader(line)
		output, err := native.Output()
		must(t, err)
		got, want := strings.Split(g.ask(line, "done\n"), "\n"), strings.Split(string(output), "\n")
		for i := range want {
			if got[i] != want[i] {
				t.Fatalf("seed %d: after\n%s\ngot %s, want %s", seed, strings.Join(want[max(0, i-10):i], "\n"), got[i], want[i])
			}
		}
	}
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
