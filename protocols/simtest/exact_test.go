package simtest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/protocols/history"
	"quorumlab/protocols/simtest/internal/exact"
)

// useRuntimeRandomness depends on map order, select, scheduling, math/rand/v2 and garbage collection.
func useRuntimeRandomness(_ *Cluster, n *Node) {
	ready := make(chan int)
	close(ready)
	for key := range map[int]bool{1: true, 2: true, 3: true, 4: true} {
		go func() {
			for range 3 {
				n.Save("garbage", make([]byte, 1<<19))
				select {
				case <-ready:
					post(n, fmt.Sprint("http://bank/?", key))
				case <-time.After(0):
					post(n, fmt.Sprint("http://bank/?", rand.Int()))
				}
			}
		}()
	}
}

// One test has all cases, selected by the seed, because each test would start another host.
func TestExactMode(t *testing.T) {
	t.Parallel()
	cases := []struct {
		test func(*Cluster)
		want string
	}{
		{afterRequest(useRuntimeRandomness), "holds"},
		{afterRequest(holdMutexAcrossIO), "holds"},
		{checkout(true), "holds"},
		{checkout(false), "order 2 was charged twice"},
		{afterRequest(panicLater), "panic: later"},
		{afterRequest(func(c *Cluster, _ *Node) { text, _ := os.ReadFile("../../go.mod"); c.Failf("%s", text) }), "module quorumlab"},
		{afterRequest(spin), "no progress for 10 s"},
	}
	run := recorder(t, Options{Exact: true}, func(c *Cluster) { cases[int(c.world.Seed)%len(cases)].test(c) })
	testinput.Files(t, "internal/exacthost", "clock_wasip1.go")
	first := run(0)
	for range 10 {
		if again := run(0); again.String() != first.String() {
			t.Fatalf("a seed gave\n%s\nand then\n%s", first, again)
		}
	}
	if other := run(uint64(len(cases))); !first.Exact || fmt.Sprint(other.Messages) == fmt.Sprint(first.Messages) {
		t.Errorf("another seed gave the same messages, or the mode is wrong:\n%s", other)
	}
	for seed, c := range cases {
		if v := run(uint64(seed)).Check(); (v.Outcome == history.Holds) != (c.want == "holds") || !strings.Contains(string(v.Outcome)+v.Text, c.want) {
			t.Errorf("seed %d: got %+v, want %s", seed, v, c.want)
		}
	}

	t.Run("a package that does not compile for WASI is named", func(t *testing.T) {
		for _, source := range []string{"package db\nimport \"syscall\"\nvar _ = syscall.Mmap", "//go:build unix\n\npackage db"} {
			dir := t.TempDir()
			os.Mkdir(filepath.Join(dir, "db"), 0o777)
			for name, text := range map[string]string{"go.mod": "module shop\ngo 1.26", "db/db.go": source, "a_test.go": `package a; import _ "shop/db"`} {
				os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666)
			}
			_, err := exact.Start(t.Context(), dir, dir, os.Environ())
			if text := fmt.Sprint(err); !strings.Contains(text, "package shop/db does not compile for WASI") || !strings.Contains(text, "default mode") {
				t.Errorf("got %s", text)
			}
		}
	})
}

func TestImportingSimtestDoesNotCompileWazero(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", ".").Output()
	if err != nil || !strings.Contains(string(out), "testing/synctest") || strings.Contains(string(out), "wazero") {
		t.Errorf("%v:\n%s", err, out)
	}
}
