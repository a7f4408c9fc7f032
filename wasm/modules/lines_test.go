package modules

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
)

// program faults several calls deep, and prints the trace after a collection has walked the same stack.
const program = `package main

import "runtime"

func main() {
	defer func() {
		recover()
		b := make([]byte, 1<<12)
		println(string(b[:runtime.Stack(b, false)]))
	}()
	outer([]int{1, 2})
}

//go:noinline
func outer(xs []int) int { return via(1, func() int { return via("a", func() int { return inner(append(xs, 3)) }) }) }

//go:noinline
func via[T any](_ T, f func() int) int { return f() }

//go:noinline
func inner(xs []int) int { runtime.GC(); return xs[len(xs)] }
`

func TestAModuleWithoutTablesOfLinesRunsAndItsTracesNameFunctions(t *testing.T) {
	prereq.Require(t, prereq.Node)
	dir := t.TempDir()
	for name, text := range map[string]string{"go.mod": "module tiny\n\ngo 1.27\n", "wasm/cmd/tiny/main.go": program} {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	file := filepath.Join(dir, "tiny.wasm")
	if err := Build(dir, "tiny", file); err != nil {
		t.Fatal(err)
	}
	script, err := Exec()
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command("node", filepath.Join(filepath.Dir(script), "wasm_exec_node.js"), file).CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	said := string(out)
	if !strings.Contains(said, "main.inner(") || !strings.Contains(said, "main.outer(") || strings.Count(said, "main.via[...](") != 2 {
		t.Errorf("expected a trace with the names of functions:\n%s", said)
	}
	if strings.Contains(said, "main.go:") {
		t.Errorf("this toolchain lays its tables out otherwise, and modules are a sixteenth larger than they need be: see lines.go\n%s", said)
	}
}
