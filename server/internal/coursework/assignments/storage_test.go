package assignments_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"slices"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

func TestAnAssignmentLastsUntilItsDeletionDate(t *testing.T) {
	c := newCourse(t)
	ana := c.join("Ana")
	c.handIn(ana, "work")
	for due, want := range map[int64]error{c.in(0): assignments.ErrPast, c.in(365*day + time.Millisecond): assignments.ErrFar, c.in(365 * day): nil} {
		_, err := c.setDue(due)
		c.refused("a deadline", err, want)
	}
	shortened, err := c.setDue(c.in(time.Hour))
	if want := c.in(545 * day); shortened.Deletes != want || err != nil {
		t.Fatalf("the deletion date is %d, %v; want %d", shortened.Deletes, err, want)
	}
	c.now = time.UnixMilli(shortened.Deletes)
	for deletes, want := range map[int64]error{c.in(-day): assignments.ErrSooner, c.in(366 * day): assignments.ErrKeptLong, c.in(365 * day): nil} {
		_, err := c.classes().ChangeAssignment(t.Context(), assignments.Request{ID: ana.ID, Key: c.teacher.Key, Deletes: deletes})
		c.refused("a deletion date", err, want)
	}
	c.now = c.now.Add(365*day + time.Millisecond)
	_, err = c.Roster(t.Context(), c.teacher)
	c.refused("the roster after the deletion date", err, assignments.ErrExpired)
	_, err = c.classes().JoinAssignment(t.Context(), ana)
	c.refused("joining after it", err, assignments.ErrExpired)

	c.Retention = 1000 * day
	_, err = c.classes().Sweep(t.Context(), c.class, retention.Uptime{})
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
	c.lose("punctual")
	if own, err := c.Own(t.Context(), ana); err != nil || !own.OnTime.Damaged || own.Text != "" {
		t.Errorf("Ana gets %+v, %v", own, err)
	}
	ben.Text = "unfinished"
	_, err := c.Draft(t.Context(), ben)
	c.must(err)
	c.lose(ben.Text)
	if own, err := c.Own(t.Context(), ben); own.Text != "intact" || own.LostDraft != assignments.Digest(ben.Text) {
		t.Errorf("without his draft, Ben gets %+v, %v", own, err)
	}
	file, err := c.Archive(t.Context(), c.teacher)
	c.must(err)
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	c.must(err)
	for name, want := range map[string]string{"on-time/Ben.py": "intact", assignments.DamagedFile: "on-time/Ana.py", assignments.ManifestFile: `"damaged": true`} {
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

func TestARetryIsDatedFromItsFirstArrival(t *testing.T) {
	c := newCourse(t)
	var arrivals assignments.Arrivals
	send := func(r assignments.Request, text string) (assignments.Own, error) {
		r.Text = text
		own, err := c.HandIn(t.Context(), arrivals.Date(r, c.now))
		arrivals.Settle(r, err)
		return own, err
	}
	ana, ben, cleo := c.join("Ana"), c.join("Ben"), c.join("Cleo")
	c.full = true
	for _, student := range []assignments.Request{ana, ben} {
		_, err := send(student, "work")
		c.refused("a full disk", err, journal.ErrStoreFull)
	}
	cleo.Text = "work"
	delayed := new(assignments.Arrivals).Date(cleo, c.now) // at another server, which is slow
	c.now, c.full = c.now.Add(day), false
	same, errSame := send(ana, "work")
	edited, errEdited := send(ben, "better work")
	_, errRetry := send(cleo, "work")
	c.must(errors.Join(errSame, errEdited, errRetry))
	if same.Receipt.Late || !edited.Receipt.Late || arrivals.Pending() > 0 {
		t.Errorf("the same text gets %+v, and an edited one %+v; %d are pending", same.Receipt, edited.Receipt, arrivals.Pending())
	}
	if got := c.handIn(delayed, "work"); got.Late || got.Attempt != 1 || c.versions(cleo) != [2]string{"work", ""} {
		t.Errorf("a request that its retry has overtaken gets %+v", got)
	}
}

func TestLostReceiptsStayReportedUntilTheNextHandIn(t *testing.T) {
	c := newCourse(t)
	ana := c.join("Ana")
	c.handIn(ana, "her work")
	c.lose(`"attempts"`)
	reported := func(want ...string) {
		t.Helper()
		roster, errRoster := c.Roster(t.Context(), c.teacher)
		_, damage, err := c.Inspect(t.Context(), ana.ID)
		c.must(errors.Join(errRoster, err))
		if roster.LostStudents != len(want) || !slices.Equal(damage, want) {
			t.Errorf("%d students are lost, and the damage is %q; want %q", roster.LostStudents, damage, want)
		}
	}
	reported("The receipts of Ana are lost.")
	ana.Text = "a draft"
	_, err := c.Draft(t.Context(), ana)
	c.must(err)
	reported("The receipts of Ana are lost.")
	c.handIn(ana, "her work")
	reported()
}

func TestALostRecordIsNotMistakenForADeletion(t *testing.T) {
	c := newCourse(t)
	ana := c.join("Ana")
	c.handIn(ana, "her work")
	c.lose(`"Ana"`)
	_, err := c.Own(t.Context(), ana)
	c.refusedAs("the student", err, "lost")
	if roster, err := c.Roster(t.Context(), c.teacher); roster.LostStudents != 1 {
		t.Errorf("the roster is %+v, %v", roster, err)
	}
	_, err = c.classes().JoinAssignment(t.Context(), assignments.Request{ID: ana.ID, Name: "Ana", Key: keyOf(0)})
	c.refusedAs("her name with another key", err, "taken")
	if own, err := c.classes().JoinAssignment(t.Context(), ana); err != nil || own.OnTime == nil {
		t.Errorf("joining again gives %+v, %v", own, err)
	}
	c.lose(`"secret"`)
	_, err = c.Roster(t.Context(), c.teacher)
	c.refused("the teacher", err, assignments.ErrDamaged)
	_, err = c.classes().Sweep(t.Context(), c.class, retention.Uptime{})
	if err != nil || !c.holds("her work") {
		t.Errorf("the intact text was purged, or the sweep failed: %v", err)
	}
}

func TestAKeyWorksWithoutTheDocumentThatLeadsToItsRow(t *testing.T) {
	c := newCourse(t)
	ana := c.join("Ana")
	c.lose(ana.Student)
	if status, err := c.classes().Status(t.Context(), classes.Request{ID: c.class, Key: ana.Key}); status.Student != ana.Student {
		t.Errorf("her status is %+v, %v", status, err)
	}
}
