package rooms

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

func TestARevocationHoldsForAllActsAfterItHoweverTheyRace(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, driver := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	teacher.do(`"is":"grant","to":[2],"can":7`)
	driver.has(4)
	for i := range 18 {
		if i == 6 {
			teacher.do(`"is":"grant","to":[2],"can":1`)
		}
		driver.do(fmt.Sprintf(`"is":"act","do":"command n%d acquire"`, i%3+1))
	}
	for driver.room.Participants()[1].Can != 1 {
		driver.next()
	}
	last := driver.do(`"is":"play"`)
	for no := driver.hear("no"); no.K != last; no = driver.hear("no") {
		if no.Code != "no right" {
			t.Errorf("%s", no.text)
		}
	}
	teacher.do(`"is":"play"`)
	teacher.hearOwn()
	revoked := 0
	for i, text := range teacher.log {
		e, _ := roomlog.ParseEntry(text)
		if e.Is == "grant" && e.Can == 1 {
			revoked = i + 1
		}
	}
	for _, a := range teacher.room.Acts(0) {
		if a.N > revoked {
			t.Errorf("act %d came after its author had lost the right at %d", a.N, revoked)
		}
	}
}

func TestWhatIsSentAgainAfterAReconnectCountsOnce(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	c := s.enter(pass)
	for range 5 {
		c.do(`"is":"act","do":"command n1 acquire"`)
	}
	_ = c.NetConn().Close() // whatever was on its way
	c = s.enter(pass)
	c.k = 0
	for range 5 {
		c.do(`"is":"act","do":"command n1 acquire"`)
	}
	c.do(`"is":"play"`)
	c.hearOwn()
	if acts := c.room.Acts(0); len(acts) != 5 {
		t.Errorf("%d acts count: expected 5", len(acts))
	}
}

func TestWhatAnEndedConnectionHadStillToSayVoidsNothing(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	s.enter(pass)
	r, err := s.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	r.mu.Lock()
	old := r.socketOf(1)
	r.mu.Unlock()
	old.bye(wire.TooSlow, "", 1)
	for k := range 15 {
		_ = old.heed(fmt.Appendf(nil, `{"m":"do","k":%d,"is":"act","do":"command n1 acquire"}`, k+1))
	}
	c := s.enter(pass)
	c.k = 0
	for range 4 {
		c.do(`"is":"act","do":"command n2 acquire"`)
	}
	c.k = 100
	c.do(`"is":"play"`)
	c.hearOwn()
	if acts := c.room.Acts(0); len(acts) != 4 {
		t.Errorf("%d acts count: expected the 4 that were said again", len(acts))
	}
}

func TestACounterThatGoesBackOrIsNoneIsRefused(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	c.k = 1<<53 - 3
	c.do(`"is":"play"`)
	c.hearOwn()
	for text, code := range map[string]string{
		`{"m":"do","k":7,"is":"pause"}`:                   "duplicate",
		`{"m":"do","is":"pause"}`:                         "duplicate",
		`{"m":"do","k":9223372036854775808,"is":"pause"}`: "malformed",
		`{"m":"do","k":1.5,"is":"pause"}`:                 "malformed",
	} {
		c.raw(text)
		if no := c.hear("no"); no.Code != code {
			t.Errorf("%s: %s, expected %s", text, no.text, code)
		}
	}
}

func TestWhatTheServerAloneMaySayNobodyElseCan(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	c := s.enter(pass)
	for _, is := range []string{"open", "beat", "join", "away", "back", "reveal"} {
		c.do(`"is":"` + is + `","by":0,"u":"x","name":"x","p":1,"q":1`)
		if no := c.hear("no"); no.Code != "no right" {
			t.Errorf("%s: %s", is, no.text)
		}
	}
}

func TestAnEntryThatDependsOnOneStillUnderWayIsNotRefusedEarly(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	for q := range 5 {
		c.do(`"is":"ask","text":"Who wins?","options":["n1","n2"]`)
		c.do(fmt.Sprintf(`"is":"close","q":%d`, q+1))
	}
	for len(c.room.Questions()) < 5 || c.room.Questions()[4].Counts == nil {
		if f := c.next(); f.M == "no" {
			t.Fatalf("%s", f.text)
		}
	}
}

func TestTooManyActsAreRefusedWithTheLimit(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	for range 40 {
		c.do(`"is":"act","do":"command n1 acquire"`)
	}
	if no := c.hear("no"); no.Code != "rate" || !strings.Contains(no.Say, "10 per second for each participant") {
		t.Errorf("%s", no.text)
	}
}

func TestAScreenSeesEverythingAndDoesNothing(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, screen := s.enter(pass), s.enterAs(wire.Hello{M: "hello", V: 1, Code: pass.Code})
	if screen.p != 0 {
		t.Errorf("it is participant %d", screen.p)
	}
	teacher.do(`"is":"play"`)
	screen.has(3)
	for _, text := range []string{`{"m":"do","k":1,"is":"pause"}`, `{"m":"vote","q":1,"x":"n1"}`, `{"m":"here","hand":true}`, `{"m":"move"}`, `{"m":"open","c":1,"p":1}`, `{"m":"try","c":1}`} {
		screen.raw(text)
		if no := screen.hear("no"); no.Code != "no right" {
			t.Errorf("%s: %s", text, no.text)
		}
	}
}

func TestWhoIsSentOutIsToldAndCannotComeBack(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	ben := s.joined(pass.Code, "Ben")
	teacher, student := s.enter(pass), s.enter(ben)
	teacher.do(`"is":"grant","to":[2],"can":0`)
	student.ends(wire.SentOut)
	again := s.dial()
	again.say(hello(ben))
	again.ends(wire.SentOut)
}

func TestARoomThatHasEndedStillGivesItsLog(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher := s.enter(pass)
	teacher.do(`"is":"end"`)
	teacher.ends(wire.Ended)
	c := s.enter(pass)
	c.has(3)
	if !c.room.Ended() {
		t.Error("the log does not say that the room has ended")
	}
	c.ends(wire.Ended)
	if _, no, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: "Ben"}); status != 409 || no.Code != "stale" {
		t.Errorf("joining: %d %+v", status, no)
	}
}
