package simtest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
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

// useFiles changes files, one step each second. It checks their times, and logs all else that a stat call returns.
func useFiles(_ *Cluster, n *Node) {
	must := func(err error) {
		if err != nil {
			n.Failf("%v", err)
		}
	}
	stat := func(name string) os.FileInfo {
		info, err := os.Lstat(name)
		must(err)
		n.Logf("%s: %+v", name, info.Sys())
		return info
	}
	wantTime := func(want time.Time, names ...string) {
		for _, name := range names {
			if got := stat(name).ModTime(); !got.Equal(want) {
				n.Failf("%s has the time %v, want %v", name, got, want)
			}
		}
	}
	modifies := func(step func() error, names ...string) {
		time.Sleep(time.Second)
		must(step())
		wantTime(time.Now(), names...)
	}
	must(os.Chdir(os.TempDir()))
	modifies(func() error { return os.Mkdir("d", 0o777) }, "d", ".")
	modifies(func() error { return os.WriteFile("d/old", nil, 0o666) }, "d/old", "d")
	file, err := os.OpenFile("d/old", os.O_WRONLY|os.O_APPEND, 0)
	must(err)
	written := time.Now()
	modifies(func() error { return os.Rename("d/old", "new") }, "d", ".")
	wantTime(written, "new")
	modifies(func() error { _, err := file.WriteString("data"); return err }, "new")
	modifies(func() error { return file.Truncate(1) }, "new")
	modifies(func() error { return os.WriteFile("new", nil, 0o666) }, "new")
	modifies(func() error { return os.Link("new", "d/link") }, "d")
	past := time.Date(1990, 1, 2, 3, 4, 5, 6, time.UTC)
	must(os.Chtimes("new", time.Time{}, past))
	wantTime(past, "new", "d/link")
	if !os.SameFile(stat("new"), stat("d/link")) || os.SameFile(stat("new"), stat("d")) {
		n.Failf("inode numbers don't identify files")
	}
	modifies(func() error { return os.Remove("d/link") }, "d")

	for _, name := range strings.Fields("c f a e b g") {
		must(os.WriteFile("d/"+name, nil, 0o666))
	}
	dir, err := os.Open("d")
	must(err)
	names, err := dir.Readdirnames(0) // unlike os.ReadDir, it does not sort
	must(err)
	if size := stat("d").Size(); strings.Join(names, "") != "abcefg" || size != 0 {
		n.Failf("the directory has the size %d, and lists %v", size, names)
	}

	wantTime(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC), exact.ModuleDir, exact.ModuleDir+"/go.mod")
	if _, err := os.OpenFile(exact.ModuleDir+"/created.test", os.O_RDONLY|os.O_CREATE, 0o666); err == nil {
		n.Failf("the module is not read-only")
	}
	n.Logf("the files were checked")
}

// contendForever always has goroutines that wait for the mutex, but each gets its turn.
func contendForever(*Cluster, *Node) {
	var mu sync.Mutex
	for range 10 {
		go func() {
			for {
				mu.Lock()
				time.Sleep(time.Second)
				mu.Unlock()
			}
		}()
	}
}

func deadlock(*Cluster, *Node) {
	var mu sync.Mutex
	for range 2 {
		mu.Lock()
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
		{func(c *Cluster) { afterRequest(useFiles)(c); time.Sleep(time.Minute) }, "holds"},
		{afterRequest(holdMutexAcrossIO), "holds"},
		{checkout(true), "holds"},
		{checkout(false), "order 2 was charged twice"},
		{afterRequest(panicLater), "panic: later"},
		{afterRequest(func(c *Cluster, _ *Node) { text, _ := os.ReadFile("../../go.mod"); c.Failf("%s", text) }), "module quorumlab"},
		{afterRequest(spin), "no progress for 10 s"},
	}
	// These start in the default mode, where they stop on a mutex.
	const firstRerun = 1000
	reruns := []struct {
		test func(*Cluster)
		want string
	}{
		{afterRequest(holdMutexAcrossIO), "^holds"},
		{afterRequest(contendForever), "^holds"},
		{afterRequest(func(c *Cluster, n *Node) { go deadlock(c, n); c.Do("crash shop") }), "^holds"},
		{afterRequest(deadlock), `^not checked exact_test.go:\d+: .*probably a deadlock`},
		{afterRequest(func(c *Cluster, n *Node) { holdMutexAcrossIO(c, n); time.Sleep(time.Second); n.Failf("bug") }), "^violated bug"},
	}
	s := supervise(t, Options{Exact: true}, func(c *Cluster) {
		if seed := int(c.world.Seed); seed < firstRerun {
			cases[seed%len(cases)].test(c)
		} else {
			reruns[seed-firstRerun].test(c)
		}
	})
	run := s.record
	testinput.Files(t, "internal/exacthost", "../internal/gocmd", "../internal/codecache", "clock_wasip1.go")
	first := run(0)
	for range 10 {
		if again := run(0); again.String() != first.String() {
			t.Fatalf("a seed gave\n%s\nand then\n%s", first, again)
		}
	}
	if other := run(uint64(len(cases))); !first.Exact || fmt.Sprint(other.Messages) == fmt.Sprint(first.Messages) {
		t.Errorf("another seed gave the same messages, or the mode is wrong:\n%s", other)
	}
	files, again := run(1).String(), run(1).String()
	if files != again || !strings.Contains(files, "the files were checked") {
		t.Errorf("a seed that uses files gave\n%s\nand then\n%s", files, again)
	}
	s.Exact = false
	for i, c := range reruns {
		r := s.mustCheck(uint64(firstRerun + i))
		got := string(r.verdict.Outcome) + " " + r.verdict.Text
		if !regexp.MustCompile(c.want).MatchString(got) || !r.recording.Exact || r.recording.End > 6e6 {
			t.Errorf("rerun %d: got %s, want %s\n%s", i, got, c.want, r.recording)
		}
	}
	if got := fmt.Sprint(s.remarks()); !strings.Contains(got, "5 runs stopped on a mutex (badinput_test.go:") {
		t.Errorf("the remarks are %s", got)
	}
	s.Exact = true
	for seed, c := range cases {
		if v := run(uint64(seed)).Check(); (v.Outcome == history.Holds) != (c.want == "holds") || !strings.Contains(string(v.Outcome)+v.Text, c.want) {
			t.Errorf("seed %d: got %+v, want %s", seed, v, c.want)
		}
	}

	t.Run("a package that does not compile for WASI is named", func(t *testing.T) {
		for _, source := range []string{"package db\nimport \"syscall\"\nvar _ = syscall.Mmap", "//go:build unix\n\npackage db"} {
			dir := t.TempDir()
			os.Mkdir(filepath.Join(dir, "db"), 0o777)
			for name, text := range map[string]string{"go.mod": "module shop\ngo 1.27", "db/db.go": source, "a_test.go": `package a; import _ "shop/db"`} {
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
