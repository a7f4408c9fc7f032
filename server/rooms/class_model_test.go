package rooms

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/rooms/wire"
)

const classRoute = "/rooms/classes/"

// A classModel is what a server should have of a class. It knows people, and nothing of rows or merges. A backup of it is its JSON.
type classModel struct {
	Teacher  classes.Request
	Code     string
	People   []*modelPerson
	Revoked  []string // keys
	Meetings []string
	Homework []string
}

type modelPerson struct {
	ID, Name string
	Keys     []string
	Devices  int
	Answers  map[string]string        // by meeting, if they came
	Work     map[string]string        // by homework
	Damaged  map[string]bool          // by homework
	Grades   map[string]classes.Grade // by homework: the points and the comment
}

// A call is a request, and where its response goes.
type call struct {
	path          string
	request, into any
}

// A classDriver applies the same events to a server and a model.
type classDriver struct {
	*classModel
	t      testing.TB
	random *rand.Rand
	post   func(path string, request, into any) (status int, body string)
	send   func(...call) // repeats each call until it is answered, and fails unless it succeeds
}

func sha(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }

func (d classDriver) newKey() string { return fmt.Sprintf("%026d", d.random.Uint64()) }

func (d classDriver) device(p *modelPerson) classes.Request {
	return classes.Request{ID: d.Teacher.ID, Key: p.Keys[d.random.IntN(len(p.Keys))]}
}

func (d classDriver) teach(verb string, r classes.Request, into any) call {
	r.ID, r.Key = d.Teacher.ID, d.Teacher.Key
	return call{classRoute + verb, r, into}
}

func (d classDriver) create(now time.Time, students int) {
	var made classes.Created
	d.send(call{classRoute + "create", classes.Request{Name: "Systems", TermEnds: now.Add(120 * day).UnixMilli()}, &made})
	d.Teacher, d.Code = classes.Request{ID: made.ID, Key: made.Key}, made.Code
	for range students {
		d.enroll()
	}
}

// join returns the ID under which the teacher sees a new device.
func (d classDriver) join(name, key string) (id string, waits bool) {
	var status classes.Status
	d.send(call{classRoute + "join", classes.Request{Code: d.Code, Name: name, Key: key}, &status})
	waits = len(d.Meetings) > 0
	if waits != (status.State == classes.Waiting) {
		d.t.Fatalf("after %d meetings, a newcomer is %s", len(d.Meetings), status.State)
	}
	if !waits {
		return status.Student, false
	}
	var roster classes.Roster
	d.send(d.teach("roster", classes.Request{}, &roster))
	if len(roster.Requests) != 1 || roster.Requests[0].Digits != status.Digits {
		d.t.Fatalf("the requests are %+v, want one with %s", roster.Requests, status.Digits)
	}
	return roster.Requests[0].Student, true
}

func (d classDriver) enroll() {
	p := &modelPerson{Name: fmt.Sprintf("S%d Student", d.random.Uint32()), Keys: []string{d.newKey()}, Devices: 1,
		Answers: map[string]string{}, Work: map[string]string{}, Damaged: map[string]bool{}, Grades: map[string]classes.Grade{}}
	id, waits := d.join(p.Name, p.Keys[0])
	if waits {
		d.send(d.teach("admit", classes.Request{Student: id}, nil))
	}
	p.ID = id
	d.People = append(d.People, p)
}

// churn changes one student's devices, merges them by mistake, replaces them with a newcomer, or changes the code.
func (d classDriver) churn() {
	i := d.random.IntN(len(d.People))
	p := d.People[i]
	switch n := d.random.IntN(7); {
	case n == 0:
		other := d.People[(i+1)%len(d.People)]
		d.send(d.teach("merge", classes.Request{Student: p.ID, Into: other.ID, Lost: true}, nil))
		d.send(d.teach("unmerge", classes.Request{Student: p.ID}, nil))
	case n == 1:
		var roster classes.Roster
		d.send(d.teach("new-code", classes.Request{}, &roster))
		d.Code = roster.Code
	case n == 2 || p.Devices == 3:
		d.send(d.teach("remove", classes.Request{Student: p.ID}, nil))
		d.Revoked = append(d.Revoked, p.Keys...)
		d.People = slices.Delete(d.People, i, i+1)
		d.enroll()
	default:
		key, lost := d.newKey(), n%2 == 0
		id, _ := d.join(p.Name, key)
		d.send(d.teach("merge", classes.Request{Student: id, Into: p.ID, Lost: lost}, nil))
		if lost {
			d.Revoked = append(d.Revoked, p.Keys...)
			p.Keys = nil
		}
		p.Keys = append(p.Keys, key)
		p.Devices++
	}
}

// some returns about nine in ten students, and at least one.
func (d classDriver) some() []*modelPerson {
	return slices.DeleteFunc(slices.Clone(d.People), func(p *modelPerson) bool { return p != d.People[0] && d.random.IntN(10) == 0 })
}

const columnsPerMeeting = 3

func (d classDriver) meet() {
	var pass wire.Pass
	meeting := &wire.Meeting{ID: d.Teacher.ID, Key: d.Teacher.Key, Title: "Topic"}
	d.send(call{"/rooms", wire.Opening{Name: "Teacher", Scenario: sample, V: 5, Meeting: meeting}, &pass})
	var entries []call
	answers := map[string]string{} // by the name in the room
	for _, p := range d.some() {
		entries = append(entries, call{classRoute + "enter", d.device(p), nil})
		p.Answers[pass.Room] = strconv.Itoa(d.random.IntN(1000))
		answers[strings.TrimSuffix(p.Name, "tudent")+"."] = p.Answers[pass.Room]
	}
	d.send(entries...)
	d.churn()
	if status, body := d.post("/rooms/end", pass, nil); status != http.StatusOK {
		d.t.Fatal(body)
	}
	d.Meetings = append(d.Meetings, pass.Room)
	var results wire.Results
	for !results.Ended { // another server's copy of the log may be behind
		d.send(call{"/rooms/results", pass, &results})
	}
	column := classes.Column{Kind: "Poll", Cells: map[string]classes.Cell{}}
	for _, person := range results.People {
		column.Cells[strconv.Itoa(person.P)] = classes.Cell{Verdict: "right", Text: answers[person.Name]}
	}
	for i := range columnsPerMeeting {
		d.send(d.teach("save-column", classes.Request{Meeting: pass.Room, Index: i, Column: column}, nil))
	}
	d.send(d.teach("save-meeting", classes.Request{Meeting: pass.Room, Columns: columnsPerMeeting}, nil))
}

// assign gives homework that most hand in, and some twice. It then releases the grades.
func (d classDriver) assign(now time.Time) {
	var h classes.Homework
	d.send(d.teach("assign", classes.Request{Work: classload.Work, Due: now.Add(day).UnixMilli()}, &h))
	d.Homework = append(d.Homework, h.ID)
	for round := range 2 {
		var handIns []call
		for _, p := range d.some() {
			if round == 0 || p.Devices > 1 {
				p.Work[h.ID] = "program " + d.newKey()
				handIns = append(handIns, call{homework + "hand-in", assignments.Request{ID: h.ID, Key: d.device(p).Key, Text: p.Work[h.ID]}, nil})
			}
		}
		d.send(handIns...)
		d.churn()
	}
	for batch := range slices.Chunk(d.People, 50) {
		scores := map[string]classes.Score{}
		for _, p := range batch {
			if p.Work[h.ID] == "" {
				continue
			}
			grade := classes.Grade{Score: classes.Score{SHA256: sha(p.Work[h.ID]), Points: float64(d.random.IntN(11)), Of: 10}}
			if d.random.IntN(5) == 0 {
				grade.Comment = "For " + p.Name
				d.send(d.teach("comment", classes.Request{Homework: h.ID, Student: p.ID, Comment: grade.Comment}, nil))
			}
			p.Grades[h.ID], scores[p.ID] = grade, grade.Score
		}
		d.send(d.teach("release", classes.Request{Homework: h.ID, Scores: scores}, nil))
	}
}

// A gradebook is all that the teacher's page reads when it opens.
type gradebook struct {
	classes.Overview
	results []classes.Results
	work    []assignments.Roster
	reviews []map[string]classes.Review
}

func (d classDriver) openGradebook() (book gradebook) {
	d.send(d.teach("overview", classes.Request{}, &book.Overview))
	book.results = make([]classes.Results, len(book.Meetings))
	for i, m := range book.Meetings {
		d.send(d.teach("results", classes.Request{Meeting: m.ID}, &book.results[i]))
	}
	book.work = make([]assignments.Roster, len(book.Homework))
	book.reviews = make([]map[string]classes.Review, len(book.Homework))
	for i, h := range book.Homework {
		d.send(call{homework + "roster", assignments.Request{ID: h.ID, Key: d.Teacher.Key}, &book.work[i]})
		d.send(d.teach("reviews", classes.Request{Homework: h.ID}, &book.reviews[i]))
	}
	return book
}

// A factSet is a class flattened for comparison.
type factSet map[string]int

func (f factSet) add(parts ...any) { f[fmt.Sprintln(parts...)]++ }

func (book gradebook) facts() factSet {
	facts := factSet{}
	facts.add(book.Code, len(book.Requests), book.Damage, len(book.Meetings), len(book.Homework))
	for _, s := range book.Students {
		facts.add(s.Student, "is", s.Name, 1+len(s.Merged))
	}
	for i, m := range book.Meetings {
		for _, student := range m.Present {
			facts.add(student, "came to", m.ID)
		}
		for _, column := range book.results[i].Columns {
			for student, cell := range column.Cells {
				facts.add(student, "answered", m.ID, cell.Text)
			}
		}
	}
	for i, h := range book.Homework {
		for _, s := range book.work[i].Students {
			if s.OnTime != nil {
				facts.add(s.Student, "handed in", h.ID, s.OnTime.SHA256)
			}
		}
		for student, review := range book.reviews[i] {
			facts.add(student, "was given", h.ID, review.Released.Points, review.Released.Comment)
		}
	}
	return facts
}

func (m *classModel) facts() factSet {
	facts := factSet{}
	facts.add(m.Code, 0, []string{}, len(m.Meetings), len(m.Homework))
	for _, p := range m.People {
		facts.add(p.ID, "is", p.Name, p.Devices)
		for meeting, answer := range p.Answers {
			facts.add(p.ID, "came to", meeting)
			for range columnsPerMeeting {
				facts.add(p.ID, "answered", meeting, answer)
			}
		}
		for h, text := range p.Work {
			facts.add(p.ID, "handed in", h, sha(text))
			facts.add(p.ID, "was given", h, p.Grades[h].Points, p.Grades[h].Comment)
			facts.add(p.ID, "sees", h, p.Grades[h].Points, p.Grades[h].Comment)
		}
	}
	return facts
}

// check compares the server with the model. It returns the losses of each stored item, and how many of them are new.
func (d classDriver) check() (losses map[string]int, fresh int) {
	got, want := d.openGradebook().facts(), d.facts()
	losses = map[string]int{d.Teacher.ID: 0}
	for _, p := range d.People {
		var home classes.Home
		d.send(call{classRoute + "home", d.device(p), &home})
		for _, h := range home.Homework {
			if h.Grade != nil {
				got.add(home.Student, "sees", h.ID, h.Grade.Points, h.Grade.Comment)
			}
			fresh += d.checkWork(p, h.ID)
			losses[h.ID] += int(oneIf(p.Damaged[h.ID]))
		}
	}
	if !maps.Equal(got, want) {
		for fact, n := range want {
			got[fact] -= n
		}
		maps.DeleteFunc(got, func(_ string, n int) bool { return n == 0 })
		d.t.Fatalf("the server has too many or too few of: %.2000s", fmt.Sprint(got))
	}
	for _, key := range d.Revoked {
		if status, body := d.post(classRoute+"home", classes.Request{ID: d.Teacher.ID, Key: key}, nil); status != http.StatusForbidden {
			d.t.Fatalf("a revoked key gets %d %s", status, body)
		}
	}
	return losses, fresh
}

func (d classDriver) checkWork(p *modelPerson, id string) (fresh int) {
	var own assignments.Own
	d.send(call{homework + "own", assignments.Request{ID: id, Key: d.device(p).Key}, &own})
	switch damaged := own.OnTime != nil && own.OnTime.Damaged; {
	case damaged && !p.Damaged[id]:
		p.Damaged[id] = true
		return 1
	case !damaged && own.Text != p.Work[id]:
		d.t.Fatalf("%s reads %q, want %q", p.Name, own.Text, p.Work[id])
	}
	return 0
}
