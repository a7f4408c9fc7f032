package rooms

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// A classroom has a teacher, Ana, and the students Ben, Cleo and Dev, who are participants 2 to 4.
type classroom struct {
	*site
	pass                    wire.Pass
	passes                  []wire.Pass // the students'
	teacher, ben, cleo, dev *client
}

func (s *site) classroom(version int) classroom {
	s.t.Helper()
	pass, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, V: version, Can: 1})
	if status != http.StatusOK {
		s.t.Fatalf("opening: %d %v", status, no)
	}
	passes := []wire.Pass{s.joined(pass.Code, "Ben"), s.joined(pass.Code, "Cleo"), s.joined(pass.Code, "Dev")}
	return classroom{s, pass, passes, s.enter(pass), s.enter(passes[0]), s.enter(passes[1]), s.enter(passes[2])}
}

// writes sends an entry and waits until it is in the log.
func (c *client) writes(entry string) { c.t.Helper(); c.do(entry); c.hearOwn() }

// submits sends a vote or an attempt, and fails unless the server stores it.
func (c *client) submits(frame any) {
	c.t.Helper()
	c.say(frame)
	for f := c.next(); f.M != "ok"; f = c.next() {
		if f.M == "no" {
			c.t.Fatalf("%s was refused: %s", jsonOf(frame), f.text)
		}
	}
}

func (c *client) answers(q int, x string) {
	c.t.Helper()
	c.submits(wire.Vote{M: "vote", Q: q, X: x, Named: true})
}

func (c *client) attempts(challenge int, acts ...string) {
	c.t.Helper()
	c.submits(wire.Try{M: "try", C: challenge, Text: strings.Join(acts, "\n"), Acts: len(acts)})
}

// closePoll closes a poll and returns it once it is counted.
func (c *client) closePoll(q int) roomlog.Question {
	c.t.Helper()
	c.writes(fmt.Sprintf(`"is":"close","q":%d`, q))
	for c.room.Questions()[q-1].Counts == nil {
		c.next()
	}
	return c.room.Questions()[q-1]
}

func (s *site) results(pass wire.Pass) wire.Results {
	s.t.Helper()
	all, no, status := post[wire.Results](s, "/rooms/results", pass)
	if status != http.StatusOK {
		s.t.Fatalf("results: %d %v", status, no)
	}
	return all
}

func wantJSON(t *testing.T, what string, got any, want string) {
	t.Helper()
	if jsonOf(got) != want {
		t.Errorf("%s:\n got %s\nwant %s", what, jsonOf(got), want)
	}
}

const (
	askAnonymous = `"is":"ask","text":"Who leads?","options":["n1","n2"]`
	askNamed     = askAnonymous + `,"named":true`
	withReview   = `,"free":true,"review":true`
	setChallenge = `"is":"challenge","at":[0],"goal":"inside n1"`
)

func TestANamedPollsResultsAreTheVotesThatWereCounted(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	c := a.classroom(5)
	c.teacher.writes(askNamed)
	c.ben.answers(1, "n1")
	c.ben.answers(1, "n2")
	c.cleo.answers(1, "n1")
	c.dev.answers(1, "n1")
	c.teacher.removeParticipant(4)
	const counted = `[{"q":1,"named":true,"answers":[{"p":2,"x":"n2"},{"p":3,"x":"n1"}]}]`
	wantJSON(t, "while open", a.results(c.pass).Polls, counted)

	c.teacher.closePoll(1)
	if err := a.h.journal.Vote(t.Context(), c.pass.Room, 1, 2, "n1"); err != nil { // a vote that lost the race with the close
		t.Fatal(err)
	}
	c.teacher.writes(`"is":"grant","to":[4],"can":1`)
	c.teacher.removeParticipant(3)
	c.teacher.writes(`"is":"end"`)
	for _, s := range []*site{a, b} { // b loads the room only now, as after a restart
		all := s.results(c.pass)
		wantJSON(t, "after the end", all.Polls, counted)
		wantJSON(t, "people", all.People, `[{"p":1,"name":"Ana","teaches":true},{"p":2,"name":"Ben"},{"p":3,"name":"Cleo","removed":true},{"p":4,"name":"Dev"}]`)
		if !all.Ended {
			t.Error("the results don't say that the room has ended")
		}
	}
}

func TestANamedPollRefusesAClientThatShowedNoNotice(t *testing.T) {
	t.Parallel()
	c := open(t, nil).classroom(5)
	c.teacher.writes(askNamed)
	c.ben.say(wire.Vote{M: "vote", Q: 1, X: "n1"})
	if no := c.ben.hear("no"); !strings.Contains(no.Say, "not anonymous") {
		t.Errorf("got %s", no.text)
	}
	wantJSON(t, "results", c.results(c.pass).Polls, `[{"q":1,"named":true}]`)
}

func TestPollsOfVersion4StayAnonymousAndUnreviewed(t *testing.T) {
	t.Parallel()
	c := open(t, nil).classroom(4)
	c.teacher.writes(askNamed + withReview)
	c.ben.submits(wire.Vote{M: "vote", Q: 1, X: "n1"})
	c.cleo.answers(1, "neither")
	wantJSON(t, "options", c.teacher.closePoll(1).Options, `["n1","n2","neither"]`)
	wantJSON(t, "results", c.results(c.pass).Polls, `[{"q":1}]`)
}

func TestAnAnonymousPollsResultsDontDependOnWhoAnsweredWhat(t *testing.T) {
	t.Parallel()
	c := open(t, nil).classroom(5)
	for i, answers := range [][3]string{{"zebra", "Apple", "Zebra"}, {"Zebra", "zebra", "Apple"}} {
		q := i + 1
		c.teacher.writes(askAnonymous + withReview)
		before := jsonOf(c.results(c.pass).Polls)
		for j, student := range []*client{c.ben, c.cleo, c.dev} {
			student.answers(q, answers[j])
			wantJSON(t, "while open", c.results(c.pass).Polls, before)
		}
		c.teacher.closePoll(q)
		wantJSON(t, "once counted", c.results(c.pass).Polls[i], fmt.Sprintf(`{"q":%d,"written":[{"text":"Apple","count":1},{"text":"Zebra","count":2}]}`, q))
	}
}

func TestWrittenAnswersReachTheLogOnlyWhenPublished(t *testing.T) {
	t.Parallel()
	c := open(t, nil).classroom(5)
	c.teacher.writes(askNamed + withReview)
	c.ben.answers(1, "N1")
	c.cleo.answers(1, "something rude")
	c.dev.answers(1, "it depends")
	q := c.teacher.closePoll(1)
	wantJSON(t, "the reveal", []any{q.Options, q.Counts, q.Who}, `[["n1","n2"],[1,0],[2,3,4]]`)
	c.teacher.writes(`"is":"publish","q":1,"options":["it depends"],"counts":[1]`)
	if log := jsonOf(c.teacher.log); strings.Contains(log, "rude") || !strings.Contains(log, "it depends") {
		t.Errorf("the log is %s", log)
	}
	wantJSON(t, "results", c.results(c.pass).Polls[0], `{"q":1,"named":true,"answers":[{"p":2,"x":"n1"},{"p":3,"x":"something rude"},{"p":4,"x":"it depends"}],`+
		`"written":[{"text":"it depends","count":1},{"text":"something rude","count":1}]}`)
}

func TestResultsCountTriesAcrossServers(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	c := a.classroom(5)
	c.teacher.writes(setChallenge)
	ben, digests := c.ben, map[string]string{}
	for i, step := range []struct {
		acts  string
		tries int
	}{{"a", 1}, {"a b", 1}, {"a b", 1}, {"a b c", 1}, {"a b", 1}, {"a", 1}, {"a d", 2}, {"", 2}, {"e", 3}, {"ef", 4}} {
		if i == 6 {
			ben = b.enter(c.passes[0])
		}
		ben.attempts(1, strings.Fields(step.acts)...)
		got := a.results(c.pass).Attempts
		if len(got) != 1 || got[0].C != 1 || got[0].P != 2 || got[0].Tries != step.tries {
			t.Fatalf("after %q: got %+v, want %d tries", step.acts, got, step.tries)
		}
		if other, ok := digests[got[0].Digest]; ok && other != step.acts {
			t.Errorf("%q and %q have the same digest", other, step.acts)
		}
		digests[got[0].Digest] = step.acts
	}
	if tried, _, _ := post[wire.Tried](a, "/rooms/attempt", wire.AttemptRequest{Pass: c.pass, C: 1, P: 2}); tried.Text != "ef" {
		t.Errorf("the attempt is %q", tried.Text)
	}
	for _, p := range []int{-1, 0, 3, 99} {
		if _, _, status := post[wire.Tried](a, "/rooms/attempt", wire.AttemptRequest{Pass: c.pass, C: 1, P: p}); status != http.StatusNotFound {
			t.Errorf("participant %d: status %d", p, status)
		}
	}
}

func (c classroom) forget(s *site, p int) int {
	c.t.Helper()
	_, _, status := s.post("/rooms/forget", wire.ForgetRequest{Pass: c.pass, P: p})
	return status
}

// stored returns what the journal has of participant p's votes in polls 1 to 3 and of their attempt at challenge 1.
func (c classroom) stored(p int) (found []string) {
	c.t.Helper()
	for q := 1; q <= 3; q++ {
		votes, err := c.h.journal.Votes(c.t.Context(), c.pass.Room, q, 0)
		if err != nil {
			c.t.Fatal(err)
		}
		if x, ok := votes[p]; ok {
			found = append(found, x)
		}
	}
	for _, name := range []string{tryName(1, p), attemptName(1, p)} {
		if _, err := c.h.journal.Rooms().Get(c.t.Context(), c.pass.Room, name); err != journal.ErrNothing {
			found = append(found, name)
		}
	}
	return found
}

func TestDeletingAStudentPurgesOnlyTheirData(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		version int
		ended   bool
	}{{5, false}, {5, true}, {4, false}, {4, true}} {
		t.Run(fmt.Sprintf("%+v", tc), func(t *testing.T) {
			t.Parallel()
			a, b := pair(t)
			c := a.classroom(tc.version)
			for _, entry := range []string{askNamed, askAnonymous + withReview, askNamed, setChallenge} {
				c.teacher.writes(entry)
			}
			c.teacher.writes(`"is":"name","p":4,"name":"Deleted student 2"`)
			for student, text := range map[*client]string{c.ben: "one", c.cleo: "two"} {
				student.answers(1, "n2")
				student.answers(1, "n1")
				student.answers(2, text)
				student.answers(3, "n2")
				student.attempts(1, "crash n2")
			}
			c.teacher.closePoll(1)
			c.teacher.closePoll(2)
			if tc.ended {
				c.teacher.writes(`"is":"end"`)
			}
			a.results(c.pass) // fills the caches

			for _, try := range [][2]int{{1, http.StatusConflict}, {0, http.StatusNotFound}, {5, http.StatusNotFound}, {2, http.StatusOK}, {2, http.StatusOK}} {
				if status := c.forget(b, try[0]); status != try[1] {
					t.Fatalf("deleting participant %d: status %d, want %d", try[0], status, try[1])
				}
			}
			wantJSON(t, "Ben's data", c.stored(2), `null`)
			wantJSON(t, "Cleo's data", c.stored(3), `["n1","two","n2","try.1.3","attempt.1.3"]`)
			a.until("the other server has folded the deletion", func() bool { return len(a.results(c.pass).People) == 3 })
			for _, s := range []*site{a, b} {
				all := s.results(c.pass)
				if tc.version == 5 { // both anonymous answers stay, or the teacher would learn which was Ben's
					wantJSON(t, "polls", all.Polls, `[{"q":1,"named":true,"answers":[{"p":3,"x":"n1"}]},{"q":2,"written":[{"text":"one","count":1},{"text":"two","count":1}]},`+
						`{"q":3,"named":true,"answers":[{"p":3,"x":"n2"}]}]`)
				}
				if len(all.Attempts) != 1 || all.Attempts[0].P != 3 {
					t.Errorf("attempts: %+v", all.Attempts)
				}
				s.refusedEntry("a deleted student", hello(c.passes[0]), wire.SentOut)
			}
			again := a.enter(c.pass)
			again.has(again.welcome.N)
			if ben := again.room.Participants()[1]; ben.Name != "Deleted student 2 (2)" || ben.Can != 0 {
				t.Errorf("Ben is now %+v", ben)
			}
			if tc.ended {
				return
			}
			if bye := c.ben.ends(wire.SentOut); !strings.Contains(bye.Say, "deleted") {
				t.Errorf("Ben was told %q", bye.Say)
			}
			again.do(`"is":"grant","to":[2],"can":1`)
			if no := again.hear("no"); !strings.Contains(no.Say, "deleted") {
				t.Errorf("readmitting: %s", no.text)
			}
			wantJSON(t, "the open poll's counts", again.closePoll(3).Counts, `[0,1]`)
		})
	}
}

func TestAServerFinishesADeletionThatACrashInterrupted(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	c := a.classroom(5)
	c.teacher.writes(askNamed)
	c.ben.answers(1, "n1")
	a.h.Close()
	c.site = b
	if _, err := b.h.journal.Append(t.Context(), c.pass.Room, []byte(`{"is":"forget","p":2,"name":"Deleted student 2"}`)); err != nil {
		t.Fatal(err)
	}
	wantJSON(t, "results", b.results(c.pass).Polls, `[{"q":1,"named":true}]`)
	b.until("the vote is purged", func() bool { return c.stored(2) == nil })
}
