package cluster_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/guest"
	"quorumlab/server/rooms/wire"
	"quorumlab/server/servertest/cluster/clustertest"
)

func TestWhoComesToAServerReadsAllThatItHasSaid(t *testing.T) {
	t.Parallel()
	l := &lab{t: t, sites: []site{{Addr: clustertest.FreeAddress(t), Dir: t.TempDir()}}}
	l.sites[0].start(t)
	c := l.class(roomlog.LatestVersion)
	var readers sync.WaitGroup
	for i := range 4 {
		readers.Go(func() {
			for range 25 {
				call := c.history.now()
				g := c.enter(0, c.pass, true)
				if err := g.Arrive(t.Context()); err != nil {
					t.Error(err)
				}
				c.history.note(100+i, call, nil, seen(view{}, g.Log()))
				g.Leave()
			}
		})
	}
	readers.Wait()
	c.ends()
}

func TestWhatCannotBeKeptIsRefusedAndNotHalfDone(t *testing.T) {
	if *rounds == 0 {
		t.Skip("it takes the time after which a server gives up: make chaos has it")
	}
	l := newLab(t)
	c := l.class(roomlog.LatestVersion)
	l.standby.Kill() // the primary commits nothing without it
	opening := wire.Opening{Name: "Eve", Scenario: sample}
	if _, err := guest.Open(t.Context(), l.addresses(0)[0], opening); err == nil {
		t.Error("a room was opened that can't be kept")
	}
	if _, err := guest.Join(t.Context(), l.addresses(1)[0], c.pass.Code, "Eve"); err == nil {
		t.Error("somebody has joined who can't be kept")
	}
	since := c.history.now()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	defer cancel()
	if out, err := c.teacher.Do(ctx, roomlog.Entry{Is: "speed", Num: 1, Den: 5}); err == nil && out.N > 0 {
		t.Errorf("entry %d was acknowledged without the standby", out.N)
	}
	for _, a := range c.authors {
		if a.acked.Load() > since {
			t.Errorf("author %d was told that an act is saved", a.id)
		}
	}
	l.check(l.standby.Start())
	c.well("with the standby again")
	pass, err := guest.Join(t.Context(), l.addresses(2)[0], c.pass.Code, "Eve")
	if err != nil {
		t.Errorf("who was refused can't join later: %v", err)
	}
	eve := c.enter(2, pass, false)
	defer eve.Leave()
	if err := eve.Arrive(t.Context()); err != nil {
		t.Fatal(err)
	}
	_ = eve.Wait(t.Context(), func(r *roomlog.Room) bool {
		if n := len(slices.DeleteFunc(slices.Clone(r.Participants()), func(p roomlog.Participant) bool { return p.Name != "Eve" })); n != 1 {
			t.Error(fmt.Sprint(n, " participants are called Eve"))
		}
		return true
	})
	c.ends()
}
