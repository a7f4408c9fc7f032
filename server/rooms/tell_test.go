package rooms

import (
	"slices"
	"sync/atomic"
	"testing"

	"quorumlab/server/rooms/wire"
)

// A stepped room sends nothing by itself: its test runs the rounds.
type stepped struct {
	*room
	site    *site
	clients []*client
}

// openStepped returns a room of three whose clients have the whole log.
func openStepped(t *testing.T) stepped {
	s := open(t, nil)
	pass := s.opened()
	passes := []wire.Pass{pass, s.joined(pass.Code, "Ben"), s.joined(pass.Code, "Eve")}
	r, err := s.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	st := stepped{room: r, site: s}
	for _, p := range passes {
		c := s.enter(p)
		c.has(4)
		st.clients = append(st.clients, c)
	}
	st.when("the room is silent", func() bool {
		silent := !r.telling && len(r.sockets) == len(passes)
		r.telling = r.telling || silent
		return silent
	})
	return st
}

// when waits for a condition, which runs under the room's lock.
func (st stepped) when(what string, holds func() bool) {
	st.site.until(what, func() bool {
		st.mu.Lock()
		defer st.mu.Unlock()
		return holds()
	})
}

// log has the teacher write an entry, and waits until the room has it.
func (st stepped) log(entry string) {
	n := st.length()
	st.clients[0].do(entry)
	st.when("the entry is in the log", func() bool { return len(st.tape.entries) > n })
}

func (st stepped) round() []delivery {
	st.mu.Lock()
	defer st.mu.Unlock()
	round, _ := st.next(nil)
	return round
}

func TestNewEntriesOvertakeARoundAndReachThoseLeftOutFirstInOneFrame(t *testing.T) {
	t.Parallel()
	r := openStepped(t)
	r.log(`"is":"act","do":"crash n1"`)
	first := r.round()
	r.send(first[:1], new(atomic.Int64))
	r.log(`"is":"act","do":"crash n2"`)
	r.send(first[1:], new(atomic.Int64))
	second := r.round()
	if second[2].to != first[0].to || second[0].parcel != second[1].parcel {
		t.Errorf("the two sockets that were left out don't come first, with one frame: %v after %v", second, first)
	}
	r.send(second, new(atomic.Int64))
	for i, c := range r.clients {
		var sizes []int
		for len(c.log) < 6 {
			sizes = append(sizes, len(c.hear("log").E))
		}
		want := []int{2}
		if first[0].to.p == i+1 {
			want = []int{1, 1}
		}
		if !slices.Equal(sizes, want) {
			t.Errorf("participant %d got frames of %v entries, want %v", i+1, sizes, want)
		}
		same(t, c, r.clients[0])
	}
}

func TestTheRoundThatRemovesAParticipantIsNotOvertaken(t *testing.T) {
	t.Parallel()
	r := openStepped(t)
	r.log(`"is":"grant","to":3,"can":0`)
	round := r.round()
	r.log(`"is":"act","do":"crash n1"`)
	r.send(round, new(atomic.Int64))
	for _, d := range round {
		if d.to.told != 5 {
			t.Errorf("participant %d was sent %d entries, want 5", d.to.p, d.to.told)
		}
	}
}
