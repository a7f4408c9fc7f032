// Package classload simulates a class that hands in its work while servers fail. The kill, cluster and backup tests share it.
package classload

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/server/internal/coursework/assignments"
)

// Work is the lab that the class is assigned.
const Work = "lab/at-most-once-rpc"

const (
	retryTime   = 100 * time.Millisecond
	requestTime = 15 * time.Second
	giveUpTime  = 3 * time.Minute
)

// A Class is an assignment and its students, who all use one address. Every second student hands in twice, and
// the teacher then deletes every tenth.
type Class struct {
	sites    []string
	teacher  assignments.Request
	students []student
	retries  atomic.Int64

	mu       sync.Mutex
	progress *sync.Cond
	receipts int
	finished bool
}

type student struct {
	id, text string
	receipt  assignments.Receipt
	deleted  bool
}

// Assign creates an assignment for so many students. Requests go to any of the sites, which share a journal.
func Assign(ctx context.Context, sites []string, students int) (*Class, error) {
	c := &Class{sites: sites, students: make([]student, students)}
	c.progress = sync.NewCond(&c.mu)
	var made assignments.Created
	err := c.ask(ctx, 0, "create", assignments.Request{Work: Work, Due: time.Now().Add(time.Hour).UnixMilli()}, &made)
	c.teacher = assignments.Request{ID: made.ID, Key: made.Key}
	return c, err
}

// Move sends later requests to other sites, such as a restored one.
func (c *Class) Move(sites ...string) { c.sites = sites }

// Expected is the number of receipts that HandIn collects.
func (c *Class) Expected() int { return len(c.students) + len(c.students)/2 }

// Retries is the number of requests that had to be repeated.
func (c *Class) Retries() int { return int(c.retries.Load()) }

// Await returns once the class has so many receipts, or HandIn has ended.
func (c *Class) Await(receipts int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for c.receipts < receipts && !c.finished {
		c.progress.Wait()
	}
}

func (c *Class) update(change func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change()
	c.progress.Broadcast()
}

// HandIn has all students join and hand in at once. Any refusal, such as a rate limit, is an error.
func (c *Class) HandIn(ctx context.Context) error {
	defer c.update(func() { c.finished = true })
	var all sync.WaitGroup
	errs := make([]error, len(c.students))
	for i := range c.students {
		all.Go(func() { errs[i] = c.handIn(ctx, i) })
	}
	all.Wait()
	return errors.Join(errs...)
}

func (c *Class) handIn(ctx context.Context, i int) error {
	r := assignments.Request{ID: c.teacher.ID, Name: fmt.Sprint("Student ", i), Key: rand.Text()}
	var own assignments.Own
	if err := c.ask(ctx, i, "join", r, &own); err != nil {
		return err
	}
	r.Student = own.Student.Student
	for attempt := 1; attempt <= 1+i%2; attempt++ {
		r.Text = strings.Repeat(fmt.Sprintf("# %s, attempt %d\n", r.Name, attempt), 200)
		if err := c.ask(ctx, i+attempt, "hand-in", r, &own); err != nil {
			return err
		}
		if own.Receipt.Attempt != attempt || own.Receipt.SHA256 != fmt.Sprintf("%x", sha256.Sum256([]byte(r.Text))) {
			return fmt.Errorf("%s, attempt %d: the receipt is %+v", r.Name, attempt, *own.Receipt)
		}
		c.students[i] = student{id: r.Student, text: r.Text, receipt: *own.Receipt}
		c.update(func() { c.receipts++ })
	}
	if i%10 != 3 {
		return nil
	}
	c.students[i].deleted = true
	return c.ask(ctx, i, "remove", assignments.Request{ID: c.teacher.ID, Key: c.teacher.Key, Student: r.Student}, new(assignments.Roster))
}

// Check returns an error unless the teacher gets exactly the last receipt and text of each student who was not deleted.
func (c *Class) Check(ctx context.Context) error {
	var roster assignments.Roster
	if err := c.ask(ctx, 0, "roster", c.teacher, &roster); err != nil {
		return err
	}
	kept := slices.DeleteFunc(slices.Clone(c.students), func(s student) bool { return s.deleted })
	if len(roster.Students) != len(kept) {
		return fmt.Errorf("the roster has %d students, want %d", len(roster.Students), len(kept))
	}
	for i, s := range kept {
		var got assignments.Submission
		if err := c.ask(ctx, i, "read", assignments.Request{ID: c.teacher.ID, Key: c.teacher.Key, Student: s.id}, &got); err != nil {
			return fmt.Errorf("student %d: %w", i, err)
		}
		if got.Receipt != s.receipt || got.Text != s.text {
			return fmt.Errorf("student %d has the receipt %+v, and the teacher gets %+v with %.40q", i, s.receipt, got.Receipt, got.Text)
		}
	}
	return nil
}

// ask repeats a request, at each site in turn, until one answers it.
func (c *Class) ask(ctx context.Context, first int, verb string, r assignments.Request, answer any) error {
	ctx, cancel := context.WithTimeout(ctx, giveUpTime)
	defer cancel()
	for n := first; ; n++ {
		again, err := post(ctx, c.sites[n%len(c.sites)]+"/rooms/assignments/"+verb, r, answer)
		if !again || ctx.Err() != nil {
			return err
		}
		c.retries.Add(1)
		time.Sleep(retryTime)
	}
}

func post(ctx context.Context, url string, r assignments.Request, answer any) (again bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	body, err := json.Marshal(r)
	if err != nil {
		return false, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return false, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return true, err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		var refusal struct{ Error struct{ Say string } }
		_ = json.NewDecoder(response.Body).Decode(&refusal) // the status is enough
		return response.StatusCode == http.StatusServiceUnavailable, fmt.Errorf("%s: %s: %s", url, response.Status, refusal.Error.Say)
	}
	err = json.NewDecoder(response.Body).Decode(answer)
	return err != nil, err
}
