package rooms

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/server/internal/storage/pgtest"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// pair opens two servers of the same rooms.
func pair(t *testing.T) (a, b *site) { t.Helper(); return pairOf(t, "one", "one") }

// pairOf is pair for servers whose engines differ.
func pairOf(t *testing.T, ofA, ofB stamped) (a, b *site) {
	t.Helper()
	url := pgtest.URL(t)
	with := func(e stamped) func(*Config) {
		return func(c *Config) { c.Engines, c.Journal = e, journal.Config{URL: url, Log: c.Log} }
	}
	return open(t, with(ofA)), open(t, with(ofB))
}

func TestTwoServersOfOneRoomGiveTheSameLogAndKnowWhoIsWhere(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	teacher, ben := a.enter(pass), b.enter(b.joined(pass.Code, "Ben"))
	teacher.presences(2, func(p wire.Presence) bool { return !p.Gone })
	var work sync.WaitGroup
	work.Go(func() {
		for range 15 {
			teacher.do(`"is":"act","do":"command n1 acquire"`)
		}
	})
	work.Go(func() {
		for i := range 15 {
			ben.do(fmt.Sprintf(`"is":"own","node":"n%d","p":2`, i%3+1)) // void, since nobody may adopt a node here
		}
	})
	work.Wait()
	teacher.do(`"is":"grant","to":[2],"can":7`)
	for _, c := range []*client{teacher, ben} {
		for c.room.Participants() == nil || len(c.room.Participants()) < 2 || c.room.Participants()[1].Can != 7 {
			c.next()
		}
	}
	same(t, teacher, ben)

	again := b.enter(pass) // the teacher comes in at the other server
	teacher.ends(wire.Elsewhere)
	again.presences(2, func(p wire.Presence) bool { return !p.Gone })
}

func TestOfTwoTabsThatOpenAtTwoServersAtOnceOneStays(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	a.enter(pass) // both servers have the room
	b.enter(pass)
	for range 20 {
		tabs := []*client{a.dial(), b.dial()}
		for _, c := range tabs {
			c.say(hello(pass))
		}
		ends := make(chan error, len(tabs))
		for _, c := range tabs {
			go func() {
				for {
					if _, _, err := c.ReadMessage(); err != nil {
						ends <- err
						return
					}
				}
			}()
		}
		if err := <-ends; !websocket.IsCloseError(err, wire.Elsewhere) {
			t.Fatal(err)
		}
		select {
		case err := <-ends:
			t.Fatalf("both are told that the room is open elsewhere: %v", err)
		case <-time.After(30 * time.Millisecond):
		}
	}
}

func TestThatSomebodyHadComeElsewhereBeforeEndsNothing(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	c := a.enter(pass)
	r, err := b.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	r.mu.Lock()
	r.tellOthers(word{Claim: &claim{P: 1, Lot: 1}}) // as if it had been under way while he went from there to here
	r.tellOthers(word{Claim: &claim{P: 1, Over: 7, Ends: true}})
	r.tellOthers(word{Hash: &wire.Hash{Ev: 4096, X: "00000000000000bb"}, P: 2})
	r.mu.Unlock()
	c.say(wire.Hash{M: "hash", Ev: 4096, X: "00000000000000aa"})
	c.hear("differ") // so the other server's words were heard
	c.do(`"is":"play"`)
	c.hearOwn()
}

func TestTheSameActSentThroughTwoServersAtOnceCountsOnce(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	for range 3 { // more would be too many a second
		var acting sync.WaitGroup
		for _, c := range []*client{a.dial(), b.dial()} {
			acting.Go(func() {
				defer c.Close()
				_ = c.WriteJSON(hello(pass)) // an error is the other one's coming
				for k := range 5 {
					_ = c.WriteMessage(websocket.TextMessage, fmt.Appendf(nil, `{"m":"do","k":%d,"is":"act","do":"command n1 acquire"}`, k+1))
				}
				for {
					if _, text, err := c.ReadMessage(); err != nil || strings.Contains(string(text), `"k":5`) {
						return
					}
				}
			})
		}
		acting.Wait()
	}
	for _, s := range []*site{a, b} { // else the last of them may be the one that stays
		s.until("those connections are gone", func() bool {
			s.h.mu.Lock()
			defer s.h.mu.Unlock()
			return len(s.h.sockets) == 0
		})
	}
	c := b.enter(pass)
	c.k = 100
	c.do(`"is":"play"`)
	c.hearOwn()
	if acts := c.room.Acts(0); len(acts) != 5 {
		t.Errorf("%d acts count: expected 5", len(acts))
	}
}

func TestAnAnswerCountsByItsPlaceInTheLogWhereverItCameIn(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	teacher, ben := a.enter(pass), b.enter(b.joined(pass.Code, "Ben"))
	for q := 1; q <= 10; q++ {
		teacher.do(`"is":"ask","text":"Who wins?","options":["n1","n2"]`)
		for len(ben.room.Questions()) < q {
			ben.next()
		}
		ben.say(wire.Vote{M: "vote", Q: q, X: "n1"})
		if q%2 == 0 {
			for ben.hear("ok").Q != q { // the ok of an earlier question's vote may come first
			}
		}
		teacher.do(fmt.Sprintf(`"is":"close","q":%d`, q)) // while he answers, or after
		ben.say(wire.Vote{M: "vote", Q: q, X: "n2"})
		for len(teacher.room.Questions()) < q || teacher.room.Questions()[q-1].Counts == nil {
			teacher.next()
		}
		got := teacher.room.Questions()[q-1]
		if q%2 == 0 && len(got.Who) != 1 {
			t.Errorf("question %d: what was kept before the closing does not count: %+v", q, got)
		}
		ben.has(len(teacher.log))
		if there := ben.room.Questions()[q-1]; jsonOf(there) != jsonOf(got) {
			t.Errorf("question %d: %+v here, %+v there", q, got, there)
		}
	}
}

func TestWhenAServerLeavesItsPeopleGoOnAtAnother(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	c := a.enter(pass)
	c.do(`"is":"play"`)
	c.hearOwn()
	go a.h.Close()
	c.ends(wire.Leaving)
	h := hello(pass)
	h.N = len(c.log)
	there := b.enterAs(h)
	there.do(`"is":"pause"`)
	if f := there.frame("log"); f.N != len(c.log)+1 {
		t.Errorf("it begins with %d: expected %d", f.N, len(c.log)+1)
	}
}

// This test is not parallel: the horizon is an estimate from recent latencies, which other tests' bursts of work would disturb.
func TestAtTwoServersNothingIsStampedBeforeAHorizonThatWasGivenOut(t *testing.T) {
	a, b := pair(t)
	pass := a.opened()
	teacher, ben := a.enter(pass), b.enter(b.joined(pass.Code, "Ben"))
	teacher.has(3) // before that his server knows of no Ben
	teacher.do(`"is":"grant","to":[2],"can":7`)
	teacher.do(`"is":"play"`)
	ben.has(5)
	var acting sync.WaitGroup
	acting.Go(func() {
		for range 60 {
			ben.do(`"is":"act","do":"command n2 acquire"`)
			time.Sleep(100 * time.Millisecond)
		}
	})
	late, entries := 0, 0
	for h := int64(0); entries < 60; {
		f := teacher.next()
		for _, text := range f.E {
			var e struct{ T int64 }
			mustRead(t, text, &e)
			if entries++; e.T <= h {
				late++
			}
		}
		h = f.H
	}
	acting.Wait()
	if late > 3 {
		t.Errorf("%d of %d entries were stamped before the horizon", late, entries)
	}
}
