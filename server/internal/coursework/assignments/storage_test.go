package assignments

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

const day = 24 * time.Hour

// lose drops the documents that contain a text, as a damaged disk does.
func (m *memory) lose(text string) {
	for key, stored := range m.texts {
		if strings.Contains(stored, text) {
			delete(m.texts, key)
			delete(m.revisions, key)
		}
	}
}

func (c *course) refused(what string, got, want error) {
	c.t.Helper()
	if !errors.Is(got, want) {
		c.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func TestAnAssignmentLastsUntilItsDeletionDate(t *testing.T) {
	c := newCourse(t)
	ana := c.join("Ana")
	c.handIn(ana, "work")
	for due, want := range map[int64]error{c.in(0): errPast, c.in(365*day + time.Millisecond): errFar, c.in(365 * day): nil} {
		_, err := c.setDue(due)
		c.refused("a deadline", err, want)
	}
	shortened, err := c.setDue(c.in(time.Hour))
	if want := c.in(545 * day); shortened.Deletes != want || err != nil {
		t.Fatalf("the deletion date is %d, %v; want %d", shortened.Deletes, err, want)
	}
	c.now = time.UnixMilli(shortened.Deletes)
	for deletes, want := range map[int64]error{c.in(-day): errSooner, c.in(366 * day): errKeptLong, c.in(365 * day): nil} {
		_, err := c.Change(t.Context(), Request{ID: ana.ID, Key: c.teacher.Key, Deletes: deletes})
		c.refused("a deletion date", err, want)
	}
	c.now = c.now.Add(365*day + time.Millisecond)
	_, err = c.Roster(t.Context(), c.teacher)
	c.refused("the roster after the deletion date", err, ErrExpired)
	_, err = c.Join(t.Context(), ana)
	c.refused("joining after it", err, ErrExpired)

	c.Retention = 1000 * day
	_, err = c.Sweep(t.Context(), ana.ID, retention.Uptime{})
	c.must(err)
	c.Retention = day
	if got := c.versions(ana); got[0] != "work" {
		t.Errorf("after the retention was raised and lowered, the teacher reads %q", got)
	}
}

func TestALostTextCostsOnlyItselfAndCanBeHandedInAgain(t *testing.T) {
	c := newCourse(t)
	ana, ben := c.join("Ana"), c.join("Ben")
	receipt := c.handIn(ana, "punctual")
	c.handIn(ben, "intact")
	c.memory.lose("punctual")
	if own, err := c.Own(t.Context(), ana); err != nil || !own.OnTime.Damaged || own.Text != "" {
		t.Errorf("Ana gets %+v, %v", own, err)
	}
	ben.Text = "unfinished"
	_, err := c.Draft(t.Context(), ben)
	c.must(err)
	c.memory.lose(ben.Text)
	if own, err := c.Own(t.Context(), ben); own.Text != "intact" || own.LostDraft != digest(ben.Text) {
		t.Errorf("without his draft, Ben gets %+v, %v", own, err)
	}
	var file bytes.Buffer
	c.must(c.Archive(t.Context(), c.teacher, &file))
	archive, err := zip.NewReader(bytes.NewReader(file.Bytes()), int64(file.Len()))
	c.must(err)
	for name, want := range map[string]string{"on-time/Ben.py": "intact", damagedFile: "on-time/Ana.py", ManifestFile: `"damaged": true`} {
		if got, err := fs.ReadFile(archive, name); !bytes.Contains(got, []byte(want)) {
			t.Errorf("%s: got %q, %v; want %q in it", name, got, err, want)
		}
	}
	c.now = c.now.Add(day)
	ana.Base = new("a device that never saw the lost text")
	c.handIn(ana, "belated")
	if again := c.handIn(ana, "punctual"); again != receipt || c.versions(ana) != [2]string{"punctual", "belated"} {
		t.Errorf("the repeat gets %+v, want %+v; the teacher reads %q", again, receipt, c.versions(ana))
	}
}

func TestALostRecordIsNotMistakenForADeletion(t *testing.T) {
	c := newCourse(t)
	ana := c.join("Ana")
	c.handIn(ana, "her work")
	c.memory.lose(`"Ana"`)
	_, err := c.Own(t.Context(), ana)
	c.refused("the student", err, errLostStudent)
	if roster, err := c.Roster(t.Context(), c.teacher); roster.LostStudents != 1 {
		t.Errorf("the roster is %+v, %v", roster, err)
	}
	c.memory.lose(`"secret"`)
	for range 2 { // in either bucket
		_, err = c.Roster(t.Context(), c.teacher)
		c.refused("the teacher", err, ErrDamaged)
		c.must(c.FinishDeletions(t.Context(), ana.ID))
		c.Journal, c.Legacy = c.Legacy, c.Journal
	}
	if !c.memory.holds("her work") {
		t.Error("the intact text was purged")
	}
}

func TestWhatACrashLeavesOfADeletionIsUnreachableAndThenPurged(t *testing.T) {
	for _, whole := range []bool{false, true} {
		c := newCourse(t)
		ana := c.join("Ana")
		c.handIn(ana, "her work")
		c.handIn(c.join("Ben"), "his work")
		name, want := recordName(ana.Student), errStudentKey
		if whole {
			name, want = RecordName, ErrGone
		}
		delete(c.memory.texts, ana.ID+"/"+name) // only the marker is written
		_, err := c.Own(t.Context(), ana)
		c.refused("the deleted student", err, want)
		c.must(c.FinishDeletions(t.Context(), ana.ID))
		if c.memory.holds("her work") || c.memory.holds("his work") == whole {
			t.Errorf("the journal has %q", c.memory.texts)
		}
	}
}

// At each step of a migration, the server stops or another one overtakes it. Ben is deleted at that moment: by the earlier release after
// a rollback, or by the other server.
func TestAMigrationSurvivesAnInterruptionAtEveryStep(t *testing.T) {
	for _, overtaken := range []bool{false, true} {
		for at, reached := 0, true; reached; at++ {
			c := newCourse(t)
			ana, ben := c.join("Ana"), c.join("Ben")
			c.handIn(ana, "her work")
			c.handIn(ben, "his work")
			old, current := c.memory, newMemory()
			c.Legacy, c.Journal = old, current
			other := c.Store
			other.Locks = new(Locks)
			steps := 0
			old.before = func() (err error) {
				steps++
				if overtaken && steps == at+1 {
					_, err = other.Remove(t.Context(), c.about(ben))
				} else if !overtaken && steps > at {
					err = journal.ErrAway
				}
				return err
			}
			current.before = old.before
			_, _ = c.Sweep(t.Context(), ana.ID, retention.Uptime{})
			reached = steps > at
			old.before, current.before = nil, nil
			deleted := overtaken && reached
			if !current.holds(`"secret"`) {
				c.must(old.Forget(t.Context(), ana.ID, allNames(ben.Student)))
				deleted = true
			}
			_, errBen := c.Own(t.Context(), ben)
			_, err := c.Sweep(t.Context(), ana.ID, retention.Uptime{})
			c.must(errors.Join(err, c.FinishDeletions(t.Context(), ana.ID)))
			benIsRight := (errBen != nil) == deleted && current.holds("his work") != deleted
			if c.versions(ana)[0] != "her work" || !benIsRight || len(old.texts) > 0 {
				t.Fatalf("step %d, overtaken %t: the old bucket has %q, and the new one %q", at, overtaken, old.texts, current.texts)
			}
		}
	}
}

func TestARetryIsDatedFromItsFirstArrival(t *testing.T) {
	c := newCourse(t)
	var arrivals Arrivals
	send := func(r Request, text string) (Own, error) {
		r.Text = text
		own, err := c.HandIn(t.Context(), arrivals.Date(r, c.now))
		arrivals.Settle(r, err)
		return own, err
	}
	ana, ben, cleo := c.join("Ana"), c.join("Ben"), c.join("Cleo")
	c.memory.full = true
	for _, student := range []Request{ana, ben} {
		_, err := send(student, "work")
		c.refused("a full disk", err, journal.ErrStoreFull)
	}
	cleo.arrived = c.now // at another server, which is slow
	c.now, c.memory.full = c.now.Add(day), false
	same, errSame := send(ana, "work")
	edited, errEdited := send(ben, "better work")
	_, errRetry := send(cleo, "work")
	c.must(errors.Join(errSame, errEdited, errRetry))
	if same.Receipt.Late || !edited.Receipt.Late || len(arrivals.pending) > 0 {
		t.Errorf("the same text gets %+v, and an edited one %+v; %d are pending", same.Receipt, edited.Receipt, len(arrivals.pending))
	}
	if got := c.handIn(cleo, "work"); got.Late || got.Attempt != 1 || c.versions(cleo) != [2]string{"work", ""} {
		t.Errorf("a request that its retry has overtaken gets %+v", got)
	}
}

func TestJoiningReadsNoOtherStudentAndDeletedOnesFreeTheirPlaces(t *testing.T) {
	c := newCourse(t)
	var last Request
	for i := range StudentsMax {
		last = c.join(fmt.Sprint("Student ", i))
	}
	if c.memory.listed > 0 {
		t.Errorf("joining read %d records of other students", c.memory.listed)
	}
	_, err := c.Remove(t.Context(), c.about(last))
	c.must(err)
	c.join("A successor")
	maps.DeleteFunc(c.memory.texts, func(key, _ string) bool { return strings.HasSuffix(key, ".record") })
	for i := range namesMax - StudentsMax - 1 {
		c.memory.revisions[last.ID+"/"+recordName(fmt.Sprint(i))] = 1
	}
	_, err = c.Join(t.Context(), Request{ID: last.ID, Name: "One more", Key: keyOf(0)})
	c.refused("name 1,001", err, errManyNames)
	c.join(last.Name)
}
