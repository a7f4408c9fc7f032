package rooms

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"flag"
	"fmt"
	"maps"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms/journal"
)

var manyClasses = flag.Int("classes", 0, "how many usual classes, of 7 MB each, the test of a large store has; 0 for three small ones")

// holdTerm fills a class with graded homework of 4 kB, and meetings that all attend. It returns one student's request for one homework.
func (c taughtClass) holdTerm(students, homework, meetings int) assignments.Request {
	var devices []device
	for i := range students {
		devices = append(devices, c.join(fmt.Sprint("Student", i)))
	}
	var id string
	for range homework {
		id = c.assign()
		for _, d := range devices {
			text := strings.Repeat(rand.Text(), 154)
			c.work("hand-in", id, d, text)
			c.release(id, d, classes.Score{SHA256: fmt.Sprintf("%x", sha256.Sum256([]byte(text))), Of: 10, Replay: text[:3000]})
		}
	}
	for range meetings {
		pass := c.start()
		for _, d := range devices {
			c.seat(d)
		}
		c.end(pass)
		c.save(pass.Room, "yes")
	}
	return assignments.Request{ID: id, Key: devices[0].key}
}

// multiply imports a stopped store into a new one, and repeats under other IDs whatever has a UUID for its owner.
func multiply(ctx context.Context, from string, to journal.Config, copies int) error {
	uuids := regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	const mark = "\x00\x01\x02\x03"
	markIDs := func(text string) string {
		return uuids.ReplaceAllStringFunc(text, func(id string) string { return mark + id[len(mark):] })
	}
	var originals, marked []journal.Record
	err := journal.ReadDir(ctx, from, func(r journal.Record) error {
		if uuids.MatchString(r.Owner) {
			r.Body = bytes.Clone(r.Body)
			originals = append(originals, r)
			r.Owner, r.Name, r.Body = markIDs(r.Owner), markIDs(r.Name), []byte(markIDs(string(r.Body)))
			marked = append(marked, r)
		}
		return nil
	})
	if err != nil {
		return err
	}
	j, err := journal.Open(ctx, to)
	if err != nil {
		return err
	}
	defer j.Close()
	return j.Import(ctx, func(_ context.Context, put func(journal.Record) error) error {
		for n := range copies {
			rename := strings.NewReplacer(mark, fmt.Sprintf("%04x", n)).Replace
			for i, r := range marked {
				r.Owner, r.Name, r.Body = rename(r.Owner), rename(r.Name), []byte(rename(string(r.Body)))
				if n == 0 {
					r = originals[i]
				}
				if err := put(r); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

func TestWithManyClassesTheSweepAndTheListFinishDuringWrites(t *testing.T) {
	t.Parallel()
	copies, students, homework, meetings := *manyClasses, 60, 12, 26
	if copies == 0 {
		copies, students, homework, meetings = 3, 3, 2, 2
	}
	first := open(t, func(c *Config) { c.Journal.Dir = t.TempDir() }) // even with -postgres, because multiply reads SQLite
	handIn := first.newClass().holdTerm(students, homework, meetings)
	first.h.Close()
	s := open(t, func(c *Config) {
		c.OpenKey = "sesame" // these classes are new, and too many for a site without one
		chooseDatabase(t, &c.Journal, c.Journal.Dir)
		if err := multiply(t.Context(), first.h.Journal.Dir, c.Journal, copies); err != nil {
			t.Fatal(err)
		}
	})

	var writes atomic.Int64
	writing, stop := context.WithCancel(t.Context())
	var writer errgroup.Group
	writer.Go(func() error {
		var longest time.Duration
		defer func() { t.Logf("%d hand-ins; the slowest took %v", writes.Load(), longest) }()
		for ticks := time.Tick(10 * time.Millisecond); writing.Err() == nil; <-ticks {
			began := time.Now()
			handIn.Text = rand.Text()
			if _, err := s.h.assignmentStore(nil).HandIn(context.WithoutCancel(writing), handIn); err != nil {
				return err
			}
			writes.Add(1)
			longest = max(longest, time.Since(began))
		}
		return nil
	})
	defer func() {
		if stop(); writer.Wait() != nil {
			t.Errorf("a hand-in failed: %v", writer.Wait())
		}
	}()
	duringWrites := func(what string, do func() error) {
		s.until(what+" overlaps a write", func() bool {
			before, began := writes.Load(), time.Now()
			if err := do(); err != nil {
				t.Fatalf("%s: %v", what, err)
			}
			overlapped := writes.Load() > before
			if overlapped {
				t.Logf("%s took %v", what, time.Since(began))
			}
			return overlapped
		})
	}

	const expired = "ffffffff-ffff-4fff-bfff-ffffffffffff" // the last that the sweep reaches
	if err := s.h.keepRecord(t.Context(), expired, record{Opened: time.Now().Add(-2 * emptyTime).Unix()}); err != nil {
		t.Fatal(err)
	}
	duringWrites("the sweep", s.h.sweepAll)
	var listing admin.Listing
	duringWrites("the list", func() (err error) {
		listing, err = administration{s.h}.List(t.Context(), admin.Request{})
		return err
	})
	got := map[string]int{}
	for _, item := range listing.Items {
		got[fmt.Sprint(item.State(), " ", item.Kind, " of ", item.Students)]++
	}
	want := map[string]int{
		fmt.Sprint("active class of ", students):      copies,
		fmt.Sprint("active assignment of ", students): copies * homework,
		"active room of 0":                            copies * meetings,
		"hidden room of 0":                            1,
	}
	if !maps.Equal(got, want) {
		t.Errorf("the list has %v, want %v", got, want)
	}
}
