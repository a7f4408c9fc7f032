package assignments

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"slices"
	"strings"

	"quorumlab/server/journal"
)

// student reads the assignment and the record that the request's key opens.
func (s Store) student(ctx context.Context, r Request) (assignment, record, error) {
	a, err := s.assignment(ctx, r.ID)
	if err != nil {
		return a, record{}, err
	}
	rec, err := s.record(ctx, a, r.Student)
	if errors.Is(err, errNoStudent) || err == nil && !opens(r.Key, rec.KeyHash) {
		return assignment{}, record{}, errStudentKey
	}
	return a, rec, err
}

func (s Store) own(a assignment, rec record) Own {
	return Own{Student: rec.row(), About: s.about(a), Draft: rec.Draft.receipt()}
}

// Own returns a student's receipts and one of their texts.
func (s Store) Own(ctx context.Context, r Request) (Own, error) {
	var a assignment
	load := func() (rec record, err error) {
		a, rec, err = s.student(ctx, r)
		return rec, err
	}
	pick := record.newest
	if r.Attempt != 0 {
		pick = func(rec record) *version {
			return rec.submitted(func(v *version) bool { return v.Attempt == r.Attempt })
		}
	}
	rec, text, err := s.readText(ctx, r.ID, load, pick)
	if err == nil && r.Attempt != 0 && pick(rec) == nil {
		err = errNoVersion
	}
	own := s.own(a, rec)
	own.Text = text
	return own, err
}

// Draft stores work in progress, for the student's other devices.
func (s Store) Draft(ctx context.Context, r Request) (Own, error) {
	a, rec, err := s.save(ctx, r, func(_ assignment, rec *record, v version) {
		switch {
		case sameText(newer(rec.OnTime, rec.Late), v):
			rec.Draft = nil
		case !sameText(rec.Draft, v):
			rec.Draft = &v
		}
	})
	return s.own(a, rec), err
}

// HandIn stores a submission. The text that was handed in last gets its earlier receipt, so a retry after the deadline is still on time.
func (s Store) HandIn(ctx context.Context, r Request) (Own, error) {
	if strings.TrimSpace(r.Text) == "" {
		return Own{}, errEmpty
	}
	a, rec, err := s.save(ctx, r, func(a assignment, rec *record, v version) {
		rec.Draft = nil
		if sameText(newer(rec.OnTime, rec.Late), v) {
			return
		}
		rec.Attempts++
		if v.Attempt, v.Late = rec.Attempts, v.At > a.Due; v.Late {
			rec.Late = &v
		} else {
			rec.OnTime = &v
		}
	})
	own := s.own(a, rec)
	own.Receipt = rec.submitted(func(v *version) bool { return v.SHA256 == digest(r.Text) }).receipt()
	return own, err
}

func digest(text string) string { return hex.EncodeToString(hash(text)) }

// isStale reports whether storing v would replace a text that its device hasn't seen.
func isStale(rec record, v version, base *string) bool {
	newest := rec.newest()
	return base != nil && newest != nil && newest.SHA256 != *base && newest.SHA256 != v.SHA256
}

func sameText(stored *version, v version) bool { return stored != nil && stored.SHA256 == v.SHA256 }

// save lets place put the request's text into the student's record, and stores the result. The text is dated on arrival, so a slow store
// makes no one late. After an error from the journal the record may name the text or not, so the text stays.
func (s Store) save(ctx context.Context, r Request, place func(assignment, *record, version)) (assignment, record, error) {
	if len(r.Text) > TextMax {
		return assignment{}, record{}, ErrTooLarge
	}
	v := version{Receipt: Receipt{At: s.Now().UnixMilli(), SHA256: digest(r.Text), Bytes: len(r.Text)}}
	var obsolete []string // texts to delete, unless the final record names them
	for {
		a, rec, err := s.student(ctx, r)
		if errors.Is(err, ErrGone) || errors.Is(err, errStudentKey) {
			s.forgetOrphans(ctx, r, obsolete)
		}
		if err != nil {
			return a, rec, err
		}
		before := rec.named()
		if !slices.Contains(before, v.Text) { // otherwise the write that seemed to conflict has succeeded
			if isStale(rec, v, r.Base) {
				s.forget(ctx, r, obsolete, rec.texts)
				return a, rec, errStale
			}
			v.Text = rand.Text()
			place(a, &rec, v)
		}
		if !slices.Equal(before, rec.named()) {
			if err := s.Journal.Space(); err != nil {
				return a, rec, err
			}
			if slices.Contains(rec.named(), v.Text) {
				if err := s.Journal.Keep(ctx, a.id, textName(rec.student, v.Text), []byte(r.Text)); err != nil {
					return a, rec, err
				}
				obsolete = append(obsolete, v.Text)
			}
			obsolete = append(obsolete, rec.texts...)
			if err := s.replace(ctx, a.id, recordName(rec.student), rec, rec.revision); errors.Is(err, journal.ErrChanged) {
				continue
			} else if err != nil {
				return a, rec, err
			}
			rec.texts = rec.named()
		}
		s.forget(ctx, r, obsolete, rec.texts)
		return a, rec, nil
	}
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
