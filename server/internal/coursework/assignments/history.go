package assignments

import (
	"context"
	"slices"
)

// replacedMax is the number of replaced submissions whose receipts a record keeps.
const replacedMax = 10

// replace puts a submission in the place of another, and keeps that one's receipt.
func (r *record) replace(place **version, v *version) {
	if old := *place; old != nil {
		r.Replaced = append(r.Replaced, old.Receipt)
		r.Replaced = r.Replaced[max(0, len(r.Replaced)-replacedMax):]
	}
	*place = v
}

// History returns the receipts of one row's submissions, oldest first. It includes the last few that were replaced, whose texts are gone.
func (s Store) History(ctx context.Context, id, row string) ([]Receipt, error) {
	a, err := s.assignment(ctx, id)
	if err != nil {
		return nil, err
	}
	rec, err := s.record(ctx, a, row)
	all := rec.Replaced
	for _, v := range []*version{rec.OnTime, rec.Late} {
		if v != nil {
			all = append(all, v.Receipt)
		}
	}
	slices.SortFunc(all, func(a, b Receipt) int { return a.Attempt - b.Attempt })
	return all, err
}
