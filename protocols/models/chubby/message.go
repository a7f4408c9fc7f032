package chubby

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// Do is the type of a call, named as in §2.6.
type Do string

// The call types.
const (
	acquire        Do = "Acquire"
	tryAcquire     Do = "TryAcquire"
	release        Do = "Release"
	checkSequencer Do = "CheckSequencer"
	getContents    Do = "GetContents"
	setContents    Do = "SetContents"
)

// Messages to and from the cell.
type (
	// KeepAlive renews a session's lease. The first KeepAlive opens the session.
	KeepAlive struct {
		Session int `id:"true"`
		N       int
		Heard   int // ID of the last KeepAlive that got a response
		Master  int // the master's epoch, as far as the client knows
	}
	// KeptAlive extends the lease from the time KeepAlive N was sent.
	KeptAlive struct {
		Session    int `id:"true"`
		N          int
		Master     int
		Invalidate bool // the client must flush its cached copy of the file
	}
	// Expired tells a client that its session has expired.
	Expired struct {
		Session int `id:"true"`
	}
	// NotMaster redirects to the likely master, or has 0 if the replica knows of none.
	NotMaster struct{ Master engine.NodeID }
	// FailOver announces a new master and its epoch.
	FailOver struct{ Master int }

	// Call is an API call from a client or the file server.
	Call struct {
		Do         Do
		Session    int `id:"true"`
		N          int // N numbers the calls within the session
		Master     int
		Lock       string
		Generation int // of the sequencer being released or checked
		Value      string
	}
	// Answer is the response to a Call.
	Answer struct {
		Do         Do
		Session    int `id:"true"`
		N          int
		OK         bool
		Lock       string
		Generation int
		Value      string
		Keep       bool // the client may cache Value
	}
)

// Messages between clients and the file server.
type (
	// WriteRequest is a write protected by a lock, with the lock's sequencer.
	WriteRequest struct {
		Session    int `id:"true"`
		N          int
		Lock       string
		Generation int
		Value      string
	}
	// Reply reports whether the write was accepted.
	Reply struct {
		Session int `id:"true"`
		N       int
		Stale   bool
	}
)

// Kind returns the name of the call.
func (c Call) Kind() string { return string(c.Do) }

// Kind returns "Write".
func (WriteRequest) Kind() string { return "Write" }

// Intent is Yes if the call succeeded.
func (a Answer) Intent() engine.Intent { return intentOf(a.OK) }

// Intent is Yes if the write was accepted.
func (r Reply) Intent() engine.Intent { return intentOf(!r.Stale) }

func intentOf(ok bool) engine.Intent {
	if ok {
		return engine.Yes
	}
	return engine.No
}

// Label returns the call's argument.
func (c Call) Label() string {
	switch c.Do {
	case getContents:
		return ""
	case setContents:
		return c.Value
	case checkSequencer, release:
		return numbered(c.Lock, c.Generation)
	}
	return c.Lock
}

// Label returns the call's result.
func (a Answer) Label() string {
	switch {
	case a.Do == getContents:
		return a.Value
	case !a.OK:
		return "no"
	case a.Do == setContents:
		return ""
	}
	return numbered(a.Lock, a.Generation)
}

// Label returns the value and the lock generation.
func (w WriteRequest) Label() string { return numbered(w.Value, w.Generation) }

// Label returns the reason for a rejection.
func (r Reply) Label() string {
	if r.Stale {
		return "stale"
	}
	return ""
}

func numbered(what string, generation int) string { return what + " #" + strconv.Itoa(generation) }

// Epoch returns the master's epoch as known to the sender.
func (k KeepAlive) Epoch() int64 { return int64(k.Master) }

// Epoch returns the master's epoch.
func (k KeptAlive) Epoch() int64 { return int64(k.Master) }

// Epoch returns the master's epoch.
func (f FailOver) Epoch() int64 { return int64(f.Master) }

// Epoch returns the master's epoch as known to the sender.
func (c Call) Epoch() int64 { return int64(c.Master) }
