// Package lives provides incarnation numbers, which keep request IDs unique across restarts.
//
// An in-memory counter resets when a node crashes. A late response can then match a new request, or a server can drop a new request as
// a duplicate. Real systems avoid this with connections or random IDs. [Begin] persists a restart count and gives each incarnation its
// own ID range:
//
//	case engine.Start:
//		c.calls = lives.Begin(e, out)
//
// Tag the fields that hold such IDs with id:"true", and pass an ID through [engine.IDText] or [Count] before showing it.
//
// The restart count is stored on the node's disk. A node that has lost its disk gets the count from the kernel.
package lives

import "quorumlab/protocols/engine"

const (
	diskLife = "life"                   // disk key of the restart count
	numbers  = engine.IDsPerIncarnation // size of each incarnation's ID range
)

// Begin returns the base of this incarnation's ID range; IDs start just above it. For the first incarnation it returns 0 and writes
// nothing. A node calls it once, at startup.
func Begin(e engine.Start, out *engine.Out) int { return Restarts(e, out) * numbers }

// Restarts returns the node's restart count and persists it. Nothing is written before the first restart. A node calls it
// once, at startup.
func Restarts(e engine.Start, out *engine.Out) (restarts int) {
	if e.Restart {
		e.Disk.Get(diskLife, &restarts)
		restarts = max(restarts, e.LostRestarts) + 1
		out.Persist(diskLife, restarts)
	}
	return restarts
}

// Resume returns the counter that the caller persists under key, or 0 if it has never been written. If it may have been lost with the
// disk, Resume returns what Begin does.
func Resume(e engine.Start, key string, out *engine.Out) (counter int) {
	if !e.Disk.Get(key, &counter) && e.LostDisk {
		return Begin(e, out)
	}
	return counter
}

// Next returns the number of this incarnation, from 1, for a node whose IDs carry it in a separate field. stored is the previous
// number on the node's disk, or 0 if there is none. A caller that persists nothing gets a number that changes only when the disk is lost.
func Next[N ~int | ~uint32 | ~uint64](e engine.Start, stored N) N {
	if e.LostDisk {
		stored = max(stored, N(e.LostRestarts)+1)
	}
	return stored + 1
}

// Count returns an ID's position within its incarnation. Use it to display IDs.
func Count(number int) int { return number % numbers }

// Began returns the base of the ID range that contains number, as returned by Begin.
func Began(number int) int { return number - Count(number) }

// Of returns the incarnation, from 1, whose ID range contains number.
func Of(number int) int { return number/numbers + 1 }
