package assignments

import (
	"context"
	"encoding/hex"
	"errors"
	"strings"
)

// student reads the assignment and the record that the request's key opens.
func (s Store) student(ctx context.Context, r Request) (assignment, record, error) {
	a, err := s.assignment(ctx, r.ID)
	if err != nil {
		return a, record{}, err
	}
	if a.course != nil {
		m, row, err := a.course.MemberWith(ctx, r.Key)
		if err != nil {
			return assignment{}, record{}, err
		}
		rec, err := s.memberRecord(ctx, a, m, row)
		return a, rec, err
	}
	rec, err := s.record(ctx, a, r.Student)
	unrecorded := errors.Is(err, errNoStudent) && rec.student != "" && rec.revision == 0
	if unrecorded {
		return assignment{}, record{}, s.whyMissing(ctx, a.id, allNames(rec.student), errLostStudent, errStudentKey)
	}
	if errors.Is(err, errNoStudent) || err == nil && !opens(r.Key, rec.KeyHash) {
		return assignment{}, record{}, errStudentKey
	}
	return a, rec, err
}

func (s Store) own(a assignment, rec record) Own {
	rec = rec.combined()
	return Own{Student: rec.row(), About: s.about(a), Draft: rec.Draft.receipt(), LostDraft: rec.lostDraft}
}

// Own returns a student's receipts and one of their texts. If the newest text is lost, there is none.
func (s Store) Own(ctx context.Context, r Request) (Own, error) {
	var a assignment
	load := func() (rec record, err error) {
		a, rec, err = s.student(ctx, r)
		if err == nil {
			err = s.markLost(ctx, a, &rec, func(*version) bool { return false })
		}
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
	if r.Attempt == 0 {
		err = ignore(err, errLostText)
	}
	own := s.own(a, rec)
	own.Text = text
	return own, err
}

// Draft stores work in progress, for the student's other devices.
func (s Store) Draft(ctx context.Context, r Request) (Own, error) {
	a, rec, err := s.save(ctx, r, s.Space.SpaceForNew, func(_ assignment, rec *record, v version) {
		if sameText(rec.combined().newest(), v) {
			return
		}
		rec.Draft = nil
		if !sameText(rec.combined().newest(), v) { // a return to the submitted text needs no draft
			rec.Draft = &v
		}
	})
	return s.own(a, rec), err
}

// HandIn stores a submission. The text that was handed in last gets its earlier receipt, so a retry after the deadline is still on time.
// So does a text that the store had lost.
func (s Store) HandIn(ctx context.Context, r Request) (Own, error) {
	if strings.TrimSpace(r.Text) == "" {
		return Own{}, errEmpty
	}
	space := func() error { return s.Space.SpaceInReserve(len(r.Text)) }
	a, rec, err := s.save(ctx, r, space, func(a assignment, rec *record, v version) {
		rec.Draft = nil
		v.Late = v.At > a.Due
		all := rec.combined()
		last := newer(all.OnTime, all.Late)
		switch {
		case !sameText(last, v):
			rec.Attempts = all.Attempts + 1
		case last.Late && !v.Late: // a retry, through another server, has overtaken this request
			rec.Late = nil
		default:
			return
		}
		v.Attempt = rec.Attempts
		if v.Late {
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

func sameText(stored *version, v version) bool { return stored != nil && stored.SHA256 == v.SHA256 }
