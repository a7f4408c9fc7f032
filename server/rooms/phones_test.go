package rooms

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/protocols/play/roleplay"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/guest"
	"quorumlab/server/rooms/wire"
	"quorumlab/server/servertest/cluster/clustertest"
)

// A class is the phones of one room, and what they have been told is saved.
type class struct {
	t      *testing.T
	ctx    context.Context
	absent guest.Place // of the player who left
	left   int         // that participant
	midway func()      // called when killAfter answers are acknowledged

	mu         sync.Mutex
	acked      map[int][]roleplay.Answer // by table
	answers    int
	doubleTaps int
}

const killAfter = 12

func TestThirtyPhonesFinishARoundThroughAServerRestart(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	dir, addr := t.TempDir(), clustertest.FreeAddress(t)
	kill := start(t, dir, addr)
	defer func() { kill() }()
	s := &site{t: t, url: "http://" + addr}
	enter := func(pass wire.Pass) *guest.Guest {
		g := guest.Enter(ctx, guest.Config{Servers: []string{s.url}, Pass: pass, Protocol: all.Protocol})
		t.Cleanup(g.Leave)
		return g
	}
	pass, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, V: roomlog.PlayingVersion, Page: "/roles/twophase"})
	if status != http.StatusOK {
		t.Fatal(no)
	}
	phones := make([]*guest.Guest, 30)
	for i := range phones {
		phones[i] = enter(s.joined(pass.Code, fmt.Sprint("Student ", i)))
	}
	if out, err := enter(pass).Do(ctx, roomlog.Entry{Is: "tables", Do: "twophase", Limit: 4}); err != nil || out.Reason != "" {
		t.Fatal(out, err)
	}

	// Everyone presses Start at once. Then the first student leaves, so table 1 can't finish before the restart.
	midway := make(chan struct{})
	c := &class{t: t, ctx: ctx, left: 2, midway: func() { kill(); close(midway) }, acked: map[int][]roleplay.Answer{}}
	places := make([]guest.Place, len(phones))
	for i, g := range phones {
		places[i] = c.place(g, guest.Place{})
	}
	var work sync.WaitGroup
	for i, g := range phones {
		work.Go(func() {
			c.counts(g, places[i].Round((places[i].Table-1)%3, 0, int64(places[i].Table)))
			places[i] = c.place(g, places[i])
		})
	}
	work.Wait()
	phones[0].Leave()
	c.absent = places[0]
	for i := 1; i < len(phones); i++ {
		work.Go(func() { places[i] = c.play(phones[i], places[i]) })
	}
	select {
	case <-midway:
		kill = start(t, dir, addr)
		post[struct{}](s, fmt.Sprintf("/victim/%s/gone/%d", pass.Room, c.left), nil)
	case <-ctx.Done():
	}
	if work.Wait(); t.Failed() {
		return
	}

	reader := s.enter(pass)
	reader.has(reader.welcome.N)
	first := 0
	for i, size := range []int{4, 4, 4, 4, 4, 4, 3, 3} {
		table := i + 1
		deal := roleplay.Deal{Round: i % 3, Seed: uint64(table), Answers: c.acked[table]}
		slices.SortFunc(deal.Answers, func(a, b roleplay.Answer) int { return cmp.Compare(a.Q, b.Q) })
		for seat := range size {
			deal.Players = append(deal.Players, roleplay.Player{Seat: seat})
		}
		if logged := reader.room.Tables().All[i]; fmt.Sprint(logged.Deal) != fmt.Sprint(deal) || len(logged.Played) != 1 {
			t.Errorf("table %d: the log has %+v, want one earlier deal and %+v", table, logged, deal)
		}
		replay, err := roleplay.Play(all.Protocol("twophase"), deal)
		if err != nil || replay.Turn() != nil {
			t.Fatalf("table %d: the acknowledged answers %v don't finish the round: %v", table, deal.Answers, err)
		}
		for seat, p := range places[first : first+size] {
			if first+seat > 0 && !reflect.DeepEqual(p.Game.Debrief(p.Seat), replay.Debrief(seat)) {
				t.Errorf("table %d, seat %d: the phone shows %+v, want %+v", table, seat, p.Game.Debrief(p.Seat), replay.Debrief(seat))
			}
		}
		t.Logf("table %d: %s after %v", table, replay.Debrief(-1).Verdict, deal.Answers)
		first += size
	}
	if skipped := slices.ContainsFunc(c.acked[1], func(a roleplay.Answer) bool { return a.Option == "" }); !skipped || c.doubleTaps == 0 {
		t.Errorf("want a skipped player and double taps, got %v and %d", skipped, c.doubleTaps)
	}
}

// place waits for a change at a phone's table.
func (c *class) place(g *guest.Guest, since guest.Place) guest.Place {
	p, err := g.Place(c.ctx, since)
	if err != nil {
		c.t.Errorf("table %d is stuck after %v: %v", since.Table, since.Deal.Answers, err)
	}
	return p
}

// play answers a seat's questions at random, skips the absent player's, and returns the place when the round is over.
func (c *class) play(g *guest.Guest, p guest.Place) guest.Place {
	for ; p.Game != nil && p.Game.Turn() != nil; p = c.place(g, p) {
		turn := p.Game.Turn()
		switch {
		case turn.Seat == p.Seat:
			random := rand.New(rand.NewPCG(uint64(p.Table), uint64(turn.Q)))
			entry := p.Choice(turn.Offers[random.IntN(len(turn.Offers))].Option)
			var taps sync.WaitGroup
			if random.IntN(3) == 0 {
				taps.Go(func() { c.answer(g, entry) })
				c.mu.Lock()
				c.doubleTaps++
				c.mu.Unlock()
			}
			c.answer(g, entry)
			taps.Wait()
		case p.Table == c.absent.Table && turn.Seat == c.absent.Seat:
			if g.Wait(c.ctx, func(r *roomlog.Room) bool { return r.Absent(c.left) }) == nil {
				c.answer(g, p.Choice(""))
			}
		}
	}
	return p
}

// answer sends a choice, and records it if it is acknowledged.
func (c *class) answer(g *guest.Guest, e roomlog.Entry) {
	if !c.counts(g, e) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.acked[e.Table] = append(c.acked[e.Table], roleplay.Answer{Q: e.Q, Option: e.Do})
	if c.answers++; c.answers == killAfter {
		c.midway()
	}
}

// counts sends an entry that may lose a race, and reports whether it took effect.
func (c *class) counts(g *guest.Guest, e roomlog.Entry) bool {
	out, err := g.Do(c.ctx, e)
	if err != nil && !errors.Is(err, guest.ErrUnknown) || out.Reason != "" && out.Reason != roomlog.Stale {
		c.t.Errorf("%s: %+v, %v", e.Append(nil), out, err)
	}
	return err == nil && out.Reason == ""
}

// backdate is a victim's handler that saves a test the wait for awayTime: a participant without a connection has been gone that long.
func (h *Rooms) backdate(w http.ResponseWriter, req *http.Request) {
	r, err := h.room(req.Context(), req.PathValue("room"))
	if err != nil {
		panic(err)
	}
	p, _ := strconv.Atoi(req.PathValue("p"))
	r.mu.Lock()
	defer r.mu.Unlock()
	r.presence.gone[p] = time.Now().Add(-awayTime)
	r.attend(time.Now())
	fmt.Fprint(w, "{}")
}
