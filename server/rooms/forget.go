package rooms

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

// The log's forget entry is the record that a student's data is deleted. Every server of the room purges the data when it folds that
// entry, also after a restart, so a crash or a write in flight can't leave any behind.

// forgetStudent removes a student for good, replaces their name, and purges their votes and attempts. It is safe to repeat.
func (h *Rooms) forgetStudent(ctx context.Context, from string, f wire.ForgetRequest) (done struct{}, err error) {
	r, err := h.taught(ctx, from, f.Pass)
	if err != nil {
		return done, err
	}
	return done, r.forgetParticipant(ctx, f.P)
}

func (r *room) forgetParticipant(ctx context.Context, p int) error {
	entries, err := r.forgetEntries(p)
	if err == nil && r.cut { // the log takes no more
		return r.erase(ctx, p)
	}
	if err == nil && len(entries) > 0 {
		_, err = r.journal.Append(ctx, r.id, entries...)
	}
	if err == nil {
		err = r.await(ctx, func() bool { return r.deleted(p) || r.teaches(p) })
	}
	if err == nil {
		_, err = r.forgetEntries(p) // refuses if they became a teacher first
	}
	if err == nil {
		err = r.erase(ctx, p)
	}
	return err
}

// forgetEntries returns the entries that delete participant p, or none if the log has them. While the room is live, a grant and a name
// come first, so that engines from before forget reach the same state.
func (r *room) forgetEntries(p int) ([]json.RawMessage, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case p < 1 || p > len(r.fold.Participants()):
		return nil, refused(http.StatusNotFound, string(roomlog.Malformed), "This participant does not exist.")
	case r.deleted(p):
		return nil, nil
	}
	name := r.normalizeName(roomlog.Entry{Is: "name", P: p, Name: fmt.Sprintf("Deleted student %d", p)})
	for n := 2; r.fold.Namesake(&name) != 0; n++ {
		name.Name = fmt.Sprintf("Deleted student %d (%d)", p, n)
		name = r.normalizeName(name)
	}
	forget, remove := name, roomlog.Entry{Is: "grant", To: roomlog.Participants{p}}
	forget.Is = "forget"
	if v := r.fold.Try(forget).Void; v.Reason != "" {
		return nil, voided(v)
	}
	if r.fold.Ended() {
		return []json.RawMessage{forget.Append(nil)}, nil
	}
	return []json.RawMessage{remove.Append(nil), name.Append(nil), forget.Append(nil)}, nil
}

// deleted reports whether the log says that participant p's data is deleted.
func (r *room) deleted(p int) bool {
	all := r.fold.Participants()
	return p > 0 && p <= len(all) && all[p-1].Deleted
}

// whyOut is the farewell for a removed participant.
func (r *room) whyOut(p int) farewell {
	if r.deleted(p) {
		return farewell{wire.SentOut, "The teacher removed you from the room and deleted your answers and attempts.", -1}
	}
	return errOut
}

// await waits until a condition on the fold holds. It calls holds with r.mu locked.
func (r *room) await(ctx context.Context, holds func() bool) error {
	for {
		r.mu.Lock()
		ok := holds()
		r.mu.Unlock()
		if ok {
			return nil
		}
		select {
		case <-time.After(newsTime):
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// erase purges a deleted participant's votes and attempts from the journal.
func (r *room) erase(ctx context.Context, p int) error {
	var questions []roomlog.Question
	err := r.await(ctx, func() bool { // a count in progress may include their vote
		questions = slices.Clone(r.fold.Questions())
		return r.fold.Ended() || r.fold.Crowded() || !slices.ContainsFunc(questions, func(q roomlog.Question) bool { return q.Closed != 0 && q.Counts == nil })
	})
	for i, q := range questions {
		if err == nil && q.Review && !q.Named && slices.Contains(q.Who, p) {
			err = r.detachAnswers(ctx, i+1, q)
		}
	}
	if err == nil {
		err = r.journal.ForgetVotes(ctx, r.id, p)
	}
	for _, names := range attemptsOf(p) {
		if err == nil {
			err = r.journal.Rooms().Forget(ctx, r.id, names)
		}
	}
	return err
}

// eraseLater drops what this server remembers of a deleted participant, and retries erase until it succeeds.
func (r *room) eraseLater(p int) {
	clear(r.votes.named)
	for c := range r.tries.said {
		delete(r.tries.said[c], p)
		delete(r.tries.due[c], p)
		r.tries.setSizes(c, p, textSizes{})
	}
	r.working.Go(func() {
		select {
		case <-r.ready:
		case <-r.ctx.Done():
		}
		for r.ctx.Err() == nil {
			err := r.erase(r.ctx, p)
			if err == nil || r.ctx.Err() != nil {
				return
			}
			r.Log.Warn("rooms: failed to delete a student's data", slog.String("room", r.id), slog.Any("error", err))
			r.pause(time.Second)
		}
	})
}
