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
	return update(ctx, s, r.ID, s.assignment, func(ctx context.Context, a assignment) (Own, error) {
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
		rec = record{student: rec.student, Name: name, Joined: s.Now().UnixMilli(), KeyHash: hash(r.Key)}
		return s.own(a, rec), s.add(ctx, a, rec)
	})
}

// add stores a new student's record.
func (s Store) add(ctx context.Context, a assignment, rec record) error {
	if a.Locked {
		return errLocked
	}
	others, err := s.Journal.All(ctx, a.id, recordName("*"))
	if err := cmp.Or(err, s.Space.SpaceForNew()); err != nil {
		return err
	}
	if len(others) >= StudentsMax {
		return errCrowded
	}
	return s.keepRecord(ctx, a, rec)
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
