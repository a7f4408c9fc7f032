package classes

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"

	"quorumlab/server/internal/coursework/assignments"
)

// summariesMax limits Summaries to about 3 MB, which is enough for 160 open gradebooks at the limit of homework.
const summariesMax = 8192

// Summaries remembers the summary of each assignment with the versions of all that it was computed from. Those are read from the journal
// every time, so a change through another server shows at once. The zero value is ready for concurrent use.
type Summaries struct {
	mu    sync.Mutex
	known map[string]summary // by the assignment's ID
}

type summary struct {
	HomeworkStatus
	sources sources
}

// sources changes whenever a summary does.
type sources struct {
	work    int64  // the version of the assignment, with its submissions
	reviews string // from listedHomework
	members string // a hash of the students, their rows and their lost grades
}

func (s *Summaries) get(id string, current sources) (HomeworkStatus, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	known, ok := s.known[id]
	return known.HomeworkStatus, ok && known.sources == current
}

func (s *Summaries) put(computed summary) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.known == nil {
		s.known = map[string]summary{}
	}
	delete(s.known, computed.ID)
	if len(s.known) >= summariesMax {
		for other := range s.known { // any one
			delete(s.known, other)
			break
		}
	}
	s.known[computed.ID] = computed
}

// homeworkSummaries computes only those that have changed. It belongs in a view, so that each matches its sources. It also
// counts the assignments that can't be listed because their own documents are lost.
func (c *class) homeworkSummaries(ctx context.Context) (_ []HomeworkStatus, damaged int, _ error) {
	ids, errAssigned := c.homeworkIDs(ctx)
	listed, errListed := readAll[listedHomework](ctx, c, homeworkName("*"))
	members, errRoster := c.Members(ctx)
	lost, errLost := c.lostGrades(ctx)
	if err := errors.Join(errAssigned, errListed, errRoster, errLost); err != nil {
		return nil, 0, err
	}
	state, err := json.Marshal([]any{members, fmt.Sprint(lost)}) // which sorts the map
	if err != nil {
		return nil, 0, err
	}
	membersHash, all := string(hash(string(state))), []HomeworkStatus{}
	for _, id := range ids {
		status, err := c.summary(ctx, id, members, sources{reviews: listed[id].Reviews, members: membersHash})
		switch {
		case err == nil:
			all = append(all, status)
		case errors.Is(err, assignments.ErrDamaged):
			damaged++
		case !errors.Is(err, assignments.ErrGone):
			return nil, 0, err
		}
	}
	slices.SortStableFunc(all, func(a, b HomeworkStatus) int { return cmp.Compare(a.Created, b.Created) })
	return all, damaged, nil
}

func (c *class) summary(ctx context.Context, id string, members []assignments.Member, current sources) (_ HomeworkStatus, err error) {
	current.work, err = c.store.Journal.Version(ctx, id)
	if known, ok := c.store.Summaries.get(id, current); ok || err != nil {
		return known, err
	}
	status, err := c.summarize(ctx, id, members)
	if err == nil {
		c.store.Summaries.put(summary{status, current})
	}
	return status, err
}

func (c *class) summarize(ctx context.Context, id string, members []assignments.Member) (HomeworkStatus, error) {
	work, err := c.assignments().Submissions(ctx, id)
	if err != nil {
		return HomeworkStatus{}, err
	}
	h, students := asHomework(work.About), work.Students
	reviews, errReviews := c.reviews(ctx, id, members)
	state, errState := json.Marshal([]any{h, students, reviews})
	status := HomeworkStatus{Homework: h, Revision: hex.EncodeToString(hash(string(state))[:8])}
	for _, student := range students {
		grade := cmp.Or(reviews[student.Student].Released, &Grade{})
		status.Released = max(status.Released, reviews[student.Student].lastRelease())
		counts := cmp.Or(student.OnTime, student.Late)
		if counts == nil {
			continue
		}
		status.HandedIn++
		if grade.SHA256 != counts.SHA256 {
			status.ToReview++
		}
	}
	return status, errors.Join(errReviews, errState)
}
