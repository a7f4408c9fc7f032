package rooms

import (
	"crypto/rand"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms/wire"
	"quorumlab/server/servertest/cluster/clustertest"
)

func newCourseServer(t *testing.T, dir string) (*courseServer, *site) {
	server := &courseServer{t: t, courseConfig: courseConfig{Dir: dir, Addr: clustertest.FreeAddress(t), Now: time.Now()}}
	t.Cleanup(func() { server.stop(os.Kill) })
	return server, &site{t: t, url: "http://" + server.Addr}
}

// traced returns a command prefix that logs a server's syncs to a file, and injects something into them.
func traced(t *testing.T, file, inject string) []string {
	if err := exec.Command("strace", "-o", os.DevNull, "true").Run(); err != nil {
		t.Skipf("strace doesn't run here: %v", err)
	}
	return []string{"strace", "-D", "-f", "--seccomp-bpf", "-qq", "-o", file, "-e", "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:" + inject}
}

func TestADeadlineOnASlowDiskSharesItsSyncs(t *testing.T) {
	t.Parallel()
	server, s := newCourseServer(t, t.TempDir())
	trace := filepath.Join(t.TempDir(), "trace")
	// A sync must outlast several requests, and under the race detector a busy machine takes up to 40 ms for one.
	server.wrapper = traced(t, trace, "delay_exit=200000")
	server.start()
	teacher := s.assigned("")
	students := make([]assignments.Request, 200)
	for i := range students {
		students[i] = assignments.Request{ID: teacher.ID, Name: fmt.Sprint("Student ", i), Key: rand.Text()}
	}
	syncs := func() int {
		text, err := os.ReadFile(trace)
		server.must(err)
		return strings.Count(string(text), "sync(")
	}
	for _, verb := range []string{"join", "hand-in", "hand-in"} {
		before := syncs()
		var all sync.WaitGroup
		for i, r := range students {
			all.Go(func() {
				var own assignments.Own
				r.Text = strings.Repeat(rand.Text(), 150)
				if status, body := server.post(homework+verb, r, &own); status != http.StatusOK {
					t.Errorf("%s: %d %s", verb, status, body)
				}
				students[i].Student = own.Student.Student
			})
		}
		all.Wait()
		// How many share a sync depends on how fast they arrive. make bench-storage measures it.
		if got := syncs() - before; got == 0 || got > len(students)/2 {
			t.Errorf("%s: %d syncs for %d requests", verb, got, len(students))
		}
	}
}

func TestWorkThatCameWithAPunctualJoinIsOnTime(t *testing.T) {
	t.Parallel()
	server, s := newCourseServer(t, t.TempDir())
	server.start()
	r := assignments.Request{ID: s.assigned("").ID, Name: "Ana", Key: rand.Text(), Text: "work"}
	r.Student = verb[assignments.Own](s, "join", r).Student.Student
	server.expect(http.StatusOK, "/tick", tick{Now: time.Now().Add(2 * time.Hour)}, nil)
	for _, late := range []bool{false, true} {
		if got := verb[assignments.Own](s, "hand-in", r).Receipt; got.Late != late {
			t.Errorf("%q gets %+v", r.Text, got)
		}
		r.Text = "other work"
	}
}

func TestStudentsWhoJoinAtOnceDontExceedTheLimit(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	teacher := s.assigned("")
	var all sync.WaitGroup
	for worker := range 10 {
		all.Go(func() {
			for i := range assignments.StudentsMax/10 + 1 {
				s.rawPost(homework+"join", assignments.Request{ID: teacher.ID, Name: fmt.Sprint(worker, "-", i), Key: rand.Text()})
			}
		})
	}
	all.Wait()
	if n := len(verb[assignments.Roster](s, "roster", teacher).Students); n != assignments.StudentsMax {
		t.Errorf("%d students have joined", n)
	}
}

func TestAHiddenRoomReturnsWithTheClockOrAnExtension(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass, wrong := s.opened(), time.Now().Add(365*day)
	hidden := func(want bool) {
		t.Helper()
		all, _, _ := post[wire.Rooms](s, "/rooms/kept", wire.Asking{Passes: []wire.Pass{pass}})
		if k := all.Rooms[0]; k.Gone != want || (k.Withheld != "") != want {
			t.Fatalf("the room is %+v", k)
		}
	}
	for _, visit := range []time.Time{time.Now(), time.Now().Add(-365 * day)} {
		if err := s.h.keepSeen(t.Context(), pass.Room, visit); err != nil {
			t.Fatal(err)
		}
	}
	s.sweepAt(wrong, 0)
	hidden(true)
	s.sweepAt(time.Now(), 30*day)
	hidden(false)
	s.sweepAt(wrong, 30*day)
	hidden(true)
	if _, err := (administration{s.h}).Extend(t.Context(), admin.Request{Target: pass.Code, Until: wrong.Add(day)}); err != nil {
		t.Fatal(err)
	}
	s.sweepAt(wrong, 60*day)
	s.enter(s.joined(pass.Code, "Ben")).has(3)
}

func TestConcurrentVisitsLeaveTheLatestAsARoomsLastUse(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass, latest := s.opened(), time.Now()
	for range 10 {
		latest = latest.Add(day)
		var visits sync.WaitGroup
		for hours := range time.Duration(8) {
			visits.Go(func() {
				if err := s.h.keepSeen(t.Context(), pass.Room, latest.Add(-hours*time.Hour)); err != nil {
					t.Error(err)
				}
			})
		}
		visits.Wait()
		used, _, err := s.h.times(t.Context(), pass.Room, record{})
		if err != nil || used.Unix() != latest.Unix() {
			t.Fatalf("the last use is %v (%v), want %v", used, err, latest)
		}
	}
}

func TestADeletedRoomsLeftoversAreUnreachableAndSweptAway(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	if err := s.h.keepRecord(t.Context(), pass.Room, record{Gone: true}); err != nil { // and then the server was killed
		t.Fatal(err)
	}
	if status, body := s.rawPost("/rooms/log", pass); status != http.StatusGone {
		t.Errorf("its log: %d %s", status, body)
	}
	for _, uptime := range []time.Duration{0, 0, goneTime + day} {
		s.sweepAt(time.Now(), uptime)
	}
	if left, err := s.h.journal.RoomIDs(t.Context()); len(left) > 0 || err != nil {
		t.Errorf("the store has %v, %v", left, err)
	}
}

func TestAWrittenAnswerLosesItsInvisibleMarksOrIsRefusedWithTheReason(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.classroom(roomlog.PlayingVersion)
	c.teacher.writes(askNamed + withReview)
	for typed, want := range map[string]string{"\u200fשלום": "שלום", "soft\u00adhyphen \u200b": "softhyphen", "می\u200cخواهم": "می\u200cخواهم"} {
		c.ben.answers(1, typed)
		if got := s.results(c.pass).Polls[0].Answers[0].X; got != want {
			t.Errorf("%q is stored as %q", typed, got)
		}
	}
	for typed, want := range map[string]string{"\u200f": "Type an answer", strings.Repeat("é", 201): "at most 200", "a\x01": "can't be shown"} {
		c.teacher.say(wire.Vote{M: "vote", Q: 1, X: typed, Named: true})
		if no := c.teacher.hear("no"); !strings.Contains(no.Say, want) {
			t.Errorf("%.20q gets %s", typed, no.text)
		}
	}
}

func TestAttemptsCountTowardARoomsTextAcrossARestart(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c, dir := s.classroom(roomlog.PlayingVersion), s.h.Journal.Dir
	for range 100 {
		if _, err := s.h.journal.Append(t.Context(), c.pass.Room, []byte(`{`+setChallenge+`}`)); err != nil {
			t.Fatal(err)
		}
	}
	stored := 0
	for p := 1; p <= 3; p++ {
		s.h.Close()
		s = open(t, func(c *Config) { c.Journal.Dir = dir })
		r, err := s.h.room(t.Context(), c.pass.Room)
		for challenge := 1; challenge <= 100 && err == nil; challenge++ {
			try := wire.Try{C: challenge, Text: strings.Repeat("x", 16_000)}
			if r.mayTry(p, try).Reason == "" {
				_, err = r.keepTry(t.Context(), p, try)
				stored += len(try.Text)
			}
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if stored < 3<<20 || stored > 4<<20 {
		t.Errorf("the attempts have %d bytes", stored)
	}
	s.enter(c.pass).writes(`"is":"play"`)
}
