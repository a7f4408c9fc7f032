package rooms

import (
	"archive/zip"
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms/wire"
)

const (
	day      = 24 * time.Hour
	homework = "/rooms/assignments/"
)

// A courseModel is what a server should have. It works out receipts and expiry by itself. A backup of it is its JSON.
type courseModel struct {
	Assignments []*modelAssignment
	Rooms       []*modelRoom
	Class       classModel
}

type modelAssignment struct {
	Teacher      assignments.Request
	Class        string
	Due, Deletes time.Time
	HiddenFor    *time.Duration
	Deleted      bool
	Students     map[string]*modelStudent // by name
	Revoked      []assignments.Request    // keys of deleted students, and replaced keys
}

type modelStudent struct {
	Key          assignments.Request
	Attempts     int
	OnTime, Late *assignments.Submission
}

type modelRoom struct {
	Teacher          wire.Pass
	Names            []string
	Deleted, Damaged bool
}

// A course applies the same events to a server and a model.
type course struct {
	*courseServer
	courseModel
	random *rand.Rand
	class  classDriver // of courseModel.Class
	serial int
	counts map[string]int // of each kind of event
}

func pick[T any](c *course, from []T) T { return from[c.random.IntN(len(from))] }

func (c *course) unique() string {
	c.serial++
	return fmt.Sprintf("%026d", c.serial)
}

// pass sets the clock, adds uptime, and sweeps.
func (c *course) pass(now time.Time, uptime time.Duration) {
	c.Now = now
	c.expect(http.StatusOK, "/tick", tick{now, uptime}, nil)
	for _, a := range c.Assignments {
		switch {
		case a.Deleted:
		case !now.After(a.Deletes):
			a.HiddenFor = nil
		case a.HiddenFor == nil:
			a.HiddenFor = new(time.Duration)
		case *a.HiddenFor+uptime >= 7*day:
			a.Deleted = true
			c.counts["purged assignment"]++
		default:
			*a.HiddenFor += uptime
		}
	}
}

func (c *course) assign() *modelAssignment {
	due := c.Now.Add(time.Duration(1+c.random.IntN(21)) * day)
	var made assignments.Created
	c.expect(http.StatusOK, homework+"create", assignments.Request{Work: classload.Work, Due: due.UnixMilli()}, &made)
	a := &modelAssignment{Teacher: assignments.Request{ID: made.ID, Key: made.Key}, Class: made.Course, Due: due,
		Deletes: due.Add(c.KeepWork), Students: map[string]*modelStudent{}}
	c.Assignments = append(c.Assignments, a)
	return a
}

func (c *course) someAssignment() *modelAssignment {
	active := slices.DeleteFunc(slices.Clone(c.Assignments), func(a *modelAssignment) bool { return a.Deleted || a.HiddenFor != nil })
	if len(active) == 0 {
		return c.assign()
	}
	return pick(c, active)
}

// student returns one of a few students, who joins if necessary.
func (c *course) student(a *modelAssignment, n int) *modelStudent {
	name := fmt.Sprint("Student ", n)
	if a.Students[name] == nil {
		key := assignments.Request{ID: a.Teacher.ID, Name: name, Key: c.unique()}
		var own assignments.Own
		c.expect(http.StatusOK, homework+"join", key, &own)
		key.Student = own.Student.Student
		a.Students[name] = &modelStudent{Key: key}
	}
	return a.Students[name]
}

// An action is a request that the model has already applied. It must be repeated until it is answered.
type action struct {
	verb    string
	request assignments.Request
}

func (c *course) do(a action) { c.expect(http.StatusOK, homework+a.verb, a.request, nil) }

func (c *course) withText(r assignments.Request) assignments.Request {
	r.Text = "work " + c.unique() + strings.Repeat("x", pick(c, []int{0, 300, 4000, 60_000}))
	return r
}

func (c *course) handIn(a *modelAssignment, s *modelStudent) action {
	r := c.withText(s.Key)
	s.Attempts++
	work := &assignments.Submission{Text: r.Text, Receipt: assignments.Receipt{At: c.Now.UnixMilli(), Attempt: s.Attempts,
		Late: c.Now.After(a.Due), SHA256: fmt.Sprintf("%x", sha256.Sum256([]byte(r.Text))), Bytes: len(r.Text)}}
	if work.Late {
		s.Late = work
	} else {
		s.OnTime = work
	}
	c.counts["hand-in"]++
	return action{"hand-in", r}
}

func (a *modelAssignment) about(s *modelStudent) assignments.Request {
	return assignments.Request{ID: a.Teacher.ID, Key: a.Teacher.Key, Student: s.Key.Student}
}

func (c *course) removal(a *modelAssignment, s *modelStudent) action {
	delete(a.Students, s.Key.Name)
	a.Revoked = append(a.Revoked, s.Key)
	c.counts["deleted student"]++
	return action{"remove", a.about(s)}
}

func (s *modelStudent) submissions() []*assignments.Submission {
	return slices.DeleteFunc([]*assignments.Submission{s.OnTime, s.Late}, func(w *assignments.Submission) bool { return w == nil })
}

// act does one random thing.
func (c *course) act() {
	a := c.someAssignment()
	s := c.student(a, c.random.IntN(10))
	for _, work := range s.submissions() {
		if work.Damaged {
			again := s.Key
			again.Text, work.Damaged = work.Text, false
			c.do(action{"hand-in", again})
			c.counts["restored text"]++
			return
		}
	}
	switch n := c.random.IntN(200); {
	case n < 3:
		c.assign()
	case n < 4:
		c.do(action{"change", a.Teacher}) // so that there is an earlier revision to come back
		c.do(action{"delete", a.Teacher})
		a.Deleted = true
		c.counts["deleted assignment"]++
	case n < 7:
		c.extend(pick(c, c.Assignments))
	case n < 13:
		var link assignments.Link
		c.expect(http.StatusOK, homework+"relink", a.about(s), &link)
		a.Revoked = append(a.Revoked, s.Key)
		s.Key.Key = link.Key
	case n < 25:
		c.do(c.removal(a, s))
	case n < 45:
		c.useRoom()
	case n < 75:
		c.do(action{"draft", c.withText(s.Key)})
	default:
		c.do(c.handIn(a, s))
	}
}

func (c *course) extend(a *modelAssignment) {
	if until := c.Now.Add(10 * day); !a.Deleted && until.After(a.Deletes) {
		c.administer("extend", admin.Request{Target: a.Teacher.ID, Until: until})
		a.Deletes, a.HiddenFor = until, nil
	}
}

func (c *course) useRoom() {
	kept := slices.DeleteFunc(slices.Clone(c.Rooms), func(r *modelRoom) bool { return r.Deleted })
	if len(kept) < 3 {
		r := &modelRoom{Names: []string{"Teacher"}}
		c.expect(http.StatusOK, "/rooms", wire.Opening{Name: "Teacher", Scenario: sample}, &r.Teacher)
		c.administer("extend", admin.Request{Target: r.Teacher.Code, Until: c.Now.Add(200 * day)})
		c.Rooms = append(c.Rooms, r)
		return
	}
	r := pick(c, kept)
	if r.Damaged || c.random.IntN(5) == 0 {
		c.administer("delete", admin.Request{Target: r.Teacher.Room})
		c.expect(http.StatusNotFound, "/rooms/join", wire.Joining{Code: r.Teacher.Code, Name: "Late"}, nil)
		r.Deleted = true
		c.counts["deleted room"]++
		return
	}
	name := c.unique()
	c.expect(http.StatusOK, "/rooms/join", wire.Joining{Code: r.Teacher.Code, Name: name}, nil)
	r.Names = append(r.Names, name)
}

// check compares the server with the model, and returns how many texts and rooms it reports as damaged for the first time.
func (c *course) check() (newLosses int) {
	want, newLosses := c.class.check() // the losses of each item that is stored; -1 if only the administrator can see them
	for _, a := range c.Assignments {
		if a.Deleted || a.HiddenFor != nil {
			c.expect(http.StatusNotFound, homework+"roster", a.Teacher, nil)
			if !a.Deleted {
				want[a.Teacher.ID], want[a.Class] = -1, -1
			}
			continue
		}
		losses, fresh := c.checkAssignment(a)
		want[a.Teacher.ID], want[a.Class] = losses, 0
		newLosses += fresh
	}
	for _, r := range c.Rooms {
		newLosses += c.checkRoom(r)
		if !r.Deleted {
			want[r.Teacher.Room] = int(oneIf(r.Damaged))
		}
	}
	verdict, err := admin.Call[admin.Verdict](c.t.Context(), c.access(), "verify", admin.Request{})
	c.must(err)
	got := map[string]int{}
	for _, item := range verdict.Items {
		if item.Kind == admin.Room && slices.Contains(c.Class.Meetings, item.ID) { // its results don't depend on it
			continue
		}
		got[item.ID] = len(item.Damage)
		if item.Hidden {
			got[item.ID] = -1
			newLosses += c.noteHiddenLosses(item)
		}
	}
	if !maps.Equal(got, want) || len(verdict.Faults) > 0 {
		c.t.Fatalf("the administrator sees the faults %q and the losses %v, want %v", verdict.Faults, got, want)
	}
	return newLosses
}

func (c *course) noteHiddenLosses(item admin.Item) (fresh int) {
	for _, a := range c.Assignments {
		for name, s := range a.Students {
			for _, work := range s.submissions() {
				named := slices.Contains(item.Damage, fmt.Sprintf("The text of attempt %d by %s is lost.", work.Attempt, name))
				if a.Teacher.ID == item.ID && named && !work.Damaged {
					work.Damaged = true
					fresh++
				}
			}
		}
	}
	return fresh
}

func (c *course) checkAssignment(a *modelAssignment) (losses, fresh int) {
	want, intact := map[string]string{}, 0
	for name, s := range a.Students {
		receipts := map[bool]*assignments.Receipt{}
		for _, work := range s.submissions() {
			fresh += c.checkText(a.about(s), work)
			receipts[work.Late] = &work.Receipt
			if work.Damaged {
				losses++
			} else {
				intact++
			}
		}
		want[name] = jsonOf(receipts[false]) + jsonOf(receipts[true])
		c.expect(http.StatusOK, homework+"own", s.Key, nil)
	}
	var roster assignments.Roster
	c.expect(http.StatusOK, homework+"roster", a.Teacher, &roster)
	got := map[string]string{}
	for _, s := range roster.Students {
		got[s.Name] = jsonOf(s.OnTime) + jsonOf(s.Late)
	}
	if !maps.Equal(got, want) || roster.LostStudents > 0 || roster.Deletes != a.Deletes.UnixMilli() {
		c.t.Fatalf("the roster is %s, want %v until %v", jsonOf(roster), want, a.Deletes)
	}
	for _, key := range a.Revoked {
		c.expect(http.StatusForbidden, homework+"own", key, nil)
	}
	if fresh > 0 {
		body := c.expect(http.StatusOK, homework+"archive", a.Teacher, nil)
		archive, err := zip.NewReader(strings.NewReader(body), int64(len(body)))
		c.must(err)
		if others := 3; len(archive.File) != intact+others { // the checks, the manifest and DAMAGED.txt
			c.t.Fatalf("the archive has %d files for %d intact texts", len(archive.File), intact)
		}
	}
	return losses, fresh
}

func (c *course) checkText(r assignments.Request, want *assignments.Submission) (fresh int) {
	r.Late = want.Late
	var got assignments.Submission
	_, body := c.post(homework+"read", r, &got)
	switch damaged := strings.Contains(body, `"code":"damaged"`); {
	case damaged && !want.Damaged:
		want.Damaged = true
		return 1
	case !damaged && got != *want:
		c.t.Fatalf("the teacher reads %.300s, want %.300s", body, jsonOf(want))
	}
	return 0
}

func (c *course) checkRoom(r *modelRoom) (fresh int) {
	if r.Deleted {
		if status, body := c.post("/rooms/log", r.Teacher, nil); status != http.StatusGone && status != http.StatusForbidden {
			c.t.Fatalf("the log of a deleted room: %d %s", status, body)
		}
		return 0
	}
	var results wire.Results
	_, body := c.post("/rooms/results", r.Teacher, &results)
	intact := r.Names[:min(len(r.Names), len(results.People))]
	damaged := len(intact) < len(r.Names)
	if damaged && len(intact) == 0 && !strings.Contains(body, errDamaged.say) {
		c.t.Fatalf("the room's results are %s", body)
	}
	if !slices.EqualFunc(results.People, intact, func(p wire.Person, name string) bool { return p.Name == name }) {
		c.t.Fatalf("the room's results are %s, want the people %q", body, r.Names)
	}
	if damaged && !r.Damaged {
		r.Damaged = true
		return 1
	}
	return 0
}
