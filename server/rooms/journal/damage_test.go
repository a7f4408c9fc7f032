package journal

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"
)

// corrupt changes a stored text on the disk.
func corrupt(t *testing.T, j *Journal, stream, text string) {
	t.Helper()
	name := filepath.Join(j.Dir, "jetstream/$G/streams", stream, "msgs/1.blk")
	block, errRead := os.ReadFile(name)
	f, errOpen := os.OpenFile(name, os.O_WRONLY, 0)
	_, errWrite := f.WriteAt([]byte("?"), int64(bytes.Index(block, []byte(text))))
	if err := errors.Join(errRead, errOpen, errWrite, f.Close()); err != nil {
		t.Fatal(err)
	}
}

func TestAReadThatMeetsDamageRepairsTheStoreInsteadOfMissingData(t *testing.T) {
	t.Parallel()
	for _, target := range []string{"first record", "second record", "second entry", "first vote"} {
		t.Run(target, func(t *testing.T) {
			t.Parallel()
			j, ctx := open(t, Config{}), t.Context()
			for i, n := range []string{"first", "second", "third"} {
				if err := errors.Join(j.Vote(ctx, "a", 1, i, n+" vote"), j.Coursework().Keep(ctx, "a", n, []byte(n+" record"))); err != nil {
					t.Fatal(err)
				}
				mustAppend(t, j, "a", entry("%s entry", n))
			}
			if err := j.Repair(ctx, false); err != nil { // empties NATS's write cache
				t.Fatal(err)
			}
			corrupt(t, j, map[bool]string{true: courseworkStream, false: streamName}[strings.HasSuffix(target, "record")], target)
			for began := time.Now(); !meetsDamage(t, j); time.Sleep(12 * time.Second) { // NATS drops its read cache after 10 idle seconds
				if time.Since(began) > 2*time.Minute {
					t.Fatal("the damage goes unnoticed")
				}
			}
			untilWithin(t, time.Minute, "the repair reports what is lost", func() bool {
				log, other := j.Lost("a")
				return j.Repairs() == 1 && log == (target == "second entry") && other == (target == "first vote")
			})
		})
	}
}

// meetsDamage reads three records, votes and entries. None may be missing unless that is reported.
func meetsDamage(t *testing.T, j *Journal) bool {
	runtime.GC() // frees NATS's caches, unless it is holding on to them
	if all, err := j.Coursework().AllLatest(t.Context(), "a", "*"); len(all) != 3 {
		t.Fatalf("got %s, %v; want three records", all, err)
	}
	votes, err := j.Votes(t.Context(), "a", 1, 0)
	if _, lost := j.Lost("a"); len(votes) != 3 && !lost {
		t.Fatalf("got %v, %v; want three votes", votes, err)
	}
	entries := 0
	for b, err := range j.Follow(t.Context(), "a", 1) {
		if errors.Is(err, ErrIncomplete) {
			return true
		}
		entries += len(b.Entries)
		if !b.More {
			break
		}
	}
	if entries != 3 {
		t.Fatalf("got %d entries, want three", entries)
	}
	return j.Repairs() > 0
}

func TestADeletionSurvivesTheCrashOfAnExternalServer(t *testing.T) {
	t.Parallel()
	o := outer(t)
	s := serve(t, o)
	j, ctx := open(t, Config{URL: s.ClientURL()}), t.Context()
	work := j.Coursework()
	var err error
	for _, owner := range []string{"other", "a", "a"} {
		err = errors.Join(err, work.Keep(ctx, owner, "record", []byte("here")), j.Keep(ctx, owner, "record", []byte("here")))
	}
	if err := work.Delete(ctx, "a", "record", 2, ">"); !errors.Is(err, ErrChanged) {
		t.Errorf("deleting an old revision: %v", err)
	}
	if err := errors.Join(err, work.Delete(ctx, "a", "record", 3, ">"), j.Retire(ctx, "a", "record", []byte("gone"), 3)); err != nil {
		t.Fatal(err)
	}
	s.Shutdown()
	s.WaitForShutdown()
	for _, stream := range []string{bucketStream, courseworkStream} { // after a crash, NATS rebuilds its index
		if err := os.Remove(filepath.Join(o.StoreDir, "jetstream/$G/streams", stream, "msgs/index.db")); err != nil {
			t.Fatal(err)
		}
	}
	serve(t, o)
	if text, _, err := work.Revision(ctx, "a", "record"); !errors.Is(err, ErrNothing) {
		t.Errorf("the deleted document is %q, %v", text, err)
	}
	if text, err := j.Latest(ctx, "a", "record"); string(text) != "gone" {
		t.Errorf("the room's record is %q, %v", text, err)
	}
}

func TestOnlyOldOneTimeCodesAreDropped(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	code, err := j.OnceCode(t.Context(), "text")
	for _, age := range []time.Duration{time.Hour, 0} {
		if err := errors.Join(err, j.DropOnceCodes(t.Context(), age)); err != nil {
			t.Fatal(err)
		}
		if _, err := j.Promised(t.Context(), code, time.Hour); errors.Is(err, ErrNoRoom) != (age == 0) {
			t.Errorf("after dropping codes older than %v: %v", age, err)
		}
	}
}

func TestAnAccountKeepsAReserveAndCanDeleteWhenItIsFull(t *testing.T) {
	t.Parallel()
	limits := unlimited
	limits.MaxStore = 1 << 20
	j := open(t, Config{URL: limited(t, limits)})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	work := j.Coursework()
	for i, size := range []int{500_000, 470_000} {
		err := work.Keep(ctx, "a", randomCode(), make([]byte, size))
		until(t, "the account is measured", func() bool { j.measureAccount(); return (j.SpaceForNew() != nil) == (i == 1) })
		if err := errors.Join(err, j.SpaceInReserve(1000)); err != nil {
			t.Fatal(err)
		}
	}
	for size := 1 << 16; size > 0; {
		if work.Keep(ctx, "a", randomCode(), make([]byte, size)) != nil {
			size /= 2
		}
	}
	err := work.Delete(ctx, "a", "record", 0, ">")
	if names, _ := work.Names(ctx, "a", ">"); err != nil || strings.Join(names["a"], " ") != "record" {
		t.Errorf("deleting leaves %q, %v; want only the marker", names, err)
	}
}

func TestADirectoryThatDisappearsIsNotRecreated(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	j := open(t, Config{Dir: dir})
	mustAppend(t, j, "a", entry("first"))
	if err := os.Rename(dir, dir+".moved"); err != nil {
		t.Fatal(err)
	}
	until(t, "the store is reported as unusable", func() bool { return errors.Is(j.Health(), ErrUnusable) })
	j.Close()
	follow(t, open(t, Config{Dir: dir + ".moved"}), "a", 1)
}

func TestADamagedStoreIsNotBackedUpUntilItIsRepaired(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	mustAppend(t, j, "a", entry("first"))
	inventory := filepath.Join(j.Dir, "inventory")
	for what, harm := range map[string]func() error{
		"a corrupt entry":     func() error { corrupt(t, j, streamName, "first"); return nil },
		"a missing inventory": func() error { return os.Remove(inventory) },
		"a garbled inventory": func() error { return os.WriteFile(inventory, []byte("something else"), 0o600) },
	} {
		if err := harm(); err != nil {
			t.Fatal(err)
		}
		if faults, err := j.Verify(); len(faults) == 0 || j.Backup(io.Discard) == nil {
			t.Errorf("%s goes unnoticed: %q, %v", what, faults, err)
		}
		if err := errors.Join(j.Repair(t.Context(), false), j.Backup(io.Discard)); err != nil {
			t.Errorf("after repairing %s: %v", what, err)
		}
	}
}
