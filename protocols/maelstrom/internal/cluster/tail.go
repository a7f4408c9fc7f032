package cluster

import (
	"slices"
	"strings"
)

const (
	tailLinesKept  = 400
	tailLinesShown = 24
)

// A tail has the last lines of a node's standard error.
type tail struct{ lines []string }

func (t *tail) add(line string) {
	if len(t.lines) == 2*tailLinesKept {
		t.lines = slices.Delete(t.lines, 0, tailLinesKept)
	}
	t.lines = append(t.lines, line)
}

// String returns the start of a panic, which a long stack trace can follow, or else the last lines.
func (t *tail) String() string {
	start := slices.IndexFunc(t.lines, beginsPanic)
	if start < 0 {
		start = max(0, len(t.lines)-tailLinesShown)
	}
	return strings.Trim(strings.Join(t.lines[start:min(len(t.lines), start+tailLinesShown)], "\n"), "\n")
}

// beginsPanic recognizes Go, Rust and Java. A Python traceback ends with its cause.
func beginsPanic(line string) bool {
	rust := strings.HasPrefix(line, "thread '") && strings.Contains(line, " panicked at ")
	return rust || slices.ContainsFunc([]string{"panic: ", "fatal error: ", "Exception in thread \""}, func(start string) bool {
		return strings.HasPrefix(line, start)
	})
}
