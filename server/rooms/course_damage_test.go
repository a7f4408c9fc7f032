package rooms

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms/journal"
)

// The faults of a term that hit its files. Any record can be lost, so these compare the records before and after. If only texts and logs
// are lost, the course goes on with them. Otherwise the administrator restores the last backup.

func (c *term) database() string { return filepath.Join(c.Dir, journal.DatabaseFile) }

// files returns the store's files that are not empty, by name.
func (c *term) files() map[string][]byte {
	all := map[string][]byte{}
	for _, name := range []string{c.database(), c.database() + "-wal", filepath.Join(c.Dir, "commits")} {
		if data, _ := os.ReadFile(name); len(data) > 0 {
			all[name] = data
		}
	}
	return all
}

func (c *term) someFile() (string, []byte) {
	files := c.files()
	name := pick(c.course, slices.Sorted(maps.Keys(files)))
	return name, files[name]
}

// refusesWithout checks that a server changes nothing while a file is away.
func (c *term) refusesWithout(name string, standIn func() error) {
	before, aside := c.files(), filepath.Join(c.disk, "aside")
	c.must(os.Rename(name, aside))
	c.must(standIn())
	if c.start() {
		c.t.Fatalf("the store opens without %s", name)
	}
	c.expect(http.StatusServiceUnavailable, homework+"roster", c.Assignments[0].Teacher, nil)
	c.halt()
	_ = os.Remove(name) // the stand-in, if there is one
	c.must(os.Rename(aside, name))
	if !maps.EqualFunc(before, c.files(), bytes.Equal) {
		c.t.Fatalf("a start without %s changed other files", name)
	}
	c.restart()
}

func (c *term) unreadableFile() {
	c.halt()
	name, _ := c.someFile()
	c.refusesWithout(name, func() error { return os.Symlink(name, name) }) // not even root can read a link to itself
}

func (c *term) missingDatabase() {
	c.halt()
	c.refusesWithout(c.database(), func() error { return nil })
}

// records reads the stopped store, without what the server writes by itself.
func (c *term) records() map[string]journal.Record {
	all := map[string]journal.Record{}
	c.must(journal.ReadDir(c.t.Context(), c.Dir, func(r journal.Record) error {
		if r.Owner != "site" {
			all[r.Bucket+"/"+r.Owner+"/"+r.Name] = r
		}
		return nil
	}))
	return all
}

// When damage is injected.
const (
	afterAnyStop   = iota
	afterCleanStop // which leaves everything in the database
	afterRestart   // while the server runs
)

func (c *term) damage(when int, inject func()) {
	c.pass(c.Now, 0) // so that the next start's sweep changes nothing
	if when == afterAnyStop {
		c.halt()
	}
	c.stop(os.Interrupt)
	before := c.records()
	if when != afterRestart {
		inject()
	}
	opened := c.start()
	if when == afterRestart {
		inject()
	}
	verdict, err := admin.Call[admin.Verdict](c.t.Context(), c.access(), "repair", admin.Request{})
	if err != nil {
		if !strings.Contains(err.Error(), "--accept-loss") || opened && !strings.Contains(err.Error(), "can't be listed") {
			c.t.Fatalf("the repair fails: %v", err)
		}
		c.counts["refused store"]++
		c.restore()
		return
	}
	c.checkRevoked()
	c.stop(os.Interrupt)
	if c.checkRecords(before, verdict) {
		c.restart()
	} else {
		c.counts["lost more than texts"]++
		c.restore()
	}
}

// checkRecords fails unless each record is as before, or is lost and reported. It returns whether the model can follow the losses.
func (c *term) checkRecords(before map[string]journal.Record, verdict admin.Verdict) (modelled bool) {
	after := c.records()
	modelled = true
	for key, r := range after {
		old, existed := before[key]
		switch {
		case !existed:
			c.t.Fatalf("%s has come back", key)
		case r.State == journal.Lost && old.State != journal.Lost:
			isRoom := slices.ContainsFunc(c.Rooms, func(room *modelRoom) bool { return room.Teacher.Room == r.Owner })
			modelled = modelled && (strings.Contains(r.Name, ".text.") || r.Bucket == journal.LogBucket && isRoom)
			c.checkReported(r, verdict)
		case r.State != old.State || !bytes.Equal(r.Body, old.Body):
			c.t.Fatalf("%s was %.200q, and is %.200q", key, old.Body, r.Body)
		}
	}
	for key := range before {
		if _, exists := after[key]; !exists {
			c.t.Fatalf("%s has vanished", key)
		}
	}
	return modelled
}

func (c *term) checkReported(lost journal.Record, verdict admin.Verdict) {
	owner := lost.Owner
	if lost.Bucket == journal.CodesBucket {
		owner = "the join codes"
	}
	if !strings.Contains(strings.Join(verdict.Lost, " "), owner) {
		c.t.Fatalf("%+v is not among %q", lost, verdict.Lost)
	}
	c.counts["lost record"]++
}

// checkRevoked fails if damage lets in a key that was replaced or removed.
func (c *term) checkRevoked() {
	refused := func(path string, request any) {
		if status, body := c.post(path, request, nil); status/100 != 4 {
			c.t.Fatalf("the revoked key in %s gets %d %.200s", jsonOf(request), status, body)
		}
	}
	for _, a := range c.Assignments {
		for _, key := range a.Revoked {
			refused(homework+"own", key)
		}
	}
	for _, key := range c.Class.Revoked {
		refused(classRoute+"home", classes.Request{ID: c.Class.Teacher.ID, Key: key})
	}
}

func (c *term) overwrite(name string, offset int, with []byte) {
	f, err := os.OpenFile(name, os.O_WRONLY, 0)
	c.must(err)
	defer f.Close()
	_, err = f.WriteAt(with, int64(offset))
	c.must(err)
}

func (c *term) flip(name string, data []byte, offset int) {
	c.overwrite(name, offset, []byte{data[offset] ^ 1<<c.random.IntN(8)})
}

func (c *term) flipAnywhere() {
	c.damage(afterAnyStop, func() {
		name, data := c.someFile()
		c.flip(name, data, c.random.IntN(len(data)))
	})
}

// zeroRecords aims at a page with keys or small records, since most other bytes are text.
func (c *term) zeroRecords() {
	c.damage(afterCleanStop, func() {
		data := c.files()[c.database()]
		from := c.random.IntN(len(data))
		offset := max(0, bytes.Index(append(data[from:], data...), []byte("courseworkclass-"))+from) % len(data)
		size := pick(c.course, []int{512, 4096})
		c.overwrite(c.database(), offset/size*size, make([]byte, size))
	})
}

func (c *term) flipRunning() {
	a := c.someAssignment()
	handIn := c.handIn(a, c.student(a, 1))
	c.do(handIn)
	c.damage(afterRestart, func() {
		data := c.files()[c.database()]
		start := handIn.request.Text[:len("work ")+len(c.unique())]
		c.flip(c.database(), data, max(0, bytes.Index(data, []byte(start)))+c.random.IntN(len(start)))
	})
}

func (c *term) shorten() {
	c.damage(afterAnyStop, func() {
		name, data := c.someFile()
		lost := pick(c.course, []int{1, 5000, 50_000, len(data)})
		c.must(os.Truncate(name, int64(max(0, len(data)-lost))))
	})
}

func (c *term) missingWAL() {
	c.damage(afterAnyStop, func() {
		if err := os.Remove(c.database() + "-wal"); !errors.Is(err, fs.ErrNotExist) {
			c.must(err)
		}
	})
}
