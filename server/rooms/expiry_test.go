package rooms

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

func TestARoomIsKeptForAWeekAfterItsLastVisitorAndThenGone(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	empty, used := s.opened(), s.opened()
	c := s.enter(used)
	s.until("it is kept that somebody was there", func() bool {
		_, err := s.h.journal.Rooms().Get(t.Context(), used.Room, seenName)
		return err == nil
	})
	sweep := func(after time.Duration) {
		t.Helper()
		s.sweepAt(time.Now().Add(after), 0)
	}
	join := func(code, name string) int {
		_, _, status := s.post("/rooms/join", wire.Joining{Code: code, Name: name})
		return status
	}

	sweep(emptyTime - time.Minute)
	if status := join(empty.Code, "Ben"); status != 200 {
		t.Errorf("a room that nobody has entered is gone within an hour: %d", status)
	}
	sweep(emptyTime + time.Minute)
	if status := join(empty.Code, "Cleo"); status != 404 {
		t.Errorf("a room that nobody has entered is there after an hour: %d", status)
	}
	sweep(KeepUsual - time.Minute)
	if status := join(used.Code, "Ben"); status != 200 {
		t.Errorf("a room is gone within a week: %d", status)
	}
	sweep(KeepUsual + time.Minute)
	c.ends(wire.Ended)
	for _, pass := range []wire.Pass{empty, used} {
		late := s.dial()
		late.say(hello(pass))
		late.ends(wire.Ended)
	}
}

func TestARoomAsOldAsRoomsMayBeEndsAsAWholeWithAWordToWhoIsThere(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, ben := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	teacher.has(3)
	r, err := s.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	ages := func(by time.Duration) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.born -= by.Microseconds()
	}
	ages(oldestTime - warnTime)
	for !strings.Contains(string(teacher.hear("state").text), "expires within a day") {
	}
	ages(warnTime)
	last := time.Now().Add(oldestTime)
	if err := s.h.journal.Rooms().Put(t.Context(), pass.Room, seenName, strconv.AppendInt(nil, last.Unix(), 10)); err != nil {
		t.Fatal(err)
	}
	s.sweepAt(last.Add(-time.Minute), 0)
	teacher.do(`"is":"act","do":"command n1 acquire"`) // a room that played could have a beat in flight during the purge
	teacher.hearOwn()
	s.sweepAt(last.Add(time.Minute), 0)
	for _, c := range []*client{teacher, ben} {
		if bye := c.ends(wire.Ended); !strings.Contains(bye.Say, "maximum age of 60 days") {
			t.Errorf("who is there is told %q", bye.Say)
		}
	}
	late := s.dial()
	late.say(hello(pass))
	late.ends(wire.Ended)
	if _, no, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: "Cleo"}); status != http.StatusNotFound {
		t.Errorf("joining: %d %+v", status, no)
	}
	s.sweepAt(last.Add(time.Minute), 7*day)
	for b, err := range s.h.journal.Follow(t.Context(), pass.Room, 1) {
		if len(b.Entries) > 0 || err != nil {
			t.Errorf("of its log there are %d entries, %v", len(b.Entries), err)
		}
		break
	}
}

func TestARoomWhoseRecordIsGoneHasEnded(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	s.enter(pass).has(2)
	if err := s.h.journal.Rooms().Forget(t.Context(), pass.Room, recordName); err != nil {
		t.Fatal(err)
	}
	late := s.dial()
	late.say(hello(pass))
	late.ends(wire.Ended)
	if _, no, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: "Ben"}); status != http.StatusGone {
		t.Errorf("joining: %d %+v", status, no)
	}
	if all, no, status := post[wire.Rooms](s, "/rooms/kept", wire.Asking{Passes: []wire.Pass{pass}}); status != http.StatusOK || !all.Rooms[0].Gone {
		t.Errorf("of one's rooms it is said: %+v, %d %+v", all, status, no)
	}
}

func TestWhoIsInARoomThatAnotherServerHasRemovedIsToldSo(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	c := s.enter(pass)
	if err := s.h.keepRecord(t.Context(), pass.Room, record{Gone: true}); err != nil { // and the word to those who follow its log was lost
		t.Fatal(err)
	}
	s.sweepAt(time.Now(), 0)
	c.ends(wire.Ended)
}

func TestARoomThatNobodyAsksForIsNoLongerInUse(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	s.enter(pass).Close()
	r, err := s.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	s.h.mu.Lock()
	r.used = r.used.Add(-unusedTime)
	s.h.mu.Unlock()
	s.until("it is out of use", func() bool {
		s.h.mu.Lock()
		defer s.h.mu.Unlock()
		return len(s.h.rooms) == 0 && r.ctx.Err() != nil
	})
	s.enter(pass).has(2)
}

func TestWhoTeachesIsToldBeforeTheLogIsFull(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, ben := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	r, err := s.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	r.mu.Lock()
	r.tape.saved = journal.MessagesMax * 9 / 10
	r.mu.Unlock()
	teacher.do(`"is":"play"`)
	for range 2 {
		for !strings.Contains(string(teacher.hear("state").text), "nearly full") { // first all are told that the server is well
		}
		teacher = s.enter(pass) // who comes back is told again
	}
	teacher.do(`"is":"pause"`)
	for ben.room.Running() || len(ben.log) < 5 {
		if f := ben.next(); strings.Contains(string(f.text), "nearly full") {
			t.Errorf("who can do nothing about it is told %s", f.text)
		}
	}
}

func TestOnAFullDiskWhatIsNewIsRefusedUntilThereIsSpace(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if out, err := exec.Command("mount", "-t", "tmpfs", "-o", "size=290m", "tmpfs", dir).CombinedOutput(); err != nil {
		t.Skipf("a small disk can't be had: %v %s", err, out)
	}
	t.Cleanup(func() { _ = exec.Command("umount", dir).Run() })
	s := open(t, func(c *Config) { c.Journal.Dir = filepath.Join(dir, "data") })
	pass := s.opened()
	c := s.enter(pass)
	c.do(`"is":"play"`)
	c.hearOwn()
	other := filepath.Join(dir, "other")
	if err := os.WriteFile(other, make([]byte, 40<<20), 0o600); err != nil {
		t.Fatal(err)
	}
	c.do(`"is":"pause"`)
	if no := c.hear("no"); no.Code != wire.NoRoom {
		t.Errorf("%s", no.text)
	}
	if f := s.enterAs(wire.Hello{M: "hello", V: 1, Code: pass.Code}).hear("state"); !strings.Contains(string(f.text), diskFull) {
		t.Errorf("who comes in meanwhile is told %s", f.text)
	}
	c.raw(`{"m":"move"}`)
	if no := c.hear("no"); no.Code != wire.NoRoom {
		t.Errorf("%s", no.text)
	}
	if _, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample}); status != 507 {
		t.Errorf("%d %+v", status, no)
	}
	if err := os.Remove(other); err != nil {
		t.Fatal(err)
	}
	c.do(`"is":"pause"`)
	c.hearOwn()
}
