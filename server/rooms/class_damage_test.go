package rooms

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/rooms/journal"
)

// openOnSQLite starts a server whose classes can lose documents.
func openOnSQLite(t *testing.T) *site {
	return open(t, func(c *Config) { c.Journal.Dir = t.TempDir() })
}

// losing restarts a class's server on a store in which those of the class's documents are lost, as after a repair.
func (c taughtClass) losing(names ...string) taughtClass {
	c.t.Helper()
	c.h.Close()
	c.site = openImported(c.t, func(ctx context.Context, _ *journal.Journal, put func(journal.Record) error) error {
		return journal.ReadDir(ctx, c.h.Journal.Dir, func(r journal.Record) error {
			if r.Owner == classes.Owner(c.ID) && slices.Contains(names, r.Name) {
				r.State, r.Body = journal.Lost, nil
			}
			return put(r)
		})
	})
	return c
}

// openImported starts a server on a store that fill has written.
func openImported(t testing.TB, fill func(context.Context, *journal.Journal, func(journal.Record) error) error) *site {
	t.Helper()
	dir := t.TempDir()
	j, err := journal.Open(t.Context(), journal.Config{Dir: dir, Log: slog.New(slog.NewTextHandler(t.Output(), nil))})
	if err != nil {
		t.Fatal(err)
	}
	err = j.Import(t.Context(), func(ctx context.Context, put func(journal.Record) error) error { return fill(ctx, j, put) })
	j.Close()
	if err != nil {
		t.Fatal(err)
	}
	return open(t, func(c *Config) { c.Journal.Dir = dir })
}

// reports checks that the teacher is told of one loss for each text, in a sentence that contains it.
func (c taughtClass) reports(texts ...string) {
	c.t.Helper()
	if damage := c.overview().Damage; !slices.EqualFunc(damage, texts, strings.Contains) {
		c.t.Fatalf("the teacher is told %q, want %q", damage, texts)
	}
}

func TestALostGradeIsReportedByNameUntilItIsReleasedAgain(t *testing.T) {
	t.Parallel()
	c := openOnSQLite(t).newClass()
	id, laptop, phone, ben := c.assign(), c.join("Ana Pérez"), c.join("Ana P"), c.join("Ben")
	comment := func(text string) { c.do("comment", classes.Request{Homework: id, Student: laptop.row, Comment: text}) }
	c.release(id, ben, classes.Score{Of: 10})
	c.work("hand-in", id, laptop, "first")
	comment("On the first")
	c.release(id, laptop, classes.Score{SHA256: sha("first"), Points: 3, Of: 10})
	c.do("merge", classes.Request{Student: phone.row, Into: laptop.row})
	c.work("hand-in", id, phone, "second")
	comment("Better")
	corrected := classes.Score{SHA256: sha("second"), Points: 9, Of: 10}
	c.release(id, laptop, corrected)
	c = c.losing("grade." + phone.row + "." + id)

	c.reports("“Echo” are lost for Ana Pérez.")
	left := c.reviewOf(id, laptop)
	wantJSON(t, "her review", []any{left.Released, left.Comment, byAttempt(left.Comments)}, `[null,"",["1 On the first"]]`)
	comment("See me")
	c.reports("“Echo” are lost for Ana Pérez.")
	wantJSON(t, "her grade, and what is to review", []any{c.grade(laptop), c.overview().Homework[0].ToReview}, "[null,1]")
	c.release(id, laptop, corrected)
	c.reports()
	wantJSON(t, "her grade", []any{c.grade(laptop).Points, c.grade(laptop).Comment}, `[9,"See me"]`)
}

func TestALostPhoneStaysLockedOutWhenTheMergesAreLost(t *testing.T) {
	t.Parallel()
	c := openOnSQLite(t).newClass()
	found, stolen, cleo := c.join("Ana"), c.join("Ben"), c.join("Cleo")
	c.do("merge", classes.Request{Student: c.join("Ana again").row, Into: found.row, Lost: true})
	c.do("merge", classes.Request{Student: c.join("Ben again").row, Into: stolen.row, Lost: true})
	c = c.losing("merges")

	c.refuses("pass", found.key, "home", classes.Request{})
	asMember[classes.Home](c, cleo.key, "home", classes.Request{})
	if all := c.overview(); len(all.Requests) != 2 || len(all.Damage) != 3 {
		t.Fatalf("the teacher sees %s", jsonOf(all))
	}
	c.do("admit", classes.Request{Student: found.row})
	c.reports("merged rows", "A device of Ben")
	wantJSON(t, "the requests", c.do("refuse", classes.Request{Student: stolen.row}).Requests, "[]")
	asMember[classes.Home](c, found.key, "home", classes.Request{})
	c.refuses("pass", stolen.key, "home", classes.Request{})
}

func TestTheSweepFinishesAnInterruptedRemoval(t *testing.T) {
	t.Parallel()
	for _, list := range []string{"inRooms", "deleting"} {
		c := open(t, nil).newClass()
		id, pass, ana := c.assign(), c.start(), c.join("Ana Private")
		c.seat(ana)
		c.end(pass)
		c.work("hand-in", id, ana, "Private work")
		bucket, owner := c.h.journal.Coursework(), classes.Owner(c.ID)
		err := bucket.Put(t.Context(), owner, "merges", []byte(jsonOf(map[string][]string{list: {ana.row}})))
		if list == "inRooms" { // the transaction has done the rest
			err = errors.Join(err, bucket.Delete(t.Context(), owner, "student."+ana.row, "grade.>"), bucket.Forget(t.Context(), id, "student.>"))
		}
		if err != nil {
			t.Fatal(err)
		}
		c.refuses("pass", ana.key, "home", classes.Request{})
		c.sweepAt(time.Now(), 0)
		left := c.documents(owner) + c.documents(id) + jsonOf(c.results(pass))
		if strings.Contains(left, "Ana") || strings.Contains(left, "Private") || strings.Contains(left, list) {
			t.Errorf("%s leaves:\n%s", list, left)
		}
	}
}

func TestTheSweepRestoresWhatOtherDocumentsImply(t *testing.T) {
	t.Parallel()
	s := openOnSQLite(t)
	teacher := s.assigned("")
	ana := s.handedIn(teacher.ID, "Ana")
	c := s.classOf(teacher).losing("homework."+teacher.ID, "key."+sha(ana.Key))
	c.sweepAt(time.Now(), 0)
	lost, err := c.h.journal.HasLosses(t.Context())
	home := asMember[classes.Home](c, ana.Key, "home", classes.Request{})
	wantJSON(t, "losses, and Ana's homework", []any{lost, err, home.Student, len(home.Homework)}, jsonOf([]any{false, nil, ana.Student, 1}))
}

func TestATeacherIsToldOfHomeworkWhoseSettingsAreLost(t *testing.T) {
	t.Parallel()
	c := open(t, nil).newClass()
	id := c.assign()
	c.work("hand-in", id, c.join("Ana"), "her work")
	c.reports()
	if err := c.h.journal.Coursework().Forget(t.Context(), id, assignments.RecordName); err != nil {
		t.Fatal(err)
	}
	c.reports("An assignment's settings are lost")
}
