package journal

import (
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// smallDisk is a folder on a small disk of its own.
func smallDisk(t *testing.T, size string) string {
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

func TestAFullDiskRefusesWritesButCanBeReadEvenAfterARestart(t *testing.T) {
	t.Parallel()
	dir := smallDisk(t, "290m")
	j := open(t, Config{Dir: filepath.Join(dir, "data")})
	saved := []string{string(entry("first"))}
	mustAppend(t, j, "a", entry("first"))
	for _, other := range []string{"logs", "more-logs"} {
		fill(t, filepath.Join(dir, other))
		for err := error(nil); !errors.Is(err, ErrStoreFull); {
			e := entry("%d %010000d", len(saved), 0)
			if _, err = j.Append(t.Context(), "a", e); err == nil {
				saved = append(saved, string(e))
			} else if !errors.Is(err, ErrStoreFull) {
				t.Fatal(err)
			}
		}
		if err := j.Health(); err != ErrStoreFull {
			t.Errorf("its health is %v", err)
		}
		follow(t, j, "a", len(saved))
		j.Close()
		fill(t, filepath.Join(dir, other+".1"))
		j = open(t, j.Config)
		follow(t, j, "a", len(saved))
	}
	must(t, os.Remove(filepath.Join(dir, "logs")))
	mustAppend(t, j, "a", entry("last"))
	saved = append(saved, string(entry("last")))
	for i, e := range follow(t, j, "a", len(saved)) {
		if string(e.Body) != saved[i] {
			t.Errorf("entry %d is %.30s, want %.30s", i+1, e.Body, saved[i])
		}
	}
}

func TestABackupLeavesTheReserveAloneAndDeletingFreesTheDisk(t *testing.T) {
	t.Parallel()
	j := open(t, Config{Dir: smallDisk(t, "354m")})
	must(t, j.Backup(t.Context(), io.Discard))
	must(t, j.KeepBuild(t.Context(), "large", make([]byte, 20<<20)))
	if err := j.Backup(t.Context(), io.Discard); err == nil || !strings.Contains(err.Error(), "hand-ins need") {
		t.Errorf("a backup that needs the reserve: %v", err)
	}
	must(t, j.DropBuild(t.Context(), "large"))
	s := j.db.(*sqlite)
	s.jobs <- func() {
		for !s.flush() {
		}
	}
	until(t, "the files shrink", func() bool { return s.files.size() < 1<<20 })
}
