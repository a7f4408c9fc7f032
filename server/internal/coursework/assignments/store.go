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

	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

// Limits.
const (
	TextMax     = 64 << 10 // bytes in a submission or draft
	StudentsMax = 500
	NameMax     = 80 // characters
)

// Space is the part of [journal.Journal] that rations storage. Submissions may use the reserve; new assignments, students and drafts may not.
type Space interface {
	SpaceForNew() error
	SpaceInReserve(bytes int) error
}

// Materials looks up something that can be assigned.
type Materials func(work string) (Material, bool)

// A Store reads and writes assignments. It caches nothing, so any number of them can share a journal.
type Store struct {
	Journal   *journal.Bucket
	Space     Space
	Retention time.Duration // from a deadline to the deletion
	Materials Materials
	Courses   Courses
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
	Course  string `json:"course,omitempty"`
	Created int64  `json:"created"`
	Due     int64  `json:"due"`
	Deletes int64  `json:"deletes"`
	Locked  bool   `json:"locked,omitempty"`
	Secret  string `json:"secret"`
	KeyHash []byte `json:"keyHash"`
	retention.Mark

	id     string
	course Course // set if Course is
}

func (a assignment) taughtWith(key string) bool {
	if a.course != nil {
		return a.course.TaughtWith(key)
	}
	return opens(key, a.KeyHash)
}

func (s Store) about(a assignment) About {
	return About{ID: a.id, Work: a.Work, Title: a.Title, Page: a.Page, Created: a.Created, Due: a.Due, Deletes: s.deletes(a),
		Locked: a.Locked, Now: s.Now().UnixMilli(), Course: a.Course}
}

// Create stores a new assignment.
func (s Store) Create(ctx context.Context, r Request) (Created, error) {
	if r.Class != "" && !IsID(r.Class) {
		return Created{}, errClass
	}
	key := rand.Text()
	a, err := s.prepare(assignment{Class: r.Class, KeyHash: hash(key)}, r.Work, r.Due)
	if err != nil {
		return Created{}, err
	}
	return Created{s.about(a), key}, s.keep(ctx, a)
}

// prepare completes a new assignment, if it can be stored.
func (s Store) prepare(a assignment, work string, due int64) (assignment, error) {
	m, ok := s.Materials(work)
	if !ok {
		return a, errNoMaterial
	}
	a.id = uuid.NewString()
	a.Work, a.Title, a.Page = m.Work, m.Title, m.Page
	a.Created = s.Now().UnixMilli()
	a.Secret = rand.Text()
	if err := s.setDeadline(&a, due); err != nil {
		return a, err
	}
	return a, s.Space.SpaceForNew()
}

func (s Store) keep(ctx context.Context, a assignment) error { return s.put(ctx, a.id, RecordName, a) }

// About returns what anyone with the link can read.
func (s Store) About(ctx context.Context, r Request) (About, error) {
	a, err := s.assignment(ctx, r.ID)
	return s.about(a), err
}

// assignment reads an assignment that hasn't expired.
func (s Store) assignment(ctx context.Context, id string) (assignment, error) {
	a, err := s.stored(ctx, id)
	if err == nil && s.expired(a) {
		return assignment{}, ErrExpired
	}
	return a, err
}

// stored reads an assignment, whether or not it has expired.
func (s Store) stored(ctx context.Context, id string) (assignment, error) {
	a, err := s.document(ctx, id)
	if err == nil && a.Course != "" {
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
		return a, s.whyMissing(ctx, id, ">", ErrDamaged, ErrGone)
	case err != nil:
		return a, err
	}
	err = json.Unmarshal(text, &a)
	return a, err
}

// lock returns the owner whose lock every change of the assignment holds.
func (a assignment) lock() string {
	if a.Course != "" {
		return ClassPrefix + a.Course
	}
	return a.id
}

// A loader is [Store.assignment] or [Store.stored].
type loader func(ctx context.Context, id string) (assignment, error)

// update runs change in one transaction, on the assignment as load reads it there.
func update[T any](ctx context.Context, s Store, id string, load loader, change func(context.Context, assignment) (T, error)) (result T, _ error) {
	unlocked, err := s.document(ctx, id) // an assignment's class never changes
	if err != nil {
		return result, err
	}
	err = s.Journal.Update(ctx, unlocked.lock(), func(ctx context.Context) error {
		a, err := load(ctx, id)
		if err == nil {
			result, err = change(ctx, a)
		}
		return err
	})
	return result, err
}

// view is like update for a function that only reads.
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

// edit changes an assignment's own document.
func (s Store) edit(ctx context.Context, id string, load loader, change func(*assignment) error) error {
	_, err := update(ctx, s, id, load, func(ctx context.Context, a assignment) (done struct{}, _ error) {
		a.Deletes = s.deletes(a)
		if err := change(&a); err != nil {
			return done, err
		}
		return done, s.keep(ctx, a)
	})
	return err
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

func opens(key string, keyHash []byte) bool {
	return subtle.ConstantTimeCompare(hash(key), keyHash) == 1
}
