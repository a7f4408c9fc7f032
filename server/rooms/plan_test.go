package rooms

import (
	"strings"
	"testing"

	"quorumlab/server/rooms/wire"
)

const secretPlan = `{"right":"the secret answer"}`

func (c *client) storePlan(text string) {
	c.t.Helper()
	c.say(wire.Plan{M: "plan", Text: text})
	c.hear("planned")
}

func (c *client) readPlan() string {
	c.t.Helper()
	c.say(wire.Plan{M: "plan"})
	var p wire.Plan
	mustRead(c.t, c.hear("plan").text, &p)
	return p.Text
}

func TestOnlyTeachersCanReadOrStoreThePlan(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher := s.enter(pass)
	if got := teacher.readPlan(); got != "" {
		t.Errorf("a new room has the plan %q", got)
	}
	student, demoted := s.enter(s.joined(pass.Code, "Ben")), s.enter(s.joined(pass.Code, "Cleo"))
	removed := s.joined(pass.Code, "Eve")
	teachersScreen := hello(pass)
	teachersScreen.Code = pass.Code
	others := map[string]*client{
		"a student": student, "a former co-teacher": demoted,
		"a projector": s.enterAs(wire.Hello{M: "hello", V: 1, Code: pass.Code}), "the teacher's projector": s.enterAs(teachersScreen),
	}
	for _, can := range []string{"15", "1"} {
		teacher.do(`"is":"grant","to":[3],"can":` + can)
		teacher.hearOwn()
	}
	teacher.removeParticipant(4)
	teacher.storePlan(secretPlan)

	for who, c := range others {
		for _, text := range []string{"", "{}"} {
			c.say(wire.Plan{M: "plan", Text: text})
			f := c.next()
			for ; f.M != "no"; f = c.next() {
				if strings.HasPrefix(f.M, "plan") || strings.Contains(string(f.text), "secret answer") {
					t.Fatalf("%s got %s", who, f.text)
				}
			}
			if f.Code != "no right" {
				t.Errorf("%s was refused with %s", who, f.text)
			}
		}
	}
	s.refusedEntry("a removed student", hello(removed), wire.SentOut)
	if got := teacher.readPlan(); got != secretPlan {
		t.Errorf("the teacher reads %q", got)
	}
}

func TestAPlanHasASizeLimit(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	teacher, largest := s.enter(s.opened()), strings.Repeat("x", wire.PlanMax)
	teacher.storePlan(largest)
	teacher.say(wire.Plan{M: "plan", Text: largest + "x"})
	var no wire.No
	if mustRead(t, teacher.hear("no").text, &no); !no.Plan || no.Code != "limit" || !strings.Contains(no.Say, jsonOf(wire.PlanMax>>10)+" KiB") {
		t.Errorf("one byte more is refused with %+v", no)
	}
	if teacher.readPlan() != largest {
		t.Error("the refused plan has replaced the stored one")
	}
}

func TestACoTeacherOnAnotherServerGetsThePlan(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	teacher, ben := a.enter(pass), b.enter(b.joined(pass.Code, "Ben"))
	teacher.presences(2, func(p wire.Presence) bool { return !p.Gone })
	teacher.has(3)
	teacher.do(`"is":"grant","to":[2],"can":15`)
	ben.has(4)
	teacher.storePlan(secretPlan)
	ben.hear("planned")
	if got := ben.readPlan(); got != secretPlan {
		t.Errorf("the co-teacher reads %q", got)
	}
}

func TestAnAnswerThatWasCountedIsConfirmedAfterThePollCloses(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	c.do(`"is":"ask","text":"Who leads?","options":["n1","n2"]`)
	c.hearOwn()
	c.say(wire.Vote{M: "vote", Q: 1, X: "n1"})
	c.hear("ok")
	c.do(`"is":"close","q":1`)
	c.hearOwn()
	for x, want := range map[string]string{"n1": "ok", "n2": "no"} {
		c.say(wire.Vote{M: "vote", Q: 1, X: x})
		f := c.next()
		for f.M != "ok" && f.M != "no" {
			f = c.next()
		}
		if f.M != want {
			t.Errorf("%s got %s, want %s", x, f.text, want)
		}
	}
}
