package journal

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/storage/pgtest"
)

var trials = flag.Int("trials", 40, "how many times to damage the database")

// A sample is a stopped store in which most documents have been replaced, and some deleted.
type sample struct {
	dir       string
	documents map[string]string // by name, of the owner "class"; "" for a deleted one
	log       []string          // of room "a"
}

func newSample(t *testing.T) sample {
	j := open(t, Config{})
	s := sample{dir: j.Dir, documents: map[string]string{}}
	random, b := rand.New(rand.NewPCG(3, 4)), j.Coursework()
	must(t, b.Update(t.Context(), "class", func(ctx context.Context) error {
		for i := range 500 {
			name := fmt.Sprint("grade.", random.IntN(150))
			if s.documents[name] = ""; i%7 == 0 {
				must(t, b.Forget(ctx, "class", name))
				continue
			}
			s.documents[name] = strings.Repeat(fmt.Sprintf("version %d;", i), 1+random.IntN([]int{10, 50, 900}[i%3]))
			must(t, b.Put(ctx, "class", name, []byte(s.documents[name])))
		}
		return nil
	}))
	for i := range 20 {
		e := entry("%d %0900d", i, 0)
		mustAppend(t, j, "a", e)
		s.log = append(s.log, string(e))
	}
	j.Close()
	return s
}

func copyOf(t *testing.T, dir string) files {
	copied := t.TempDir()
	must(t, os.CopyFS(copied, os.DirFS(dir)))
	return files(copied)
}

func change(t *testing.T, path string, edit func([]byte) []byte) {
	t.Helper()
	data, err := os.ReadFile(path)
	must(t, err)
	must(t, os.WriteFile(path, edit(data), 0o600))
}

func openQuietly(t *testing.T, f files, acceptLoss bool) (*Journal, error) {
	j, err := Open(t.Context(), Config{Dir: string(f), AcceptLoss: acceptLoss, Log: slog.New(slog.DiscardHandler)})
	if err == nil {
		t.Cleanup(j.Close)
	}
	return j, err
}

// history returns a log up to its end or its first error.
func history(t *testing.T, j *Journal, room string) (log []string, _ error) {
	for b, err := range j.Follow(t.Context(), room, 1) {
		for _, e := range b.Entries {
			log = append(log, string(e.Body))
		}
		if err != nil || !b.More {
			return log, err
		}
	}
	panic("a follower ended without an error")
}

// check fails if the store returns anything but the sample's last state, or lacks something without saying so.
func (s sample) check(t *testing.T, j *Journal, noted bool) (lost int) {
	t.Helper()
	for name, want := range s.documents {
		switch text, err := j.Coursework().Get(t.Context(), "class", name); {
		case err == nil && want != "" && string(text) == want, err == ErrNothing && want == "":
		case err == ErrLost && want != "", err == ErrNothing && noted:
			lost++
		default:
			t.Errorf("%s is %.20q, %v, want %.20q", name, text, err, want)
		}
	}
	log, err := history(t, j, "a")
	isWhole := len(log) == len(s.log)
	if !slices.Equal(log, s.log[:min(len(log), len(s.log))]) || isWhole && err != nil || !isWhole && err != ErrIncomplete && !noted {
		t.Errorf("the log has %d of %d entries, and ends with %v", len(log), len(s.log), err)
	}
	if !isWhole {
		lost++
	}
	return lost
}

func TestDamageIsNeverServedAndEveryLossIsReported(t *testing.T) {
	t.Parallel()
	s := newSample(t)
	pages := int(sizeOf(files(s.dir).database()) / pageSize)
	var losses, refusals int
	for trial := range *trials {
		random := rand.New(rand.NewPCG(5, uint64(trial)))
		page := random.IntN(pages)
		if trial%3 == 0 {
			page = trial / 3 % 9 // the header and the roots
		}
		kind := []string{"bit", "bit", "header-bit", "sector", "page", "two-pages", "shortened"}[trial%7]
		t.Run(fmt.Sprintf("%d-%s-%d", trial, kind, page), func(t *testing.T) {
			f := copyOf(t, s.dir)
			change(t, f.database(), func(data []byte) []byte {
				p := data[page*pageSize:][:pageSize]
				switch kind {
				case "bit":
					p[random.IntN(pageSize)] ^= 1 << random.IntN(8)
				case "header-bit":
					p[random.IntN(24)] ^= 1 << random.IntN(8)
				case "sector":
					clear(p[512*random.IntN(8):][:512])
				case "two-pages":
					clear(data[random.IntN(pages)*pageSize:][:pageSize])
					fallthrough
				case "page":
					clear(p)
				default:
					return data[:page*pageSize+random.IntN(pageSize)]
				}
				return data
			})
			offline, errOffline := VerifyDir(t.Context(), string(f))
			j, err := openQuietly(t, f, false)
			if err == nil && trial%2 == 0 { // the others leave the repair to the first read that needs it
				err = j.Repair(t.Context(), false)
			} else if err == nil {
				_, err = j.Coursework().All(t.Context(), "class", ">")
				if _, errLog := history(t, j, "a"); errors.Is(errLog, ErrDamaged) {
					err = errLog
				}
			}
			refused := errors.Is(err, ErrUnusable) || errors.Is(err, ErrDamaged)
			if refused {
				refusals++
				if j == nil {
					j, err = openQuietly(t, f, true)
				} else if err = j.Health(); errors.Is(err, ErrDamaged) {
					err = j.repairSince(time.Time{}, true).wait(t.Context())
				}
			}
			must(t, err)
			lost := s.check(t, j, refused)
			losses += lost
			must(t, j.Repair(t.Context(), false))
			report, err := j.Verify(t.Context())
			if err != nil || len(report.Damage) > 0 || lost > 0 && len(report.Lost) == 0 {
				t.Errorf("%d are lost, and the report is %v, %v", lost, report, err)
			}
			if lost > 0 && errOffline == nil && len(offline.Damage) == 0 {
				t.Errorf("%d are lost, but the stopped store verified", lost)
			}
			must(t, errors.Join(j.Rooms().Put(t.Context(), "b", "new", nil), j.Health()))
		})
	}
	t.Logf("%d trials on %d pages: %d records lost, %d needed the administrator", *trials, pages, losses, refusals)
	if losses == 0 || refusals > *trials/3 {
		t.Errorf("the trials lost %d records, and %d of them needed the administrator", losses, refusals)
	}
}

func TestALostRecordStaysReportedUntilItIsReplacedAndItsLogTakesNoMore(t *testing.T) {
	t.Parallel()
	damage := map[string]func(*testing.T, *Journal) *Journal{
		"sqlite": func(t *testing.T, j *Journal) *Journal {
			j.Close()
			change(t, files(j.Dir).database(), func(data []byte) []byte { return bytes.ReplaceAll(data, []byte("fragile"), []byte("fragilE")) })
			return open(t, j.Config)
		},
		"postgres": func(t *testing.T, j *Journal) *Journal {
			must(t, j.transact(t.Context(), writing, func(tx *transaction) error {
				return tx.exec(`UPDATE records SET body = 'x' WHERE position('fragile' IN body) > 0`)
			}))
			return j
		},
	}
	for name, damage := range damage {
		t.Run(name, func(t *testing.T) {
			var c Config
			if name == "postgres" {
				c.URL = pgtest.URL(t)
			}
			j, ctx := open(t, c), t.Context()
			mustAppend(t, j, "a", entry("first"))
			must(t, errors.Join(j.Vote(ctx, "a", 1, 7, "replaced"), j.KeepBuild(ctx, "b1", []byte("fragile"))))
			mustAppend(t, j, "a", entry("fragile"))
			mustAppend(t, j, "a", entry("third"))
			must(t, errors.Join(j.Vote(ctx, "a", 1, 7, "fragile"), j.Coursework().Put(ctx, "class", "grade", []byte("fragile"))))
			j = damage(t, j)

			if _, err := j.Coursework().Get(ctx, "class", "grade"); err != ErrLost {
				t.Errorf("the grade: %v", err)
			}
			if log, err := history(t, j, "a"); len(log) != 1 || err != ErrIncomplete {
				t.Errorf("the log is %v, %v", log, err)
			}
			if _, err := j.Append(ctx, "a", entry("unreachable")); err != ErrIncomplete {
				t.Errorf("appending: %v", err)
			}
			if votes, err := j.Votes(ctx, "a", 1, 0); len(votes) != 0 || err != nil {
				t.Errorf("the votes are %v, %v", votes, err)
			}
			if _, err := j.Build(ctx, "b1"); !errors.Is(err, ErrNothing) {
				t.Errorf("the build: %v", err)
			}
			reported := func(want int) {
				t.Helper()
				report, err := j.Verify(ctx)
				has, _ := j.HasLosses(ctx)
				if len(report.Lost) != want || len(report.Damage) > 0 || err != nil || has != (want > 0) {
					t.Errorf("the report is %v, %v, want %d losses", report, err, want)
				}
			}
			must(t, j.NoteLoss(ctx, "Something else is lost."))
			j.Close()
			j = open(t, j.Config)
			reported(5)
			must(t, errors.Join(j.Coursework().Put(ctx, "class", "grade", nil), j.DropBuild(ctx, "b1")))
			reported(3)
			must(t, j.Repair(ctx, true))
			reported(0)
			if _, err := history(t, j, "a"); err != ErrIncomplete {
				t.Errorf("after its loss is accepted, the log ends with %v", err)
			}
		})
	}
}

func TestMissingWritesAreNeverTakenForANewOrOlderStore(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	must(t, j.Coursework().Put(t.Context(), "class", "grade", []byte("3")))
	j.Close()
	j = open(t, j.Config)
	reading, err := connect(files(j.Dir).database(), readOnly, `BEGIN; SELECT * FROM store`) // keeps the next write in the WAL
	must(t, err)
	must(t, j.Coursework().Put(t.Context(), "class", "grade", []byte("9")))
	crashed := copyOf(t, j.Dir) // as a kill would leave it
	reading.close()
	for name, damage := range map[string]func(files){
		"no WAL": func(f files) { must(t, os.Remove(f.wal())) },
		"zeroed WAL": func(f files) {
			change(t, f.wal(), func(data []byte) []byte { clear(data[len(data)-512:]); return data })
		},
		"no database": func(f files) { must(t, os.Remove(f.database())) },
		"neither":     func(f files) { must(t, errors.Join(os.Remove(f.database()), os.Remove(f.wal()))) },
		"empty files": func(f files) { must(t, errors.Join(os.Truncate(f.wal(), 0), os.Truncate(f.witness(), 0))) },
	} {
		f := copyOf(t, string(crashed))
		damage(f)
		sizes := [2]int64{sizeOf(f.database()), sizeOf(f.wal())}
		for range 2 {
			_, errVerify := VerifyDir(t.Context(), string(f))
			if _, err := openQuietly(t, f, false); !errors.Is(err, ErrUnusable) || !errors.Is(errVerify, ErrUnusable) {
				t.Errorf("%s: opening gives %v, and verifying %v", name, err, errVerify)
			}
		}
		if after := [2]int64{sizeOf(f.database()), sizeOf(f.wal())}; after != sizes {
			t.Errorf("%s: the refusal changed the files' sizes from %v to %v", name, sizes, after)
		}
		accepted, err := openQuietly(t, f, true)
		must(t, err)
		must(t, accepted.Rooms().Put(t.Context(), "a", "new", nil))
		accepted.Close()
		open(t, Config{Dir: string(f)})
	}
	if text, err := open(t, Config{Dir: string(crashed)}).Coursework().Get(t.Context(), "class", "grade"); string(text) != "9" {
		t.Errorf("with its WAL, the grade is %q, %v", text, err)
	}
}

func TestARepairThatIsInterruptedWhileItSwapsFilesIsFinished(t *testing.T) {
	t.Parallel()
	s := newSample(t)
	for moved := range 4 {
		f := copyOf(t, s.dir)
		must(t, f.build(0, func(to *transaction) error { return ReadDir(t.Context(), s.dir, to.put) }))
		for _, path := range []string{f.database(), f.wal(), f.walIndex()}[:moved] {
			must(t, os.Remove(path))
		}
		if lost := s.check(t, open(t, Config{Dir: string(f)}), false); lost > 0 {
			t.Errorf("after %d moves, %d records are lost", moved, lost)
		}
	}
}

func TestADirectoryThatDisappearsIsNotRecreated(t *testing.T) {
	t.Parallel()
	j := open(t, Config{Dir: filepath.Join(t.TempDir(), "data")})
	must(t, os.Rename(j.Dir, j.Dir+".moved"))
	if err := j.Rooms().Put(t.Context(), "a", "b", nil); !errors.Is(err, ErrUnusable) || !errors.Is(j.Health(), ErrUnusable) || exists(j.Dir) {
		t.Errorf("a write gets %v, and the health is %v", err, j.Health())
	}
	must(t, os.Rename(j.Dir+".moved", j.Dir))
	must(t, j.Rooms().Put(t.Context(), "a", "b", nil))
}

func TestABackupOpensWholeAndHasNothingThatWasReplacedOrDeleted(t *testing.T) {
	t.Parallel()
	s := newSample(t)
	var saved bytes.Buffer
	must(t, open(t, Config{Dir: s.dir}).Backup(t.Context(), &saved))
	unzipped, err := gzip.NewReader(&saved)
	must(t, err)
	restored, archive := files(t.TempDir()), tar.NewReader(unzipped)
	for _, want := range []string{"quorumlab-backup/", "quorumlab-backup/" + DatabaseFile} {
		if header, err := archive.Next(); err != nil || header.Name != want {
			t.Fatalf("the archive has %v, %v, want %s", header, err, want)
		}
	}
	data, err := io.ReadAll(archive)
	must(t, errors.Join(err, os.WriteFile(restored.database(), data, 0o600)))
	current := fmt.Sprint(s.documents)
	for i := range 500 {
		if version := fmt.Sprintf("version %d;", i); bytes.Contains(data, []byte(version)) && !strings.Contains(current, version) {
			t.Errorf("the backup has %s which is gone", version)
		}
	}
	if lost := s.check(t, open(t, Config{Dir: string(restored)}), false); lost > 0 {
		t.Errorf("%d records are lost", lost)
	}
}

// A query that reads the table, or all of an index, is too slow for a class of 500 or a store of 400 classes.
func TestFrequentQueriesUseTheirIndexes(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	for want, s := range map[string]selection{
		"COVERING INDEX lost_records (bucket=? AND owner=? AND w1=?)": lost(CourseworkBucket, "class", "grade.*.*"),
		"COVERING INDEX lost_records (bucket=? AND owner=?)":          lost(LogBucket, "a", ">"),
		"SCAN records USING INDEX lost_records":                       unaccepted,
		"COVERING INDEX record_keys (bucket=? AND owner=? AND w1=?)":  matching(CourseworkBucket, "class", "grade.*.7"),
	} {
		var id int64
		var plan string
		must(t, j.transact(t.Context(), reading, func(tx *transaction) error {
			return tx.query(`EXPLAIN QUERY PLAN SELECT `+keyColumns+` FROM records WHERE `+s.where, s.args, []any{&id, &id, &id, &plan}, nil)
		}))
		if !strings.Contains(plan, want) {
			t.Errorf("%s: the plan is %q, want %q", s.where, plan, want)
		}
	}
}

func TestAShortenedDatabaseIsRepairedWithItsWAL(t *testing.T) {
	t.Parallel()
	s := newSample(t)
	j := open(t, Config{Dir: s.dir})
	reading, err := connect(files(j.Dir).database(), readOnly, `BEGIN; SELECT * FROM store`) // keeps the next writes in the WAL
	must(t, err)
	for i := range 3 {
		name := fmt.Sprint("grade.", i)
		s.documents[name] = strings.Repeat("new;", 4000)
		must(t, j.Coursework().Put(t.Context(), "class", name, []byte(s.documents[name])))
	}
	crashed := copyOf(t, j.Dir)
	reading.close()
	for _, missing := range []int64{1, 2048, 5000, 50_000} {
		f := copyOf(t, string(crashed))
		must(t, os.Truncate(f.database(), sizeOf(f.database())-missing))
		j, err := openQuietly(t, f, false)
		must(t, err)
		err = j.Repair(t.Context(), false)
		refused := err != nil && strings.Contains(err.Error(), "can't be listed")
		if refused {
			err = j.repairSince(time.Time{}, true).wait(t.Context())
		}
		must(t, err)
		s.check(t, j, refused)
		j.Close()
		if report, err := VerifyDir(t.Context(), string(f)); len(report.Damage) > 0 || err != nil {
			t.Errorf("%d bytes short: after the repair, %v, %v", missing, report, err)
		}
	}
}
