package guest

import (
	"encoding/binary"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/host/memfs"
)

const (
	subscriptionSize, eventSize = 48, 32
	maxSubscriptions            = 1 << 16

	eventClock, eventRead, eventWrite = 0, 1, 2
	absoluteTime                      = 1 // a flag of a clock subscription

	// minSleep is the shortest sleep, as with Linux's timer slack. A loop of shorter ones would take millions of steps a second.
	minSleep = 50 * time.Microsecond
)

// A subscription is one thing for which a poll waits.
type subscription struct {
	userData uint64
	kind     byte
	errno    memfs.Errno
	stdin    bool          // it is ready when there is input
	deadline time.Duration // it is ready from then on; 0 for a file that is always ready, and for an error
}

func (g *Guest) isReady(s subscription) bool {
	return g.clock >= s.deadline || s.stdin && len(g.stdin) > 0
}

// pollOneoff waits until a subscription is ready, and reports all that are.
func (g *Guest) pollOneoff(p params) memfs.Errno {
	count := p.u32(2)
	if count == 0 || count > maxSubscriptions {
		return memfs.ErrInvalid
	}
	g.polled = true
	subscriptions := make([]subscription, 0, 4)
	if count > uint64(cap(subscriptions)) {
		g.machine.collector.poll(int(count) * subscriptionSize)
	}
	first := subscription{deadline: trace.Never} // ready as soon as any is
	for i := range count {
		s := g.parseSubscription(g.bytes(p.u32(0)+i*subscriptionSize, subscriptionSize))
		subscriptions = append(subscriptions, s)
		first.deadline = min(first.deadline, s.deadline)
		first.stdin = first.stdin || s.stdin
	}
	if g.isReady(first) {
		g.countEmptyPoll() // if the guest makes use of the result, it reads or prints, which resets the count
	}
	for !g.isReady(first) {
		g.emptyPolls = 0
		g.suspend(max(first.deadline, g.now+minSleep))
	}
	events := 0
	for _, s := range subscriptions {
		if g.isReady(s) {
			g.putEvent(p.u32(1)+uint64(events)*eventSize, s)
			events++
		}
	}
	g.put32(p.u32(3), events)
	return 0
}

func (g *Guest) parseSubscription(raw []byte) subscription {
	s := subscription{userData: binary.LittleEndian.Uint64(raw), kind: raw[8]}
	subject := uint64(binary.LittleEndian.Uint32(raw[16:])) // a clock or a descriptor
	switch {
	case s.kind == eventClock && subject <= lastClock:
		absolute := binary.LittleEndian.Uint16(raw[40:])&absoluteTime != 0
		s.deadline = g.deadline(subject, binary.LittleEndian.Uint64(raw[24:]), absolute)
	case s.kind != eventRead && s.kind != eventWrite:
		s.errno = memfs.ErrInvalid
	case g.descriptor(subject) == nil:
		s.errno = memfs.ErrBadFile
	case s.kind == eventRead && g.descriptor(subject).file.Kind == memfs.Stdin:
		s.stdin, s.deadline = true, trace.Never
	}
	return s
}

// deadline converts a timeout in nanoseconds to the run's time.
func (g *Guest) deadline(clockID, timeout uint64, absolute bool) time.Duration {
	const forever = 1 << 62 // 146 years; anything less can be added to a time
	if absolute {
		timeout -= min(timeout, uint64(g.reading(clockID)))
	}
	if timeout >= forever {
		return trace.Never
	}
	return g.clock + time.Duration(timeout)
}

func (g *Guest) putEvent(address uint64, s subscription) {
	event := g.zeroed(address, eventSize)
	binary.LittleEndian.PutUint64(event, s.userData)
	binary.LittleEndian.PutUint16(event[8:], uint16(s.errno))
	event[10] = s.kind
	if s.stdin {
		binary.LittleEndian.PutUint64(event[16:], uint64(len(g.stdin)))
	}
}
