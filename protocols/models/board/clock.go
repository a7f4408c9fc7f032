package board

import (
	"cmp"
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// Heard is the causal context that every message carries: a Lamport clock and a vector of known posts.
type Heard struct {
	Clock int   // the sender's Lamport clock
	Knows []int // for each client, in ID order, the sequence number of its latest post that the sender knows about
}

// tick advances the clock for a local event.
func (h *Heard) tick() { h.Clock++ }

// merge advances the clock past that of a received message and adds the posts that its sender knew about.
func (h *Heard) merge(o Heard) {
	h.Clock = max(h.Clock, o.Clock) + 1
	for len(h.Knows) < len(o.Knows) { // the sender knows of clients that were added later
		h.Knows = append(h.Knows, 0)
	}
	for i, n := range o.Knows {
		h.Knows[i] = max(h.Knows[i], n)
	}
}

// clone returns a copy to send in a message.
func (h *Heard) clone() Heard { return Heard{h.Clock, slices.Clone(h.Knows)} }

// A Stamp is a timestamp: either a physical time or a Lamport clock value. The other field is zero.
type Stamp struct {
	At    engine.Time
	Clock int
}

func (s Stamp) compare(t Stamp) int {
	return cmp.Or(cmp.Compare(s.At, t.At), cmp.Compare(s.Clock, t.Clock))
}

func (s Stamp) String() string {
	if s.Clock > 0 {
		return strconv.Itoa(s.Clock)
	}
	return s.At.String()
}

// An Entry is a post with its timestamp.
type Entry struct {
	Author  engine.NodeID
	Number  int // the author's sequence number, from 1
	Answers engine.NodeID
	Server  engine.NodeID // the server that assigned the timestamp
	Stamp   Stamp
	Knows   []int // the posts that its author and server knew about, including this one
}

// compare orders entries for display. It breaks ties because two posts can have the same timestamp.
func (e *Entry) compare(f *Entry) int {
	return cmp.Or(e.Stamp.compare(f.Stamp), cmp.Compare(e.Server, f.Server), cmp.Compare(e.Author, f.Author), cmp.Compare(e.Number, f.Number))
}

// follows reports whether f happened before e: e's author or server knew about f.
func (e *Entry) follows(f *Entry) bool {
	i := f.Author.Index() - 1
	return (e.Author != f.Author || e.Number != f.Number) && i < len(e.Knows) && e.Knows[i] >= f.Number
}
