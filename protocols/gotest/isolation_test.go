package gotest

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

func TestARunReachesNoSocketAndStartsNoProcess(t *testing.T) {
	t.Parallel()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer listener.Close()
	resolver, err := net.ListenPacket("udp", "127.0.0.1:0")
	must(t, err)
	defer resolver.Close()

	r := searchLab(t, "raft", Options{Run: "Election"}, "BUG=socket", "DIAL="+listener.Addr().String(), "RESOLVER="+resolver.LocalAddr().String())
	wantPass(t, r)
	wantMatch(t, "the output", r.Tests[0].Run.Output, `dial: .*quorumlab gotest has no network`, `dial without a Dialer: .*not permitted`,
		`lookup: .*quorumlab gotest has no network`, `exec: .*not permitted`)

	// Each socket's first visitor must be this test.
	own, err := net.Dial("tcp", listener.Addr().String())
	must(t, err)
	defer own.Close()
	first, err := listener.Accept()
	must(t, err)
	defer first.Close()
	if first.RemoteAddr().String() != own.LocalAddr().String() {
		t.Errorf("the run connected from %s", first.RemoteAddr())
	}
	_, err = resolver.WriteTo([]byte("own"), resolver.LocalAddr())
	must(t, err)
	packet := make([]byte, 512)
	if n, _, err := resolver.ReadFrom(packet); err != nil || string(packet[:n]) != "own" {
		t.Errorf("the resolver got %q, %v", packet[:n], err)
	}
}

// ownTemp gives the rest of a test an empty folder for temporary files.
func ownTemp(t *testing.T) string {
	binary(t, "raft")
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	t.Setenv("GOTMPDIR", "")
	return temp
}

// leftovers returns the files in a folder, and on Linux the processes that have it in their arguments.
func leftovers(t *testing.T, temp string) (all []string) {
	entries, err := os.ReadDir(temp)
	must(t, err)
	for _, entry := range entries {
		all = append(all, entry.Name())
	}
	processes, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, path := range processes {
		if arguments, _ := os.ReadFile(path); strings.Contains(string(arguments), temp) { // it may have ended
			all = append(all, strings.ReplaceAll(string(arguments), "\x00", " "))
		}
	}
	return all
}

// await fails a test unless a condition comes true long before a run would reach its CPU limit.
func await(t *testing.T, condition func() bool, failure func() any) {
	t.Helper()
	for deadline := time.Now().Add(DefaultCPULimit / 2); !condition(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal(failure())
		}
	}
}

func awaitNoLeftovers(t *testing.T, temp string) {
	t.Helper()
	await(t, func() bool { return len(leftovers(t, temp)) == 0 }, func() any { return leftovers(t, temp) })
}

func setModes(t *testing.T, dir string, mode fs.FileMode) {
	must(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error { return errors.Join(err, os.Chmod(path, mode)) }))
}

func TestAPassChangesNoFileAndLeavesNothing(t *testing.T) {
	temp := ownTemp(t)
	t.Setenv("BUG", "litter")
	t.Setenv("GOFLAGS", "-mod=mod")
	files := readTree(t, fixture)
	files["src/go.mod"] = "module course\n" // -mod=mod would add the line with Go's version
	dir := files.write(t, "course")
	for _, mode := range []fs.FileMode{0o755, 0o555} {
		setModes(t, dir, mode)
		defer setModes(t, dir, 0o755)
		r, err := Test(t.Context(), Options{Dir: filepath.Join(dir, "src/raft"), Run: "Election", Seed: 1})
		must(t, err)
		wantPass(t, r)
		if output := r.Tests[0].Run.Output; strings.Contains(output, "write: ") {
			t.Errorf("the run could not write its files:\n%s", output)
		}
		if !maps.Equal(readTree(t, dir), files) {
			t.Errorf("with mode %o, the checkout has changed", mode)
		}
		if left := leftovers(t, temp); len(left) > 0 {
			t.Errorf("left behind: %q", left)
		}
	}
}

func TestACancelLeavesNothing(t *testing.T) {
	temp := ownTemp(t)
	t.Setenv("BUG", "recursion")
	for phase, patterns := range map[string][]string{"build": {"go-build*/b001", "*/go-build*/b001"}, "runs": {"*/run-*/events"}} {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		searching, done := make(chan struct{}), make(chan error, 1)
		started := sync.OnceFunc(func() { close(searching) })
		go func() {
			_, err := Test(ctx, Options{Dir: labDir("raft"), Parallel: 2, Progress: func(status string) {
				if strings.Contains(status, "runs done") {
					started()
				}
			}})
			started()
			done <- err
		}()
		if phase == "runs" {
			<-searching
		}
		await(t, func() bool { return anyFile(temp, patterns) }, func() any { return "no sign of the " + phase })
		cancel()
		if err := <-done; !errors.Is(err, context.Canceled) {
			t.Errorf("during the %s: got %v", phase, err)
		}
		awaitNoLeftovers(t, temp) // a compiler or a linker may still be ending
	}
}

func anyFile(dir string, patterns []string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		found, _ := fs.Glob(os.DirFS(dir), pattern)
		return len(found) > 0
	})
}

// parentVariable makes this binary search a folder without end, and print its progress.
const parentVariable = "GOTEST_AS_PARENT"

func runAsParent(dir string) {
	_, err := Test(context.Background(), Options{Dir: dir, Seeds: 1 << 30, Parallel: 2, Progress: func(status string) { fmt.Println(status) }})
	fmt.Println(err)
}

func TestAKilledParentLeavesNothing(t *testing.T) {
	temp := ownTemp(t)
	if runtime.GOOS == "linux" { // elsewhere, a run that never waits goes on until its CPU limit
		t.Setenv("BUG", "recursion")
	}
	parent := exec.CommandContext(t.Context(), os.Args[0])
	parent.Env = append(os.Environ(), parentVariable+"="+labDir("raft"))
	output, err := parent.StdoutPipe()
	must(t, err)
	must(t, parent.Start())
	lines, last := bufio.NewScanner(output), ""
	for !strings.Contains(last, "runs done") {
		if !lines.Scan() {
			t.Fatalf("the parent ended with %q", last)
		}
		last = lines.Text()
	}
	runs := func() bool {
		return runtime.GOOS != "linux" || strings.Contains(fmt.Sprint(leftovers(t, temp)), "-test.run")
	}
	await(t, runs, func() any { return "no run has started" })
	must(t, parent.Process.Kill())
	_ = parent.Wait() // it reports the kill
	awaitNoLeftovers(t, temp)
}
