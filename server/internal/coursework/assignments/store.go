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

	// namesMax includes deleted students, whose markers count toward the 1,023 documents that the journal can read at once.
	namesMax = 1000
)

// A Journal is the part of [journal.Bucket] that a Store uses. Its reads must be linearizable, except for Names and Count.
type Journal interface {
	Keep(ctx context.Context, owner, name string, text []byte) error
	Revision(ctx context.Context, owner, name string) ([]byte, uint64, error)
	Replace(ctx context.Context, owner, name string, text []byte, revision uint64) error
	AllLatest(ctx context.Context, owner, names string) ([]journal.Document, error)
	Names(ctx context.Context, owner, names string) (map[string][]string, error)
	Count(ctx context.Context, owner, names string) (int, error)
	Forget(ctx context.Context, owner, names string) error
	Delete(ctx context.Context, owner, name string, revision uint64, dependents string) error
}

// Space is the part of [journal.Journal] that rations storage. Submissions may use the reserve; new assignments, students and drafts may not.
type Space interface {
	SpaceForNew() error
	SpaceInReserve(bytes int) error
}

// Materials looks up something that can be assigned.
type Materials func(work string) (Material, bool)

// A Store reads and writes assignments. It caches nothing, so any number of them can share a journal.
type Store struct {
	Journal   Journal
	Legacy    Journal // where assignments were stored before they had their own bucket
	Space     Space
	Locks     *Locks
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

	id       string
	revision uint64
	course   Course // set if Course is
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

func (s Store) keep(ctx context.Context, a assignment) error {
	text, err := json.Marshal(a)
	if err != nil {
		return err
	}
	return s.Journal.Keep(ctx, a.id, RecordName, text)
}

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
func (s Store) stored(ctx context.Context, id string) (a assignment, err error) {
	if !IsID(id) {
		return a, ErrGone
	}
	a.id = id
	a.revision, err = s.read(ctx, id, RecordName, &a)
	if errors.Is(err, journal.ErrNothing) && a.revision == 0 {
		if err := s.migrate(ctx, id); err != nil {
			return assignment{}, err
		}
		a.revision, err = s.read(ctx, id, RecordName, &a)
	}
	switch {
	case err == nil && a.Course != "":
		a.course, err = s.Courses(ctx, a.Course)
		return a, err
	case !errors.Is(err, journal.ErrNothing):
		return a, err
	case a.revision == 0:
		return assignment{}, s.whyMissing(ctx, id, "student.>", ErrDamaged, ErrGone)
	}
	return assignment{}, ErrGone
}

// A loader is [Store.assignment] or [Store.stored].
type loader func(ctx context.Context, id string) (assignment, error)

// update edits an assignment and stores it, until no other request gets in between.
func (s Store) update(ctx context.Context, id string, load loader, edit func(*assignment) error) (assignment, error) {
	for {
		a, err := load(ctx, id)
		if err != nil {
			return a, err
		}
		a.Deletes = s.deletes(a)
		if err := edit(&a); err != nil {
			return a, err
		}
		if err := s.replace(ctx, id, RecordName, a, a.revision); !errors.Is(err, journal.ErrChanged) {
			return a, err
		}
	}
}

// read decodes a document. For a deleted one, it returns the marker's revision with journal.ErrNothing.
func (s Store) read(ctx context.Context, id, name string, into any) (revision uint64, err error) {
	text, revision, err := s.Journal.Revision(ctx, id, name)
	if err != nil {
		return revision, err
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
