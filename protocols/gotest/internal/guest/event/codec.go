package event

import (
	"encoding/binary"
	"iter"
	"time"
)

// A codec writes or reads values, so that one function lays out both directions. Package gob would cost as much as the RPCs that
// the events describe, and would allocate while the runtime reports a panic.
type codec struct {
	data      []byte
	reading   bool
	truncated bool
}

// Append encodes an event.
func (e *Event) Append(data []byte) []byte {
	c := codec{data: data}
	e.walk(&c)
	return c.data
}

// All decodes events, and numbers them from 1. It ends at one that is cut short. Each is valid until the next.
func All(data []byte) iter.Seq2[int, *Event] {
	return func(yield func(int, *Event) bool) {
		c := codec{data: data, reading: true}
		var e Event
		for number := 1; len(c.data) > 0; number++ {
			e = Event{}
			if e.walk(&c); c.truncated || !yield(number, &e) {
				return
			}
		}
	}
}

func (e *Event) walk(c *codec) {
	kind, at := int(e.Kind), int(e.At)
	c.ints(&kind, &at, &e.Host, &e.Peer, &e.Call, &e.Index)
	e.Kind, e.At = Kind(kind), time.Duration(at)
	c.bool(&e.OK)
	c.strings(&e.Text, &e.Detail)
	switch e.Kind {
	case Made:
		for i := range length(c, &e.Peers) {
			c.ints(&e.Peers[i])
		}
	case Accepted, Reported, Applied:
		c.ints(&e.Entry.Term, &e.Entry.Command)
	case Sent, Replied:
		r := &e.RPC
		c.ints((*int)(&r.Method), &r.Term, &r.Entries, &r.Index, &r.Last.Term, &r.Last.Command, &r.Success)
	case Changed, Saved:
		s := &e.State
		c.ints(&s.Term, &s.Vote, &s.Commit, &s.First, &s.From)
		for i := range length(c, &s.Entries) {
			c.ints(&s.Entries[i].Term, &s.Entries[i].Command)
		}
		for i := range s.Places {
			c.strings(&s.Places[i])
		}
	}
}

func (c *codec) ints(values ...*int) {
	for _, v := range values {
		if !c.reading {
			c.data = binary.AppendVarint(c.data, int64(*v))
		} else if n, size := binary.Varint(c.data); size > 0 {
			*v, c.data = int(n), c.data[size:]
		} else {
			c.truncated = true
		}
	}
}

func (c *codec) bool(b *bool) {
	n := 0
	if *b {
		n = 1
	}
	c.ints(&n)
	*b = n == 1
}

// size writes or reads a number of items, each of at least one byte.
func (c *codec) size(n int) int {
	if c.ints(&n); c.reading && (n < 0 || n > len(c.data)) {
		c.truncated = true
		return 0
	}
	return n
}

func (c *codec) strings(values ...*string) {
	for _, s := range values {
		if n := c.size(len(*s)); c.reading {
			*s, c.data = string(c.data[:n]), c.data[n:]
		} else {
			c.data = append(c.data, *s...)
		}
	}
}

// length writes or reads the length of a list, and makes room for its items.
func length[T any](c *codec, list *[]T) int {
	n := c.size(len(*list))
	if c.reading && n > 0 {
		*list = make([]T, n)
	}
	return n
}
