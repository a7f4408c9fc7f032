package quorum

import (
	"cmp"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/register"
)

// A Number is a version, which orders writes. The zero value precedes all writes.
type Number struct {
	Count int           // a counter, or microseconds with numbers=clock
	By    engine.NodeID // the client that issued it
	Life  int           // that client's restart count
}

func (n Number) compare(m Number) int {
	return cmp.Or(cmp.Compare(n.Count, m.Count), cmp.Compare(n.By, m.By), cmp.Compare(n.Life, m.Life))
}

// String formats the version as (2, c1).
func (n Number) String() string {
	if n == (Number{}) {
		return "none"
	}
	return "(" + strconv.Itoa(n.Count) + ", " + n.By.String() + ")"
}

// A Copy is a value and its version, as stored on a replica.
type Copy struct {
	Number Number
	Value  string
}

func (c Copy) text() string {
	if c.Number == (Number{}) {
		return "nothing"
	}
	return register.Text(c.Value) + ", version " + c.Number.String()
}

// A Request is a request ID: the client's restart count and a sequence number.
type Request struct{ Life, N int }

// Messages between clients and replicas.
type (
	Read    struct{ Req Request } // requests the replica's copy
	Version struct {              // the response to Read
		Req  Request
		Copy Copy
	}
	Write struct { // stores Copy unless the replica has a newer version
		Req  Request
		Copy Copy
	}
	Written struct{ Req Request } // this version or a newer one is on disk
)

func (m Version) Label() string { return "with value " + register.Text(m.Copy.Value) }
func (m Write) Label() string   { return register.Text(m.Copy.Value) }
func (m Version) Text() string  { return "Version " + m.Copy.text() }
func (m Write) Text() string    { return "Write " + m.Copy.text() }
func (Read) Text() string       { return "Read" }
func (Written) Text() string    { return "Written" }
func (m Version) Epoch() int64  { return int64(m.Copy.Number.Count) }
func (m Write) Epoch() int64    { return int64(m.Copy.Number.Count) }

// Operation results, in addition to those in package register.
type (
	TimedOut  struct{} // no quorum in time; a write may still take effect
	OneWriter struct{} // only c1 may write
)

func (TimedOut) Text() string  { return "timed out" }
func (OneWriter) Text() string { return "refused: only c1 may write" }

// Unsure marks the outcome as unknown.
func (TimedOut) Unsure() {}

// Refuses marks the result as a refusal.
func (OneWriter) Refuses() {}
