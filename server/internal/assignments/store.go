package assignments

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"time"

	"github.com/google/uuid"

	"quorumlab/server/journal"
)

// Limits.
const (
	TextMax     = 64 << 10 // bytes in a submission or draft
	StudentsMax = 500
	NameMax     = 80 // characters

	// Retention is the time from the deadline to the deletion.
	Retention = 14 * 24 * time.Hour
	// DeadlineMax is the longest time from the creation to the deadline. The journal drops a document 90 days after it was written, so this
	// and Retention must add up to less.
	DeadlineMax = 75 * 24 * time.Hour
)

// A Journal is the part of [journal.Journal] that a Store uses. Its reads must be linearizable.
type Journal interface {
	Keep(ctx context.Context, room, name string, text []byte) error
	Revision(ctx context.Context, room, name string) ([]byte, uint64, error)
	Replace(ctx context.Context, room, name string, text []byte, revision uint64) error
	AllLatest(ctx context.Context, room, names string) ([]journal.Document, error)
	Forget(ctx context.Context, room, names string) error
	Space() error
}

// Materials looks up something that can be assigned.
type Materials func(work string) (Material, bool)

// A Store reads and writes assignments. It caches nothing, so any number of them can share a journal.
type Store struct {
	Journal   Journal
	Materials Materials
	Now       func() time.Time
	// Skeleton returns the form of a name that names which look alike share.
	Skeleton func(name string) string
}

// RecordName is the document that every assignment has.
const RecordName = "assignment"

// An assignment is the document RecordName.
type assignment struct {
	Work    string `json:"work"`
	Title   string `json:"title"`
	Page    string `json:"page"`
	Class   string `json:"class,omitempty"`
	Created int64  `json:"created"`
	Due     int64  `json:"due"`
	Deletes int64  `json:"deletes"`
	Locked  bool   `json:"locked,omitempty"`
	Secret  string `json:"secret"`
	KeyHash []byte `json:"keyHash"`

	id       string
	revision uint64
}

func (s Store) about(a assignment) About {
	return About{ID: a.id, Work: a.Work, Title: a.Title, Page: a.Page, Created: a.Created, Due: a.Due, Deletes: a.Deletes, Locked: a.Locked, Now: s.Now().UnixMilli()}
}

// Create stores a new assignment.
func (s Store) Create(ctx context.Context, r Request) (Created, error) {
	m, ok := s.Materials(r.Work)
	if !ok {
		return Created{}, errNoMaterial
	}
	if r.Class != "" && !isID(r.Class) {
		return Created{}, errClass
	}
	key := rand.Text()
	a := assignment{id: uuid.NewString(), Work: m.Work, Title: m.Title, Page: m.Page, Class: r.Class, Created: s.Now().UnixMilli(), Secret: rand.Text(), KeyHash: hash(key)}
	if err := s.setDeadline(&a, r.Due); err != nil {
		return Created{}, err
	}
	if err := s.Journal.Space(); err != nil {
		return Created{}, err
	}
	text, err := json.Marshal(a)
	if err == nil {
		err = s.Journal.Keep(ctx, a.id, RecordName, text)
	}
	return Created{s.about(a), key}, err
}

// setDeadline accepts only a time to come, so work that was on time never becomes late. It never brings the deletion forward.
func (s Store) setDeadline(a *assignment, due int64) error {
	switch {
	case due <= s.Now().UnixMilli():
		return errPast
	case due > a.Created+DeadlineMax.Milliseconds():
		return errFar
	}
	a.Due, a.Deletes = due, max(a.Deletes, due+Retention.Milliseconds())
	return nil
}

// About returns what anyone with the link can read.
func (s Store) About(ctx context.Context, r Request) (About, error) {
	a, err := s.assignment(ctx, r.ID)
	return s.about(a), err
}

// assignment reads an assignment that hasn't expired.
func (s Store) assignment(ctx context.Context, id string) (a assignment, err error) {
	if !isID(id) {
		return a, ErrGone
	}
	a.id = id
	a.revision, err = s.read(ctx, id, RecordName, &a)
	if errors.Is(err, journal.ErrNothing) || err == nil && s.Now().UnixMilli() > a.Deletes {
		return assignment{}, ErrGone
	}
	return a, err
}

// Expire deletes an assignment whose deletion date has passed, and reports whether it did.
func (s Store) Expire(ctx context.Context, id string) (bool, error) {
	if _, err := s.assignment(ctx, id); !errors.Is(err, ErrGone) {
		return false, err
	}
	return true, s.Journal.Forget(ctx, id, ">")
}

func (s Store) read(ctx context.Context, id, name string, into any) (revision uint64, err error) {
	text, revision, err := s.Journal.Revision(ctx, id, name)
	if err != nil {
		return 0, err
	}
	return revision, json.Unmarshal(text, into)
}

func (s Store) replace(ctx context.Context, id, name string, with any, revision uint64) error {
	text, err := json.Marshal(with)
	if err != nil {
		return err
	}
	return s.Journal.Replace(ctx, id, name, text, revision)
}

// isID reports whether id is a UUID in the form that the server writes.
func isID(id string) bool {
	u, err := uuid.Parse(id)
	return err == nil && u.String() == id
}

func hash(text string) []byte {
	sum := sha256.Sum256([]byte(text))
	return sum[:]
}

func opens(key string, keyHash []byte) bool {
	return subtle.ConstantTimeCompare(hash(key), keyHash) == 1
}
