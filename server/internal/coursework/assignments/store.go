package assignments

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"time"

	"github.com/google/uuid"

	"quorumlab/server/rooms/journal"
)

// Limits.
const (
	TextMax     = 64 << 10 // bytes in a submission or draft
	StudentsMax = 500      // who join by an assignment's link
	NameMax     = 80       // characters
)

// Space is the part of [journal.Journal] that rations storage. Submissions may use the reserve; new assignments, students and drafts may not.
type Space interface {
	SpaceForNew() error
	SpaceInReserve(bytes int) error
}

// Materials looks up something that can be assigned.
type Materials func(work string) (Material, bool)

// A Store reads and writes assignments. It caches nothing that can change, so any number of them can share a journal.
type Store struct {
	Journal    *journal.Bucket
	Space      Space
	Retention  time.Duration // from the end of a term to the deletion
	Materials  Materials
	Courses    Courses
	ClassCache *ClassCache
	Now        func() time.Time
}

// RecordName is the document that every assignment has.
const RecordName = "assignment"

// An assignment is the document RecordName.
type assignment struct {
	Work    string `json:"work"`
	Title   string `json:"title"`
	Page    string `json:"page"`
	Room    string `json:"class,omitempty"` // whose results include it
	Course  string `json:"course"`
	Created int64  `json:"created"`
	Due     int64  `json:"due"`
	Secret  string `json:"secret"`

	id     string
	course Course
}

func (s Store) about(a assignment) About {
	joinable, locked := a.course.Joining(a.id)
	return About{ID: a.id, Work: a.Work, Title: a.Title, Page: a.Page, Created: a.Created, Due: a.Due, Deletes: a.course.DeletionDate(),
		Locked: locked, Now: s.Now().UnixMilli(), Course: a.Course, Joinable: joinable}
}

// Create stores an assignment of a class, with the work, deadline and room of a request. The caller holds the class's lock.
func (s Store) Create(ctx context.Context, class, id string, r Request) (About, error) {
	if r.Class != "" && !IsID(r.Class) {
		return About{}, errClass
	}
	m, ok := s.Materials(r.Work)
	if !ok {
		return About{}, errNoMaterial
	}
	course, err := s.Courses(ctx, class)
	if err != nil {
		return About{}, err
	}
	a := assignment{Work: m.Work, Title: m.Title, Page: m.Page, Room: r.Class, Course: class, Created: s.Now().UnixMilli(),
		Secret: rand.Text(), id: id, course: course}
	if err := cmp.Or(s.setDeadline(&a, r.Due), s.Space.SpaceForNew()); err != nil {
		return About{}, err
	}
	return s.about(a), s.keep(ctx, a)
}

func (s Store) keep(ctx context.Context, a assignment) error { return s.put(ctx, a.id, RecordName, a) }

// About returns what anyone with the link can read.
func (s Store) About(ctx context.Context, r Request) (About, error) {
	a, err := s.assignment(ctx, r.ID)
	if err != nil {
		return About{}, err
	}
	return s.about(a), nil
}

// assignment reads an assignment that hasn't expired.
func (s Store) assignment(ctx context.Context, id string) (assignment, error) {
	a, err := s.stored(ctx, id)
	if err == nil && s.Now().UnixMilli() > a.course.DeletionDate() {
		return assignment{}, ErrExpired
	}
	return a, err
}

// stored reads an assignment, whether or not it has expired.
func (s Store) stored(ctx context.Context, id string) (assignment, error) {
	a, err := s.document(ctx, id)
	if err == nil {
		a.course, err = s.Courses(ctx, a.Course)
	}
	return a, err
}

// document reads an assignment without its class.
func (s Store) document(ctx context.Context, id string) (assignment, error) {
	if !IsID(id) {
		return assignment{}, ErrGone
	}
	a := assignment{id: id}
	text, err := s.Journal.Get(ctx, id, RecordName)
	switch {
	case errors.Is(err, journal.ErrDeleted):
		return a, ErrGone
	case errors.Is(err, journal.ErrNothing):
		return a, s.whyMissing(ctx, id)
	case err != nil:
		return a, err
	}
	err = json.Unmarshal(text, &a)
	if err == nil && a.Course == "" { // only until Adopt
		err = ErrDamaged
	}
	return a, err
}

// A loader is [Store.assignment] or [Store.stored].
type loader func(ctx context.Context, id string) (assignment, error)

// view reads an assignment and its class at one moment.
func view[T any](ctx context.Context, s Store, id string, load loader, read func(context.Context, assignment) (T, error)) (result T, _ error) {
	err := s.Journal.View(ctx, func(ctx context.Context) error {
		a, err := load(ctx, id)
		if err == nil {
			result, err = read(ctx, a)
		}
		return err
	})
	return result, err
}

func (s Store) put(ctx context.Context, id, name string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return s.Journal.Put(ctx, id, name, text)
}

func ignore(err, harmless error) error {
	if errors.Is(err, harmless) {
		return nil
	}
	return err
}

// IsID reports whether id is a UUID in the form that the server writes.
func IsID(id string) bool {
	u, err := uuid.Parse(id)
	return err == nil && u.String() == id
}

func hash(text string) []byte {
	sum := sha256.Sum256([]byte(text))
	return sum[:]
}
