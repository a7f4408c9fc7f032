package rooms

import (
	"context"
	"log/slog"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

// tries are the attempts at challenges: how far everybody says that he is. What he did is kept beside the log, and read
// when somebody who teaches opens it.
type tries struct {
	said map[int]map[int]wire.Attempt // by challenge and participant
	due  map[int]map[int]bool         // what those who teach have not heard yet

	sizes map[[2]int]textSizes // by challenge and participant
	total int                  // the sum of sizes
}

func newTries() tries {
	return tries{said: map[int]map[int]wire.Attempt{}, due: map[int]map[int]bool{}, sizes: map[[2]int]textSizes{}}
}

func (t *tries) setSizes(c, p int, now textSizes) {
	was := t.sizes[[2]int{c, p}]
	t.total += now.Bytes + now.SolutionBytes - was.Bytes - was.SolutionBytes
	t.sizes[[2]int{c, p}] = now
}

// try keeps an attempt so far.
func (s *socket) try(t wire.Try) {
	if !s.mayKeep(wire.No{C: t.C}) {
		return
	}
	var stored summary
	keep := func(ctx context.Context) (err error) {
		stored, err = s.room.keepTry(ctx, s.p, t)
		return err
	}
	if !s.kept(wire.No{C: t.C}, s.room.mayTry(s.p, t), keep) {
		return
	}
	s.room.mu.Lock()
	defer s.room.mu.Unlock()
	s.room.hasTried(t.C, stored.Attempt, stored.textSizes)
	s.room.tellOthers(word{C: t.C, Attempt: &stored.Attempt, textSizes: stored.textSizes})
}

// mayTry refuses an attempt, or reserves its share of the room's text.
func (r *room) mayTry(p int, t wire.Try) roomlog.Void {
	r.mu.Lock()
	defer r.mu.Unlock()
	sizes, growth := r.tries.sizes[[2]int{t.C, p}], len(t.Text)
	if !t.Earlier && !r.tries.said[t.C][p].Goal { // only then is the latest attempt's space freed
		growth -= sizes.Bytes
	}
	full := r.space(len(t.Text))
	switch {
	case r.sentOut(p):
		return removed
	case t.C < 1 || t.C > len(r.fold.Challenges()):
		return roomlog.Void{Reason: roomlog.Malformed, Say: "This challenge does not exist."}
	case t.Acts < 0 || t.Acts > roomlog.ActsMax:
		return roomlog.Void{Reason: roomlog.Limit, Say: "An attempt can have at most 500 actions."}
	case full.Reason != "":
		return full
	case growth > 0 && r.textBytes() > attemptsLimit:
		return roomlog.Void{Reason: roomlog.Limit, Say: "This room is too full to save more attempts: it holds 4 MB. Ask your teacher to create a new room."}
	}
	sizes.Bytes += growth
	r.tries.setSizes(t.C, p, sizes)
	return roomlog.Void{}
}

func (r *room) hasTried(c int, a wire.Attempt, sizes textSizes) {
	if r.deleted(a.P) {
		return
	}
	if r.tries.said[c] == nil {
		r.tries.said[c] = map[int]wire.Attempt{}
	}
	if r.tries.due[c] == nil {
		r.tries.due[c] = map[int]bool{}
	}
	r.tries.said[c][a.P], r.tries.due[c][a.P] = a, true
	r.tries.setSizes(c, a.P, sizes)
	r.rouse()
}

// tellTries tells those who teach what is new.
func (r *room) tellTries() {
	for c, ps := range r.tries.due {
		var new []wire.Attempt
		for p := range ps {
			new = append(new, r.tries.said[c][p])
		}
		r.teachers(newFrame(wire.Tries{M: "tries", C: c, T: new}))
	}
	clear(r.tries.due)
}

// brief tells somebody who teaches what he has missed.
func (r *room) brief(s *socket) {
	for q := range r.answered {
		s.send(r.votesOf(q))
	}
	for c, all := range r.tries.said {
		t := wire.Tries{M: "tries", C: c}
		for _, a := range all {
			t.T = append(t.T, a)
		}
		s.say(t)
	}
}

// open gives an attempt to somebody who teaches.
func (s *socket) open(o wire.Open) {
	if !s.mayTeach(wire.No{C: o.C}) {
		return
	}
	ctx, cancel := s.patient()
	defer cancel()
	tried, err := s.room.readAttempt(ctx, o.C, o.P, o.Digest)
	switch {
	case err == errNoAttempt:
		s.refuse(wire.No{C: o.C, Code: string(roomlog.Malformed), Say: noAttempt})
	case err != nil:
		s.refuse(wire.No{C: o.C, Code: wire.Down, Say: "The server could not load this attempt. Try again in a moment."})
	default:
		s.say(tried)
	}
}

// tellSolutions gives a participant their own solutions, which this device may not have.
func (s *socket) tellSolutions() {
	s.room.mu.Lock()
	challenges := len(s.room.fold.Challenges())
	s.room.mu.Unlock()
	if s.p == 0 || challenges == 0 {
		return
	}
	ctx, cancel := s.patient()
	defer cancel()
	all, failed := s.room.storedAttempts(ctx, strconv.Itoa(s.p))
	for _, a := range all {
		digest, ok := a.shortestClaim()
		if !ok {
			continue
		}
		if tried, err := s.room.readAttempt(ctx, a.c, s.p, digest); err == nil {
			s.say(wire.Solved{M: "solved", C: a.c, Text: tried.Text})
		} else if err != errNoAttempt {
			failed = err
		}
	}
	if s.ctx.Err() == nil {
		s.hub.warn("rooms: failed to read a student's solutions", failed)
	}
}

// recall reads what is kept of attempts, and who has answered open questions.
func (r *room) recall() {
	r.mu.Lock()
	questions, challenges := r.fold.Questions(), len(r.fold.Challenges())
	r.mu.Unlock()
	for i, q := range questions {
		if q.Closed != 0 {
			continue
		}
		all, err := r.journal.Votes(r.ctx, r.id, i+1, 0)
		if err != nil {
			r.Log.Warn("rooms: failed to read poll respondents", slog.String("room", r.id), slog.Any("error", err))
			break
		}
		r.mu.Lock()
		for p := range all {
			r.hasVoted(i+1, p)
		}
		r.mu.Unlock()
	}
	if challenges == 0 {
		return
	}
	all, err := r.storedAttempts(r.ctx, "*")
	if err != nil {
		r.Log.Warn("rooms: failed to read attempts", slog.String("room", r.id), slog.String("error", engine.Plain(err.Error())))
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, a := range all {
		r.hasTried(a.c, a.Attempt, a.textSizes)
	}
}
