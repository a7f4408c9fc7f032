package rooms

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// solves claims that the actions reach the goal of challenge 1.
func (c *client) solves(acts ...string) {
	c.t.Helper()
	c.submits(wire.Try{M: "try", C: 1, Text: strings.Join(acts, "\n"), Acts: len(acts), Goal: true})
}

// attemptsOfBen lists his solutions with their tries, and then his latest attempt.
func (s *site) attemptsOfBen(teacher wire.Pass) (texts []string) {
	s.t.Helper()
	read := func(digest string) string {
		tried, no, status := post[wire.Tried](s, "/rooms/attempt", wire.AttemptRequest{Pass: teacher, C: 1, P: 2, Digest: digest})
		if status != http.StatusOK {
			s.t.Fatalf("reading %q: %+v", digest, no)
		}
		return strings.ReplaceAll(tried.Text, "\n", " ")
	}
	a := s.results(teacher).Attempts[0]
	for _, solution := range a.Solutions {
		texts = append(texts, fmt.Sprintf("%s (try %d)", read(solution.Digest), solution.Try))
	}
	if read(a.Digest) != read("") {
		s.t.Errorf("the digest %s is not the latest attempt's", a.Digest)
	}
	return append(texts, read(""))
}

func TestASolutionOutlastsLaterAttemptsAndARestart(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c, dir := s.classroom(5), s.h.Journal.Dir
	c.teacher.writes(setChallenge)
	c.ben.solves("a", "b")
	c.ben.solves("a", "b")
	wantJSON(t, "a repeated solution", s.attemptsOfBen(c.pass), `["a b"]`)
	c.ben.attempts(1)
	c.ben.solves("c")
	c.ben.attempts(1, "d", "e", "f")
	c.ben.submits(wire.Try{M: "try", C: 1, Text: "g", Acts: 1, Goal: true, Earlier: true})

	s.h.Close()
	s = open(t, func(c *Config) { c.Journal.Dir = dir })
	wantJSON(t, "the attempts", s.attemptsOfBen(c.pass), `["a b (try 1)","c (try 2)","g (try 3)","d e f"]`)
	if f := s.enter(c.pass).hear("tries"); strings.Count(string(f.text), `"try"`) != 3 {
		t.Errorf("the teacher hears %s", f.text)
	}
	var solved wire.Solved
	mustRead(t, s.enter(c.passes[0]).hear("solved").text, &solved)
	wantJSON(t, "what Ben's next device hears", solved, `{"m":"solved","c":1,"text":"c"}`)
	if _, _, status := post[wire.Tried](s, "/rooms/attempt", wire.AttemptRequest{Pass: c.pass, C: 1, P: 2, Digest: "other"}); status != http.StatusNotFound {
		t.Errorf("an unknown digest: status %d", status)
	}

	if status := c.forget(s, 2); status != http.StatusOK {
		t.Fatalf("deleting Ben: status %d", status)
	}
	for n := range 3 {
		if _, err := s.h.journal.Rooms().Get(t.Context(), c.pass.Room, solutionName(1, 2, n)); err != journal.ErrNothing {
			t.Errorf("solution %d of a deleted student: %v", n, err)
		}
	}
}

func TestNoLaterClaimDisplacesASolution(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.classroom(5)
	c.teacher.writes(setChallenge)
	for i, acts := range []int{9, 9, 10, 11, 12, 9, 8, 7, 6, 5, 4, 3} {
		c.ben.submits(wire.Try{M: "try", C: 1, Text: fmt.Sprint("claim ", i), Acts: acts, Goal: true, Earlier: true})
	}
	got := strings.NewReplacer("claim ", "", " (try 1)", "").Replace(strings.Join(s.attemptsOfBen(c.pass), ","))
	if want := "0,1,2,3,6,7,8,9,"; got != want {
		t.Errorf("the claims that are kept are %s, want %s", got, want)
	}
}

func TestASolutionStoredByAnEarlierReleaseIsKept(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.classroom(5)
	c.teacher.writes(setChallenge)
	for name, text := range map[string]string{tryName(1, 2): "a", attemptName(1, 2): `{"p":2,"acts":1,"goal":true}`} {
		if err := s.h.journal.Rooms().Put(t.Context(), c.pass.Room, name, []byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	c.ben.attempts(1)
	wantJSON(t, "the attempts", s.attemptsOfBen(c.pass), `["a (try 1)",""]`)
}

func TestSolutionsCountTowardARoomsSize(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.classroom(5)
	c.teacher.writes(setChallenge)
	c.ben.solves(strings.Repeat("a", 100))
	c.ben.solves(strings.Repeat("b", 20))
	c.ben.attempts(1, "ccc")
	c.ben.attempts(1, "ccc") // whose response follows the bookkeeping of the one before
	r, err := s.h.room(t.Context(), c.pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.tries.total != 123 {
		t.Errorf("the attempts take %d bytes, want 123", r.tries.total)
	}
}
