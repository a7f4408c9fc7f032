package importer

import (
	"bytes"
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/storage/natsfiles"
	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

func TestSoundFilesGiveExactlyWhatWasLastWritten(t *testing.T) {
	t.Parallel()
	j := open(t, journal.Config{Dir: t.TempDir()})
	for _, name := range []string{"stopped", "killed", "backup", "early"} {
		dir, written := unpack(t, name)
		store, err := natsfiles.Open(dir)
		must(t, err)
		got, damage := preview(t, j, store)
		got.expect(t, written)
		if len(damage)+len(store.Damage) > 0 {
			t.Errorf("%s has the damage %q, %q", name, store.Damage, damage)
		}
	}
}

func report(t *testing.T, dir string) string {
	t.Helper()
	r, err := journal.VerifyDir(t.Context(), dir)
	must(t, err)
	return strings.Join(slices.Concat(r.Damage, r.Lost), "\n")
}

// sweep sweeps once at each uptime, and reports whether the old files are still there.
func sweep(t *testing.T, c journal.Config, uptimes ...time.Duration) bool {
	t.Helper()
	j := open(t, c)
	defer j.Close()
	for _, up := range uptimes {
		must(t, Sweep(t.Context(), j, retention.Uptime{Total: up, Process: up}))
	}
	return exists(filepath.Join(c.Dir, Folder))
}

const day = 24 * time.Hour

func expectRefusal(t *testing.T, err error, want string) {
	t.Helper()
	if !errors.Is(err, journal.ErrUnusable) || !strings.Contains(err.Error(), want) {
		t.Fatalf("got %v, want a refusal with %q", err, want)
	}
}

func edit(t *testing.T, name string, change func([]byte) []byte) {
	t.Helper()
	data, err := os.ReadFile(name)
	must(t, err)
	must(t, os.WriteFile(name, change(data), 0o600))
}

func lastBlock(t *testing.T, dir, stream string) string {
	t.Helper()
	blocks, err := filepath.Glob(filepath.Join(dir, streams, stream, "msgs/*.blk"))
	must(t, err)
	return slices.MaxFunc(blocks, func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) })
}

func TestTheOldFilesAreSetAsideAndGoAfterAWeekOfUptime(t *testing.T) {
	t.Parallel()
	dir, written := unpack(t, "stopped")
	must(t, upgrade(t, dir, false))
	if natsfiles.Exists(dir) || !hasNotice(dir) || !natsfiles.Exists(filepath.Join(dir, Folder)) {
		t.Error("the old files were not set aside")
	}
	c := journal.Config{Dir: dir}
	if !sweep(t, c, 100*day, 106*day) { // the earlier release's uptime is imported too
		t.Error("the old files went early")
	}
	if sweep(t, c, 107*day) || !hasNotice(dir) {
		t.Error("after a week, only the notice should be left")
	}
	must(t, upgrade(t, dir, false))
	stored(t, dir).expect(t, written)
	if got := report(t, dir); got != "" {
		t.Error(got)
	}
}

func TestAnImportThatWasKilledWhileSettingFilesAsideIsFinished(t *testing.T) {
	t.Parallel()
	dir, _ := unpack(t, "repaired")
	must(t, upgrade(t, dir, false))
	want := stored(t, dir)
	back := func(name string) error { return os.Rename(filepath.Join(dir, Folder, name), filepath.Join(dir, name)) }
	undo := []func() error{
		func() error { return back("inventory") },
		func() error { return os.Remove(filepath.Join(dir, "jetstream")) },
		func() error { return back("jetstream") },
		func() error { return back("damaged") },
		func() error { return os.Remove(filepath.Join(dir, Folder)) },
	}
	for n := range undo {
		for _, step := range undo[:n+1] {
			must(t, step())
		}
		must(t, upgrade(t, dir, false))
		if aside, _ := os.ReadDir(filepath.Join(dir, Folder)); len(aside) != 3 || !hasNotice(dir) {
			t.Fatalf("%d steps before the end: the folder has %v", n+1, aside)
		}
	}
	stored(t, dir).expect(t, want)
}

func TestFilesThatAnEarlierReleaseHasChangedSinceTheImportAreRefused(t *testing.T) {
	t.Parallel()
	dir, written := unpack(t, "killed")
	must(t, upgrade(t, dir, false))
	later, _ := unpack(t, "stopped")
	must(t, os.Remove(filepath.Join(dir, "jetstream")))
	must(t, os.RemoveAll(filepath.Join(dir, Folder)))
	must(t, os.Rename(filepath.Join(later, "jetstream"), filepath.Join(dir, "jetstream")))
	for _, acceptLoss := range []bool{false, true} {
		expectRefusal(t, upgrade(t, dir, acceptLoss), "each may have work that the other lacks")
	}
	_, _, err := Verify(t.Context(), dir)
	expectRefusal(t, err, "each may have work that the other lacks")
	must(t, os.Rename(filepath.Join(dir, "jetstream"), filepath.Join(later, "jetstream")))
	must(t, upgrade(t, dir, false))
	stored(t, dir).expect(t, written)
}

func TestWhatAnEarlierRepairLeftInPlaceOfLostDataIsNotImported(t *testing.T) {
	t.Parallel()
	dir, want := unpack(t, "repaired")
	must(t, upgrade(t, dir, false))
	want["coursework/class-c/merges"], want["log/spoiled/2"] = lost, lost
	delete(want, "log/spoiled/3")
	stored(t, dir).expect(t, want)
	if got := report(t, dir); !strings.Contains(got, "changed from an older version: meeting.m of class-c.") {
		t.Errorf("verifying gives %q", got)
	}
	if !sweep(t, journal.Config{Dir: dir}, 0, 1000*day) {
		t.Error("the damaged files were deleted")
	}
}

func TestABadSectorInACorrectedDocumentDoesNotBringBackTheEarlierOne(t *testing.T) {
	t.Parallel()
	j := open(t, journal.Config{Dir: t.TempDir()})
	for _, witness := range []string{"inventory", streams + natsfiles.Coursework + "/msgs/index.db"} {
		dir, want := unpack(t, "stopped")
		must(t, os.Remove(filepath.Join(dir, witness))) // the other one is enough
		blocks, err := filepath.Glob(filepath.Join(dir, streams, natsfiles.Coursework, "msgs/*.blk"))
		must(t, err)
		for _, block := range blocks {
			edit(t, block, func(data []byte) []byte {
				if at := bytes.Index(data, []byte("corrected meeting")); at >= 0 {
					clear(data[at : at+512])
				}
				return data
			})
		}
		store, err := natsfiles.Open(dir)
		must(t, err)
		got, _ := preview(t, j, store)
		want["coursework/class-c/meeting.m"] = lost
		got.expect(t, want)
		if len(store.Risks) > 0 {
			t.Errorf("without %s: %q", witness, store.Risks)
		}
	}
}

func TestAFlippedBitInASubjectsLengthDoesNotRenameADocument(t *testing.T) {
	t.Parallel()
	dir, written := unpack(t, "stopped")
	blocks, err := filepath.Glob(filepath.Join(dir, streams, natsfiles.Coursework, "msgs/*.blk"))
	must(t, err)
	for _, block := range blocks {
		edit(t, block, func(data []byte) []byte {
			if at := bytes.Index(data, []byte(courseworkDocuments+"class-c.mergescorrected")); at >= 0 {
				data[at-2] ^= 1
			}
			return data
		})
	}
	must(t, upgrade(t, dir, false))
	stored(t, dir).expect(t, written)
}

func TestALossThatCanUndoChangesNeedsConsent(t *testing.T) {
	t.Parallel()
	zeroEnd := func(data []byte) []byte {
		clear(data[len(data)-600:])
		return data
	}
	for name, c := range map[string]struct {
		spoil func(t *testing.T, dir string)
		want  string
	}{
		"the disk lost its last writes": {func(t *testing.T, dir string) {
			edit(t, lastBlock(t, dir, natsfiles.Coursework), zeroEnd)
			edit(t, filepath.Join(dir, "inventory"), zeroEnd)
		}, "KV_ql-coursework has lost writes that can't be identified"},
		"a short block and an empty inventory": {func(t *testing.T, dir string) {
			edit(t, lastBlock(t, dir, natsfiles.Coursework), func(data []byte) []byte { return data[:40] })
			must(t, os.Truncate(filepath.Join(dir, "inventory"), 0))
		}, "inventory is damaged or missing"},
		"a missing stream": {func(t *testing.T, dir string) {
			must(t, os.RemoveAll(filepath.Join(dir, streams, natsfiles.Coursework)))
		}, "KV_ql-coursework had data, and has none now"},
		"no streams at all": {func(t *testing.T, dir string) {
			must(t, os.RemoveAll(filepath.Join(dir, "jetstream")))
		}, "QL had data, and has none now"},
	} {
		t.Run(name, func(t *testing.T) {
			dir, _ := unpack(t, "killed")
			c.spoil(t, dir)
			damage, _, err := Verify(t.Context(), dir)
			if !strings.Contains(strings.Join(damage, "\n"), c.want) {
				t.Errorf("verifying gives %q, %v", damage, err)
			}
			expectRefusal(t, upgrade(t, dir, false), c.want)
			if exists(filepath.Join(dir, Folder)) || len(stored(t, dir)) > 0 {
				t.Error("the refusal changed something")
			}
			must(t, upgrade(t, dir, true))
			if got := report(t, dir); !strings.Contains(got, c.want) || len(stored(t, dir)) == 0 {
				t.Errorf("after the import, verifying gives %q", got)
			}
		})
	}
}
