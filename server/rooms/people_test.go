package rooms

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/server/rooms/wire"
)

// presences reads frames of who is here until somebody's presence is as wanted.
func (c *client) presences(p int, holds func(wire.Presence) bool) {
	c.t.Helper()
	for {
		var w wire.Who
		if err := json.Unmarshal(c.hear("who").text, &w); err != nil {
			c.t.Fatal(err)
		}
		for _, one := range w.Here {
			if one.P == p && holds(one) {
				return
			}
		}
	}
}

func TestEverybodySeesWhoComesWhoseHandIsUpAndWhoGoes(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, ben := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	teacher.presences(2, func(p wire.Presence) bool { return !p.Gone })
	ben.presences(1, func(p wire.Presence) bool { return !p.Gone })
	ben.say(wire.Here{M: "here", Hand: true, Roam: true, At: []int64{519000}, On: "n2"})
	teacher.presences(2, func(p wire.Presence) bool { return p.Hand && p.Roam && p.At[0] == 519000 && p.On == "n2" })
	ben.say(wire.Here{M: "here", On: "\u202en2"})
	if no := ben.hear("no"); no.Code != "malformed" {
		t.Errorf("%s", no.text)
	}
	ben.Close()
	teacher.presences(2, func(p wire.Presence) bool { return p.Gone })
}

func TestOfTwoTabsTheOlderIsToldThatTheRoomIsOpenElsewhere(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	older := s.enter(pass)
	newer := s.enter(pass)
	if bye := older.ends(wire.Elsewhere); bye.After != -1 {
		t.Errorf("it would come back, and the other would go: %+v", bye)
	}
	newer.do(`"is":"play"`)
	newer.hearOwn()
}

// One test, since both take their time.
func TestWhoIsAwayFor20SecondsIsAwayInTheLogAndWhoAnswersNoPingIsDropped(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("it takes 40 s")
	}
	s := open(t, nil)
	pass := s.opened()
	began := time.Now() // before the server starts either timer, so that a slow machine only lengthens what is measured
	ben, cleo := s.joined(pass.Code, "Ben"), s.enter(s.joined(pass.Code, "Cleo"))
	teacher := s.enter(pass)
	teacher.do(`"is":"own","node":"n1","p":2`)
	teacher.hearOwn()
	owner := s.enter(ben)
	owner.do(`"is":"act","do":"manual n1 on"`)
	owner.hearOwn()
	owner.Close()

	cleo.SetPingHandler(func(string) error { return nil })
	dropped := make(chan time.Duration)
	go func() {
		_ = cleo.SetReadDeadline(began.Add(3 * deadTime))
		for {
			if _, _, err := cleo.ReadMessage(); err != nil {
				if os.IsTimeout(err) {
					t.Error("a client that answers no ping was not dropped")
				}
				dropped <- time.Since(began)
				return
			}
		}
	}()

	for teacher.has(7); !teacher.room.Participants()[1].Away; {
		teacher.next()
	}
	if got := teacher.drives(); !slices.Equal(got, []string{"manual n1 on", "manual n1 off"}) {
		t.Errorf("while he is away his node does not run by itself: %q", got)
	}
	if took := time.Since(began); took < awayTime-time.Second {
		t.Errorf("he was away after %v", took)
	}
	s.enter(ben)
	teacher.has(8)
	if teacher.room.Participants()[1].Away {
		t.Error("he is back, and the log does not say so")
	}
	if got := teacher.drives(); len(got) != 3 {
		t.Errorf("he is back, and has not got his node: %q", got)
	}
	if took := <-dropped; took < deadTime-time.Second {
		t.Errorf("who answers no ping was dropped after %v", took)
	}
}

func TestAnswersCountUpToTheClosingAndNobodySeesThemBefore(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher := s.enter(pass)
	var class []*client
	for _, name := range []string{"Ben", "Cleo", "Dan"} {
		class = append(class, s.enter(s.joined(pass.Code, name)))
	}
	teacher.do(`"is":"ask","text":"Who wins?","options":["n1","n2"],"free":true`)
	for i, x := range []string{"n1", "Nobody", " nobody "} {
		class[i].has(6)
		class[i].say(wire.Vote{M: "vote", Q: 1, X: x})
		class[i].hear("ok")
	}
	class[0].say(wire.Vote{M: "vote", Q: 1, X: "n2"}) // he has thought about it
	class[0].hear("ok")
	for who := ""; !strings.Contains(who, "[2,3,4]"); {
		who = string(teacher.hear("votes").text)
	}
	teacher.do(`"is":"close","q":1`)
	teacher.has(8)
	for len(class[1].log) < 8 {
		if f := class[1].next(); f.M == "votes" {
			t.Errorf("who does not teach is told who has answered: %s", f.text)
		}
	}
	class[1].say(wire.Vote{M: "vote", Q: 1, X: "n1"})
	if no := class[1].hear("no"); no.Code != "stale" {
		t.Errorf("an answer after the closing: %s", no.text)
	}
	q := teacher.room.Questions()[0]
	if got := jsonOf([]any{q.Options, q.Counts, q.Who}); got != `[["n1","n2","Nobody"],[0,1,2],[2,3,4]]` {
		t.Errorf("revealed: %s", got)
	}
	for _, text := range teacher.log[:7] {
		if strings.Contains(strings.ToLower(string(text)), "nobody") {
			t.Errorf("before it is revealed an answer stands in %s", text)
		}
	}
}

func TestAnAnswerThatIsNoneIsRefusedAndSoIsTheTwentyFirst(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	c.do(`"is":"ask","text":"Who wins?","options":["n1","n2"]`)
	c.do(`"is":"ask","text":"Why?","free":true`)
	c.has(4)
	for _, v := range []struct {
		q       int
		x, code string
	}{{0, "n1", "malformed"}, {3, "n1", "malformed"}, {1, "n3", "malformed"}, {2, "", "malformed"}, {2, "\u3164", "malformed"}, {2, strings.Repeat("x", 201), "malformed"}} {
		c.say(wire.Vote{M: "vote", Q: v.q, X: v.x})
		if no := c.hear("no"); no.Code != v.code {
			t.Errorf("%+v: %s", v, no.text)
		}
	}
	for range 20 {
		c.say(wire.Vote{M: "vote", Q: 1, X: "n1"})
		c.hear("ok")
	}
	c.say(wire.Vote{M: "vote", Q: 1, X: "n2"})
	if no := c.hear("no"); no.Code != "limit" {
		t.Errorf("%s", no.text)
	}
}

func TestAQuestionThatNobodyAnswersIsRevealedAllTheSame(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	c.do(`"is":"ask","text":"Why?","free":true`)
	c.do(`"is":"close","q":1`)
	c.has(5)
	if c.room.Questions()[0].Counts == nil {
		t.Error("it is not revealed")
	}
}

func TestTheTeacherSeesHowFarEverybodyIsAndOpensAnAttempt(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, ben := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	teacher.do(`"is":"challenge","from":0,"at":[0],"goal":"inside n1","limit":5`)
	teacher.hearOwn()
	ben.has(4)
	ben.say(wire.Try{M: "try", C: 1, Text: sample + "at 1ms crash n1\n", Acts: 1, Goal: true})
	ben.hear("ok")
	if f := teacher.hear("tries"); !strings.Contains(string(f.text), `"c":1,"t":[{"p":2,"acts":1,"goal":true,"digest":"`) {
		t.Errorf("%s", f.text)
	}
	back := s.enter(pass) // the teacher comes again, and is told again
	back.hear("tries")
	back.say(wire.Open{M: "open", C: 1, P: 2})
	if f := back.hear("tried"); !strings.Contains(string(f.text), "crash n1") {
		t.Errorf("%s", f.text)
	}
	ben.say(wire.Open{M: "open", C: 1, P: 2})
	if no := ben.hear("no"); no.Code != "no right" {
		t.Errorf("%s", no.text)
	}
	ben.say(wire.Try{M: "try", C: 2, Text: sample})
	if no := ben.hear("no"); no.Code != "malformed" {
		t.Errorf("%s", no.text)
	}
}

func TestWhoseHashFewerHaveIsTold(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	var all []*client
	all = append(all, s.enter(pass), s.enter(s.joined(pass.Code, "Ben")), s.enter(s.joined(pass.Code, "Cleo")))
	for _, c := range all[:2] {
		c.say(wire.Hash{M: "hash", Ev: 4096, A: 3, X: "00000000000000aa"})
	}
	r, err := s.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	s.until("both are heard", func() bool { // against one alone the liar would be as many
		r.mu.Lock()
		defer r.mu.Unlock()
		o := r.heard[moment{0, 4096, 3}]
		return o != nil && len(o.who["00000000000000aa"]) == 2
	})
	all[2].say(wire.Hash{M: "hash", Ev: 4096, A: 3, X: "00000000000000bb"})
	var d wire.Differ
	if err := json.Unmarshal(all[2].hear("differ").text, &d); err != nil || d.Ev != 4096 || d.Yours != "00000000000000bb" || d.Others != "00000000000000aa" {
		t.Errorf("%+v %v", d, err)
	}
	all[0].do(`"is":"play"`)
	for f := all[0].next(); len(all[0].log) < 5; f = all[0].next() {
		if f.M == "differ" {
			t.Errorf("one liar makes an honest one doubt: %s", f.text)
		}
	}
}

func TestOfTwoWhoDifferBothAreTold(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	for i, c := range []*client{s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))} {
		c.say(wire.Hash{M: "hash", Ev: 4096, X: fmt.Sprintf("%016x", i)})
		defer c.hear("differ")
	}
}

func TestTwoLiarsMakeNobodyDoubtWhoIsWithMost(t *testing.T) {
	t.Parallel()
	for _, lies := range [][2]string{{"bb", "cc"}, {"bb", "bb"}} {
		r := &room{hashes: newHashes()}
		for i, x := range []string{"aa", "aa", "aa", lies[0], lies[1]} {
			r.compare(i+1, wire.Hash{Ev: 4096, X: x})
		}
		o := r.opinions(moment{ev: 4096})
		for p := range 5 {
			if _, other := o.against(p + 1); (other != "") != (p > 2) {
				t.Errorf("lies %q: participant %d is told of %q", lies, p+1, other)
			}
		}
	}
}

func TestHashesWithoutEndAreRefusedBeforeOthersAreForgotten(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	for i := range hashesBurst + 1 {
		c.say(wire.Hash{M: "hash", Ev: int64(i), X: fmt.Sprintf("%016x", i)})
	}
	if no := c.hear("no"); no.Code != "rate" || !strings.Contains(no.Say, "every 2 seconds") {
		t.Errorf("%s", no.text)
	}
}

func TestAHashLiarCannotFillTheServer(t *testing.T) {
	t.Parallel()
	r := &room{hashes: newHashes()}
	for i := range 100_000 {
		r.compare(i%400, wire.Hash{Ev: int64(i / 400), X: jsonOf(i)})
	}
	if len(r.heard) > hashKeys || len(r.hashes.order) > hashKeys {
		t.Errorf("%d moments are remembered", len(r.heard))
	}
	for _, o := range r.heard {
		if len(o.who) > hashValues {
			t.Errorf("%d hashes of one moment", len(o.who))
		}
	}
}

func TestWhoHasAnsweredAndTriedIsKnownAgainAfterARestart(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	there := func(c *Config) { c.Journal.Dir = dir }
	s := open(t, there)
	pass := s.opened()
	c := s.enter(pass)
	c.do(`"is":"ask","text":"Who wins?","options":["n1","n2"]`)
	c.do(`"is":"challenge","from":0,"at":[0],"goal":"inside n1","limit":5`)
	c.hearOwn()
	c.say(wire.Vote{M: "vote", Q: 1, X: "n1"})
	c.hear("ok")
	c.say(wire.Try{M: "try", C: 1, Text: sample, Acts: 3})
	c.hear("ok")
	s.h.Close()

	c = open(t, there).enter(pass)
	if f := c.hear("votes"); !strings.Contains(string(f.text), `"q":1,"who":[1]`) {
		t.Errorf("%s", f.text)
	}
	if f := c.hear("tries"); !strings.Contains(string(f.text), `"c":1,"t":[{"p":1,"acts":3,"digest":"`) {
		t.Errorf("%s", f.text)
	}
	c.do(`"is":"close","q":1`)
	c.hearOwn()
	for c.room.Questions()[0].Counts == nil {
		c.next()
	}
	if q := c.room.Questions()[0]; q.Counts[0] != 1 {
		t.Errorf("%+v", q)
	}
}
