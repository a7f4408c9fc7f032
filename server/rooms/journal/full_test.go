package journal

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"
)

// disk is a folder on a small disk of its own.
func disk(t *testing.T, size string) string {
	t.Helper()
	dir := t.TempDir()
	if out, err := exec.Command("mount", "-t", "tmpfs", "-o", "size="+size, "tmpfs", dir).CombinedOutput(); err != nil {
		t.Skipf("no small disk can be mounted here, so none can be filled: %v %s", err, out)
	}
	t.Cleanup(func() { _ = exec.Command("umount", "-l", dir).Run() })
	return dir
}

// fill writes a file until the disk has no space at all.
func fill(t *testing.T, path string) {
	t.Helper()
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	for piece := make([]byte, 1<<20); err == nil; {
		_, err = f.Write(piece)
	}
	if !errors.Is(err, syscall.ENOSPC) {
		t.Fatal(err)
	}
}

func TestWhenAFullDiskHasSpaceAgainAllGoesOnAndNothingAcknowledgedIsLost(t *testing.T) {
	t.Parallel()
	dir := disk(t, "290m")
	j := open(t, Config{Dir: filepath.Join(dir, "data")})
	mustAppend(t, j, "a", entry("first"))
	other := filepath.Join(dir, "other")
	fill(t, other)

	var authors sync.WaitGroup
	var lock sync.Mutex
	saved := map[string]bool{string(entry("first")): true}
	stop := make(chan bool)
	for a := range 4 {
		authors.Go(func() {
			for k := 0; ; k++ {
				select {
				case <-stop:
					return
				default:
				}
				e := entry("%d.%d %01000d", a, k, 0)
				if _, err := j.Append(t.Context(), "a", e); err != nil {
					t.Errorf("entry %d.%d: %v", a, k, err)
					return
				}
				lock.Lock()
				saved[string(e)] = true
				lock.Unlock()
			}
		})
	}
	until(t, "the disk is full to the log store", j.server.failed.Load)
	soon, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if err := j.Keep(soon, "a", "note", []byte("full")); err == nil {
		t.Log("a document still had space")
	}
	if err := os.Remove(other); err != nil {
		t.Fatal(err)
	}
	close(stop) // or they fill the room's log while it is looked whether all goes on
	authors.Wait()
	until(t, "the log store writes again", func() bool { return !j.server.failed.Load() && j.Waits("a") == 0 })
	until(t, "documents are kept", func() bool { return j.Keep(t.Context(), "a", "note", []byte("free")) == nil })

	last := entry("last")
	mustAppend(t, j, "a", last)
	saved[string(last)] = true
	times := map[string]int{}
	for _, e := range follow(t, j, "a", len(saved)) {
		times[string(e.Body)]++
	}
	for e := range saved {
		if times[e] != 1 {
			t.Errorf("%.30s was acknowledged, and is there %d times", e, times[e])
		}
	}
	if len(times) != len(saved) {
		t.Errorf("%d entries were acknowledged, and %d are there", len(saved), len(times))
	}
}
