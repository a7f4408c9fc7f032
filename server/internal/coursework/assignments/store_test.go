package assignments

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"quorumlab/server/rooms/journal"
)

// memory is a journal in a map. before runs ahead of each operation, and can fail it or do something else first. A deletion marker
// is a revision without a text.
type memory struct {
	texts     map[string]string
	revisions map[string]uint64
	sequence  uint64
	full      bool
	listed    int // documents that AllLatest has returned
	before    func() error
	echo      func() bool // whether a Replace that has succeeded reports ErrChanged, as after a lost acknowledgement
}

func newMemory() *memory { return &memory{texts: map[string]string{}, revisions: map[string]uint64{}} }

func (m *memory) step() error {
	if m.before == nil {
		return nil
	}
	return m.before()
}

func (m *memory) put(key string, text []byte) {
	m.sequence++
	m.texts[key], m.revisions[key] = string(text), m.sequence
}

func (m *memory) Keep(_ context.Context, room, name string, text []byte) error {
	err := m.step()
	if err == nil {
		m.put(room+"/"+name, text)
	}
	return err
}

func (m *memory) Revision(_ context.Context, room, name string) ([]byte, uint64, error) {
	if err := m.step(); err != nil {
		return nil, 0, err
	}
	if text, ok := m.texts[room+"/"+name]; ok {
		return []byte(text), m.revisions[room+"/"+name], nil
	}
	return nil, m.revisions[room+"/"+name], journal.ErrNothing
}

func (m *memory) Replace(_ context.Context, room, name string, text []byte, revision uint64) error {
	if err := m.step(); err != nil {
		return err
	}
	if m.revisions[room+"/"+name] != revision {
		return journal.ErrChanged
	}
	if m.put(room+"/"+name, text); m.echo != nil && m.echo() {
		return journal.ErrChanged
	}
	return nil
}

func (m *memory) matching(room, names string) (found []string) {
	for key := range m.revisions {
		if name, ok := strings.CutPrefix(key, room+"/"); ok && server.SubjectMatchesFilter(name, names) {
			found = append(found, name)
		}
	}
	slices.Sort(found)
	return found
}

func (m *memory) AllLatest(_ context.Context, room, names string) (found []journal.Document, err error) {
	if err := m.step(); err != nil {
		return nil, err
	}
	for _, name := range m.matching(room, names) {
		if text, ok := m.texts[room+"/"+name]; ok {
			found = append(found, journal.Document{Room: room, Name: name, Text: []byte(text)})
		}
	}
	m.listed += len(found)
	return found, nil
}

func (m *memory) Names(_ context.Context, room, names string) (map[string][]string, error) {
	err := m.step()
	return map[string][]string{room: m.matching(room, names)}, err
}

func (m *memory) Count(_ context.Context, room, names string) (int, error) {
	err := m.step()
	return len(m.matching(room, names)), err
}

func (m *memory) Forget(_ context.Context, room, names string) error {
	return m.purge(room, names, math.MaxUint64)
}

func (m *memory) Delete(ctx context.Context, room, name string, revision uint64, dependents string) error {
	err := m.Replace(ctx, room, name, []byte("marker"), revision)
	if m.texts[room+"/"+name] == "marker" {
		delete(m.texts, room+"/"+name)
	}
	if err != nil {
		return err
	}
	return m.purge(room, dependents, m.sequence)
}

func (m *memory) purge(room, names string, before uint64) error {
	if err := m.step(); err != nil {
		return err
	}
	for _, name := range m.matching(room, names) {
		if key := room + "/" + name; m.revisions[key] < before {
			delete(m.texts, key)
			delete(m.revisions, key)
		}
	}
	return nil
}

func (m *memory) SpaceInReserve(int) error { return m.SpaceForNew() }

func (m *memory) SpaceForNew() error {
	if m.full {
		return journal.ErrStoreFull
	}
	return nil
}

func (m *memory) holds(text string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(m.texts)), func(stored string) bool { return strings.Contains(stored, text) })
}

// A course is a store with one assignment, due in an hour.
type course struct {
	Store
	t       *testing.T
	memory  *memory
	now     time.Time
	teacher Request
}

func newCourse(t *testing.T) *course {
	c := &course{t: t, memory: newMemory(), now: time.Date(2026, 10, 5, 9, 0, 0, 0, time.UTC)}
	c.Store = Store{
		Journal: c.memory, Legacy: newMemory(), Space: c.memory, Locks: new(Locks), Retention: DefaultRetention,
		Now: func() time.Time { return c.now }, Skeleton: strings.ToLower,
		Materials: func(work string) (Material, bool) { return Material{Work: work, Title: "Echo"}, work == "lab/echo" },
	}
	made, err := c.Create(t.Context(), Request{Work: "lab/echo", Due: c.in(time.Hour)})
	c.must(err)
	c.teacher = Request{ID: made.ID, Key: made.Key}
	return c
}

func (c *course) in(d time.Duration) int64 { return c.now.Add(d).UnixMilli() }

func (c *course) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func keyOf(n int) string { return fmt.Sprintf("%026d", n) }

func (c *course) join(name string) Request {
	c.t.Helper()
	r := Request{ID: c.teacher.ID, Name: name, Key: keyOf(len(c.memory.texts))}
	own, err := c.Join(c.t.Context(), r)
	c.must(err)
	r.Student = own.Student.Student
	return r
}

func (c *course) handIn(r Request, text string) Receipt {
	c.t.Helper()
	r.Text = text
	own, err := c.HandIn(c.t.Context(), r)
	c.must(err)
	return *own.Receipt
}

// about is the teacher's request about a student.
func (c *course) about(student Request) Request {
	r := c.teacher
	r.Student = student.Student
	return r
}

// versions returns a student's on-time and late texts, as the teacher reads them.
func (c *course) versions(student Request) (texts [2]string) {
	c.t.Helper()
	for i, r := 0, c.about(student); i < 2; i, r.Late = i+1, true {
		work, err := c.Read(c.t.Context(), r)
		if !errors.Is(err, errNoVersion) {
			c.must(err)
		}
		texts[i] = work.Text
	}
	return texts
}

func (c *course) setDue(due int64) (Roster, error) {
	r := c.teacher
	r.Due = due
	return c.Change(c.t.Context(), r)
}

func TestTheLastOnTimeAndTheLastLateVersionAreKept(t *testing.T) {
	c := newCourse(t)
	ana := c.join("Ana")
	c.handIn(ana, "first")
	c.now = c.now.Add(time.Hour)
	atDeadline := c.handIn(ana, "second")
	c.now = c.now.Add(time.Millisecond)
	if again := c.handIn(ana, "second"); again != atDeadline || again.Late || again.Attempt != 2 {
		t.Errorf("a retry after the deadline got %+v, want %+v, on time", again, atDeadline)
	}
	c.handIn(ana, "third")
	// printf fourth | sha256sum
	if got := c.handIn(ana, "fourth"); !got.Late || got.Attempt != 4 || got.Bytes != 6 || got.SHA256 != "dc81b1d371a4072be7fcfc3e1939f5bddae8bdc168846a50a78face975b9af63" {
		t.Errorf("the receipt is %+v", got)
	}
	if got := c.versions(ana); got != [2]string{"second", "fourth"} || c.memory.holds("first") || c.memory.holds("third") {
		t.Errorf("the teacher reads %q, and the journal has %q", got, c.memory.texts)
	}

	_, err := c.setDue(c.in(time.Minute))
	c.must(err)
	if got := c.versions(ana); got != [2]string{"fourth", ""} {
		t.Errorf("after an extension the teacher reads %q", got)
	}
	c.now = c.now.Add(time.Hour)
	c.handIn(ana, "fifth")
	if got := c.versions(ana); got != [2]string{"fourth", "fifth"} || c.memory.holds("second") {
		t.Errorf("after the new deadline the teacher reads %q, and the journal has %q", got, c.memory.texts)
	}
}

func TestASlowStoreMakesNoOneLate(t *testing.T) {
	c := newCourse(t)
	ana := c.join("Ana")
	c.now = c.now.Add(time.Hour - time.Second)
	c.memory.before = func() error { c.now = c.now.Add(10 * time.Second); return nil }
	if got := c.handIn(ana, "work"); got.Late {
		t.Errorf("the receipt is %+v", got)
	}
}

func TestADraftGoesToTheStudentsOtherDevicesOnly(t *testing.T) {
	c := newCourse(t)
	ana := c.join("Ana")
	first := c.handIn(ana, "handed in")
	draft := ana
	draft.Text, draft.Base = "unfinished", &first.SHA256
	for range 2 { // the second is a retry
		_, err := c.Draft(t.Context(), draft)
		c.must(err)
	}
	if own, _ := c.Own(t.Context(), ana); own.Text != "unfinished" || own.Draft == nil || *own.OnTime != first {
		t.Errorf("another device gets %+v", own)
	}
	if got := c.versions(ana); got != [2]string{"handed in", ""} {
		t.Errorf("the teacher reads %q", got)
	}
	earlier := ana
	earlier.Attempt = 1
	if own, _ := c.Own(t.Context(), earlier); own.Text != "handed in" {
		t.Errorf("attempt 1 is %q", own.Text)
	}
	draft.Text = "from a stale device"
	for _, save := range []func(context.Context, Request) (Own, error){c.Draft, c.HandIn} {
		if _, err := save(t.Context(), draft); !errors.Is(err, errStale) {
			t.Errorf("a stale device got %v", err)
		}
	}
	c.handIn(ana, "finished")
	if own, _ := c.Own(t.Context(), ana); own.Text != "finished" || own.Draft != nil || c.memory.holds("unfinished") {
		t.Errorf("after handing in, another device gets %+v", own)
	}
}

func TestJoining(t *testing.T) {
	c := newCourse(t)
	ana := c.join(" Ana \t Pe\u0301rez ")
	for _, x := range []struct {
		name, key string
		want      error
	}{
		{"Ana Pérez", ana.Key, nil},
		{"ana pérez", keyOf(99), errTaken},
		{"  ", keyOf(99), errNoName},
		{strings.Repeat("é", NameMax+1), keyOf(99), errLongName},
		{"Ben\u202e", keyOf(99), errInvisible},
		{"Ben", "short", errNewKey},
		{"می\u200cخواهم", keyOf(99), nil},
		{"=1+1", keyOf(99), nil},
	} {
		own, err := c.Join(t.Context(), Request{ID: ana.ID, Name: x.name, Key: x.key})
		if !errors.Is(err, x.want) || err == nil && own.Name != x.name {
			t.Errorf("%q: %q, %v; want %v", x.name, own.Name, err, x.want)
		}
	}
	for i := 3; i < StudentsMax; i++ {
		c.join(fmt.Sprint("Student ", i))
	}
	late := Request{ID: ana.ID, Name: "One more", Key: keyOf(0)}
	if _, err := c.Join(t.Context(), late); !errors.Is(err, errCrowded) {
		t.Errorf("student 501: %v", err)
	}
	lock := c.teacher
	lock.Locked = new(true)
	_, err := c.Change(t.Context(), lock)
	c.must(err)
	if _, err := c.Join(t.Context(), late); !errors.Is(err, errLocked) {
		t.Errorf("joining while it is locked: %v", err)
	}
	c.handIn(ana, "those who have joined carry on")
}

func TestARefusedSubmissionLeavesTheEarlierOne(t *testing.T) {
	c := newCourse(t)
	ana, largest := c.join("Ana"), strings.Repeat("é", TextMax/2)
	c.handIn(ana, largest)
	for text, want := range map[string]error{largest + "x": ErrTooLarge, " \n": errEmpty, "on a full disk": journal.ErrStoreFull} {
		ana.Text, c.memory.full = text, errors.Is(want, journal.ErrStoreFull)
		if _, err := c.HandIn(t.Context(), ana); !errors.Is(err, want) || c.versions(ana)[0] != largest {
			t.Errorf("%.20q: %v, want %v", text, err, want)
		}
	}
}

// Another request runs between any two operations of a first one, which may also stop there or lose an acknowledgement. Whatever was
// acknowledged and not replaced since must be readable, and a deleted student must leave nothing.
func TestEveryReceiptHasItsTextWhereverARequestIsInterrupted(t *testing.T) {
	stopped := errors.New("the server stopped")
	for seed := range uint64(3000) {
		c, random := newCourse(t), rand.New(rand.NewPCG(seed, 0))
		ana := c.join("Ana")
		c.memory.echo = func() bool { return random.IntN(4) == 0 }
		last, possible := c.handIn(ana, "text 0"), map[string]bool{}
		removed, crashed, n := false, false, 0
		var request func(depth int)
		request = func(depth int) {
			outer := c.memory.before
			defer func() { c.memory.before = outer }()
			dead := false
			c.memory.before = func() error {
				if dead = dead || random.IntN(40) == 0; dead {
					crashed = true
					return stopped
				}
				if depth < 2 && random.IntN(8) == 0 {
					request(depth + 1)
				}
				return nil
			}
			n++
			r := ana
			switch r.Text = fmt.Sprint("text ", n); random.IntN(20) {
			case 0:
				_, err := c.Remove(t.Context(), c.about(ana))
				removed = removed || err == nil || !c.memory.holds(`"Ana"`)
			case 1, 2, 3, 4, 5:
				_, _ = c.Draft(t.Context(), r)
			default:
				possible[r.Text] = true
				if own, err := c.HandIn(t.Context(), r); err == nil && own.Receipt.SHA256 != digest(r.Text) {
					t.Fatalf("seed %d: the receipt for %q is another text's", seed, r.Text)
				} else if err == nil && own.Receipt.Attempt > last.Attempt {
					last = *own.Receipt
				}
			}
		}
		for range 4 {
			request(0)
		}
		if removed {
			if c.memory.holds(`"Ana"`) || !crashed && c.memory.holds("text ") {
				t.Fatalf("seed %d: after the deletion the journal has %q", seed, c.memory.texts)
			}
			continue
		}
		got, err := c.Read(t.Context(), c.about(ana))
		if err != nil || digest(got.Text) != got.SHA256 || got.Receipt != last && (got.Attempt <= last.Attempt || !possible[got.Text] || !crashed) {
			t.Fatalf("seed %d: the teacher reads %+v, %v; the last receipt is %+v", seed, got, err, last)
		}
		own, err := c.Own(t.Context(), ana)
		texts, _ := c.memory.AllLatest(t.Context(), ana.ID, "student.*.text.*")
		if err != nil || !crashed && len(texts) != len(slices.DeleteFunc([]*Receipt{own.OnTime, own.Draft}, func(r *Receipt) bool { return r == nil })) {
			t.Fatalf("seed %d: %v; the journal has %q", seed, err, c.memory.texts)
		}
	}
}
