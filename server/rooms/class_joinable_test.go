package rooms

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms/journal"
)

// classOf returns the class that was made for an assignment.
func (s *site) classOf(teacher assignments.Request) taughtClass {
	s.t.Helper()
	c := taughtClass{site: s}
	c.ID, c.Key = verb[assignments.About](s, "about", teacher).Course, teacher.Key
	c.About = c.overview().About
	return c
}

func (s *site) refusesWork(code, name string, r assignments.Request) {
	s.t.Helper()
	if _, no, _ := post[struct{}](s, homework+name, r); no.Code != code {
		s.t.Errorf("%s is refused with %+v, want %q", name, no, code)
	}
}

func TestAnAssignmentIsTheHomeworkOfItsOwnClass(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	teacher := s.assigned("")
	c, ana := s.classOf(teacher), s.handedIn(teacher.ID, "Ana")
	c.release(teacher.ID, device{ana.Key, ana.Student}, classes.Score{SHA256: sha("the work of Ana"), Points: 7, Of: 10})
	wantJSON(t, "the class's name, and her grade", []any{c.Name, c.grade(device{key: ana.Key}).Points}, `["Echo",7]`)
	wantJSON(t, "joining with the code too", asMember[classes.Status](c, ana.Key, "join", classes.Request{Code: c.Code, Name: "A"}).Student, jsonOf(ana.Student))

	c.do("change", classes.Request{Open: new(false)})
	about, second := verb[assignments.About](s, "about", teacher), c.assign()
	other := verb[assignments.About](s, "about", assignments.Request{ID: second})
	wantJSON(t, "joinable and locked", []bool{about.Joinable, about.Locked, other.Joinable, other.Locked}, "[true,true,false,false]")
	s.refusesWork("locked", "join", assignments.Request{ID: teacher.ID, Name: "Ben", Key: rand.Text()})
	for _, name := range []string{"join", "relink", "remove", "change"} {
		s.refusesWork("class", name, assignments.Request{ID: second, Key: c.Key, Name: "Ben", Student: ana.Student, Locked: new(true)})
	}

	verb[struct{}](s, "delete", teacher)
	c.work("hand-in", second, device{key: ana.Key}, "the class stays, since it has other homework")
}

func TestANewLinkReplacesAllOfAStudentsKeys(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	teacher := s.assigned("")
	c, ana := s.classOf(teacher), s.handedIn(teacher.ID, "Ana")
	phone := c.join("Ana")
	c.do("merge", classes.Request{Student: phone.row, Into: ana.Student, Lost: true})
	teacher.Student = ana.Student
	link := verb[assignments.Link](s, "relink", teacher)
	c.refuses("pass", ana.Key, "home", classes.Request{})
	c.refuses("pass", phone.key, "home", classes.Request{})
	wantJSON(t, "the new link", c.work("own", link.ID, device{key: link.Key}, "").Text, `"the draft of Ana"`)
}

func TestAnAdministratorReachesAClassByItsAssignmentsID(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	teacher, until := s.assigned(""), time.Now().Add(1000*day)
	c, a, r := s.classOf(teacher), administration{s.h}, admin.Request{Target: teacher.ID, Until: until}
	_, errExtend := a.Extend(t.Context(), r)
	item, errLink := a.TeacherLink(t.Context(), r)
	if err := errors.Join(errExtend, errLink); err != nil {
		t.Fatal(err)
	}
	s.refusesWork("pass", "roster", teacher)
	teacher.Key = strings.TrimPrefix(item.Link, "/classes/"+c.ID+"#teacher=")
	wantJSON(t, "the deletion date", verb[assignments.Roster](s, "roster", teacher).Deletes, jsonOf(until.UnixMilli()))
	if _, err := a.Delete(t.Context(), r); err != nil || s.documents(classes.Owner(c.ID))+s.documents(teacher.ID) != "" {
		t.Errorf("the class was not deleted: %v", err)
	}
}

func TestAFullLoneAssignmentBecomesAClassWithEveryStudent(t *testing.T) {
	t.Parallel()
	id, orphan, due := uuid.NewString(), uuid.NewString(), time.Now().Add(day).UnixMilli()
	student := func(i int) assignments.Request {
		return assignments.Request{ID: id, Student: fmt.Sprintf("%024x", i), Key: fmt.Sprintf("%026d", i)}
	}
	s := openImported(t, func(ctx context.Context, j *journal.Journal, put func(journal.Record) error) (err error) {
		keep := func(owner, name string, state journal.State, document map[string]any) {
			err = errors.Join(err, put(journal.Record{Bucket: journal.CourseworkBucket, Owner: owner, Name: name, State: state, Body: []byte(jsonOf(document))}))
		}
		keep(id, "assignment", journal.Live, map[string]any{"title": "Echo", "due": due, "deletes": 2 * due, "locked": true, "keyHash": hashed("teacher")})
		keep(orphan, "assignment", journal.Live, map[string]any{"course": uuid.NewString()})
		keep(id, "student."+student(999).Student+".record", journal.Lost, nil)
		for i := range assignments.StudentsMax {
			keep(id, "student."+student(i).Student+".record", journal.Live, map[string]any{"name": fmt.Sprint("Student ", i), "keyHash": hashed(student(i).Key)})
		}
		return errors.Join(err, classes.Upgrade(ctx, j), classes.Upgrade(ctx, j))
	})
	teacher := assignments.Request{ID: id, Key: "teacher"}
	c, roster := s.classOf(teacher), verb[assignments.Roster](s, "roster", teacher)
	ids, err := s.h.classStore().IDs(t.Context())
	wantJSON(t, "the classes", []any{ids, err}, jsonOf([]any{[]string{c.ID}, nil}))
	wantJSON(t, "the roster", []any{len(c.overview().Students), roster.LostStudents, roster.Locked, roster.Deletes}, jsonOf([]any{500, 1, true, 2 * due}))
	wantJSON(t, "the last student", asMember[classes.Home](c, student(499).Key, "home", classes.Request{}).Student, jsonOf(student(499).Student))
	s.refusesWork("lost", "own", student(999))
	if left := s.documents(id) + s.documents(orphan); strings.Contains(left, "Student") || strings.Count(left, "course") != 1 {
		t.Errorf("names, or the homework of a deleted class, are left:\n%.500s", left)
	}
}
