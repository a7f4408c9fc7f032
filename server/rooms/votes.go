package rooms

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

const votesEach = 20 // of one participant on one question

var removed = roomlog.Void{Reason: roomlog.NoRight, Say: "The teacher removed you from the room."}

// votes tracks who has answered each poll. The answers themselves are in the journal.
type votes struct {
	answered map[int]map[int]int // by question and participant: how often
	closed   map[int]bool        // questions to count
	closedAt map[int]uint64      // the journal's sequence number of the entry that closed each question
	due      map[int]bool        // questions with new answers

	// Cached results of counted polls.
	named   map[int]map[int]string
	written map[int][]wire.WrittenAnswer
}

func newVotes() votes {
	return votes{
		answered: map[int]map[int]int{}, closed: map[int]bool{}, closedAt: map[int]uint64{}, due: map[int]bool{},
		named: map[int]map[int]string{}, written: map[int][]wire.WrittenAnswer{},
	}
}

// vote saves an answer.
func (s *socket) vote(v wire.Vote) {
	if !s.mayKeep(wire.No{Q: v.Q}) {
		return
	}
	v.X = cleanAnswer(v.X)
	may := s.room.mayVote(s.p, v)
	if may.Reason == roomlog.Stale && s.stored(v) {
		s.say(wire.OK{M: "ok", Q: v.Q})
		return
	}
	if !s.kept(wire.No{Q: v.Q}, may, func(ctx context.Context) error { return s.hub.journal.Vote(ctx, s.room.id, v.Q, s.p, v.X) }) {
		return
	}
	s.room.mu.Lock()
	defer s.room.mu.Unlock()
	s.room.hasVoted(v.Q, s.p)
	s.room.tellOthers(word{Q: v.Q, P: s.p})
}

// cleanAnswer normalizes spaces, and removes the invisible marks that come with pasted text: direction marks, soft hyphens, zero-width
// spaces, word joiners and byte order marks. It keeps the joiners that scripts and emoji need.
func cleanAnswer(typed string) string {
	visible := strings.Map(func(c rune) rune {
		if unicode.Is(unicode.Bidi_Control, c) || strings.ContainsRune("\u00ad\u200b\u2060\ufeff", c) {
			return -1
		}
		return c
	}, typed)
	return strings.Join(strings.Fields(visible), " ")
}

// stored reports whether v is the participant's stored answer. A client that missed the ok resends its answer, possibly after the
// poll has closed.
func (s *socket) stored(v wire.Vote) bool {
	ctx, cancel := s.patient()
	defer cancel()
	all, err := s.hub.journal.Votes(ctx, s.room.id, v.Q, 0)
	x, ok := all[s.p]
	return err == nil && ok && x == v.X
}

// mayVote refuses what can't be an answer.
func (r *room) mayVote(p int, v wire.Vote) roomlog.Void {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := r.fold.Questions()
	if v.Q < 1 || v.Q > len(all) {
		return roomlog.Void{Reason: roomlog.Malformed, Say: "This poll does not exist."}
	}
	switch q := all[v.Q-1]; {
	case r.sentOut(p):
		return removed
	case q.Closed != 0:
		return roomlog.Void{Reason: roomlog.Stale, Say: "This poll is closed."}
	case q.Named && !v.Named:
		return roomlog.Void{Reason: roomlog.Malformed, Say: "This poll is not anonymous: your teacher will see your name with your answer. Reload the page to answer it."}
	case q.Free && v.X == "":
		return roomlog.Void{Reason: roomlog.Malformed, Say: "Type an answer."}
	case q.Free && utf8.RuneCountInString(v.X) > roomlog.QuestionMax:
		return roomlog.Void{Reason: roomlog.Malformed, Say: "An answer can have at most 200 characters."}
	case q.Free && !r.fold.Legible(v.X):
		return roomlog.Void{Reason: roomlog.Malformed, Say: "Your answer contains a character that can't be shown. Type it again without pasting."}
	case !r.fold.Legible(v.X), !q.Free && !slices.Contains(q.Options, v.X):
		return roomlog.Void{Reason: roomlog.Malformed, Say: "Choose one of the options."}
	case r.answered[v.Q][p] >= votesEach:
		return roomlog.Void{Reason: roomlog.Limit, Say: "You can answer a poll at most 20 times. Your last answer counts."}
	}
	return roomlog.Void{}
}

// hasVoted notes that somebody has answered a question.
func (r *room) hasVoted(q, p int) {
	if r.answered[q] == nil {
		r.answered[q] = map[int]int{}
	}
	r.answered[q][p]++
	r.votes.due[q] = true
	r.rouse()
}

// tellVotes tells those who teach who has answered.
func (r *room) tellVotes() {
	for q := range r.votes.due {
		r.teachers(r.votesOf(q))
	}
	clear(r.votes.due)
}

func (r *room) votesOf(q int) *frame {
	who := slices.DeleteFunc(slices.Sorted(maps.Keys(r.answered[q])), r.sentOut)
	return newFrame(wire.Votes{M: "votes", Q: q, Who: who})
}

// count begins to count the answers to questions that are closed and not revealed yet. Every server of the room does so,
// since one may fail; what the first has written the log counts.
func (r *room) count() {
	for q := range r.closed {
		delete(r.closed, q)
		if at := r.closedAt[q]; r.fold.Questions()[q-1].Counts == nil {
			r.working.Go(func() { r.reveal(q, at) })
		}
	}
}

// reveal writes how a question was answered up to its closing.
func (r *room) reveal(q int, closed uint64) {
	for r.ctx.Err() == nil {
		all, err := r.journal.Votes(r.ctx, r.id, q, closed)
		if err == nil {
			e := r.tally(q, all)
			_, err = r.journal.Append(r.ctx, r.id, e.Append(nil))
		}
		if err == nil || r.ctx.Err() != nil {
			return
		}
		r.Log.Warn("rooms: failed to count votes", slog.String("room", r.id), slog.Any("error", err))
		r.pause(time.Second)
	}
}

// countedVotes returns the votes that a poll's reveal counted. Before the reveal, it returns all votes so far.
func (r *room) countedVotes(ctx context.Context, q int, question roomlog.Question) (map[int]string, error) {
	r.mu.Lock()
	closed := r.closedAt[q]
	r.mu.Unlock()
	votes, err := r.journal.Votes(ctx, r.id, q, closed)
	if question.Counts != nil {
		maps.DeleteFunc(votes, func(p int, _ string) bool { return !slices.Contains(question.Who, p) })
	}
	return votes, err
}

// tally is the entry that reveals how a question was answered by those who have not been sent out. Free answers that differ in case alone are one; the most
// frequent get what room the options leave, unless the teacher reviews them.
func (r *room) tally(q int, votes map[int]string) roomlog.Entry {
	r.mu.Lock()
	question := r.fold.Questions()[q-1]
	e := roomlog.Entry{Is: "reveal", Q: q, Who: slices.DeleteFunc(slices.Sorted(maps.Keys(votes)), r.sentOut)}
	r.mu.Unlock()
	all := slices.Clone(question.Options)
	counts := make([]int, len(all))
	for _, p := range e.Who {
		i := optionIndex(all, votes[p])
		if i < 0 && question.Review {
			continue
		}
		if i < 0 {
			i, all, counts = len(all), append(all, votes[p]), append(counts, 0)
		}
		counts[i]++
	}
	order := make([]int, len(all))
	for i := range order {
		order[i] = i
	}
	given := len(question.Options)
	slices.SortStableFunc(order[given:], func(a, b int) int { return cmp.Compare(counts[b], counts[a]) })
	for _, i := range order[:min(len(order), roomlog.OptionsMax)] {
		e.Counts = append(e.Counts, counts[i])
		if question.Free {
			e.Options = append(e.Options, all[i])
		}
	}
	return e
}
