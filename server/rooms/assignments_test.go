package rooms

import (
	"crypto/rand"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
	"quorumlab/server/servertest/cluster/clustertest"
)

func echoLab(work string) (assignments.Material, bool) {
	return assignments.Material{Work: work, Title: "Echo", Page: "/labs/echo", Spec: "the checks"}, work == classload.Work
}

// verb makes a request that must succeed.
func verb[T any](s *site, name string, r assignments.Request) T {
	s.t.Helper()
	answer, no, status := post[T](s, "/rooms/assignments/"+name, r)
	if status != http.StatusOK {
		s.t.Fatalf("%s: %d %+v", name, status, no)
	}
	return answer
}

func (s *site) assigned(class string) assignments.Request {
	s.t.Helper()
	a := verb[assignments.Created](s, "create", assignments.Request{Work: classload.Work, Due: time.Now().Add(time.Hour).UnixMilli(), Class: class})
	return assignments.Request{ID: a.ID, Key: a.Key}
}

// handedIn adds a student who has a submission and a draft.
func (s *site) handedIn(id, name string) assignments.Request {
	s.t.Helper()
	r := assignments.Request{ID: id, Name: name, Key: rand.Text()}
	r.Student, r.Text = verb[assignments.Own](s, "join", r).Student.Student, "the work of "+name
	verb[assignments.Own](s, "hand-in", r)
	r.Text = "the draft of " + name
	verb[assignments.Own](s, "draft", r)
	return assignments.Request{ID: id, Student: r.Student, Key: r.Key}
}

func (s *site) rawPost(path string, body any) (status int, answer string) {
	s.t.Helper()
	r, err := http.Post(s.url+path, "application/json", strings.NewReader(jsonOf(body)))
	if err != nil {
		s.t.Fatal(err)
	}
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	return r.StatusCode, string(text)
}

func (s *site) documents(room string) (all string) {
	s.t.Helper()
	for _, bucket := range []*journal.Bucket{s.h.journal.Rooms(), s.h.journal.Coursework()} {
		documents, err := bucket.All(s.t.Context(), room, ">")
		if err != nil {
			s.t.Fatal(err)
		}
		for _, d := range documents {
			all += d.Name + " " + string(d.Text) + "\n"
		}
	}
	return all
}

func TestOnlyItsTeacherAndItsAuthorReachASubmission(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	room, _, _ := s.post("/rooms", wire.Opening{Name: "Teacher", Scenario: sample, Can: 7})
	guest := s.joined(room.Code, "Guest")
	teacher, otherTeacher := s.assigned(room.Room), s.assigned("")
	ana, ben, removed, relinked := s.handedIn(teacher.ID, "Ana"), s.handedIn(teacher.ID, "Ben"), s.handedIn(teacher.ID, "Cleo"), s.handedIn(teacher.ID, "Dev")
	about := func(student assignments.Request) assignments.Request {
		return assignments.Request{ID: teacher.ID, Key: teacher.Key, Student: student.Student}
	}
	verb[assignments.Roster](s, "remove", about(removed))
	newLink := verb[assignments.Link](s, "relink", about(relinked))
	secret := verb[assignments.Roster](s, "roster", teacher).Secret
	class := classes.Owner(verb[assignments.About](s, "about", teacher).Course)
	stored := s.documents(teacher.ID) + s.documents(class)
	if strings.Contains(stored, "Cleo") || strings.Contains(stored, removed.Student) || strings.Contains(stored, ana.Key) || strings.Contains(stored, teacher.Key) {
		t.Errorf("the journal has a removed student or a key:\n%s", stored)
	}

	// who may use each verb on Ana's work
	allowed := map[string]string{
		"create": "anyone", "about": "anyone", "join": "Ana", "own": "Ana", "draft": "Ana", "hand-in": "Ana",
		"roster": "the teacher", "read": "the teacher", "archive": "the teacher", "change": "the teacher", "relink": "the teacher", "remove": "the teacher", "delete": "the teacher",
	}
	keys := map[string]string{
		"the teacher": teacher.Key, "Ana": ana.Key, "another student": ben.Key, "a removed student": removed.Key, "another assignment's teacher": otherTeacher.Key,
		"an equal guest": guest.Secret, "the room's teacher": room.Secret, "the projector": room.Code, "someone with only the link": "",
	}
	request := func(student, key string) assignments.Request {
		return assignments.Request{ID: teacher.ID, Student: student, Key: key, Name: "Ana", Text: "forged", Locked: new(true)}
	}
	for _, name := range slices.Sorted(maps.Keys(s.h.assignmentHandlers(nil))) {
		if allowed[name] == "" {
			t.Errorf("%s is not in this test", name)
		}
		tries := map[string]assignments.Request{"a removed student, about their own work": request(removed.Student, removed.Key), "a replaced link": request(relinked.Student, relinked.Key)}
		for who, key := range keys {
			if who != allowed[name] {
				tries[who] = request(ana.Student, key)
			}
		}
		for who, r := range tries {
			status, answer := s.rawPost("/rooms/assignments/"+name, r)
			if status == http.StatusOK && allowed[name] != "anyone" || status >= 500 || status == http.StatusTooManyRequests {
				t.Errorf("%s from %s: %d %s", name, who, status, answer)
			}
			for _, private := range []string{"Ana", "Dev", ana.Student, secret, room.Room} {
				if strings.Contains(answer, private) {
					t.Errorf("%s from %s reveals %q: %s", name, who, private, answer)
				}
			}
		}
	}
	if now := s.documents(teacher.ID) + s.documents(class); now != stored {
		t.Errorf("refused requests changed the journal from\n%s\nto\n%s", stored, now)
	}

	if got := verb[assignments.Submission](s, "read", about(ana)); got.Text != "the work of Ana" {
		t.Errorf("the teacher reads %q", got.Text)
	}
	if got := verb[assignments.Own](s, "own", assignments.Request{ID: newLink.ID, Student: newLink.Student, Key: newLink.Key}); got.Text != "the draft of Dev" {
		t.Errorf("the new link opens %q", got.Text)
	}
	if _, log := s.rawPost("/rooms/log", guest); strings.Contains(log+s.documents(room.Room)+s.logged.String(), teacher.ID) {
		t.Error("the room or the server's log names the assignment")
	}
	// A room's pass opens no assignment, and an assignment's key no room.
	if status, answer := s.rawPost("/rooms/log", wire.Pass{Room: teacher.ID, Who: teacher.ID, Secret: teacher.Key}); status == http.StatusOK {
		t.Errorf("the assignment opens as a room: %s", answer)
	}
	if status, answer := s.rawPost("/rooms/assignments/delete", assignments.Request{ID: room.Room, Key: room.Secret}); status != http.StatusNotFound {
		t.Errorf("the room opens as an assignment: %s", answer)
	}
	verb[struct{}](s, "delete", teacher)
	if left := s.documents(teacher.ID) + s.documents(class); left != "" || s.documents(otherTeacher.ID) == "" {
		t.Errorf("after the deletion, the journal has %q", left)
	}
}

func TestAnAssignmentsLimitsAffectOnlyTheStudentWhoExceedsThem(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	teacher := s.assigned("")
	ana, ben := s.handedIn(teacher.ID, "Ana"), s.handedIn(teacher.ID, "Ben")
	for _, text := range []string{strings.Repeat("x", assignments.TextMax+1), strings.Repeat("x", 1<<20)} {
		ana.Text = text
		if _, no, status := post[assignments.Own](s, "/rooms/assignments/hand-in", ana); status != http.StatusRequestEntityTooLarge || !strings.Contains(no.Say, "64 KiB") {
			t.Errorf("%d bytes: %d %+v", len(text), status, no)
		}
	}
	ana.Text = strings.Repeat("<", assignments.TextMax) // six times as long in JSON
	verb[assignments.Own](s, "hand-in", ana)
	var no wire.Refusal
	for n := 0; no.Code == "" && n < 1000; n++ {
		_, no, _ = post[assignments.Own](s, "/rooms/assignments/hand-in", ana)
	}
	if no.Code != "rate" || verb[assignments.Own](s, "own", ana).Text != ana.Text {
		t.Errorf("handing in without a pause: %+v", no)
	}
	var answer string
	for n, status := 0, http.StatusOK; status == http.StatusOK && n < 1000; n++ {
		status, answer = s.rawPost("/rooms/assignments/archive", teacher)
	}
	if !strings.Contains(answer, "once every 2 seconds") {
		t.Errorf("downloading without a pause: %.200q", answer)
	}
	ben.Text = "from the same address"
	verb[assignments.Own](s, "hand-in", ben)
	if _, no, _ := post[assignments.Own](s, "/rooms/assignments/join", assignments.Request{ID: teacher.ID, Name: "\u0410NA", Key: rand.Text()}); no.Code != "taken" ||
		!strings.Contains(no.Say, "looks too much like") {
		t.Errorf("a name that looks like Ana's: %+v", no)
	}
}

func TestCreatingAnAssignmentNeedsTheSitesAccessKey(t *testing.T) {
	t.Parallel()
	s := open(t, func(c *Config) { c.OpenKey = "sesame" })
	r := assignments.Request{Work: classload.Work, Due: time.Now().Add(time.Hour).UnixMilli()}
	if _, no, _ := post[assignments.Created](s, "/rooms/assignments/create", r); no.Code != "key" || !strings.Contains(no.Say, "assignment") {
		t.Errorf("without the key: %+v", no)
	}
	r.Access = "sesame"
	s.handedIn(verb[assignments.Created](s, "create", r).ID, "Ana")
}

func TestAnAssignmentOutlivesIdleRoomsAndIsPurgedAWeekOfUptimeAfterItsDate(t *testing.T) {
	t.Parallel()
	s := open(t, func(c *Config) { c.Keep = time.Minute })
	teacher := s.assigned(s.opened().Room)
	s.handedIn(teacher.ID, "Ana")
	about := verb[assignments.About](s, "about", teacher)
	deletion := time.UnixMilli(about.Due).Add(180 * day)
	s.sweepAt(deletion, 0)
	s.sweepAt(deletion, 10*day)
	s.sweepAt(deletion.Add(time.Second), 10*day)
	s.sweepAt(deletion.Add(1000*day), 17*day-time.Second)
	if left := s.documents(teacher.ID); !strings.Contains(left, "the work of Ana") {
		t.Errorf("just before the week is over, the journal has %q", left)
	}
	s.sweepAt(deletion.Add(time.Second), 17*day)
	if left := s.documents(teacher.ID) + s.documents(classes.Owner(about.Course)); left != "" {
		t.Errorf("after the week, the journal has %q", left)
	}
}

func TestEveryReceiptOf300StudentsSurvivesThreeKills(t *testing.T) {
	t.Parallel()
	dir, addr := t.TempDir(), clustertest.FreeAddress(t)
	kill := start(t, dir, addr)
	defer func() { kill() }()
	class, err := classload.Assign(t.Context(), []string{"http://" + addr}, 300)
	if err != nil {
		t.Fatal(err)
	}
	var students sync.WaitGroup
	began := time.Now()
	students.Go(func() { err = class.HandIn(t.Context()) })
	for i := range *kills {
		class.Await((i + 1) * class.Expected() / (*kills + 1))
		kill()
		kill = start(t, dir, addr)
	}
	if students.Wait(); err != nil {
		t.Fatal(err)
	}
	t.Logf("%d receipts in %v, with %d retries", class.Expected(), time.Since(began), class.Retries())
	if class.Retries() == 0 {
		t.Error("no request was interrupted")
	}
	kill() // the last receipts must be on disk, too
	kill = start(t, dir, addr)
	if err := class.Check(t.Context()); err != nil {
		t.Error(err)
	}
}
