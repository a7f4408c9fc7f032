package rooms

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/sim"
	"quorumlab/server/internal/storage/pgtest"
	"quorumlab/server/rooms/wire"
)

// These tests verify the claims on the teachers' page with test clients, which can send any message.

func TestALockedKindOfActionIsRejectedForAllButTheTeacher(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, ben := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	teacher.do(`"is":"grant","to":"*","can":3,"lock":["nodes"]`)
	teacher.hearOwn()
	late := s.enter(s.joined(pass.Code, "Late"))
	for _, c := range []*client{ben, late} {
		c.do(`"is":"act","do":"cut n1 n2"`)
		c.hearOwn()
		k := c.do(`"is":"act","do":"crash n1"`)
		if no := c.hear("no"); no.K != k || !strings.Contains(no.Say, "restricted") {
			t.Errorf("%s", no.text)
		}
	}
	teacher.do(`"is":"act","do":"crash n1"`)
	teacher.hearOwn()
}

func TestATeamCannotExceedItsNetworkBudgetWithConcurrentActions(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher := s.enter(pass)
	team := []*client{s.enter(s.joined(pass.Code, "Ben")), s.enter(s.joined(pass.Code, "Cleo"))}
	teacher.do(`"is":"grant","to":[2,3],"can":1,"net":5`)
	teacher.hearOwn()
	for _, c := range team {
		c.has(len(teacher.log))
	}
	for range 5 { // 10 actions in flight at once
		for _, c := range team {
			c.do(`"is":"act","do":"heal"`)
		}
	}
	for _, c := range team {
		for c.room.Left(c.p) > 0 {
			c.next()
		}
		k := c.do(`"is":"act","do":"heal"`)
		for no := c.hear("no"); no.K != k; no = c.hear("no") {
			if no.Code != "limit" {
				t.Errorf("%s", no.text)
			}
		}
	}
	if n := len(team[0].room.Acts(0)); n != 5 {
		t.Errorf("the team performed %d actions, want 5", n)
	}
}

func TestAScreenIsNotCountedAsAParticipant(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher := s.enter(pass)
	byCode, own := wire.Hello{M: "hello", V: 1, Code: pass.Code}, hello(pass)
	own.Code = pass.Code
	for _, h := range []wire.Hello{byCode, own} {
		s.enterAs(h).has(2)
	}
	teacher.do(`"is":"play"`)
	teacher.hearOwn()
	ben := s.enter(s.joined(pass.Code, "Ben"))
	for heard := ""; !strings.Contains(heard, `"p":2`); {
		if heard = string(teacher.hear("who").text); strings.Contains(heard, `"p":0`) {
			t.Errorf("a screen is listed as a participant: %s", heard)
		}
	}
	if n := len(ben.room.Participants()); n > 2 {
		t.Errorf("%d people", n)
	}
	if all := s.list(pass); all[0].People != 1 {
		t.Errorf("the teacher's room list shows %d people", all[0].People)
	}
}

func TestNoRoomResponseSetsACookie(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	for path, body := range map[string]string{
		"/rooms": `{"name":"Ana","scenario":"cluster mutex"}`, "/rooms/join": `{"code":"` + pass.Code + `","name":"Ben"}`, "/rooms/code": `{"code":"` + pass.Code + `"}`,
		"/rooms/kept": `{"passes":[]}`, "/rooms/log": jsonOf(pass),
	} {
		r, err := http.Post(s.url+path, "application/json", strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		r.Body.Close()
		if r.StatusCode != 200 || r.Header.Get("Set-Cookie") != "" {
			t.Errorf("%s: %s, and the cookie %q", path, r.Status, r.Header.Get("Set-Cookie"))
		}
	}
	c, r, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(s.url, "http")+"/ws", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if r.Header.Get("Set-Cookie") != "" {
		t.Error("a connection sets a cookie")
	}
}

// drives returns the first branch's "manual" actions, which take or release control of a node.
func (c *client) drives() (lines []string) {
	for _, a := range c.room.Acts(0) {
		if line := sim.Line(a.Action); strings.HasPrefix(line, "manual") {
			lines = append(lines, line)
		}
	}
	return slices.Clip(lines)
}

func TestStalledWritesAreReportedAndActionsApplyAfterward(t *testing.T) {
	t.Parallel()
	url, _, gate := pgtest.Gated(t)
	s := open(t, onPostgres(url))
	pass := s.opened()
	teacher, ben := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	gate.Shut(true)
	teacher.do(`"is":"act","do":"crash n1"`)
	state := func(is string) {
		t.Helper()
		for {
			var now wire.State
			if mustRead(t, ben.hear("state").text, &now); now.Is == is {
				return
			}
		}
	}
	state(wire.Saving)
	gate.Shut(false)
	state(wire.Well)
	ben.has(4)
	if acts := ben.room.Acts(0); len(acts) != 1 {
		t.Errorf("got %d actions, want 1", len(acts))
	}
}
