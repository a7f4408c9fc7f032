package guest

import (
	"fmt"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/rooms/wire"
)

// Everybody compares at the same events: at some of each so many-th, and where the room stands.
const (
	agreeEach = 4096
	agreeTime = 2 * time.Second // between two of them
)

// agree computes the run as a display shows it, and tells the server now and then which hash it has.
func (g *Guest) agree() {
	err := g.Arrive(g.ctx)
	for err == nil {
		select {
		case <-time.After(agreeTime):
			err = g.compare()
		case <-g.ctx.Done():
			return
		}
	}
	if g.ctx.Err() == nil {
		g.tell("Can't compare this run with other participants: " + engine.Plain(err.Error()))
	}
}

// compare has the server hold the run against the others'. When it has said before that they have another, all was computed anew
// since, and it shows whether that is still so.
func (g *Guest) compare() error {
	branch, at := g.Shown()
	g.computing.Lock()
	defer g.computing.Unlock()
	run, err := g.follow(branch, at)
	if err != nil {
		return err
	}
	k := run.Recording().CountTo(at)
	g.mu.Lock()
	d, running := g.differs, g.room.Running()
	g.mu.Unlock()
	if d != nil && d.B == branch && d.Ev <= int64(k) {
		if err := g.judge(run, d); err != nil {
			return err
		}
	}
	ev := k
	if running {
		ev = common(g.since, k)
	}
	g.since = k
	h, err := hashAt(run, branch, ev)
	if err == nil && ev > 0 {
		g.compared(h)
	}
	return err
}

// common is the event to compare at, of those since the last look: that which most powers of two divide. So guests who look at other
// moments than each other, while a run races, still come to the same ones.
func common(since, k sim.EventID) sim.EventID {
	if k < since {
		since = 0
	}
	n := k / agreeEach
	for (n&(n-1))*agreeEach > since {
		n &= n - 1
	}
	return n * agreeEach
}

func hashAt(run *roomlog.Run, branch int, k sim.EventID) (wire.Hash, error) {
	act, x, err := run.HashAt(k)
	return wire.Hash{M: "hash", B: branch, Ev: int64(k), A: act, X: fmt.Sprintf("%016x", x)}, err
}

// compared sends a hash, unless it was the last that was sent. Another build has other hashes even for the same events, so one of
// this build would only make the server tell the room's browsers that they are out of sync.
func (g *Guest) compared(h wire.Hash) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if h != g.hash && !g.otherBuild {
		g.hash = h
		g.send(h)
	}
}

// differ takes the server's word that most others have another hash.
func (g *Guest) differ(d wire.Differ) {
	g.differs, g.run, g.hash = &d, nil, wire.Hash{}
}

// judge tells how a run that was computed anew compares with the others'.
func (g *Guest) judge(run *roomlog.Run, d *wire.Differ) error {
	h, err := hashAt(run, d.B, sim.EventID(d.Ev))
	if err != nil {
		return err
	}
	where := fmt.Sprintf("after event %d of %s", d.Ev, roomlog.BranchName(d.B))
	apart := h.X != d.Others
	if apart {
		g.tell(fmt.Sprintf("This run is out of sync %s: its hash is %s, but other participants have %s.", where, h.X, engine.Plain(d.Others)))
	} else {
		g.tell("This run was out of sync " + where + ". It was recomputed and now matches.")
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if apart != g.apart {
		g.apart = apart
		g.send(wire.Here{M: "here", Apart: apart})
	}
	g.differs = nil
	return nil
}
