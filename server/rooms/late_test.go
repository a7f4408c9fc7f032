package rooms

import (
	"encoding/json"
	"fmt"
	"sync"
	"testing"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
)

// long makes a room whose log has n entries more, as if people had acted in it.
func (s *site) long(room string, n int) {
	s.t.Helper()
	for k := 0; k < n; {
		var es []json.RawMessage
		for ; k < n && len(es) < 64; k++ {
			e := roomlog.Entry{By: 1, K: int64(k) + 1, Is: "act", Do: fmt.Sprintf("command n%d acquire", k%3+1)}
			es = append(es, e.Append(nil))
		}
		if _, err := s.h.journal.Append(s.t.Context(), room, es...); err != nil {
			s.t.Fatal(err)
		}
	}
}

func TestWhoComesLateGetsTheWholeLogWhileItGrows(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	s.long(pass.Room, 1234)
	first := s.enter(pass)
	first.has(1236)
	var late sync.WaitGroup
	class := make([]*client, 12)
	for i := range class {
		late.Go(func() { class[i] = s.enter(s.joined(pass.Code, fmt.Sprint("Student ", i))) })
		first.do(`"is":"act","do":"command n1 acquire"`)
	}
	late.Wait()
	all := 1236 + 2*len(class)
	first.has(all)
	for _, c := range class {
		c.has(all)
		same(t, first, c)
	}
}

func TestWhoComesBackGetsWhatHeLacks(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	s.long(pass.Room, 1100)
	for _, c := range []struct{ has, first int }{{1, 2}, {499, 500}, {500, 501}, {1101, 1102}, {99_999, 1}, {-3, 1}} {
		h := hello(pass)
		h.N = c.has
		back := s.enterAs(h)
		if f := back.frame("log"); f.N != c.first {
			t.Errorf("who has %d entries gets those from %d on, expected %d", c.has, f.N, c.first)
		}
	}
	h := hello(pass)
	h.N = 1102
	if f := s.enterAs(h).frame("tick"); f.H == 0 {
		t.Error("who has everything is not told up to when the log is complete")
	}
}

func TestABusyRoomGetsFewerFramesThanEntries(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	c := s.enter(pass)
	c.has(2)
	began, frames := time.Now(), 0
	go s.long(pass.Room, 2000)
	for len(c.log) < 2002 {
		if c.next().M == "log" {
			frames++
		}
	}
	if most := framesBurst + 2 + int(time.Since(began)/framesEach); frames > most {
		t.Errorf("%d frames in %v: expected %d at most", frames, time.Since(began), most)
	}
}

func TestThoseWhoComeLateShareFrames(t *testing.T) {
	t.Parallel()
	var log tape
	for i := range 1700 {
		log.add(journal.Entry{Index: i + 1, Stamp: int64(i), Body: []byte(`{"is":"beat"}`)})
	}
	log.tell(0)
	one, other := log.rest(0), log.rest(500)
	if len(one) != 4 || len(other) != 3 || one[1] != other[0] || one[2] != other[1] {
		t.Errorf("%d and %d frames, or none in common", len(one), len(other))
	}
}
