package rooms

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

// removeParticipant removes participant p from the room. c must be a teacher.
func (c *client) removeParticipant(p int) {
	c.t.Helper()
	c.do(`"is":"grant","to":` + jsonOf(p) + `,"can":0`)
	c.hearOwn()
}

// refusedEntry checks that the server rejects a hello with the given code before it sends anything else.
func (s *site) refusedEntry(what string, h wire.Hello, code int) {
	s.t.Helper()
	c := s.dial()
	c.say(h)
	_, text, err := c.ReadMessage()
	if err != nil || !strings.Contains(string(text), `"m":"bye","code":`+jsonOf(code)) {
		s.t.Errorf("%s: expected %d before anything else, got %s (%v)", what, code, text, err)
	}
}

func TestARemovedParticipantHasNoAccessWithAnyPass(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	teacher, eve := a.enter(pass), b.joined(pass.Code, "Eve")
	student := b.enter(eve)
	ahead := student.transferCode(0) // requested before the removal
	own := hello(eve)
	own.Code = pass.Code
	screen := b.enterAs(own)
	teacher.do(`"is":"ask","text":"Why?","options":["Because"],"free":true`)
	for len(student.room.Questions()) == 0 {
		student.next()
	}
	student.say(wire.Vote{M: "vote", Q: 1, X: "You are all stupid"})
	student.hear("ok")

	teacher.removeParticipant(2)
	student.ends(wire.SentOut)
	screen.ends(wire.SentOut)
	teacher.raw(`{"m":"door","open":true}`)
	code, _ := teacher.hear("door").Code.(string)

	for _, s := range []*site{a, b} {
		s.refusedEntry("the pass", hello(eve), wire.SentOut)
		s.refusedEntry("a screen with the pass", own, wire.SentOut)
		if all := s.list(eve); all[0] != (wire.Kept{Room: pass.Room, Out: true}) {
			t.Errorf("the removed participant's room list is %+v", all)
		}
		for _, path := range []string{"/rooms/log", "/rooms/end"} {
			if l, no, status := post[wire.Log](s, path, eve); status != 403 || no.Code != "no right" || len(l.E) > 0 {
				t.Errorf("%s: %d %+v", path, status, no)
			}
		}
		if _, no, status := s.goOn(eve, transfer); status != 403 {
			t.Errorf("continuing in a new room: %d %+v", status, no)
		}
		if to, no, _ := post[wire.Leads](s, "/rooms/code", wire.Joining{Code: ahead}); no.Code != "no right" || to.Moves {
			t.Errorf("looking up the transfer code: %+v %+v", to, no)
		}
	}
	if got, no, status := a.post("/rooms/move", wire.Joining{Code: ahead}); status != 403 || got != (wire.Pass{}) {
		t.Errorf("the transfer code gives %+v: %d %+v", got, status, no)
	}

	teacher.do(`"is":"close","q":1`)
	teacher.hearOwn()
	for teacher.room.Questions()[0].Counts == nil {
		teacher.next()
	}
	if q := teacher.room.Questions()[0]; !slices.Equal(q.Options, []string{"Because"}) || len(q.Who) > 0 {
		t.Errorf("the removed participant's answer is shown: %+v", q)
	}

	teacher.do(`"is":"grant","to":2,"can":1`) // readmit
	teacher.hearOwn()
	again := hello(eve)
	again.N = len(teacher.log) // which the other server may not have yet
	if c := b.enterAs(again); c.p != 2 || c.welcome.Code != code {
		t.Errorf("readmitted as participant %d, with the code %s", c.p, c.welcome.Code)
	}
}

func TestARemovedParticipantIsDisconnectedWhileOthersKeepActing(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, eve := s.enter(pass), s.enter(s.joined(pass.Code, "Eve"))
	teacher.do(`"is":"grant","to":2,"can":0`)
	for range 15 {
		teacher.do(`"is":"act","do":"heal"`)
	}
	teacher.hearOwn()
	eve.ends(wire.SentOut)
	r, err := s.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sorting, r.tape.told = 4, 4 // the log has grown past what was sent
	if r.sort(); r.sorting != 0 {
		t.Error("removals are not applied while the log grows")
	}
}

func TestLockingARoomDisconnectsScreensThatUsedItsCodeExceptTheTeachers(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	byCode := wire.Hello{M: "hello", V: 1, Code: pass.Code}
	own := hello(pass)
	own.Code = pass.Code
	teacher, ben := a.enter(pass), b.enter(b.joined(pass.Code, "Ben"))
	projector, stranger, another := b.enterAs(own), a.enterAs(byCode), b.enterAs(byCode)
	if projector.p != 0 {
		t.Errorf("a screen is participant %d", projector.p)
	}
	teacher.raw(`{"m":"door"}`)
	for _, c := range []*client{teacher, projector} {
		if f := c.hear("door"); f.Code != "" {
			t.Errorf("%s", f.text)
		}
	}
	stranger.ends(wire.BadPass)
	another.ends(wire.BadPass)
	for _, s := range []*site{a, b} {
		s.refusedEntry("a screen for a locked room", byCode, wire.BadPass)
		if no, status := s.join(pass.Code, "Dan"); status != 404 {
			t.Errorf("joining a locked room: %d %+v", status, no)
		}
		if again := s.enterAs(own); again.welcome.Code != "" {
			t.Errorf("the room is locked, but the teacher's screen got the code %q", again.welcome.Code)
		}
	}
	if moved, no, status := a.post("/rooms/move", wire.Joining{Code: ben.transferCode(0)}); status != 200 || moved.Code != pass.Code {
		t.Errorf("a transfer in a locked room gives a pass with the code %q: %d %+v", moved.Code, status, no)
	}
}

func TestTheServerEnforcesOnlyMeWhateverAClientSends(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Can: 1, Rules: []string{"adopt", "freeze"}})
	if status != 200 {
		t.Fatalf("%d %+v", status, no)
	}
	teacher, ben := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	refuses := func(entry string) {
		t.Helper()
		k := ben.do(entry)
		if no := ben.hear("no"); no.K != k || no.Code != "no right" {
			t.Errorf("%s: %s", entry, no.text)
		}
	}
	refuses(`"is":"own","node":"n1","p":2`)
	refuses(`"is":"act","do":"manual n1 on"`)
	teacher.do(`"is":"own","node":"n1","p":2`)
	teacher.hearOwn()
	for ben.has(len(teacher.log)); ben.room.Participants()[1].Can&roomlog.CanOwn == 0; {
		ben.next()
	}
	ben.do(`"is":"act","do":"manual n1 on"`)
	ben.hearOwn()
	teacher.do(`"is":"grant","to":"*","can":1`)
	teacher.hearOwn()
	for _, line := range []string{"manual n1 on", "fire n1 leave", "crash n1", "heal"} {
		refuses(`"is":"act","do":"` + line + `"`)
	}
	refuses(`"is":"branch","from":0,"at":[0]`)
	refuses(`"is":"grant","to":2,"can":3`)
}

func TestOpeningARoomWithInvalidDefaultPermissionsIsRejected(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	for _, can := range []int{-1, 16, 64} {
		if _, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Can: can}); status != 409 || !strings.Contains(no.Say, `"can" must be`) {
			t.Errorf("%d: %d %+v", can, status, no)
		}
	}
}
