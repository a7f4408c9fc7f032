package rooms

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/script/declare"
)

// openProgram opens a log with a program of almost the largest size, and counts how often it is compiled.
func openProgram(t testing.TB) (r *roomlog.Room, compiled *int) {
	language, compiled := declare.Language(), new(int)
	compile := language.Program.Compile
	language.Program.Compile = func(source string) (*engine.Protocol, error) { *compiled++; return compile(source) }
	text := "class Server:\n    def do_add(self, n=1):\n" + strings.Repeat("        self.total = [n + 1, (n, 2)]\n", 1500)
	r = roomlog.New(func(string) *engine.Protocol { return language })
	for _, e := range []roomlog.Entry{{Is: "open", V: roomlog.LatestVersion, Scenario: text}, {Is: "join", U: "ana", Name: "Ana"}} {
		if out := r.Apply(e); out.Reason != "" {
			t.Fatal(out.Say)
		}
	}
	return r, compiled
}

func TestARoomCompilesItsProgramOnce(t *testing.T) {
	r, compiled := openProgram(t)
	for i := range 10 {
		if out := r.Apply(roomlog.Entry{Is: "act", By: 1, K: int64(i + 1), Do: fmt.Sprintf("command n1 add n=%d", i)}); out.Reason != "" {
			t.Fatal(out.Say)
		}
	}
	if *compiled != 1 {
		t.Errorf("compiled %d times", *compiled)
	}
}

func BenchmarkOpenARoomWithALargeProgram(b *testing.B) {
	for b.Loop() {
		openProgram(b)
	}
}
