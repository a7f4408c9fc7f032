package rooms

import (
	"strings"
	"testing"

	"quorumlab/server/rooms/wire"
)

func TestATransferCodeWorksOnceAndRevokesTheOldPass(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	old := s.enter(pass)
	old.say(map[string]string{"m": "move"})
	code, _ := old.hear("moved").Code.(string)
	moved, no, status := s.post("/rooms/move", wire.Joining{Code: strings.ToLower(code)})
	if status != 200 || moved.Who != pass.Who || moved.Secret == pass.Secret {
		t.Fatalf("%d %+v %+v", status, moved, no)
	}
	if _, _, status := s.post("/rooms/move", wire.Joining{Code: code}); status != 404 {
		t.Errorf("the code worked twice: %d", status)
	}
	if c := s.enter(moved); c.p != 1 {
		t.Errorf("the teacher's other device is participant %d", c.p)
	}
	old.ends(wire.Elsewhere)
	c := s.dial()
	c.say(hello(pass))
	c.ends(wire.BadPass)
}

// transferCode requests a device transfer code for participant p, or for the client itself if p is 0.
func (c *client) transferCode(p int) string {
	c.t.Helper()
	c.say(wire.Move{M: "move", P: p})
	for {
		switch f := c.next(); f.M {
		case "moved":
			return f.Code.(string)
		case "no":
			c.t.Fatalf("no code for participant %d: %s", p, f.text)
		}
	}
}

func TestANewerTransferCodeOrACompletedTransferRevokesOlderCodes(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	move := func(code string) int {
		_, _, status := s.post("/rooms/move", wire.Joining{Code: code})
		return status
	}
	first, second := c.transferCode(0), c.transferCode(0)
	if status := move(first); status != 404 {
		t.Errorf("the older code still works: %d", status)
	}
	if status := move(second); status != 200 {
		t.Errorf("the newer code: %d", status)
	}
	third := c.transferCode(0) // from the old device, which is still connected
	if status := move(third); status != 200 {
		t.Errorf("a code after a move: %d", status)
	}
	if status := move(second); status != 404 {
		t.Errorf("a code worked twice: %d", status)
	}
}

func TestAStudentWhoLostTheirDeviceRejoinsWithACodeFromTheTeacher(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	ben, eve := s.joined(pass.Code, "Ben"), s.enter(s.joined(pass.Code, "Eve"))
	lost := s.enter(ben)
	teacher := s.enter(pass)
	if no, status := s.join(pass.Code, "Ben"); status != 409 || strings.Contains(no.Say, "away") {
		t.Errorf("while Ben is online: %d %+v", status, no)
	}
	teacher.presences(2, func(p wire.Presence) bool { return !p.Gone })
	lost.Close()
	teacher.presences(2, func(p wire.Presence) bool { return p.Gone })
	if no, status := s.join(pass.Code, "BEN"); status != 409 || no.Code != "taken" || !strings.Contains(no.Say, "Ben has already joined and is offline") || !strings.Contains(no.Say, "ask your teacher for a transfer code") {
		t.Errorf("%d %+v", status, no)
	}
	eve.say(wire.Move{M: "move", P: 2})
	if no := eve.hear("no"); no.Code != "no right" {
		t.Errorf("a classmate requesting Ben's transfer code: %s", no.text)
	}
	back, no, status := s.post("/rooms/move", wire.Joining{Code: teacher.transferCode(2)})
	if status != 200 {
		t.Fatalf("%d %+v", status, no)
	}
	if c := s.enter(back); c.p != 2 {
		t.Errorf("Ben rejoined as participant %d", c.p)
	}
	c := s.dial()
	c.say(hello(ben))
	c.ends(wire.BadPass)

	teacher.do(`"is":"grant","to":3,"can":15`)
	teacher.hearOwn()
	for p, code := range map[int]string{3: "no right", 9: "malformed", -1: "malformed"} {
		teacher.say(wire.Move{M: "move", P: p})
		if no := teacher.hear("no"); no.Code != code {
			t.Errorf("participant %d: %s", p, no.text)
		}
	}
}
