package stacks

import (
	"slices"
	"strings"
	"testing"
)

const (
	waiting = `goroutine 7 [sync.Mutex.Lock, 2 minutes]:
sync.(*Mutex).Lock(...)
	sync/mutex.go:46
6.5840/raft.(*Raft).step(0xc000100000, {0x1, 0x2})
	/my labs/src/raft/raft.go:12 +0x1d
6.5840/raft.Make.func1()
	/my labs/src/raft/make.go:30 +0x25
created by 6.5840/raft.Make in goroutine 1
	/my labs/src/raft/make.go:29 +0x4f`

	panicking = `goroutine 71 [running]:
testing.tRunner.func1()
	testing/testing.go:1875 +0x35b
panic({0x5c0, 0x6a0})
	runtime/panic.go:783 +0x132
6.5840/raft.TestOne(0xc000102000)
	6.5840/raft/raft_test.go:9 +0x10`

	report = "panic: no\n\n" + panicking + "\n\n" + waiting + "\n\nrax 0x0"
)

func inRaft(function string) bool { return strings.HasPrefix(function, "6.5840/") }

func TestAnotherProgramsStackTracesAreRead(t *testing.T) {
	if got := slices.Collect(Goroutines(report)); !slices.Equal(got, []string{panicking, waiting}) {
		t.Errorf("the goroutines are %q", got)
	}
	deep := "goroutine 1 [running]:" + strings.Repeat("\n6.5840/raft.f()\n\traft.go:1", 100)
	for _, c := range []struct{ what, got, want string }{
		{"goroutine 7", Goroutine(report, 7), waiting},
		{"a goroutine that has ended", Goroutine(report, 1), ""},
		{"a state with a duration", State(waiting), "sync.Mutex.Lock"},
		{"a state", State(panicking), "running"},
		{"the state of no goroutine", State(""), ""},
		{"the innermost line", Line(waiting, inRaft), "raft.go:12"},
		{"no line", Line(waiting, func(string) bool { return false }), ""},
		{"a brief trace", Brief(waiting, inRaft), "raft.(*Raft).step at raft.go:12\nraft.Make.func1 at make.go:30\nstarted by raft.Make at make.go:29"},
		{"a deep trace", Brief(deep, inRaft) + "\n", strings.Repeat("raft.f at raft.go:1\n", briefFramesMax)},
		{"the line of a panic", Line(FromPanic(panicking), func(string) bool { return true }), "raft_test.go:9"},
		{"no panic", FromPanic(waiting), waiting},
	} {
		if c.got != c.want {
			t.Errorf("%s: got %q, want %q", c.what, c.got, c.want)
		}
	}
}

func TestAFrameWithoutAnOffsetHasAPlainLine(t *testing.T) {
	const stack = "goroutine 7 [running]:\ncourse/raft.spin()\n\tcourse/raft/election.go:126 fp=0x7a8506792a0 sp=0x7a850679298 pc=0x6aa540\n"
	if got := Line(stack, func(string) bool { return true }); got != "election.go:126" {
		t.Errorf("got %q", got)
	}
}
