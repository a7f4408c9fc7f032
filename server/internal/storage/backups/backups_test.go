package backups

import (
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"testing"
	"time"
)

type store struct {
	lossy bool
	fails error
	bytes int64
}

func (s *store) Backup(_ context.Context, w io.Writer) error {
	_, err := io.WriteString(w, "archive")
	return errors.Join(err, s.fails)
}

func (s *store) HasLosses(context.Context) (bool, error) { return s.lossy, nil }

func (s *store) Usage(context.Context) (map[string]int64, error) {
	return map[string]int64{"coursework": s.bytes}, nil
}

func TestBackupsAreDailyAndRotateButKeepTheLastCompleteOne(t *testing.T) {
	f, s, now := In(t.TempDir()), &store{}, time.Date(2027, 1, 1, 9, 0, 0, 0, time.UTC)
	pass := func(days int) {
		t.Helper()
		for range days * 4 {
			if _, err := f.Tend(t.Context(), s, now); !errors.Is(err, s.fails) {
				t.Fatal(err)
			}
			now = now.Add(6 * time.Hour)
		}
	}
	expect := func(count int, first, last string) {
		t.Helper()
		names, _ := f.names()
		if len(names) != count || names[0] != first+".tar.gz" || names[count-1] != last+".tar.gz" {
			t.Fatalf("got %q, want %d from %s to %s", names, count, first, last)
		}
	}
	pass(10)
	expect(7, "000004-2027-01-04", "000010-2027-01-10")
	if err := os.WriteFile(f.path("mine.tar.gz"), nil, 0o600); err != nil {
		t.Fatal(err)
	}

	s.fails = errors.New("the copy is damaged")
	pass(10)
	expect(7, "000004-2027-01-04", "000010-2027-01-10")

	s.fails, s.lossy = nil, true
	pass(10)
	expect(7, "000010-2027-01-10", "000020-2027-01-30-incomplete")

	s.lossy, now = false, now.AddDate(-1, 0, 0) // the clock is corrected
	pass(1)
	expect(7, "000015-2027-01-25-incomplete", "000021-2026-01-31")

	s.bytes = 1 << 60 // no disk has space for that
	pass(1)
	expect(2, "000021-2026-01-31", "000022-2026-02-01")

	entries, _ := os.ReadDir(string(f))
	if !slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() == "mine.tar.gz" }) || len(entries) != 3 {
		t.Errorf("the folder has %v", entries)
	}
}
