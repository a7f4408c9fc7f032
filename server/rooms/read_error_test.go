package rooms

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/journal"
)

func TestAReadErrorAtStartupDeletesNoHomework(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	inDir := func(c *Config) { c.Journal.Dir = dir }
	s := open(t, inDir)
	teacher := s.assigned("")
	teacher.Student = s.handedIn(teacher.ID, "Ana").Student
	s.h.Close()

	// Root can read any file, but no user can read a directory as one. The data stays in its stream's folder meanwhile.
	stream := filepath.Join(dir, "jetstream/$G/streams/KV_ql-rooms")
	block, aside := filepath.Join(stream, "msgs/1.blk"), filepath.Join(stream, "aside")
	if err := errors.Join(os.Rename(block, aside), os.Mkdir(block, 0o700)); err != nil {
		t.Fatal(err)
	}
	if opensAtOnce(t, dir) {
		t.Error("the log store opened without its documents")
	}
	if err := errors.Join(os.Remove(block), os.Rename(aside, block)); err != nil {
		t.Fatalf("the stored files are gone: %v", err)
	}

	if got := verb[assignments.Submission](open(t, inDir), "read", teacher).Text; got != "the work of Ana" {
		t.Errorf("got the submission %q", got)
	}
}

// opensAtOnce reports whether a journal's first attempt to set up its streams succeeds.
func opensAtOnce(t *testing.T, dir string) bool {
	ctx, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	watch := func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.MessageKey && strings.Contains(a.Value.String(), "waiting for the log store") {
			giveUp()
		}
		return a
	}
	log := slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{ReplaceAttr: watch}))
	j, err := journal.Open(ctx, journal.Config{Dir: dir, Log: log})
	if err != nil {
		return false
	}
	j.Close()
	return true
}
