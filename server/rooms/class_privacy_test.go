package rooms

import (
	"bytes"
	"compress/gzip"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/rooms/wire"
)

// A cast is a class with someone in each role. Ana has work, a grade and an answer, which none of them may reach.
type cast struct {
	taughtClass
	ana                device
	homework           string
	past, live, anas   wire.Pass
	members, outsiders map[string]string    // keys, by role
	seats              map[string]wire.Pass // by key, for those who were ever in the live meeting
}

func newCast(s *site) cast {
	c := cast{taughtClass: s.newClass(), seats: map[string]wire.Pass{}}
	c.ana, c.homework, c.past = c.join("Ana Private"), c.assign(), c.start()
	ben, lost, deleted := c.join("Ben Okafor"), c.join("Cleo Park"), c.join("Dev Rao")
	c.seat(c.ana)
	c.end(c.past)
	c.save(c.past.Room, "Private answer")
	c.work("hand-in", c.homework, c.ana, "Private work")
	c.do("comment", classes.Request{Homework: c.homework, Student: c.ana.row, Comment: "Private comment"})
	c.release(c.homework, c.ana, classes.Score{SHA256: sha("Private work"), Of: 10})
	c.live = c.start()
	c.anas = c.seat(c.ana)
	waiting, refused, unmerged, merged := c.join("Ana P"), c.join("Eve"), c.join("Fay"), c.join("Cleo Park")
	c.do("merge", classes.Request{Student: unmerged.row, Into: c.ana.row})
	for _, d := range []device{ben, lost, deleted, unmerged} {
		c.seats[d.key] = c.seat(d)
	}
	c.do("unmerge", classes.Request{Student: unmerged.row})
	c.do("refuse", classes.Request{Student: refused.row})
	c.do("merge", classes.Request{Student: merged.row, Into: lost.row, Lost: true})
	c.do("remove", classes.Request{Student: deleted.row})
	c.seats[merged.key] = c.seat(merged)
	other := s.newClass()
	c.members = map[string]string{"classmate": ben.key, "merged": merged.key}
	c.outsiders = map[string]string{
		"waiting": waiting.key, "refused": refused.key, "unmerged": unmerged.key, "deleted": deleted.key, "lost phone": lost.key,
		"other teacher": other.Key, "other student": other.join("Gus").key, "code": c.Code, "no key": "",
	}
	return c
}

func (c cast) roles() map[string]string {
	all := maps.Clone(c.members)
	maps.Copy(all, c.outsiders)
	return all
}

func (c cast) try(role, path string, request any, allowed bool) {
	c.t.Helper()
	status, body := c.rawPost(path, request)
	if allowed != (status == http.StatusOK) || status >= 500 || status == http.StatusTooManyRequests {
		c.t.Errorf("%s as %s: %d %s", path, role, status, body)
	}
	secrets := []string{"Private", c.ana.row, c.Key, c.ana.key, sha("Private work")}
	if _, outside := c.outsiders[role]; outside && !strings.HasSuffix(path, "/about") {
		secrets = append(secrets, "Ben O", "Locks", "mutex", c.homework, c.Code, `"live"`)
	}
	for _, secret := range secrets {
		if strings.Contains(body, secret) {
			c.t.Errorf("%s as %s reveals %q: %s", path, role, secret, body)
		}
	}
}

func TestEachRoleReachesOnlyItsOwnPartOfAClass(t *testing.T) {
	t.Parallel()
	c := newCast(open(t, nil))
	before, work := c.documents(classes.Owner(c.ID)), c.work("own", c.homework, c.ana, "").Student
	for role, key := range c.roles() {
		_, member := c.members[role]
		known := member || slices.Contains([]string{"waiting", "refused", "unmerged"}, role)
		allowed := map[string]bool{"status": known, "home": known, "enter": member}
		r := classes.Request{ID: c.ID, Key: key, Name: "Forged", Open: new(true), Student: c.ana.row, Into: c.ana.row, Meeting: c.past.Room,
			Work: classload.Work, Due: c.TermEnds, Homework: c.homework, Comment: "forged"}
		for name := range c.h.classHandlers(nil) {
			c.try(role, classRoute+name, r, allowed[name])
			if !allowed[name] && name != "create" && name != "join" { // for its key, not for its other members
				c.refuses("pass", key, name, r)
			}
		}
		allowed = map[string]bool{"about": true, "own": member, "draft": member, "hand-in": member}
		for name := range c.h.assignmentHandlers(nil) {
			c.try(role, homework+name, assignments.Request{ID: c.homework, Key: key, Student: c.ana.row, Name: "Ana", Text: "forged"}, allowed[name])
		}
		c.try(role, "/rooms", c.opening(key), false)
		for _, pass := range []wire.Pass{c.live, c.past, c.anas, c.seats[key]} {
			own := member && pass.Secret == key
			pass.Secret = key
			c.try(role, "/rooms/kept", wire.Asking{Passes: []wire.Pass{pass}}, true)
			c.try(role, "/rooms/log", pass, own)
			c.try(role, "/rooms", wire.Opening{Scenario: sample, In: &pass}, false)
			for _, name := range []string{"end", "results", "attempt", "forget"} {
				c.try(role, "/rooms/"+name, wire.AttemptRequest{Pass: pass, C: 1, P: 2}, false)
			}
		}
	}
	if after := c.documents(classes.Owner(c.ID)); after != before || strings.Contains(after, c.Key) || strings.Contains(after, c.ana.key) {
		t.Errorf("the class has changed, or stores a key:\n%s", after)
	}
	wantJSON(t, "Ana's work", c.work("own", c.homework, c.ana, "").Student, jsonOf(work))

	other := c.newClass()
	for _, name := range []string{"enter", "results", "save-column", "save-meeting", "reviews", "comment", "release", "rename", "admit", "hand-ins"} {
		other.refuses("malformed", other.Key, name, classes.Request{Meeting: c.past.Room, Homework: c.homework, Student: c.ana.row, Name: "X"})
	}
}

func TestOnlyMembersConnectToAMeeting(t *testing.T) {
	t.Parallel()
	c := newCast(open(t, nil))
	for role, key := range c.roles() {
		for _, pass := range []wire.Pass{c.live, c.past, c.anas, c.seats[key]} {
			if c.members[role] != "" && pass.Secret == key {
				continue
			}
			for _, projector := range []string{"", c.Code} {
				stranger := c.dial()
				stranger.say(wire.Hello{M: "hello", V: 1, Room: pass.Room, Who: pass.Who, Secret: key, Code: projector})
				if first := stranger.frame(""); first.Code != float64(wire.BadPass) {
					t.Errorf("%s gets %s", role, first.text)
				}
			}
		}
	}
	refused := func(from *client, frames ...string) {
		for _, frame := range frames {
			from.raw(frame)
			if no := from.hear("no"); no.Code != "no right" {
				t.Errorf("%s gets %s", frame, no.text)
			}
		}
	}
	teacher, forNobody := c.enter(c.live), []string{`{"m":"door","open":true}`, `{"m":"move","p":2}`}
	forTeacher := []string{`{"m":"move"}`, `{"m":"plan"}`, `{"m":"plan","text":"x"}`, `{"m":"open","c":1,"p":2}`, `{"m":"do","k":1,"is":"end"}`}
	refused(teacher, forNobody...)
	teacher.writes(`"is":"ask","text":"Who?","options":["n1","n2"],"named":true`)
	for _, key := range c.members {
		student := c.enter(c.seats[key])
		refused(student, slices.Concat(forNobody, forTeacher)...)
		student.answers(1, "n1")
	}
	screen := hello(c.live)
	screen.Code = c.Code
	refused(c.enterAs(screen), slices.Concat(forNobody, forTeacher, []string{`{"m":"vote","q":1,"x":"n1"}`, `{"m":"here"}`})...)
	wantJSON(t, "the answers", c.results(c.live).Polls[0].Answers, `[{"p":3,"x":"n1"},{"p":4,"x":"n1"}]`)
}

func TestAClassCodeRevealsOnlyTheName(t *testing.T) {
	t.Parallel()
	c := newCast(open(t, nil))
	leads := func() string {
		_, body := c.rawPost("/rooms/code", wire.Joining{Code: strings.ToLower(c.Code)})
		return strings.TrimSpace(body)
	}
	if leads() != `{"class":"Systems"}` {
		t.Errorf("the code leads to %s", leads())
	}
	c.try("code", "/rooms/join", wire.Joining{Code: c.Code, Guest: true}, false)
	c.try("code", "/rooms/move", wire.Joining{Code: c.Code}, false)
	for _, name := range []string{"Ana Private", "Nobody Here"} {
		got := asMember[classes.Status](c.taughtClass, c.join(name).key, "status", classes.Request{})
		wantJSON(t, name, got, jsonOf(classes.Status{ID: c.ID, ClassName: "Systems", State: classes.Waiting, Name: name, Digits: got.Digits}))
	}
	teacher := c.enter(c.live)
	code := c.do("new-code", classes.Request{}).Code
	if teacher.hear("door").Code != code || c.seat(c.ana).Code != code || strings.Contains(leads(), "Systems") {
		t.Errorf("the new code is not in use, or the old one leads to %s", leads())
	}
	c.refuses("no room", c.ana.key, "join", classes.Request{Code: c.Code, Name: "Ana"})
}

func TestDeletingAStudentOrAClassLeavesNothing(t *testing.T) {
	t.Parallel()
	c := newCast(open(t, nil))
	laptop := c.join("Ana Private")
	c.do("merge", classes.Request{Student: laptop.row, Into: c.ana.row})
	c.work("draft", c.homework, laptop, "Private draft")
	c.do("remove", classes.Request{Student: c.ana.row})

	text, err := c.h.journal.Coursework().Get(t.Context(), classes.Owner(c.ID), "column."+c.past.Room+".0")
	if err != nil {
		t.Fatal(err)
	}
	var packed []byte
	mustRead(t, text, &packed)
	unpacked, err := gzip.NewReader(bytes.NewReader(packed))
	if err == nil {
		text, err = io.ReadAll(unpacked)
	}
	if err != nil {
		t.Fatal(err)
	}
	stored := string(text) + c.documents(classes.Owner(c.ID)) + c.documents(c.homework) + jsonOf(c.results(c.past)) + jsonOf(c.results(c.live))
	for _, trace := range []string{"Private", "Ana P.", c.ana.row, laptop.row} {
		if strings.Contains(stored, trace) {
			t.Errorf("%q is left:\n%s", trace, stored)
		}
	}
	c.refuses("pass", c.ana.key, "join", classes.Request{Code: c.Code, Name: "Ana"})

	c.do("delete", classes.Request{})
	if left := c.documents(classes.Owner(c.ID)) + c.documents(c.homework); left != "" {
		t.Errorf("a deleted class leaves:\n%s", left)
	}
	c.try("teacher", "/rooms/log", c.past, false)
	c.try("teacher", "/rooms/log", c.live, false)
}

func TestAKeyThatStopsWorkingIsDisconnectedAtEveryServer(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	c := a.newClass()
	phone, newPhone := c.join("Ben Okafor"), c.join("Ben Okafor")
	c.start()
	old := b.enter(c.seat(phone))
	c.do("merge", classes.Request{Student: newPhone.row, Into: phone.row, Lost: true})
	old.ends(wire.BadPass)
	replacement := a.enter(c.seat(newPhone))
	if replacement.p != old.p {
		t.Errorf("the new phone is participant %d, and the old one was %d", replacement.p, old.p)
	}
	c.do("unmerge", classes.Request{Student: newPhone.row})
	replacement.ends(wire.BadPass)
	b.enter(c.seat(phone))
	c.seat(newPhone)
	wantJSON(t, "the people", c.results(c.start()).People[1:], `[{"p":2,"name":"Ben O."},{"p":3,"name":"Ben O. 2"}]`)
}

func TestALecternsPassEndsWithTheMeeting(t *testing.T) {
	t.Parallel()
	c := open(t, nil).newClass()
	pass := c.start()
	teacher := c.enter(pass)
	teacher.say(wire.Move{M: "move"})
	lectern, _, _ := c.post("/rooms/move", wire.Joining{Code: teacher.hear("moved").Code.(string)})
	c.results(lectern)
	c.refuses("pass", lectern.Secret, "roster", classes.Request{})
	c.end(pass)
	if _, no, _ := c.post("/rooms/results", lectern); no.Code != "pass" || lectern.Code != c.Code {
		t.Errorf("afterward, %+v gets %+v", lectern, no)
	}
}
