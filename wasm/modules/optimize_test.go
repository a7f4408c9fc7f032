package modules

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/wasm/modules/internal/direct"
)

// generatedFunctions returns Go functions whose blocks jump to each other at random, so their loops overlap and have several entries.
// The blocks also switch goroutines, grow the stack and panic.
func generatedFunctions(random *rand.Rand, count int) string {
	var b strings.Builder
	b.WriteString("package main\n\nimport \"runtime\"\n\nvar generated = []func(uint32) uint32{\n")
	for range count {
		blocks := 1 + random.IntN(14)
		if random.IntN(20) == 0 {
			blocks = 90 // the table's numbers need several bytes
		}
		effects := []string{"", "", "runtime.Gosched()", "x += grow(x % 40)"}
		b.WriteString("func(x uint32) (y uint32) {\nfuel := 300\n")
		if random.IntN(2) == 0 {
			b.WriteString("defer func() { if recover() != nil { runtime.Gosched(); y += 7 } }()\n")
			effects = append(effects, "if x>>8%53 == 0 { y += *nothing }", "if x>>8%59 == 0 { y += empty[x] }", "defer func() { y ^= y >> 3 }()")
		}
		for i := range blocks {
			label := func() int { return random.IntN(blocks) }
			fmt.Fprintf(&b, "if false { goto L%d }\nL%[1]d:\nx = x*1664525 + %d\ny = y*31 + x>>16\n", i, random.Uint32())
			fmt.Fprintf(&b, "%s\nif fuel--; fuel < 0 { return }\n", effects[random.IntN(len(effects))])
			switch random.IntN(5) {
			case 0: // falls through
			case 1:
				fmt.Fprintf(&b, "switch x >> 29 {\ncase 0: goto L%d\ncase 1, 5: goto L%d\ncase 2: goto L%d\n}\n", label(), label(), label())
			case 2:
				fmt.Fprintf(&b, "for i := range x >> 30 { y += i; %s }\n", effects[random.IntN(len(effects))])
			default:
				fmt.Fprintf(&b, "if x>>31 == 0 { goto L%d }\n", label())
			}
		}
		fmt.Fprintf(&b, "goto L%d\n},\n", random.IntN(blocks))
	}
	return b.String() + "}\n"
}

func output(t *testing.T, dir string, cmd *exec.Cmd) []string {
	t.Helper()
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out[:min(len(out), 4000)])
	}
	return strings.Split(string(out), "\n")
}

func mustRead(t *testing.T, file string) []byte {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func mustWrite(t *testing.T, file string, data []byte) {
	t.Helper()
	if err := os.WriteFile(file, data, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestDirectBranches(t *testing.T) {
	const functions = 120
	dir := t.TempDir()
	mustWrite(t, filepath.Join(dir, "go.mod"), []byte("module branches\n\ngo 1.27\n"))
	mustWrite(t, filepath.Join(dir, "main.go"), mustRead(t, "testdata/branches/main.go"))
	mustWrite(t, filepath.Join(dir, "generated.go"), []byte(generatedFunctions(rand.New(rand.NewPCG(1, 2)), functions)))
	output(t, dir, Go("build", "", "-o", "linked.wasm", "."))
	linked := mustRead(t, filepath.Join(dir, "linked.wasm"))
	optimized := func(t *testing.T, module []byte, plain string) (file string) {
		t.Setenv(plainSwitch, plain)
		file = filepath.Join(t.TempDir(), "optimized.wasm")
		mustWrite(t, file, module)
		if err := Optimize(file); err != nil {
			t.Fatal(err)
		}
		return file
	}
	shortened := func(t *testing.T, module []byte) []byte {
		short, err := shorten(module)
		if err != nil {
			t.Fatal(err)
		}
		return short
	}
	version := direct.GoVersion(linked)
	needTestedGo := func(t *testing.T) {
		if !direct.Tested(version) {
			t.Skipf("%s builds plain modules; internal/direct/version.go says how to add it", version)
		}
	}

	t.Run("the module names the toolchain's version", func(t *testing.T) {
		if want := output(t, dir, exec.Command("go", "env", "GOVERSION"))[0]; version != want {
			t.Errorf("got %q, want %q", version, want)
		}
	})

	t.Run("the program prints what it prints natively", func(t *testing.T) {
		prereq.Require(t, prereq.Node)
		script, err := Exec()
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute) // a wrong branch can loop forever
		defer cancel()
		runner := filepath.Join(filepath.Dir(script), "wasm_exec_node.js")
		got := output(t, dir, exec.CommandContext(ctx, "node", runner, optimized(t, linked, "")))
		want := output(t, dir, exec.Command("go", "run", "."))
		if len(got) != len(want) || len(want) < functions {
			t.Fatalf("got %d lines, natively %d", len(got), len(want))
		}
		for i := range want {
			if got[i] != want[i] {
				t.Errorf("got %q, natively %q", got[i], want[i])
			}
		}
	})

	// A release of Go that changes the shape of its output fails here, and not only in the benchmarks.
	t.Run("every function with a table is rewritten", func(t *testing.T) {
		needTestedGo(t)
		rewritten, counts, err := direct.Rewrite(linked)
		if err != nil || counts.Skipped > 0 || counts.Rewritten < 1000+functions {
			t.Fatalf("got %+v, %v; want the runtime's functions and ours, and none skipped", counts, err)
		}
		for _, off := range []string{"", "0"} {
			if !bytes.Equal(mustRead(t, optimized(t, linked, off)), withDeltas(shortened(t, rewritten))) {
				t.Errorf("with %s=%q, Optimize does not apply the pass", plainSwitch, off)
			}
		}
	})

	t.Run("the switch builds a plain module", func(t *testing.T) {
		if !bytes.Equal(mustRead(t, optimized(t, linked, "1")), shortened(t, linked)) {
			t.Error("the code was changed")
		}
		if why := WhyPlain(linked); !strings.Contains(why, plainSwitch) {
			t.Errorf("the reason is %q", why)
		}
	})

	t.Run("an untested version of Go builds a plain module", func(t *testing.T) {
		future := "go9" + strings.TrimPrefix(version, "go1")
		other := bytes.ReplaceAll(linked, []byte(version), []byte(future))
		if !bytes.Equal(mustRead(t, optimized(t, other, "")), shortened(t, other)) {
			t.Error("the code was changed")
		}
		if why := WhyPlain(other); !strings.Contains(why, future) {
			t.Errorf("the reason is %q", why)
		}
	})
}
