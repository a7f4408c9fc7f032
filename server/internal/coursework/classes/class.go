package classes

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/google/uuid"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

const settingsName = "class"

// settings is the document that every class has.
type settings struct {
	Name     string `json:"name"`
	Code     string `json:"code"`
	KeyHash  []byte `json:"keyHash"`
	Created  int64  `json:"created"`
	TermEnds int64  `json:"termEnds"`
	Deletes  int64  `json:"deletes"`
	// Open is nil, which counts as true, until the teacher chooses or the first meeting ends.
	Open *bool `json:"open,omitempty"`
	// Live is the meeting that was started last, until its end is recorded. Invariant: no other meeting is in progress.
	Live string `json:"live,omitempty"`
	News int    `json:"news,omitempty"`
	// Joinable is the assignment that the class was made with, if any. It stays set when that is deleted, because its students' keys do.
	Joinable string `json:"joinable,omitempty"`
	// Nameless are the students whose names were lost before that assignment had a class, until they join again.
	Nameless []string `json:"nameless,omitempty"`
	retention.Mark
}

// A class is what one request has read of a class.
type class struct {
	settings
	store   Store
	id      string
	merges  merges
	rows    map[string]row   // nil until readRows, and after a row has changed
	order   []string         // the keys of rows, in the order in which they joined
	regrade map[gradeID]bool // nil until lostGrades

	afterCommit []func(context.Context) error
}

// stored reads a class, whether or not it has expired.
func (s Store) stored(id string) loader {
	return func(ctx context.Context) (_ *class, err error) {
		if !assignments.IsID(id) {
			return nil, ErrGone
		}
		c := &class{store: s, id: id}
		c.settings, err = read[settings](ctx, c, settingsName)
		switch {
		case errors.Is(err, journal.ErrDeleted):
			return nil, ErrGone
		case errors.Is(err, journal.ErrNothing):
			return nil, c.whyMissing(ctx)
		case err != nil:
			return nil, err
		}
		c.merges, err = read[merges](ctx, c, mergesName)
		return c, ignore(err, journal.ErrNothing)
	}
}

// whyMissing tells a deleted or unknown class from one whose settings the store has lost.
func (c *class) whyMissing(ctx context.Context) error {
	traces, err := c.names(ctx, ">")
	if len(traces) > 0 {
		return ErrDamaged
	}
	return cmp.Or(err, ErrGone)
}

// current reads a class that hasn't expired.
func (s Store) current(id string) loader {
	return func(ctx context.Context) (*class, error) {
		c, err := s.stored(id)(ctx)
		if err == nil && c.expired() {
			return nil, ErrExpired
		}
		return c, err
	}
}

// taught reads the class that the request's key opens as its teacher's.
func (s Store) taught(r Request) loader {
	return func(ctx context.Context) (*class, error) {
		c, err := s.current(r.ID)(ctx)
		if err == nil && !c.TaughtWith(r.Key) {
			return nil, errTeacherKey
		}
		return c, err
	}
}

// byCode reads a class if a code is still its own, and otherwise returns journal.ErrNoRoom.
func (s Store) byCode(id, code string) loader {
	return func(ctx context.Context) (*class, error) {
		c, err := s.current(id)(ctx)
		if err == nil && c.Code == code {
			return c, nil
		}
		return nil, cmp.Or(ignore(err, ErrGone, ErrExpired), journal.ErrNoRoom)
	}
}

// NameByCode returns all that a code reveals. The code is as [journal.ReadCode] returns it.
func (s Store) NameByCode(ctx context.Context, id, code string) (string, error) {
	c, err := s.byCode(id, code)(ctx)
	if err != nil {
		return "", err
	}
	return c.Name, nil
}

// About returns a class's settings without checking any key.
func (s Store) About(ctx context.Context, id string) (About, error) {
	c, err := s.current(id)(ctx)
	if err != nil {
		return About{}, err
	}
	return c.about(), nil
}

func (c *class) about() About {
	return About{ID: c.id, Name: c.Name, Code: c.Code, Created: c.Created, TermEnds: c.TermEnds, Deletes: c.DeletionDate(),
		Now: c.now(), Live: c.Live, News: c.News}
}

func (c *class) TaughtWith(key string) bool { return opens(key, c.KeyHash) }

// DeletionDate moves with a longer retention, but a shorter one doesn't bring a promised date forward.
func (c *class) DeletionDate() int64 {
	return max(c.Deletes, c.TermEnds+c.store.Retention.Milliseconds())
}

func (c *class) deletesMax() int64 {
	return max(c.Deletes, yearAfter(max(c.now(), c.TermEnds+c.store.Retention.Milliseconds())))
}

func (c *class) now() int64    { return c.store.Now().UnixMilli() }
func (c *class) expired() bool { return c.now() > c.DeletionDate() }
func (c *class) isOpen() bool  { return c.Open == nil || *c.Open }

// yearAfter allows one more day, because a date from a form means the end of that day.
func yearAfter(ms int64) int64 { return time.UnixMilli(ms).UTC().AddDate(1, 0, 1).UnixMilli() }

// keepSettings stores the settings, with the deletion date that the class is promised.
func (c *class) keepSettings(ctx context.Context) error {
	c.Deletes = c.DeletionDate()
	return c.put(ctx, settingsName, c.settings)
}

// Create stores a new class.
func (s Store) Create(ctx context.Context, r Request) (Created, error) {
	key := rand.Text()
	c := &class{store: s, id: uuid.NewString(), settings: settings{KeyHash: hash(key), Created: s.Now().UnixMilli()}}
	if err := c.describe(r.Name, r.TermEnds); err != nil {
		return Created{}, err
	}
	if err := s.Space.SpaceForNew(); err != nil {
		return Created{}, err
	}
	err := s.Journal.Update(ctx, Owner(c.id), c.create)
	return Created{c.about(), key}, err
}

// create stores a new class with a new code. If a repeated transaction finds the class stored, it stays as it is.
func (c *class) create(ctx context.Context) error {
	_, err := read[settings](ctx, c, settingsName)
	if !errors.Is(err, journal.ErrNothing) {
		return err
	}
	c.Code, err = c.store.Codes.NewCode(ctx, Owner(c.id))
	if err != nil {
		return err
	}
	return c.keepSettings(ctx)
}

// describe sets the name and the term.
func (c *class) describe(typed string, termEnds int64) error {
	name, err := assignments.CleanName(typed)
	sameTerm := termEnds != 0 && termEnds == c.TermEnds
	switch {
	case err != nil:
		return errClassName
	case termEnds <= c.now() && !sameTerm:
		return errTermPast
	case termEnds > yearAfter(c.Created) && !sameTerm:
		return errTermLong
	}
	c.Name, c.TermEnds = name, termEnds
	c.Deletes = c.DeletionDate()
	return nil
}

// Change sets whichever of the name, the term, the deletion date and the way of joining the request has.
func (s Store) Change(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(ctx context.Context, c *class) error {
		if r.Deletes != 0 && r.Deletes < c.DeletionDate() {
			return errSooner
		}
		if err := c.describe(cmp.Or(r.Name, c.Name), cmp.Or(r.TermEnds, c.TermEnds)); err != nil {
			return err
		}
		if r.Deletes > c.deletesMax() {
			return errKeptLong
		}
		c.Deletes = max(c.Deletes, r.Deletes)
		c.Open = cmp.Or(r.Open, c.Open)
		return c.keepSettings(ctx)
	})
}

// NewCode replaces the code.
func (s Store) NewCode(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(ctx context.Context, c *class) (err error) {
		old := c.Code
		c.Code, err = s.Codes.NewCode(ctx, Owner(c.id))
		if err == nil {
			err = s.Codes.DropCode(ctx, old)
		}
		if err != nil {
			return err
		}
		c.tellMeeting(func(room string) { s.Rooms.ShowCode(room, c.Code) })
		return c.keepSettings(ctx)
	})
}
