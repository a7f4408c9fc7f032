package rooms

import (
	"net/http"
	"strings"
	"testing"

	"quorumlab/server/rooms/wire"
)

func (s *site) setCapacity(c capacity) {
	s.h.mu.Lock()
	defer s.h.mu.Unlock()
	s.h.capacity = c
}

func (s *site) wantFull(pass wire.Pass, limit string) {
	s.t.Helper()
	c := s.dial()
	c.say(hello(pass))
	if bye := c.ends(wire.Full); !strings.Contains(bye.Say, limit) {
		s.t.Errorf("got %q, want %q", bye.Say, limit)
	}
}

func TestVisitorsLeaveRoomsForMeetings(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	s.setCapacity(capacity{rooms: 8, sockets: 100, greetings: 100})
	for range 8 {
		s.enter(s.opened())
	}
	s.wantFull(s.opened(), "limit of 8 active rooms")
	s.enter(s.newClass().start())
	s.wantFull(s.newClass().start(), "limit of 9 active rooms")
	s.enter(s.establishedClass().start())
	s.wantFull(s.establishedClass().start(), "limit of 10 active rooms")
}

func TestVisitorsLeaveConnectionsForMeetings(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	s.setCapacity(capacity{rooms: 100, sockets: 8, greetings: 100})
	for range 7 {
		s.enter(s.opened())
	}
	leaving := s.enter(s.opened())
	s.wantFull(s.opened(), "limit of 8 connections")
	s.enter(s.newClass().start())
	s.wantFull(s.newClass().start(), "limit of 9 connections")
	s.enter(s.establishedClass().start())
	waiting := s.establishedClass().start()
	s.wantFull(waiting, "limit of 10 connections")

	leaving.Close()
	s.until("its place is free", func() bool {
		s.h.mu.Lock()
		defer s.h.mu.Unlock()
		return len(s.h.seated) == 9
	})
	s.enter(waiting)
}

func TestSilentConnectionsMakeWayForAMeeting(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	s.setCapacity(capacity{rooms: 1, sockets: 1, greetings: 1})
	pass, silent := s.newClass().start(), s.dial()
	s.until("it is counted", func() bool {
		s.h.mu.Lock()
		defer s.h.mu.Unlock()
		return len(s.h.greetings) == 1
	})
	s.enter(pass)
	silent.say(hello(pass)) // in time, and yet too late
	silent.ends(wire.TooSlow)
}

func TestRoomsClassesAndMeetingsHaveSeparateRateLimits(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	for status := http.StatusOK; status != http.StatusTooManyRequests; {
		_, _, status = s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample})
	}
	busy, other := s.newClass(), s.newClass()
	meetings := s.h.limits.meetings.of(busy.ID)
	for meetings.Tokens() >= 2 {
		meetings.Allow()
	}
	if _, _, status := s.post("/rooms", busy.opening("a wrong key")); status != http.StatusForbidden {
		t.Errorf("with a wrong key: %d", status)
	}
	busy.end(busy.start())
	if _, no, status := s.post("/rooms", busy.opening(busy.Key)); status != http.StatusTooManyRequests || no.Say != errMeetings.Error() {
		t.Errorf("one meeting too many: %d %+v", status, no)
	}
	other.start()
}
