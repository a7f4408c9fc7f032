package importer

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/internal/storage/pgtest"
	"quorumlab/server/rooms/journal"
)

// expectDocuments checks a journal's documents and codes.
func expectDocuments(t *testing.T, j *journal.Journal, written contents) {
	t.Helper()
	for key, want := range written {
		var got []byte
		var err error
		switch words := strings.Split(key, "/"); words[0] {
		case journal.RoomsBucket:
			got, err = j.Rooms().Get(t.Context(), words[1], words[2])
		case journal.CourseworkBucket:
			got, err = j.Coursework().Get(t.Context(), words[1], words[2])
		case journal.CodesBucket:
			var room string
			room, err = j.RoomOf(t.Context(), words[1])
			got = []byte(room)
		default:
			continue
		}
		if errors.Is(err, journal.ErrDeleted) {
			got = []byte(deleted)
		}
		if string(got) != want {
			t.Errorf("%s: got %.30q (%v), want %.30q", key, got, err, want)
		}
	}
}

func TestADirectoryMovesToPostgreSQLAndIsNotServedAgain(t *testing.T) {
	t.Parallel()
	for _, files := range []string{"jetstream", journal.DatabaseFile} {
		t.Run(files, func(t *testing.T) {
			dir, written := unpack(t, "stopped")
			c := journal.Config{URL: pgtest.URL(t), Dir: dir}
			j := open(t, c)
			if files == journal.DatabaseFile {
				must(t, upgrade(t, dir, false))
			}
			server := open(t, journal.Config{Dir: dir})
			if _, err := FromDirectory(t.Context(), j, dir); err == nil {
				t.Fatal("a running server's directory was imported")
			}
			server.Close()

			for range 2 { // the second time is like a kill right after the commit
				damage, err := FromDirectory(t.Context(), j, dir)
				found, errFound := HasStore(t.Context(), dir)
				if len(damage) > 0 || err != nil || found || errFound != nil {
					t.Fatalf("got %q, %v, and then %t, %v", damage, err, found, errFound)
				}
				must(t, os.Remove(filepath.Join(dir, "jetstream")))
				must(t, os.Rename(filepath.Join(dir, Folder, files), filepath.Join(dir, files)))
				if files == "jetstream" {
					must(t, os.Rename(filepath.Join(dir, Folder, "inventory"), filepath.Join(dir, "inventory")))
				}
			}
			_, err := FromDirectory(t.Context(), j, dir)
			must(t, err)
			expectDocuments(t, j, written)
			expectRefusal(t, upgrade(t, dir, false), "use --database")
			if sweep(t, c, 0, 7*day) {
				t.Error("the old files are still there")
			}

			other, _ := unpack(t, "killed")
			if _, err := FromDirectory(t.Context(), j, other); !errors.Is(err, journal.ErrImported) || !hasStreams(other) {
				t.Errorf("a second import: %v", err)
			}
		})
	}
}
