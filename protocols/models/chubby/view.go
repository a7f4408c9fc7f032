package chubby

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/locks"
)

const panelLocks = "locks"

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "master", Shape: engine.Double, Means: "handles all requests for the cell", AtOnce: true},
		{Name: "replica", Shape: engine.Circle, Means: "stores a copy of the cell's state", AtOnce: true},
		{Name: "file server", Shape: engine.Hexagon, Means: "receives writes from lock holders"},
		{Name: "idle", Shape: engine.Pill, Means: "a client that holds no lock", AtOnce: true},
		{Name: "holder", Label: "lock holder", Shape: engine.Square, Means: "a client that believes it holds a lock", AtOnce: true},
		{Name: "jeopardy", Label: "in jeopardy", Shape: engine.Diamond, Means: "a client whose local lease has expired, so its session may have ended", AtOnce: true},
		{Name: "expired", Shape: engine.Octagon, Means: "a client whose session has expired", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "KeepAlive", Intent: engine.Beat, Means: "opens a session or renews its lease"},
		{Name: "KeptAlive", Intent: engine.Yes, Means: "the session lease is extended; may carry a cache invalidation"},
		{Name: "Expired", Intent: engine.No, Means: "the session has expired"},
		{Name: "NotMaster", Intent: engine.No, Means: "this replica is not the master"},
		{Name: "FailOver", Intent: engine.Tell, Means: "announces a new master and its epoch number"},
		{Name: "Acquire", Intent: engine.Ask, Means: "requests a lock and waits until it is available"},
		{Name: "TryAcquire", Intent: engine.Ask, Means: "requests a lock without waiting"},
		{Name: "Release", Intent: engine.Tell, Means: "releases a lock"},
		{Name: "CheckSequencer", Intent: engine.Ask, Means: "asks the master whether a sequencer is still valid"},
		{Name: "GetContents", Intent: engine.Ask, Means: "reads the cell's file"},
		{Name: "SetContents", Intent: engine.Data, Means: "writes the cell's file"},
		{Name: "Answer", Intent: engine.Yes, Means: "the result of a call"},
		{Name: "Write", Intent: engine.Data, Means: "a write to the file server, with the lock's sequencer"},
		{Name: "Reply", Intent: engine.Yes, Means: "whether the file server accepted the write"},
	}
}

// View shows a replica's sessions and file. The master also shows the locks.
func (n *replica) View(v *engine.View) {
	v.Tier(0)
	v.Status("replica")
	if n.isMaster {
		v.Status("master")
		v.Epoch(int64(n.epoch))
	}
	if v.Brief() {
		return
	}
	for _, s := range n.cell.Sessions {
		if s.Live {
			v.Fieldf(s.Client.String()+"'s session", "number %", lives.Count(s.No))
		}
	}
	if n.cell.File != "" {
		v.Field("file", n.cell.File)
	}
	if !n.isMaster {
		return
	}
	for i := range n.cell.Locks.Locks {
		k := &n.cell.Locks.Locks[i]
		row := v.Row(panelLocks)
		row.Name = k.Name + " on " + n.ID.String() // a crashed or deposed master still has its own copy
		row.Cell(holderOf(k), 0, engine.Unmarked)
		row.Cell("generation "+strconv.Itoa(k.Generation), 0, engine.Unmarked)
	}
}

func holderOf(k *locks.Lock) string {
	switch {
	case k.Closed:
		return "lock-delay of " + k.Delay.Readable()
	case k.Holder == 0:
		return "free"
	}
	return k.Holder.String()
}

// View shows the last value written under each lock.
func (s *server) View(v *engine.View) {
	v.Tier(2)
	v.Status("file server")
	if v.Brief() {
		return
	}
	for _, g := range s.Guards {
		if g.Newest > 0 {
			v.Fieldf(g.Lock, "% (generation %)", g.Value, g.Newest)
		}
	}
	v.Field("accepted writes", s.Taken)
	v.Field("rejected writes", s.Stale)
}

// View shows the client's own view of its session and locks.
func (c *client) View(v *engine.View) {
	v.Tier(1)
	v.Status("idle")
	switch {
	case c.state == jeopardy:
		v.Status("jeopardy")
	case c.state == expired:
		v.Status("expired")
	case c.believesHolder():
		v.Status("holder")
	}
	if v.Brief() {
		return
	}
	for _, s := range c.locks {
		v.Fieldf("lock "+s.Lock, "generation %", s.Generation)
	}
	if c.cached {
		v.Field("cached file", c.file)
	}
}
