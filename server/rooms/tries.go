package rooms

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// tries are the attempts at challenges: how far everybody says that he is. What he did is kept beside the log, and read
// when somebody who teaches opens it.
type tries struct {
	said map[int]map[int]wire.Attempt // by challenge and participant
	due  map[int]map[int]bool         // what those who teach have not heard yet

	sizes map[string]int // of the stored texts, by tryName
	total int            // the sum of sizes
}

func newTries() tries {
	return tries{said: map[int]map[int]wire.Attempt{}, due: map[int]map[int]bool{}, sizes: map[string]int{}}
}

func (t *tries) setSize(c, p, bytes int) {
	t.total += bytes - t.sizes[tryName(c, p)]
	t.sizes[tryName(c, p)] = bytes
}

func tryName(c, p int) string     { return fmt.Sprintf("try.%d.%d", c, p) }
func attemptName(c, p int) string { return fmt.Sprintf("attempt.%d.%d", c, p) }

// attemptsOf matches the documents of all of a participant's attempts.
func attemptsOf(p int) []string {
	return []string{fmt.Sprintf("try.*.%d", p), fmt.Sprintf("attempt.*.%d", p)}
}

// try keeps an attempt so far.
func (s *socket) try(t wire.Try) {
	if !s.mayKeep(wire.No{C: t.C}) {
		return
	}
	a := wire.Attempt{P: s.p, Acts: t.Acts, Goal: t.Goal}
	if !s.kept(wire.No{C: t.C}, s.room.mayTry(s.p, t), func(ctx context.Context) error { return s.room.keepTry(ctx, s, t, a) }) {
		return
	}
	s.room.mu.Lock()
	defer s.room.mu.Unlock()
	s.room.hasTried(t.C, a, len(t.Text))
	s.room.tellOthers(word{C: t.C, Attempt: &a, Bytes: len(t.Text)})
}

// mayTry refuses an attempt, or reserves its share of the room's text.
func (r *room) mayTry(p int, t wire.Try) roomlog.Void {
	r.mu.Lock()
	defer r.mu.Unlock()
	growth := len(t.Text) - r.tries.sizes[tryName(t.C, p)]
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
	r.tries.setSize(t.C, p, len(t.Text))
	return roomlog.Void{}
}

// keepTry stores an attempt's text, and then its summary.
func (r *room) keepTry(ctx context.Context, s *socket, t wire.Try, a wire.Attempt) error {
	var was summary
	text, err := r.journal.Rooms().Get(ctx, r.id, attemptName(t.C, s.p))
	if err == nil {
		err = json.Unmarshal(text, &was)
	}
	if err == nil {
		text, err = r.journal.Rooms().Get(ctx, r.id, tryName(t.C, s.p))
	}
	if err != nil && !errors.Is(err, journal.ErrNothing) {
		return err
	}
	if text, err = json.Marshal(was.next(a, string(text), t.Text)); err != nil {
		return err
	}
	documents := r.journal.Rooms()
	return documents.Update(ctx, r.id, func(ctx context.Context) error {
		return errors.Join(documents.Put(ctx, r.id, tryName(t.C, s.p), []byte(t.Text)), documents.Put(ctx, r.id, attemptName(t.C, s.p), text))
	})
}

// A summary is the document that describes an attempt. Earlier releases stored only the Attempt.
type summary struct {
	wire.Attempt
	Tries  int    `json:"tries,omitempty"`
	Undone bool   `json:"undone,omitempty"` // actions were taken back, so the next one begins a new try
	Digest string `json:"digest,omitempty"`
	Bytes  int    `json:"bytes,omitempty"` // of the text
}

// next returns the summary once the attempt's text has changed from before to after.
func (s summary) next(a wire.Attempt, before, after string) summary {
	s.Attempt, s.Tries, s.Digest = a, max(s.Tries, 1), hex.EncodeToString(hashed(after)[:8])
	s.Bytes = len(after)
	extends := func(long, short string) bool { return short == "" || strings.HasPrefix(long, short+"\n") }
	switch {
	case after == before:
	case extends(before, after):
		s.Undone = true
	case s.Undone || !extends(after, before):
		s.Tries, s.Undone = s.Tries+1, false
	}
	return s
}

func (r *room) hasTried(c int, a wire.Attempt, bytes int) {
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
	r.tries.setSize(c, a.P, bytes)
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
	tried, err := s.room.readAttempt(ctx, o.C, o.P)
	switch {
	case err == errNoAttempt:
		s.refuse(wire.No{C: o.C, Code: string(roomlog.Malformed), Say: noAttempt})
	case err != nil:
		s.refuse(wire.No{C: o.C, Code: wire.Down, Say: "The server could not load this attempt. Try again in a moment."})
	default:
		s.say(tried)
	}
}

const noAttempt = "This attempt does not exist."

var errNoAttempt = errors.New("attempt not found")

// readAttempt returns participant p's attempt at challenge c, or errNoAttempt.
func (r *room) readAttempt(ctx context.Context, c, p int) (wire.Tried, error) {
	text, err := r.journal.Rooms().Get(ctx, r.id, tryName(max(c, 0), max(p, 0)))
	r.mu.Lock()
	defer r.mu.Unlock()
	if errors.Is(err, journal.ErrNothing) || r.deleted(p) {
		return wire.Tried{}, errNoAttempt
	}
	return wire.Tried{M: "tried", C: c, P: p, Text: string(text)}, err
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
	all, err := r.storedAttempts(r.ctx)
	if err != nil {
		r.Log.Warn("rooms: failed to read attempts", slog.String("room", r.id), slog.String("error", engine.Plain(err.Error())))
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, a := range all {
		r.hasTried(a.C, a.Attempt, a.bytes)
	}
}

type storedAttempt struct {
	wire.AttemptResult
	bytes int
}

// storedAttempts reads the summary of every attempt. After an error, it returns those read so far.
func (r *room) storedAttempts(ctx context.Context) (all []storedAttempt, _ error) {
	documents, err := r.journal.Rooms().All(ctx, r.id, "attempt.*.*")
	for _, d := range documents {
		var c int
		var s summary
		_, err := fmt.Sscanf(strings.TrimPrefix(d.Name, "attempt."), "%d", &c)
		if err == nil {
			err = json.Unmarshal(d.Text, &s)
		}
		if err != nil {
			return all, err
		}
		all = append(all, storedAttempt{wire.AttemptResult{C: c, Attempt: s.Attempt, Tries: max(s.Tries, 1), Digest: s.Digest}, s.Bytes})
	}
	return all, err
}
