package journal

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"quorumlab/server/internal/storage/localpg"
	"quorumlab/server/internal/storage/pgtest"
)

// A transcript is a log that a test can read while it is written.
type transcript struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *transcript) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *transcript) logger() *slog.Logger { return slog.New(slog.NewTextHandler(l, nil)) }

func (l *transcript) count(text string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Count(l.text.String(), text)
}

// tryURL opens a journal until the test ends, and keeps its log.
func tryURL(t *testing.T, url string) (*Journal, *transcript, error) {
	log := new(transcript)
	j, err := Open(soon(t, 20*time.Second), Config{URL: url, Log: log.logger()})
	if err == nil {
		t.Cleanup(j.Close)
	}
	return j, log, err
}

func soon(t *testing.T, limit time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	t.Cleanup(cancel)
	return ctx
}

func untilHealth(t *testing.T, j *Journal, want error) {
	t.Helper()
	until(t, fmt.Sprint("Health returns ", want), func() bool { return errors.Is(j.Health(), want) })
}

func TestServersThatStartTogetherShareOneSchemaAndReadEachOthersWrites(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	var journals [3]*Journal
	var errs [3]error
	var all sync.WaitGroup
	for i := range journals {
		all.Go(func() { journals[i], _, errs[i] = tryURL(t, url) })
	}
	all.Wait()
	must(t, errors.Join(errs[:]...))
	const writers, each = 6, 15
	for w := range writers {
		all.Go(func() {
			here, there := journals[w%3].Coursework(), journals[(w+1)%3].Coursework()
			for k := range each {
				name, want := fmt.Sprint("writer", w), fmt.Sprint(k)
				err := here.Update(t.Context(), "class", func(ctx context.Context) error {
					count, _ := here.Get(ctx, "class", "count")
					return errors.Join(here.Put(ctx, "class", "count", append(count, 'x')), here.Put(ctx, "class", name, []byte(want)))
				})
				got, errRead := there.Get(t.Context(), "class", name)
				if err := errors.Join(err, errRead); err != nil || string(got) != want {
					t.Errorf("%s wrote %s, and then read %q, %v", name, want, got, err)
				}
			}
		})
	}
	all.Wait()
	if count, err := journals[0].Coursework().Get(t.Context(), "class", "count"); len(count) != writers*each {
		t.Errorf("%d of %d updates count: %v", len(count), writers*each, err)
	}
}

func TestALockOnAnOwnerWithoutRecordsLeavesNoRow(t *testing.T) {
	t.Parallel()
	j := open(t, Config{URL: pgtest.URL(t)})
	must(t, j.Coursework().Update(t.Context(), "nobody", func(context.Context) error { return nil }))
	if rows := pgtest.Exec(t, j.URL, `SELECT count(*) FROM owners`); rows != "0" {
		t.Errorf("the table of owners has %s rows", rows)
	}
}

func TestALargeEntryReachesAnotherServerLiveWhileItsReadsWait(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	here, there := open(t, Config{URL: url}), open(t, Config{URL: url})
	large := entry("%s", strings.Repeat("x", 60_000)) // its parts are equal, and PostgreSQL drops equal notifications
	for b, err := range there.Follow(soon(t, 20*time.Second), "a", 1) {
		must(t, err)
		if len(b.Entries) > 0 {
			if !bytes.Equal(b.Entries[0].Body, large) {
				t.Errorf("got %.40s", b.Entries[0].Body)
			}
			return
		}
		for range connections {
			conn, err := there.db.(*postgres).link.Load().reads.Acquire(t.Context())
			must(t, err)
			defer conn.Release()
		}
		mustAppend(t, here, "a", large)
	}
}

func TestEntriesThatArriveDuringACommitShareTheNext(t *testing.T) {
	t.Parallel()
	url, _, gate := pgtest.Gated(t)
	j := open(t, Config{URL: url})
	const rooms, each = 20, 50
	saved := make(chan string, rooms*each)
	gate.Shut(true)
	for i := range rooms * each {
		room := fmt.Sprint("room", i%rooms)
		must(t, j.Send(room, func(seq uint64, err error) {
			if err != nil {
				t.Error(err)
			}
			saved <- fmt.Sprint(room, " ", seq)
		}, entry("x")))
	}
	gate.Shut(false)
	messages := map[string]bool{}
	for range rooms * each {
		messages[<-saved] = true
	}
	if len(messages) > 2*rooms {
		t.Errorf("got %d messages, expected at most 2 for each of %d rooms: one in flight, and one with the rest", len(messages), rooms)
	}
}

func TestAFullPostgreSQLDiskRefusesWritesAndKeepsReadsAndDeletions(t *testing.T) {
	t.Parallel()
	server := pgtest.Server(t)
	disk := filepath.Join(server.Dir(), "disk")
	must(t, os.Mkdir(disk, 0o700))
	if out, err := exec.Command("mount", "-t", "tmpfs", "-o", "size=16m", "tmpfs", disk).CombinedOutput(); err != nil {
		t.Skipf("cannot mount a small file system: %v %s", err, out)
	}
	t.Cleanup(func() { _ = exec.Command("umount", "-l", disk).Run() })
	tables, other := filepath.Join(disk, "tables"), filepath.Join(disk, "other")
	must(t, server.Mkdir(tables))
	must(t, os.WriteFile(other, make([]byte, 6<<20), 0o600))
	pgtest.Exec(t, server.URL("postgres"), `CREATE TABLESPACE small LOCATION '`+tables+`'`)
	pgtest.Exec(t, server.URL("postgres"), `CREATE DATABASE small TABLESPACE small`)

	j, ctx := open(t, Config{URL: server.URL("small")}), soon(t, time.Minute)
	must(t, j.Coursework().Put(ctx, "class", "work", []byte("safe")))
	filler := make([]byte, 25_000)
	rand.Read(filler)
	var err error
	saved := -1
	for ; err == nil; saved++ {
		_, err = j.Append(ctx, "a", entry("%x", filler))
	}
	if !errors.Is(err, ErrStoreFull) || errors.Is(err, ErrUnknown) {
		t.Fatal(err)
	}
	j.db.(*postgres).link.Load().probeSpace()
	if health, space := j.Health(), j.Space(); health != ErrStoreFull || space != ErrStoreFull {
		t.Errorf("Health returns %v, and Space %v", health, space)
	}
	for _, reader := range []*Journal{j, open(t, j.Config)} {
		follow(t, reader, "a", saved)
		if text, err := reader.Coursework().Get(ctx, "class", "work"); string(text) != "safe" {
			t.Errorf("got %q, %v", text, err)
		}
	}
	must(t, j.Coursework().Forget(ctx, "class", "work"))
	must(t, os.Remove(other))
	untilHealth(t, j, nil)
	if seq := mustAppend(t, j, "a", entry("%x", filler)); seq != uint64(saved)+1 {
		t.Errorf("message %d follows %d saved ones", seq, saved)
	}
}

// untilSQL waits until a query returns true.
func untilSQL(t *testing.T, server *localpg.Server, what, sql string) {
	t.Helper()
	until(t, what, func() bool { return pgtest.Exec(t, server.URL("postgres"), sql) == "t" })
}
