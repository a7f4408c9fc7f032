package rooms

import (
	"errors"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"quorumlab/server/internal/storage/importer"
	"quorumlab/server/internal/storage/natsfiles"
	"quorumlab/server/rooms/journal"
)

func TestAReadErrorDuringAnUpgradeDeletesNoHomework(t *testing.T) {
	t.Parallel()
	dir, want := unpackReleased(t, "testdata/released-e46bd3e")

	// Root can read any file, but no user can read a directory as one. The data stays in its stream's folder meanwhile.
	stream := filepath.Join(dir, "jetstream/$G/streams/KV_ql-rooms")
	block, aside := filepath.Join(stream, "msgs/1.blk"), filepath.Join(stream, "aside")
	if err := errors.Join(os.Rename(block, aside), os.Mkdir(block, 0o700)); err != nil {
		t.Fatal(err)
	}
	log := slog.New(slog.NewTextHandler(t.Output(), nil))
	h := New(Config{Journal: journal.Config{Dir: dir, Log: log, AcceptLoss: true}, Log: log})
	<-h.tried
	err := h.Ready()
	if h.Close(); !errors.Is(err, journal.ErrUnusable) {
		t.Errorf("without its documents, the store's readiness is %v", err)
	}
	if err := errors.Join(os.Remove(block), os.Rename(aside, block)); err != nil {
		t.Fatalf("the stored files are gone: %v", err)
	}

	s := openReleased(t, dir)
	for _, e := range want.Exchanges {
		s.repeat(e)
	}
}

func TestOnlyUptimeEndsTheGracePeriodOfImportedFiles(t *testing.T) {
	t.Parallel()
	dir, want := unpackReleased(t, "testdata/released-f248c87")
	server, _ := newCourseServer(t, dir)
	server.start()
	for _, step := range []struct {
		uptime time.Duration
		kept   bool
	}{{0, true}, {6 * day, true}, {day, false}} {
		server.expect(http.StatusOK, "/tick", tick{Now: want.Written.Add(3650 * day), Uptime: step.uptime}, nil)
		if kept := natsfiles.Exists(filepath.Join(dir, importer.Folder)); kept != step.kept {
			t.Fatalf("after another %v, the files are kept: %t", step.uptime, kept)
		}
	}
}

func TestAnUpgradeSurvivesAKillAtEachSync(t *testing.T) {
	t.Parallel()
	wanted, stride, interrupted := 1, 2, 0
	if *faults >= 100 {
		stride = 1
	}
	for finished := false; !finished; wanted += stride {
		dir, want := unpackReleased(t, "testdata/released-e46bd3e")
		server, _ := newCourseServer(t, dir)
		trace := filepath.Join(t.TempDir(), "trace")
		server.KeepWork, server.wrapper = 14*day, traced(t, trace, "delay_exit=10000")
		server.launch()
		var swept atomic.Bool
		var sweeping sync.WaitGroup
		killed := make(chan struct{})
		sweeping.Go(func() { swept.Store(server.awaitSweep(killed)) })
		(&site{t: t}).until("the upgrade gets far enough", func() bool {
			text, _ := os.ReadFile(trace) // it appears with the first sync
			return strings.Count(string(text), "sync(") >= wanted || swept.Load()
		})
		server.stop(os.Kill)
		close(killed)
		sweeping.Wait()
		finished = swept.Load()
		if natsfiles.Exists(dir) {
			interrupted++
		}
		s := openReleased(t, dir)
		for _, e := range want.Exchanges {
			s.repeat(e)
		}
		s.h.Close()
	}
	if interrupted == 0 {
		t.Error("no kill came before the end of the import")
	}
}

// awaitSweep reports whether the server finishes a sweep before it is killed.
func (s *courseServer) awaitSweep(killed <-chan struct{}) bool {
	for {
		select {
		case <-killed:
			return false
		case <-time.After(5 * time.Millisecond):
		}
		if status, _ := s.post("/open", nil, nil); status == http.StatusOK {
			status, _ = s.post("/tick", tick{Now: s.Now}, nil)
			return status == http.StatusOK
		}
	}
}
