package journal

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/storage/pgtest"
)

func TestMain(m *testing.M) {
	if dir := os.Getenv(victimDir); dir != "" {
		pour(dir)
	}
	os.Exit(m.Run())
}

// open starts a journal until the test ends.
func open(t testing.TB, c Config) *Journal {
	t.Helper()
	if c.Dir == "" && c.URL == "" {
		c.Dir = t.TempDir()
	}
	c.Log = slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
	j, err := Open(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(j.Close)
	return j
}

// onBoth runs a test on SQLite and on PostgreSQL.
func onBoth(t *testing.T, test func(*testing.T, *Journal)) {
	t.Run("sqlite", func(t *testing.T) { test(t, open(t, Config{})) })
	t.Run("postgres", func(t *testing.T) { test(t, open(t, Config{URL: pgtest.URL(t)})) })
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func entry(format string, v ...any) json.RawMessage {
	return fmt.Appendf(nil, `{"say":%q}`, fmt.Sprintf(format, v...))
}

func mustAppend(t testing.TB, j *Journal, room string, entries ...json.RawMessage) uint64 {
	t.Helper()
	seq, err := j.Append(t.Context(), room, entries...)
	if err != nil {
		t.Fatal(err)
	}
	return seq
}

// follow returns a room's entries from the first until there are n.
func follow(t testing.TB, j *Journal, room string, n int) []Entry {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var all []Entry
	for b, err := range j.Follow(ctx, room, 1) {
		if err != nil {
			t.Errorf("after %d entries of %d: %v", len(all), n, err)
			break
		}
		if all = append(all, b.Entries...); len(all) >= n {
			break
		}
	}
	return all
}

func until(t testing.TB, what string, holds func() bool) {
	t.Helper()
	untilWithin(t, 20*time.Second, what, holds)
}

func untilWithin(t testing.TB, most time.Duration, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(most); !holds(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("not within %v: %s", most, what)
		}
	}
}

// same fails unless both have the same entries with the same indexes and stamps.
func same(t testing.TB, a, b []Entry) {
	t.Helper()
	if !slices.EqualFunc(a, b, func(a, b Entry) bool {
		return a.Index == b.Index && a.Stamp == b.Stamp && a.Seq == b.Seq && string(a.Body) == string(b.Body)
	}) {
		t.Errorf("two readers differ: %d and %d entries", len(a), len(b))
	}
}

func TestAClosedJournalLeavesNoGoroutineBehind(t *testing.T) {
	before := runtime.NumGoroutine()
	for range 2 {
		j := open(t, Config{})
		mustAppend(t, j, "a", entry("one"))
		ended := make(chan error)
		go func() {
			var last error
			for _, err := range j.Follow(t.Context(), "a", 1) {
				last = err
			}
			ended <- last
		}()
		follow(t, j, "a", 1)
		j.Close()
		if err := <-ended; err != ErrClosed {
			t.Errorf("the follower of a closed journal got %v", err)
		}
		if _, err := j.Append(t.Context(), "a", entry("two")); err != ErrClosed {
			t.Errorf("a closed journal answered %v", err)
		}
	}
	for end := time.Now().Add(time.Minute); runtime.NumGoroutine() > before; runtime.Gosched() {
		if time.Now().After(end) {
			stacks := make([]byte, 1<<20)
			t.Fatalf("%d goroutines, %d before:\n%s", runtime.NumGoroutine(), before, stacks[:runtime.Stack(stacks, true)])
		}
	}
}

func TestWhatCannotBeAnEntryOrARoomIsRefusedWithWhatWasExpected(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	large := entry("%s", strings.Repeat("x", EntryMax-20))
	for _, c := range []struct {
		room    string
		entries []json.RawMessage
		say     string
	}{
		{"a.b", []json.RawMessage{entry("x")}, "expected 1 to 64 letters"},
		{"a", nil, "expected 1 to 64"},
		{"a", make([]json.RawMessage, 65), "expected 1 to 64"},
		{"a", []json.RawMessage{[]byte(`{"a":}`)}, "expected a JSON object"},
		{"a", []json.RawMessage{[]byte(`[1]`)}, "expected a JSON object"},
		{"a", []json.RawMessage{entry("%s", strings.Repeat("x", EntryMax))}, "expected at most 73728"},
		{"a", []json.RawMessage{large, large}, "expected at most 98304"},
	} {
		if _, err := j.Append(t.Context(), c.room, c.entries...); err == nil || !strings.Contains(err.Error(), c.say) {
			t.Errorf("%d entries for room %q: got %v, expected %q", len(c.entries), c.room, err, c.say)
		}
	}
}
