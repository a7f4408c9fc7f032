package rooms

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// damagedBy stops a site, edits its database's file, and starts it again.
func (s *site) damagedBy(t *testing.T, edit func([]byte) []byte) *site {
	t.Helper()
	if s.h.Journal.URL != "" {
		t.Skip("this damages SQLite's file")
	}
	dir := s.h.Journal.Dir
	s.h.Close()
	name := filepath.Join(dir, journal.DatabaseFile)
	data, err := os.ReadFile(name)
	if err == nil {
		err = os.WriteFile(name, edit(data), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	return open(t, func(c *Config) { c.Journal.Dir = dir })
}

// damaged flips a bit at the end of a text.
func (s *site) damaged(t *testing.T, text string) *site {
	t.Helper()
	flipped := []byte(text)
	flipped[len(flipped)-1] ^= 1
	return s.damagedBy(t, func(data []byte) []byte { return bytes.ReplaceAll(data, []byte(text), flipped) })
}

func TestATeacherIsToldOfALostPollAnswer(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.classroom(roomlog.PlayingVersion)
	c.teacher.writes(askNamed + withReview)
	c.ben.answers(1, "an answer")
	teacher := s.damaged(t, "an answer").enter(c.pass)
	for !strings.Contains(string(teacher.hear("state").text), "storage failure") {
	}
}

func TestARoomOpensForEveryoneUpToItsDamagedEntry(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.classroom(roomlog.PlayingVersion)
	c.teacher.writes(askNamed + withReview)
	c.teacher.writes(setChallenge)
	c.ben.answers(1, "an early answer")
	intact := len(c.teacher.log)
	late := s.joined(c.pass.Code, "Zelda")
	zelda := s.enter(late)
	zelda.answers(1, "a late answer")
	zelda.attempts(1, "crash n1")

	s = s.damaged(t, "Zelda")
	for who, hello := range map[string]wire.Hello{
		"the teacher":             hello(c.pass),
		"a student with no entry": hello(late),
		"a newcomer":              hello(s.joined(c.pass.Code, "Newcomer")),
		"a screen":                {M: "hello", V: 1, Code: c.pass.Code},
	} {
		viewer := s.enterAs(hello)
		bye := viewer.hear("bye")
		if len(viewer.log) <= intact || len(viewer.room.Participants()) != 4 || !viewer.room.Ended() || bye.Say != errCutShort.say {
			t.Errorf("%s gets %d of %d entries, and then %s", who, len(viewer.log), intact, bye.text)
		}
	}
	if results := s.results(c.pass); len(results.People) != 4 || len(results.Polls[0].Answers) != 1 || len(results.Attempts) != 0 {
		t.Errorf("the results are %+v", results)
	}
	verdict, err := administration{s.h}.Verify(t.Context(), admin.Request{})
	if err != nil || len(verdict.Lost) != 1 || verdict.Items[0].State() != "damaged" {
		t.Errorf("verifying gives %+v, %v", verdict, err)
	}
	verdict, err = administration{s.h}.Repair(t.Context(), admin.Request{AcceptLoss: true})
	if err != nil || len(verdict.Lost) != 0 || !verdict.Items[0].Accepted || verdict.Items[0].State() != "damaged" {
		t.Errorf("accepting the loss gives %+v, %v", verdict, err)
	}
}

func TestALostJoinCodeIsRestoredFromItsRoom(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	s = s.damagedBy(t, func(data []byte) []byte {
		for _, row := range regexp.MustCompile("(?s)codes"+pass.Code+"code.{0,20}"+pass.Room).FindAllIndex(data, -1) {
			data[row[1]-1] ^= 1
		}
		return data
	})
	verdict, err := administration{s.h}.Repair(t.Context(), admin.Request{})
	if err != nil || len(verdict.Faults)+len(verdict.Lost) > 0 || s.h.journal.Repairs() != 1 {
		t.Errorf("after %d repairs, verifying gives %+v, %v", s.h.journal.Repairs(), verdict, err)
	}
	s.joined(pass.Code, "Ben")
}
