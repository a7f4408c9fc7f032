package rooms

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"slices"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

// results returns what a teacher may read about students. It reads the journal, so every server gives the same response.
func (h *Rooms) results(ctx context.Context, from string, pass wire.Pass) (wire.Results, error) {
	r, err := h.taught(ctx, from, pass)
	if err != nil {
		return wire.Results{}, err
	}
	r.mu.Lock()
	people, questions, challenges := slices.Clone(r.fold.Participants()), slices.Clone(r.fold.Questions()), len(r.fold.Challenges())
	all := wire.Results{N: r.fold.Len(), Ended: r.fold.Ended(), Polls: []wire.PollResults{}, Attempts: []wire.AttemptResult{}}
	r.mu.Unlock()

	// The journal can be ahead of this copy of the fold.
	listed := func(p int) bool { return p <= len(people) && !people[p-1].Deleted }
	for i, p := range people {
		if listed(i + 1) {
			all.People = append(all.People, wire.Person{P: i + 1, Name: p.Name, Teaches: p.Can&roomlog.CanTeach != 0, Removed: p.Can == 0})
		}
	}
	for i, question := range questions {
		poll := wire.PollResults{Q: i + 1, Named: question.Named}
		counted := question.Counts != nil
		switch {
		case question.Named:
			votes, err := r.namedVotes(ctx, poll.Q, question)
			if err != nil {
				return wire.Results{}, err
			}
			maps.DeleteFunc(votes, func(p int, _ string) bool { return !listed(p) || !counted && people[p-1].Can == 0 })
			for _, p := range slices.Sorted(maps.Keys(votes)) {
				poll.Answers = append(poll.Answers, wire.NamedAnswer{P: p, X: asOption(question, votes[p])})
			}
			if question.Review && counted {
				poll.Written = writtenAnswers(question, votes)
			}
		case question.Review && counted: // any earlier, a teacher could match each new answer to the student who just voted
			if poll.Written, err = r.anonymousAnswers(ctx, poll.Q, question); err != nil {
				return wire.Results{}, err
			}
		}
		all.Polls = append(all.Polls, poll)
	}
	if challenges == 0 {
		return all, nil
	}
	attempts, err := r.storedAttempts(ctx, "*")
	if err != nil {
		return wire.Results{}, err
	}
	for _, a := range attempts {
		if a.c <= challenges && listed(a.P) {
			all.Attempts = append(all.Attempts, wire.AttemptResult{C: a.c, Attempt: a.Attempt, Tries: a.Tries})
		}
	}
	slices.SortFunc(all.Attempts, func(a, b wire.AttemptResult) int { return cmp.Or(a.C-b.C, a.P-b.P) })
	return all, nil
}

// namedVotes is countedVotes with a cache, since a counted poll's votes don't change. The caller may modify the result.
func (r *room) namedVotes(ctx context.Context, q int, question roomlog.Question) (map[int]string, error) {
	r.mu.Lock()
	votes, ok := r.votes.named[q]
	r.mu.Unlock()
	if ok && question.Counts != nil {
		return maps.Clone(votes), nil
	}
	votes, err := r.countedVotes(ctx, q, question)
	if err == nil && question.Counts != nil {
		r.mu.Lock()
		r.votes.named[q] = maps.Clone(votes)
		r.mu.Unlock()
	}
	return votes, err
}

// attempt returns the text of a student's attempt to a teacher.
func (h *Rooms) attempt(ctx context.Context, from string, a wire.AttemptRequest) (wire.Tried, error) {
	r, err := h.taught(ctx, from, a.Pass)
	if err != nil {
		return wire.Tried{}, err
	}
	tried, err := r.readAttempt(ctx, a.C, a.P, a.Digest)
	if err == errNoAttempt {
		err = refused(http.StatusNotFound, string(roomlog.Malformed), "%s", noAttempt)
	}
	return tried, err
}
