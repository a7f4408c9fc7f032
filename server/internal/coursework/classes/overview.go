package classes

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"quorumlab/server/internal/coursework/assignments"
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
		homework, errAssigned := c.homeworkSummaries(ctx)
		damage, errDamage := c.damage(ctx)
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

func (c *class) homeworkSummaries(ctx context.Context) ([]HomeworkStatus, error) {
	all, errAssigned := c.allHomework(ctx)
	members, errRoster := c.Members(ctx)
	summaries := []HomeworkStatus{}
	for _, h := range all {
		summary, err := c.summarize(ctx, h, members)
		if err != nil {
			return nil, err
		}
		summaries = append(summaries, summary)
	}
	return summaries, errors.Join(errAssigned, errRoster)
}

func (c *class) summarize(ctx context.Context, h Homework, members []assignments.Member) (HomeworkStatus, error) {
	work, errWork := c.assignments().Inspect(ctx, h.ID)
	reviews, errReviews := c.reviews(ctx, h.ID, members)
	state, errState := json.Marshal([]any{h, work.Students, reviews})
	summary := HomeworkStatus{Homework: h, Revision: hex.EncodeToString(hash(string(state))[:8])}
	for _, student := range work.Students {
		grade := cmp.Or(reviews[student.Student].Released, &Grade{})
		summary.Released = max(summary.Released, grade.At)
		counts := cmp.Or(student.OnTime, student.Late)
		if counts == nil {
			continue
		}
		summary.HandedIn++
		if grade.SHA256 != counts.SHA256 {
			summary.ToReview++
		}
	}
	return summary, errors.Join(errWork, errReviews, errState)
}

// damage says what the store has lost. Each assignment reports its own submissions.
func (c *class) damage(ctx context.Context) (losses []string, _ error) {
	for _, kind := range []struct{ names, say string }{
		{rowName("*"), "A student's name and key are lost. They need to join again."},
		{mergesName, "The record of merged rows and lost phones is lost. Merge those rows again."},
		{meetingName("*"), "A meeting's attendance is lost, so that meeting is not listed."},
		{columnName("*", "*"), "Some of a meeting's results are lost. The gradebook saves them again if its room still exists."},
		{gradeName("*", "*"), "Some comments and released grades are lost. Release those grades again."},
	} {
		lost, err := c.lost(ctx, kind.names)
		if err != nil {
			return nil, err
		}
		if len(lost) > 0 {
			losses = append(losses, kind.say)
		}
	}
	return losses, nil
}
