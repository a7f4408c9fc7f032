package host

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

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

func TestGuestsShareALimitOnMemoryWhichAKillGivesBack(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("untouched memory is not free there")
	}
	m := load(t)
	allocate := func() *driver {
		g := startGuest(t, m, 1)
		g.ask("allocate 450000000", "\n")
		return g
	}
	first := allocate()
	for range 3 {
		wantEqual(t, allocate().last.Exit, "")
	}
	wantText(t, allocate().last.Exit, "all nodes together may have 2048 MiB")
	must(t, first.Kill(t.Context()))
	wantEqual(t, allocate().last.Exit, "")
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
