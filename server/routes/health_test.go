package routes

import (
	"bytes"
	"log/slog"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/server/internal/storage/pgtest"
	"quorumlab/server/rooms"
	"quorumlab/server/rooms/journal"
)

// A store holds room logs. fill uses up its space with other data, and free releases that space.
type store struct {
	journal.Config
	fill, free func() error
}

// ownDisk returns a store on a small local file system.
func ownDisk(t *testing.T) store {
	dir := t.TempDir()
	if out, err := exec.Command("mount", "-t", "tmpfs", "-o", "size=290m", "tmpfs", dir).CombinedOutput(); err != nil {
		t.Skipf("cannot mount a small file system: %v %s", err, out)
	}
	t.Cleanup(func() { _ = exec.Command("umount", "-l", dir).Run() })
	other := filepath.Join(dir, "other")
	return store{
		journal.Config{Dir: filepath.Join(dir, "data")},
		func() error { return os.WriteFile(other, make([]byte, 40<<20), 0o600) },
		func() error { return os.Remove(other) },
	}
}

// postgres returns a store on PostgreSQL.
func postgres(t *testing.T) store {
	url := pgtest.URL(t)
	var free func()
	return store{
		journal.Config{URL: url},
		func() error { free = pgtest.Fill(t, url); return nil },
		func() error { free(); return nil },
	}
}

func TestReadinessFailsWhileTheStoreIsFullButPagesAreStillServed(t *testing.T) {
	t.Parallel()
	for name, make := range map[string]func(*testing.T) store{"the server's own disk": ownDisk, "PostgreSQL": postgres} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			kept := make(t)
			log := slog.New(slog.DiscardHandler)
			kept.Log = log
			s := start(t, func(s *Server) {
				s.Rooms = rooms.New(rooms.Config{Journal: kept.Config, Protocol: all.Protocol, Log: log})
				s.site = s.watch(secured(s.routes()))
			})
			open := func() int {
				t.Helper()
				r, err := http.Post("http://"+s.site+"/rooms", "application/json", bytes.NewReader([]byte(`{"name":"Ana","scenario":"cluster mutex nodes=3\n"}`)))
				if err != nil {
					t.Fatal(err)
				}
				defer r.Body.Close()
				return r.StatusCode
			}
			ready := func(status int, says string) {
				t.Helper()
				var r reply
				for end := time.Now().Add(20 * time.Second); r.Response == nil || r.StatusCode != status; time.Sleep(10 * time.Millisecond) {
					if r = s.ask(t, "GET", "/readyz"); time.Now().After(end) {
						t.Fatalf("/readyz: %d %s, expected %d", r.StatusCode, r.body, status)
					}
				}
				if !strings.Contains(r.body, says) {
					t.Errorf("/readyz says %q", r.body)
				}
			}
			ready(http.StatusOK, "ready")
			if err := kept.fill(); err != nil {
				t.Fatal(err)
			}
			if status := open(); status != http.StatusInsufficientStorage {
				t.Errorf("opening a room without space: %d", status)
			}
			ready(http.StatusServiceUnavailable, "the log store is full")
			for _, path := range []string{"/healthz", "/readyz?exclude=rooms", "/", "/play/raft/leader-crash"} {
				if r := s.ask(t, "GET", path); r.StatusCode != http.StatusOK {
					t.Errorf("%s while the store is full: %d %s", path, r.StatusCode, r.body)
				}
			}
			if err := kept.free(); err != nil {
				t.Fatal(err)
			}
			ready(http.StatusOK, "ready")
			if status := open(); status != http.StatusOK {
				t.Errorf("opening a room once there is space: %d", status)
			}
			if r := s.ask(t, "GET", "/readyz?exclude=room"); r.StatusCode != http.StatusBadRequest || !strings.Contains(r.body, "exclude=rooms") {
				t.Errorf("excluding an unknown check: %d %s", r.StatusCode, r.body)
			}
		})
	}
}
