package rooms

import (
	"crypto/rand"
	"net/http"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/rooms/wire"
)

// A taughtClass is a class at one server.
type taughtClass struct {
	*site
	classes.Created
}

// A device is one student's key, and its row.
type device struct{ key, row string }

// asMember makes a request that must succeed.
func asMember[T any](c taughtClass, key, name string, r classes.Request) T {
	c.t.Helper()
	r.ID, r.Key = c.ID, key
	answer, no, status := post[T](c.site, classRoute+name, r)
	if status != http.StatusOK {
		c.t.Fatalf("%s: %d %+v", name, status, no)
	}
	return answer
}

func (c taughtClass) refuses(code, key, name string, r classes.Request) {
	c.t.Helper()
	r.ID, r.Key = c.ID, key
	if _, no, _ := post[struct{}](c.site, classRoute+name, r); no.Code != code {
		c.t.Fatalf("%s is refused with %+v, want %q", name, no, code)
	}
}

func (s *site) newClass() taughtClass {
	s.t.Helper()
	c := taughtClass{site: s}
	c.Created = asMember[classes.Created](c, "", "create", classes.Request{Name: "Systems", TermEnds: time.Now().Add(100 * day).UnixMilli()})
	return c
}

func (c taughtClass) do(name string, r classes.Request) classes.Overview {
	c.t.Helper()
	return asMember[classes.Overview](c, c.Key, name, r)
}

func (c taughtClass) overview() classes.Overview { return c.do("overview", classes.Request{}) }

func (c taughtClass) join(name string) device {
	c.t.Helper()
	key := rand.Text()
	status := asMember[classes.Status](c, key, "join", classes.Request{Code: c.Code, Name: name})
	if status.State == classes.Waiting {
		for _, request := range c.do("roster", classes.Request{}).Requests {
			if request.Name == name && request.Digits == status.Digits {
				return device{key, request.Student}
			}
		}
	}
	return device{key, status.Student}
}

func (c taughtClass) opening(key string) wire.Opening {
	return wire.Opening{Name: "Teacher", Scenario: sample, V: 5, Can: 1, Page: "/play/mutex", Meeting: &wire.Meeting{ID: c.ID, Key: key, Title: "Locks"}}
}

func (c taughtClass) start() wire.Pass {
	c.t.Helper()
	pass, no, status := c.post("/rooms", c.opening(c.Key))
	if status != http.StatusOK {
		c.t.Fatalf("starting a meeting: %d %+v", status, no)
	}
	return pass
}

func (c taughtClass) end(pass wire.Pass) {
	c.t.Helper()
	if _, no, status := c.post("/rooms/end", pass); status != http.StatusOK {
		c.t.Fatalf("ending a meeting: %d %+v", status, no)
	}
}

func (c taughtClass) seat(d device) wire.Pass {
	c.t.Helper()
	return asMember[wire.Pass](c, d.key, "enter", classes.Request{})
}

func (c taughtClass) assign() string {
	c.t.Helper()
	return asMember[classes.Homework](c, c.Key, "assign", classes.Request{Work: classload.Work, Due: time.Now().Add(day).UnixMilli()}).ID
}

func (c taughtClass) work(name, id string, d device, text string) assignments.Own {
	c.t.Helper()
	return verb[assignments.Own](c.site, name, assignments.Request{ID: id, Key: d.key, Text: text})
}

func (c taughtClass) release(id string, d device, score classes.Score) {
	c.t.Helper()
	c.do("release", classes.Request{Homework: id, Scores: map[string]classes.Score{d.row: score}})
}

// grade returns what a student sees for the first homework.
func (c taughtClass) grade(d device) *classes.Grade {
	c.t.Helper()
	return asMember[classes.Home](c, d.key, "home", classes.Request{}).Homework[0].Grade
}

// save stores one column, with a cell for participant 2.
func (c taughtClass) save(meeting, answer string) {
	c.t.Helper()
	c.do("save-column", classes.Request{Meeting: meeting, Column: classes.Column{Cells: map[string]classes.Cell{"2": {Text: answer}}}})
	c.do("save-meeting", classes.Request{Meeting: meeting, Columns: 1})
}
