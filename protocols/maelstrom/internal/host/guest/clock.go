package guest

import (
	"time"

	"quorumlab/protocols/maelstrom/internal/host/memfs"
)

const (
	// clockRead is how long reading the clock takes. A frozen clock would hang every loop that waits for it to change.
	clockRead = 100 * time.Nanosecond

	// maxLead is how far reads may move a guest's clock ahead of the run's, before the guest waits for the others to catch up.
	maxLead = time.Millisecond

	// A guest that polls spinPolls times without result is in a busy loop, which would stop time. It sleeps for spinSleep, or until
	// there is input.
	spinPolls = 100
	spinSleep = time.Millisecond
)

// WASI's clocks. The two for CPU time, between these, show the same as the monotonic one.
const (
	clockRealtime = 0
	lastClock     = 3
)

// wallClock returns Unix nanoseconds.
func (g *Guest) wallClock() int64 { return g.epoch + int64(g.clock) }

func (g *Guest) reading(clockID uint64) int64 {
	if clockID == clockRealtime {
		return g.wallClock()
	}
	return int64(g.clock)
}

func (g *Guest) clockResGet(p params) memfs.Errno {
	if p.u32(0) > lastClock {
		return memfs.ErrInvalid
	}
	g.put64(p.u32(1), 1)
	return 0
}

func (g *Guest) clockTimeGet(p params) memfs.Errno {
	if p.u32(0) > lastClock {
		return memfs.ErrInvalid
	}
	g.clock += clockRead
	for g.clock > g.now+maxLead {
		g.busy = !g.polled
		g.suspend(g.clock)
	}
	g.put64(p.u32(2), g.reading(p.u32(0)))
	return 0
}

func (g *Guest) schedYield(params) memfs.Errno {
	g.countEmptyPoll()
	return 0
}

// countEmptyPoll notes a call that found nothing to do and did not wait, and turns a run of them into a short sleep.
func (g *Guest) countEmptyPoll() {
	g.emptyPolls++
	if g.emptyPolls >= spinPolls {
		g.emptyPolls = 0
		g.suspend(g.clock + spinSleep)
	}
}
