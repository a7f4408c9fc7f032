package classes

import (
	"context"
	"errors"
	"maps"
	"slices"
)

// Overview returns the roster with a summary of each meeting and assignment.
func (s Store) Overview(ctx context.Context, r Request) (Overview, error) {
	_, live, err := s.settled(ctx, s.taught(r))
	if err != nil {
		return Overview{}, err
	}
	return view(ctx, s, s.taught(r), func(c *class, ctx context.Context) (Overview, error) {
		roster, errRoster := c.roster(ctx)
		meetings, errHeld := c.meetingSummaries(ctx, live)
		homework, unlisted, errAssigned := c.homeworkSummaries(ctx)
		damage, errDamage := c.damage(ctx)
		if unlisted > 0 {
			damage = append(damage, "An assignment's settings are lost, so it is not listed. Ask the site administrator to restore a backup.")
		}
		return Overview{roster, meetings, homework, damage}, errors.Join(errRoster, errHeld, errAssigned, errDamage)
	})
}

func (c *class) meetingSummaries(ctx context.Context, live Room) ([]Meeting, error) {
	all, errHeld := c.meetings(ctx)
	students, errRoster := c.studentsByRow(ctx)
	here, errHere := c.rowsByNumber(ctx, c.Live, live)
	summaries := []Meeting{}
	for _, m := range all {
		if m.Ended == 0 {
			m.Present = slices.Collect(maps.Values(here))
		}
		present := []string{}
		for _, row := range m.Present {
			if students[row] != "" {
				present = append(present, students[row])
			}
		}
		slices.Sort(present)
		m.Present = slices.Compact(present)
		m.Saved = m.isSaved()
		summaries = append(summaries, m.Meeting)
	}
	return summaries, errors.Join(errHeld, errRoster, errHere)
}
