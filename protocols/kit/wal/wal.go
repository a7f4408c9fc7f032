// Package wal keeps an engine's write-ahead log: records since the last checkpoint, and the checkpoint that takes their place
// every so often, so that neither the disk nor a restart grows with the run.
//
// A log begins where the last checkpoint was taken, or, when a crash came between the two, before it: so to carry out a record
// that the checkpoint has already must change nothing.
package wal

import "quorumlab/protocols/engine"

// What lies on a disk.
const (
	Checkpoint = "checkpoint" // all that the records before it came to
	Records    = "wal"
)

// Least is how many records a log holds before a checkpoint is taken.
const Least = 32

// A Log is a node's write-ahead log since its last checkpoint.
type Log[R any] []R

// Open reads a disk: into state, a pointer, what was written at the last checkpoint, and the records since. It tells whether
// there was a checkpoint.
func Open[R any](disk *engine.Disk, state any) (Log[R], bool) {
	had := disk.Get(Checkpoint, state)
	return engine.Records[R](disk, Records), had
}

// Append writes a record. What rests on it leaves the node when it is durable.
func (l *Log[R]) Append(r R, out *engine.Out) {
	*l = append(*l, r)
	out.Append(Records, &(*l)[len(*l)-1])
}

// Full tells whether to take a checkpoint of a state that has so many things in it: rarely enough that what it writes is no more
// than the records were.
func (l *Log[R]) Full(things int) bool { return len(*l) >= max(Least, things) }

// Checkpoint writes state, a pointer, and drops the records that led to it. Where a crash tears the two apart the state is there.
func (l *Log[R]) Checkpoint(state any, out *engine.Out) {
	out.Persist(Checkpoint, state)
	out.DropFirst(Records, len(*l))
	clear(*l)
	*l = (*l)[:0]
}
