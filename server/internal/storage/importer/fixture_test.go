package importer

import (
	"archive/zip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/server/rooms/journal"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// contents are the bodies of records, by "bucket/owner/name". A log's names are plain numbers, and a voter has only their last answer.
type contents map[string]string

// What contents have in place of a body.
const (
	deleted = "deleted"
	lost    = "lost"
)

func (c contents) add(r journal.Record) error {
	name := r.Name
	switch r.Bucket {
	case journal.LogBucket:
		seq, err := strconv.Atoi(name)
		if err != nil {
			return err
		}
		name = strconv.Itoa(seq)
	case journal.VotesBucket:
		name = name[:strings.LastIndexByte(name, '.')]
	case journal.CourseworkBucket, journal.RoomsBucket, journal.CodesBucket:
	default:
		return nil
	}
	if r.Owner != receiptOwner {
		c[r.Bucket+"/"+r.Owner+"/"+name] = [...]string{journal.Live: string(r.Body), journal.Deleted: deleted, journal.Lost: lost}[r.State]
	}
	return nil
}

func (c contents) expect(t testing.TB, want contents) {
	t.Helper()
	keys := slices.Concat(slices.Collect(maps.Keys(c)), slices.Collect(maps.Keys(want)))
	for _, key := range slices.Compact(slices.Sorted(slices.Values(keys))) {
		if c[key] != want[key] {
			t.Errorf("%s: got %.30q, want %.30q", key, c[key], want[key])
		}
	}
}

// stored reads a stopped SQLite store.
func stored(t testing.TB, dir string) contents {
	t.Helper()
	var all []journal.Record
	must(t, journal.ReadDir(t.Context(), dir, func(r journal.Record) error {
		r.Body = slices.Clone(r.Body)
		all = append(all, r)
		return nil
	}))
	slices.SortFunc(all, func(a, b journal.Record) int { return strings.Compare(a.Name, b.Name) })
	c := contents{}
	for _, r := range all {
		must(t, c.add(r))
	}
	return c
}

const streams = "jetstream/$G/streams/"

// unpack copies one of the stores that testdata/README.md describes, and returns what was last written to it.
func unpack(t testing.TB, name string) (dir string, written contents) {
	t.Helper()
	archive, err := zip.OpenReader("testdata/stores.zip")
	must(t, err)
	defer archive.Close()
	base, derived := map[string]string{"backup": "killed", "early": "stopped"}[name]
	if !derived {
		base = name
	}
	folder, err := fs.Sub(archive, base)
	must(t, err)
	dir = t.TempDir()
	must(t, os.CopyFS(dir, folder))
	text, err := fs.ReadFile(folder, "written.json")
	must(t, errors.Join(err, json.Unmarshal(text, &written)))
	remove := func(pattern string) {
		names, err := filepath.Glob(filepath.Join(dir, pattern))
		must(t, err)
		for _, name := range names {
			must(t, os.RemoveAll(name))
		}
	}
	remove("written.json")
	switch name {
	case "backup":
		remove(streams + "*/msgs/index.db")
	case "early":
		remove("inventory")
		remove(streams + "KV_ql-coursework")
		maps.DeleteFunc(written, func(key, _ string) bool { return strings.HasPrefix(key, "coursework/") })
	}
	return dir, written
}

func open(t testing.TB, c journal.Config) *journal.Journal {
	t.Helper()
	c.Log = slog.New(slog.NewTextHandler(t.Output(), nil))
	j, err := journal.Open(t.Context(), c)
	must(t, err)
	t.Cleanup(j.Close)
	return j
}

// upgrade does what a server does when it starts, and stops.
func upgrade(t testing.TB, dir string, acceptLoss bool) error {
	t.Helper()
	j := open(t, journal.Config{Dir: dir, AcceptLoss: acceptLoss})
	defer j.Close()
	return Upgrade(t.Context(), j)
}

// preview returns what an import of a source would store, and leaves the journal empty.
func preview(t testing.TB, j *journal.Journal, from source) (got contents, damage []string) {
	t.Helper()
	got, undo := contents{}, errors.New("undo")
	err := j.Import(t.Context(), func(ctx context.Context, put func(journal.Record) error) (err error) {
		damage, err = convert(ctx, j, from, func(r journal.Record) error { return errors.Join(got.add(r), put(r)) })
		maps.DeleteFunc(got, func(key, _ string) bool {
			words := strings.Split(key, "/")
			if words[0] != journal.CourseworkBucket {
				return false
			}
			names, errNames := j.Coursework().Names(ctx, words[1], words[2])
			err = errors.Join(err, errNames)
			return len(names) == 0
		})
		if err != nil {
			return fmt.Errorf("converting: %w", err)
		}
		return undo
	})
	if !errors.Is(err, undo) {
		t.Fatal(err)
	}
	return got, damage
}
