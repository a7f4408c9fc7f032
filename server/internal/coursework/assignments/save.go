package assignments

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"slices"

	"quorumlab/server/rooms/journal"
)

// A placement puts a new version into a record, or leaves it out.
type placement func(assignment, *record, version)

// save stores the request's text, and returns the student's record with its lost texts marked. space is asked before anything is written.
func (s Store) save(ctx context.Context, r Request, space func() error, place placement) (assignment, record, error) {
	if len(r.Text) > TextMax {
		return assignment{}, record{}, ErrTooLarge
	}
	if r.arrived.IsZero() {
		r.arrived = s.Now()
	}
	w := saving{Store: s, request: r, space: space, place: place}
	w.version.Receipt = Receipt{At: r.arrived.UnixMilli(), SHA256: digest(r.Text), Bytes: len(r.Text)}
	for {
		a, rec, err := s.student(ctx, r)
		if _, refused := errors.AsType[Refusal](err); refused {
			s.forgetOrphans(ctx, r, w.obsolete)
		}
		if err == nil {
			r.Student = rec.student // in a class, the key alone says whose it is
			err = w.try(ctx, a, &rec)
		}
		if errors.Is(err, journal.ErrChanged) {
			continue
		}
		if err == nil || errors.Is(err, errStale) { // after an error from the journal the record may name the text, so it stays
			s.forget(ctx, r, w.obsolete, rec.texts)
		}
		if err == nil {
			err = s.markLost(ctx, a, &rec, func(v *version) bool { return sameText(v, w.version) })
		}
		return a, rec, err
	}
}

// A saving is the state of one call of save.
type saving struct {
	Store
	request  Request
	space    func() error
	place    placement
	version  version  // dated on arrival, so a slow store makes no one late
	obsolete []string // texts to delete, unless the final record names them
}

// try stores the text and then the record. It returns journal.ErrChanged if the record has changed since it was read.
func (w *saving) try(ctx context.Context, a assignment, rec *record) error {
	before := rec.named()
	if slices.Contains(before, w.version.Text) { // the write that seemed to conflict has succeeded
		return nil
	}
	if rec.revision == 0 {
		return w.begin(ctx, a, *rec)
	}
	all := rec.combined()
	restored, err := w.restore(ctx, a, all, w.request.Text)
	if err != nil || slices.ContainsFunc(restored, func(v *version) bool { return v != all.Draft }) {
		return err
	}
	if err := w.checkBase(ctx, a, all); err != nil {
		return err
	}
	w.version.Text = rand.Text()
	w.version.Row = rec.student
	w.place(a, rec, w.version)
	if slices.Equal(before, rec.named()) {
		return nil
	}
	if err := w.space(); err != nil {
		return err
	}
	if slices.Contains(rec.named(), w.version.Text) {
		if err := w.Journal.Keep(ctx, a.id, textName(rec.student, w.version.Text), []byte(w.request.Text)); err != nil {
			return err
		}
		w.obsolete = append(w.obsolete, w.version.Text)
	}
	w.obsolete = append(w.obsolete, rec.texts...)
	rec.texts = rec.named()
	return w.replace(ctx, a.id, recordName(rec.student), rec, rec.revision)
}

// begin stores a class member's empty record, since a text without a record counts as damage. It then asks for another try.
func (w *saving) begin(ctx context.Context, a assignment, rec record) error {
	if err := w.space(); err != nil {
		return err
	}
	return cmp.Or(w.replace(ctx, a.id, recordName(rec.student), rec, 0), journal.ErrChanged)
}

// checkBase returns errStale if the request would replace a text that its device hasn't seen, and could still fetch.
func (w *saving) checkBase(ctx context.Context, a assignment, rec record) error {
	newest, base := rec.newest(), w.request.Base
	if base == nil || newest == nil {
		return nil
	}
	if newest.SHA256 == *base || sameText(newest, w.version) {
		return nil
	}
	if lost, err := w.isLost(ctx, a, newest); lost || err != nil {
		return err
	}
	return errStale
}

// forgetOrphans deletes the texts that a request wrote while its student or assignment was being deleted.
func (s Store) forgetOrphans(ctx context.Context, r Request, texts []string) {
	if len(texts) == 0 {
		return
	}
	var rec record
	if _, err := s.read(ctx, r.ID, recordName(r.Student), &rec); err == nil || errors.Is(err, journal.ErrNothing) {
		s.forget(ctx, r, texts, rec.named())
	}
}

// forget deletes a student's texts, except for some. One that it fails to delete is deleted with the student.
func (s Store) forget(ctx context.Context, r Request, texts, except []string) {
	for _, text := range texts {
		if !slices.Contains(except, text) {
			_ = s.Journal.Forget(ctx, r.ID, textName(r.Student, text))
		}
	}
}
