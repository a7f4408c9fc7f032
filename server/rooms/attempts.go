package rooms

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// Participant P's attempts at challenge C are these documents of the room:
//
//	attempt.C.P      the summary
//	try.C.P          the text of the latest attempt
//	solution.C.P.N   the text of the summary's solution N, from 0
//
// The server can't tell a true solution from a false claim, because it runs no simulation. It therefore never replaces one.

// A participant's first few solutions are kept whatever their length, and later ones only if they are the shortest so far.
const (
	solutionsOfAnyLength = 4
	solutionsMax         = 8
)

func tryName(c, p int) string         { return fmt.Sprintf("try.%d.%d", c, p) }
func attemptName(c, p int) string     { return fmt.Sprintf("attempt.%d.%d", c, p) }
func solutionName(c, p, n int) string { return fmt.Sprintf("solution.%d.%d.%d", c, p, n) }

// attemptsOf matches the documents of all of a participant's attempts.
func attemptsOf(p int) []string {
	return []string{fmt.Sprintf("try.*.%d", p), fmt.Sprintf("solution.*.%d.*", p), fmt.Sprintf("attempt.*.%d", p)}
}

func digestOf(text string) string { return hex.EncodeToString(hashed(text)[:8]) }

// A summary is the document that describes a participant's attempts at a challenge. Earlier releases stored only P, Acts and Goal.
type summary struct {
	wire.Attempt
	textSizes
	Tries  int  `json:"tries,omitempty"`
	Undone bool `json:"undone,omitempty"` // actions were taken back, so the next one begins a new try
}

type textSizes struct {
	Bytes         int `json:"bytes,omitempty"` // of the latest attempt
	SolutionBytes int `json:"solutionBytes,omitempty"`
}

// advance makes t the latest attempt, in place of the one with the text before.
func (s *summary) advance(before string, t wire.Try) {
	after := t.Text
	s.Acts, s.Goal, s.Digest, s.Bytes = t.Acts, t.Goal, digestOf(after), len(after)
	extends := func(long, short string) bool { return short == "" || strings.HasPrefix(long, short+"\n") }
	switch {
	case after == before:
	case extends(before, after):
		s.Undone = true
	case s.Undone || !extends(after, before):
		s.Tries, s.Undone = s.Tries+1, false
	}
}

// addSolution reports whether it has added the solution.
func (s *summary) addSolution(text string, acts int) bool {
	digest := digestOf(text)
	isKept := slices.ContainsFunc(s.Solutions, func(other wire.Solution) bool { return other.Digest == digest })
	isShortest := !slices.ContainsFunc(s.Solutions, func(other wire.Solution) bool { return other.Acts <= acts })
	if n := len(s.Solutions); isKept || n >= solutionsMax || n >= solutionsOfAnyLength && !isShortest {
		return false
	}
	s.Solutions = append(s.Solutions, wire.Solution{Acts: acts, Try: s.Tries, Digest: digest})
	s.SolutionBytes += len(text)
	return true
}

// shortestClaim returns the digest of the first of the shortest attempts that are said to reach the goal.
func (s summary) shortestClaim() (digest string, ok bool) {
	claims := slices.Clone(s.Solutions)
	if s.Goal {
		claims = append(claims, wire.Solution{Acts: s.Acts, Digest: s.Digest})
	}
	if len(claims) == 0 {
		return "", false
	}
	return slices.MinFunc(claims, func(a, b wire.Solution) int { return cmp.Compare(a.Acts, b.Acts) }).Digest, true
}

// keepTry stores participant p's attempt. If that replaces one that reached the goal, the latter is kept as a solution.
func (r *room) keepTry(ctx context.Context, p int, t wire.Try) (s summary, err error) {
	documents := r.journal.Rooms()
	err = documents.Update(ctx, r.id, func(ctx context.Context) error {
		var errSummary, errSolution error
		s, errSummary = r.readSummary(ctx, t.C, p)
		stored, errLatest := documents.Get(ctx, r.id, tryName(t.C, p))
		for _, err := range []error{errSummary, errLatest} {
			if err != nil && !errors.Is(err, journal.ErrNothing) {
				return err
			}
		}
		keepSolution := func(text string, acts int) {
			if s.addSolution(text, acts) {
				errSolution = documents.Put(ctx, r.id, solutionName(t.C, p, len(s.Solutions)-1), []byte(text))
			}
		}
		latest := string(stored)
		wasSolved := s.Goal && errLatest == nil
		repeats := wasSolved && t.Goal && t.Text == latest
		if t.Earlier {
			if t.Goal && !repeats {
				keepSolution(t.Text, t.Acts)
			}
		} else {
			if wasSolved && !repeats {
				keepSolution(latest, s.Acts)
			}
			s.advance(latest, t)
			latest = t.Text
		}
		text, err := json.Marshal(s)
		if err := cmp.Or(errSolution, err); err != nil {
			return err
		}
		return errors.Join(documents.Put(ctx, r.id, tryName(t.C, p), []byte(latest)), documents.Put(ctx, r.id, attemptName(t.C, p), text))
	})
	return s, err
}

// readSummary returns an empty summary with its error, if there is none.
func (r *room) readSummary(ctx context.Context, c, p int) (summary, error) {
	s := summary{Attempt: wire.Attempt{P: p}, Tries: 1}
	text, err := r.journal.Rooms().Get(ctx, r.id, attemptName(c, p))
	if err == nil {
		err = json.Unmarshal(text, &s)
	}
	return s, err
}

const noAttempt = "This attempt does not exist."

var errNoAttempt = errors.New("attempt not found")

// readAttempt returns participant p's attempt at challenge c that has the digest, or for "" the latest, or errNoAttempt.
func (r *room) readAttempt(ctx context.Context, c, p int, digest string) (wire.Tried, error) {
	c, p = max(c, 0), max(p, 0)
	var text []byte
	err := r.journal.Rooms().View(ctx, func(ctx context.Context) error {
		name, err := r.attemptDocument(ctx, c, p, digest)
		if err == nil {
			text, err = r.journal.Rooms().Get(ctx, r.id, name)
		}
		return err
	})
	r.mu.Lock()
	defer r.mu.Unlock()
	if errors.Is(err, journal.ErrNothing) || r.deleted(p) {
		return wire.Tried{}, errNoAttempt
	}
	return wire.Tried{M: "tried", C: c, P: p, Digest: digest, Text: string(text)}, err
}

func (r *room) attemptDocument(ctx context.Context, c, p int, digest string) (name string, _ error) {
	if digest == "" {
		return tryName(c, p), nil
	}
	s, err := r.readSummary(ctx, c, p)
	if n := slices.IndexFunc(s.Solutions, func(solution wire.Solution) bool { return solution.Digest == digest }); n >= 0 {
		return solutionName(c, p, n), err
	}
	if s.Digest != digest {
		return "", cmp.Or(err, journal.ErrNothing)
	}
	return tryName(c, p), err
}

type storedAttempt struct {
	c int
	summary
}

// storedAttempts reads the summaries of a participant, given as a number or as "*". After an error, it returns those read so far.
func (r *room) storedAttempts(ctx context.Context, participant string) (all []storedAttempt, _ error) {
	documents, err := r.journal.Rooms().All(ctx, r.id, "attempt.*."+participant)
	for _, d := range documents {
		a := storedAttempt{summary: summary{Tries: 1}}
		_, err := fmt.Sscanf(strings.TrimPrefix(d.Name, "attempt."), "%d", &a.c)
		if err == nil {
			err = json.Unmarshal(d.Text, &a.summary)
		}
		if err != nil {
			return all, err
		}
		all = append(all, a)
	}
	return all, err
}
