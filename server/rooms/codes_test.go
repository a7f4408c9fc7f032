package rooms

import (
	"strings"
	"testing"

	"golang.org/x/time/rate"

	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// wrong returns the ith of many well-formed codes that match no room.
func wrong(i int) string {
	const letters = "23456789ABCDEFGHJKMNPQRSTVWXYZ"
	return "ABCDE" + string([]byte{letters[i/30%30], letters[i%30]})
}

func (s *site) join(code, name string) (no wire.Refusal, status int) {
	s.t.Helper()
	_, no, status = s.post("/rooms/join", wire.Joining{Code: code, Name: name})
	return no, status
}

func TestRepeatedUseOfOneExpiredCodeDoesNotLockOutAnAddress(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	for range 30 { // each phone looks up the code, then connects
		if to, _, _ := post[wire.Leads](s, "/rooms/code", wire.Joining{Code: wrong(0)}); to.Refusal == nil || to.Refusal.Code != "no room" {
			t.Fatalf("got %+v", to)
		}
		c := s.dial()
		c.say(wire.Hello{M: "hello", V: 1, Code: wrong(0)})
		c.ends(wire.BadPass)
		if no, status := s.join("hello", "Eve"); status != 404 {
			t.Fatalf("a malformed code: %d %+v", status, no)
		}
	}
	for i := 1; i < wrongBurst-1; i++ {
		if no, status := s.join(wrong(i), "Eve"); status != 404 {
			t.Fatalf("wrong code %d: %d %+v", i+1, status, no)
		}
	}
	s.joined(pass.Code, "Ben")
}

// stopRefillingGuesses keeps the time that a test takes from earning it more guesses.
func (s *site) stopRefillingGuesses() {
	guesses := s.h.limits.guesses
	guesses.mu.Lock()
	defer guesses.mu.Unlock()
	for _, address := range guesses.each {
		address.left.SetLimit(rate.Every(day))
	}
}

func TestGuessingCodesIsRateLimitedButValidPassesStillWork(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	ben := s.joined(pass.Code, "Ben")
	for i := range wrongBurst {
		if no, status := s.join(wrong(i), "Eve"); status != 404 {
			t.Fatalf("wrong code %d: %d %+v", i+1, status, no)
		}
		s.stopRefillingGuesses()
	}
	if no, status := s.join(pass.Code, "Eve"); status != 429 || !strings.Contains(no.Say, "wrong codes from your IP address: the limit is 20 per minute") {
		t.Errorf("the 21st: %d %+v", status, no)
	}
	for _, path := range []string{"/rooms/code", "/rooms/move"} {
		if _, no, status := s.post(path, wire.Joining{Code: pass.Code}); status != 429 {
			t.Errorf("%s is not rate limited: %d %+v", path, status, no)
		}
	}
	c := s.dial()
	c.say(wire.Hello{M: "hello", V: 1, Code: pass.Code})
	if bye := c.ends(wire.TooMuch); bye.After <= 0 {
		t.Errorf("a screen with a code: %+v", bye)
	}
	if s.enter(pass).p != 1 || s.enter(ben).p != 2 {
		t.Error("a valid pass connected as the wrong participant")
	}
	screen := hello(pass)
	screen.Code = pass.Code
	s.enterAs(screen)
	if all := s.list(ben, pass); all[0].Gone || !all[1].Teaches {
		t.Errorf("got %+v", all)
	}
}

func TestACodeCanBeLookedUpWithoutUsingItUp(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	asks := func(code string) wire.Leads {
		to, no, status := post[wire.Leads](s, "/rooms/code", wire.Joining{Code: code})
		if status != 200 {
			t.Fatalf("%s: %d %+v", code, status, no)
		}
		return to
	}
	if to := asks(strings.ToLower(pass.Code)); to != (wire.Leads{}) {
		t.Errorf("the room's code: %+v", to)
	}
	code := s.enter(pass).transferCode(0)
	if to := asks(code); to != (wire.Leads{Moves: true, Room: pass.Room, In: pass.Code, Name: "Ana"}) {
		t.Errorf("a transfer code: %+v", to)
	}
	if _, no, status := s.post("/rooms/move", wire.Joining{Code: code}); status != 200 {
		t.Errorf("the lookup used up the code: %d %+v", status, no)
	}
	if to := asks(code); to.Moves || to.Refusal == nil || to.Code != "no room" {
		t.Errorf("a code that was used: %+v", to)
	}
}

func TestTheGuessLimiterUsesBoundedMemory(t *testing.T) {
	t.Parallel()
	g := guessLimiter{each: map[string]*guessState{}}
	for i := range 5 * maxRemembered {
		g.recordMiss("somewhere", jsonOf(i))
	}
	if n := len(g.each["somewhere"].wrong); n > maxRemembered {
		t.Errorf("%d codes are remembered", n)
	}
	if _, ok := journal.ReadCode(wrong(maxRemembered)); !ok {
		t.Error("the codes that these tests guess are malformed")
	}
}
