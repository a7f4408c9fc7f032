package cluster_test

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
)

// ask posts to each site in turn until one answers, and returns an error unless the answer has that status. It never abandons a
// request: one that a frozen site ran later could rightly overwrite a newer grade.
func (l *lab) ask(site, want int, path string, request, into any) error {
	text, err := json.Marshal(request)
	if err != nil {
		return err
	}
	for end := time.Now().Add(3 * time.Minute); time.Now().Before(end); site++ {
		response, err := http.Post(l.addresses(site)[0]+"/rooms/"+path, "application/json", bytes.NewReader(text))
		var body []byte
		if err == nil {
			body, err = io.ReadAll(response.Body)
			response.Body.Close()
		}
		if err != nil || response.StatusCode == http.StatusServiceUnavailable || response.StatusCode == http.StatusTooManyRequests {
			time.Sleep(100 * time.Millisecond)
			continue
		}
		if response.StatusCode != want || json.Unmarshal(body, &into) != nil {
			return fmt.Errorf("%s: got %d %s, want %d", path, response.StatusCode, body, want)
		}
		return nil
	}
	return fmt.Errorf("%s: no answer", path)
}

// A course is a class with one homework, and what its members have been told.
type course struct {
	*lab
	class    classes.Created
	homework classes.Homework
	students [6]student
	weeks    int

	mu      sync.Mutex
	refused []string // the keys of deleted students and of lost devices
}

type student struct {
	name, id, key string
	text          string
	receipt       assignments.Receipt
	points        float64
}

func (l *lab) newCourse() *course {
	c, due := &course{lab: l}, time.Now().Add(time.Hour).UnixMilli()
	l.check(l.ask(0, http.StatusOK, "classes/create", classes.Request{Name: "Systems", TermEnds: due}, &c.class))
	l.check(c.teach(1, "assign", classes.Request{Work: "lab/echo", Due: due}, &c.homework))
	for i := range c.students {
		var err error
		c.students[i], err = c.join(i, fmt.Sprint("Student ", i))
		l.check(err)
	}
	return c
}

func (c *course) teach(site int, verb string, r classes.Request, into any) error {
	r.ID, r.Key = c.class.ID, c.class.Key
	return c.ask(site, http.StatusOK, "classes/"+verb, r, into)
}

func (c *course) join(site int, name string) (student, error) {
	key := rand.Text()
	var status classes.Status
	err := c.ask(site, http.StatusOK, "classes/join", classes.Request{Code: c.class.Code, Name: name, Key: key}, &status)
	return student{name: name, id: status.Student, key: key}, err
}

// startWeek has every student hand in and get a grade that is then corrected. Before that, one is deleted and replaced, and another
// loses their device. It returns at the first grade; finish waits for the rest.
func (c *course) startWeek() (finish func()) {
	c.weeks++
	var all errgroup.Group
	underWay := make(chan struct{})
	signal := sync.OnceFunc(func() { close(underWay) })
	for i := range c.students {
		all.Go(func() (err error) {
			defer signal()
			s := &c.students[i]
			switch (i + c.weeks) % len(c.students) {
			case 0:
				err = c.replace(i, s)
			case 1:
				err = c.changeDevice(i, s)
			}
			if err != nil {
				return err
			}
			return c.handIn(i, s, signal)
		})
	}
	<-underWay
	return func() { c.check(all.Wait()) }
}

func (c *course) refuse(key string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.refused = append(c.refused, key)
}

func (c *course) replace(site int, s *student) (err error) {
	if err := c.teach(site, "remove", classes.Request{Student: s.id}, nil); err != nil {
		return err
	}
	c.refuse(s.key)
	*s, err = c.join(site+1, fmt.Sprint("Newcomer ", c.weeks))
	return err
}

func (c *course) changeDevice(site int, s *student) error {
	phone, err := c.join(site, s.name)
	if err != nil {
		return err
	}
	c.refuse(s.key)
	s.key = phone.key
	return c.teach(site+1, "merge", classes.Request{Student: phone.id, Into: s.id, Lost: true}, nil)
}

func (c *course) handIn(site int, s *student, graded func()) error {
	s.text = rand.Text()
	var own assignments.Own
	if err := c.ask(site, http.StatusOK, "assignments/hand-in", assignments.Request{ID: c.homework.ID, Key: s.key, Text: s.text}, &own); err != nil {
		return err
	}
	if own.Receipt.Attempt != s.receipt.Attempt+1 {
		return fmt.Errorf("%s: attempt %d follows attempt %d", s.name, own.Receipt.Attempt, s.receipt.Attempt)
	}
	s.receipt = *own.Receipt
	for correction := range 3 {
		s.points++
		scores := map[string]classes.Score{s.id: {SHA256: s.receipt.SHA256, Points: s.points, Of: 100}}
		if err := c.teach(site+correction, "release", classes.Request{Homework: c.homework.ID, Scores: scores}, nil); err != nil {
			return err
		}
		graded()
	}
	return nil
}

// verify checks that every site shows exactly the last state that was acknowledged.
func (c *course) verify() {
	c.t.Helper()
	for site := range c.sites {
		var roster classes.Roster
		c.check(c.teach(site, "roster", classes.Request{}, &roster))
		if len(roster.Students) != len(c.students) || len(roster.Requests) > 0 {
			c.t.Fatalf("site %d has the roster %+v", site, roster)
		}
		for _, s := range c.students {
			var home classes.Home
			var work assignments.Submission
			c.check(c.ask(site, http.StatusOK, "classes/home", classes.Request{ID: c.class.ID, Key: s.key}, &home))
			c.check(c.ask(site, http.StatusOK, "assignments/read", assignments.Request{ID: c.homework.ID, Key: c.class.Key, Student: s.id}, &work))
			own := home.Homework[0]
			if home.Student != s.id || work.Text != s.text || work.Receipt != s.receipt ||
				own.GradedAttempt != s.receipt.Attempt || own.Grade == nil || own.Grade.Points != s.points {
				c.t.Fatalf("site %d shows %+v with %+v and %+v, want %+v", site, home, own.Grade, work, s)
			}
		}
	}
	for i, key := range c.refused {
		c.check(c.ask(i+c.weeks, http.StatusForbidden, "classes/home", classes.Request{ID: c.class.ID, Key: key}, nil))
	}
}
