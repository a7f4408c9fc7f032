package assignments

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
)

var newKey = regexp.MustCompile(`^[A-Za-z0-9]{26,64}$`)

// CheckNewKey refuses a key from a student's browser that is too short to be random.
func CheckNewKey(key string) error {
	if !newKey.MatchString(key) {
		return errNewKey
	}
	return nil
}

// Join adds a student. With the same name and key, it returns the existing one.
func (s Store) Join(ctx context.Context, r Request) (Own, error) {
	name, errName := CleanName(r.Name)
	if err := cmp.Or(errName, CheckNewKey(r.Key)); err != nil {
		return Own{}, err
	}
	for added := ""; ; {
		a, err := s.assignment(ctx, r.ID)
		if errors.Is(err, ErrGone) && added != "" { // it was deleted during this request
			err = errors.Join(err, s.Journal.Forget(ctx, r.ID, allNames(added)))
		}
		if err != nil {
			return Own{}, err
		}
		if a.course != nil {
			return Own{}, errJoinClass
		}
		rec, err := s.record(ctx, a, s.studentFor(a.id, name))
		switch {
		case err == nil && opens(r.Key, rec.KeyHash):
			return s.own(a, rec), nil
		case err == nil && strings.EqualFold(rec.Name, name):
			return Own{}, errTaken
		case err == nil:
			return Own{}, errLookalike
		case !errors.Is(err, errNoStudent):
			return Own{}, err
		}
		added = rec.student
		err = s.add(ctx, a, record{student: added, revision: rec.revision, Name: name, Joined: s.Now().UnixMilli(), KeyHash: hash(r.Key)})
		if err != nil && !errors.Is(err, journal.ErrChanged) {
			return Own{}, err
		}
	}
}

// add stores a new student's record. Students who join at the same moment at different servers can exceed StudentsMax.
func (s Store) add(ctx context.Context, a assignment, rec record) error {
	if a.Locked {
		return errLocked
	}
	if err := s.Space.SpaceForNew(); err != nil {
		return err
	}
	locks := s.Locks.of(a.id)
	joining := int(locks.joining.Add(1))
	defer locks.joining.Add(-1)
	if err := s.addIfAllFit(ctx, a, rec, joining); !errors.Is(err, errCrowded) {
		return err
	}
	locks.admitting.Lock()
	defer locks.admitting.Unlock()
	others, errOthers := s.Journal.AllLatest(ctx, a.id, recordName("*"))
	names, errNames := s.Journal.Count(ctx, a.id, recordName("*"))
	switch err := errors.Join(errOthers, errNames); {
	case err != nil:
		return err
	case len(others) >= StudentsMax:
		return errCrowded
	case names >= namesMax && rec.revision == 0:
		return errManyNames
	}
	return s.replace(ctx, a.id, recordName(rec.student), rec, rec.revision)
}

// addIfAllFit adds a student without reading the others or waiting for them. It returns errCrowded if that could exceed the limit. Everyone
// who started to join earlier is either among those still joining or in the count, which also includes deleted students.
func (s Store) addIfAllFit(ctx context.Context, a assignment, rec record, joining int) error {
	admitting := &s.Locks.of(a.id).admitting
	admitting.RLock()
	defer admitting.RUnlock()
	names, err := s.Journal.Count(ctx, a.id, recordName("*"))
	if err != nil {
		return err
	}
	if names+joining > StudentsMax {
		return errCrowded
	}
	return s.replace(ctx, a.id, recordName(rec.student), rec, rec.revision)
}

// CleanName normalizes a name's spaces and accents.
func CleanName(typed string) (string, error) {
	name := norm.NFC.String(strings.Join(strings.Fields(typed), " "))
	switch {
	case name == "":
		return "", errNoName
	case utf8.RuneCountInString(name) > NameMax:
		return "", errLongName
	case !roomlog.Legible(name):
		return "", errInvisible
	}
	return name, nil
}
