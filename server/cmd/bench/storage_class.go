package main

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/rooms/wire"
)

const accessKey = "bench" // for --open-key, without which new classes have a storage limit

// A term is what happens in one class.
type term struct{ students, assignments, meetings int }

// A course is a class, driven as its teacher's and students' pages drive it.
type course struct {
	*site
	teacher  classes.Request
	students []assignments.Request
}

// atOnce calls do for each number below n, concurrently.
func atOnce(n int, do func(i int) error) error {
	errs := make([]error, n)
	var all sync.WaitGroup
	for i := range n {
		all.Go(func() { errs[i] = do(i) })
	}
	all.Wait()
	if i := slices.IndexFunc(errs, func(err error) bool { return err != nil }); i >= 0 {
		return errs[i]
	}
	return nil
}

func randomText(length int) string {
	random := make([]byte, length/2)
	rand.Read(random)
	return hex.EncodeToString(random)
}

func newCourse(s *site, students int) (*course, error) {
	var made classes.Created
	request := classes.Request{Name: "Distributed systems", TermEnds: time.Now().AddDate(0, 4, 0).UnixMilli(), Access: accessKey}
	if err := s.post("/rooms/classes/create", request, &made); err != nil {
		return nil, err
	}
	c := &course{s, classes.Request{ID: made.ID, Key: made.Key}, make([]assignments.Request, students)}
	return c, atOnce(students, func(i int) error {
		var status classes.Status
		key := rand.Text()
		err := s.post("/rooms/classes/join", classes.Request{Code: made.Code, Name: fmt.Sprint("Student", i), Key: key}, &status)
		c.students[i] = assignments.Request{Student: status.Student, Key: key}
		return err
	})
}

// teach sends a request with the teacher's key.
func (c *course) teach(verb string, r classes.Request, answer any) error {
	r.ID, r.Key = c.teacher.ID, c.teacher.Key
	return c.post("/rooms/classes/"+verb, r, answer)
}

// assign adds homework, and gives each student a new text of 4 kB for it.
func (c *course) assign() (id string, _ error) {
	var homework classes.Homework
	err := c.teach("assign", classes.Request{Work: classload.Work, Due: time.Now().AddDate(0, 0, 7).UnixMilli()}, &homework)
	for i := range c.students {
		c.students[i].ID, c.students[i].Text = homework.ID, randomText(4000)
	}
	return homework.ID, err
}

func (c *course) handIn() error {
	return atOnce(len(c.students), func(i int) error { return c.post("/rooms/assignments/hand-in", c.students[i], nil) })
}

// release gives each student a grade with a replay link, as for work that fails a check.
func (c *course) release(homework string) error {
	for batch := range slices.Chunk(c.students, 50) {
		scores := map[string]classes.Score{}
		for _, s := range batch {
			scores[s.Student] = classes.Score{SHA256: fmt.Sprintf("%x", sha256.Sum256([]byte(s.Text))), Points: 7, Of: 10,
				Replay: "/play/script#1." + randomText(3000)}
		}
		if err := c.teach("release", classes.Request{Homework: homework, Scores: scores}, nil); err != nil {
			return err
		}
	}
	return nil
}

// meet holds a meeting that everyone attends, and saves five columns of results.
func (c *course) meet() error {
	const columns = 5
	var pass wire.Pass
	meeting := &wire.Meeting{ID: c.teacher.ID, Key: c.teacher.Key, Title: "Commit"}
	if err := c.post("/rooms", wire.Opening{Name: "Teacher", Scenario: "cluster twophase\n", V: 5, Meeting: meeting}, &pass); err != nil {
		return err
	}
	cells := map[string]classes.Cell{}
	for i, s := range c.students {
		cells[fmt.Sprint(i+2)] = classes.Cell{Verdict: "right", Text: fmt.Sprint("answer ", i%4), Values: []any{i % 2}}
		if err := c.post("/rooms/classes/enter", classes.Request{ID: c.teacher.ID, Key: s.Key}, nil); err != nil {
			return err
		}
	}
	err := c.post("/rooms/end", pass, nil)
	for i := range columns {
		column := classes.Column{Kind: "Poll", Title: "Who decides?", Counts: true, Cells: cells}
		err = errors.Join(err, c.teach("save-column", classes.Request{Meeting: pass.Room, Index: i, Column: column}, nil))
	}
	return errors.Join(err, c.teach("save-meeting", classes.Request{Meeting: pass.Room, Columns: columns, Headline: "Most were right."}, nil))
}

// hold creates a class, goes through the term, and returns the teacher's ID and key.
func (t term) hold(s *site) (classes.Request, error) {
	c, err := newCourse(s, t.students)
	if err != nil {
		return classes.Request{}, err
	}
	for range t.meetings {
		if err := c.meet(); err != nil {
			return c.teacher, err
		}
	}
	for range t.assignments {
		homework, err := c.assign()
		if err == nil {
			err = c.handIn()
		}
		if err == nil {
			err = c.release(homework)
		}
		if err != nil {
			return c.teacher, err
		}
	}
	return c.teacher, nil
}
