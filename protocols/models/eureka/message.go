package eureka

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// Client requests. Request is the client's ID for the attempt, so that late responses can be ignored.
type (
	Register struct {
		Request int `id:"true"`
	}
	Renew struct {
		Request int `id:"true"`
	}
	Cancel struct {
		Request int `id:"true"`
	}
	// Fetch requests the full registry, or the recent changes if Delta is set.
	Fetch struct {
		Request int `id:"true"`
		Delta   bool
	}
)

// Server responses.
type (
	// Status is the HTTP response to an instance's request. A caller receives it if the registry is not ready.
	Status struct {
		Request int `id:"true"`
		Code    int
	}
	// Applications is the full registry.
	Applications struct {
		Request   int `id:"true"`
		Instances []engine.NodeID
	}
	// Delta holds the changes of the last 3 minutes and the resulting instance count.
	Delta struct {
		Request int `id:"true"`
		Changes []change
		Count   int
	}
)

// A change is the registration or removal of an instance.
type change struct {
	Instance engine.NodeID
	Gone     bool
}

// Peer-to-peer replication.
type (
	// Replicate forwards an instance's registration, renewal or cancellation.
	Replicate struct {
		Action   Action
		Instance engine.NodeID
	}
	// Missing responds to a replicated renewal for an instance that the peer does not know.
	Missing struct{ Instance engine.NodeID }
)

// An Action is the type of a client request.
type Action string

const (
	register Action = "Register"
	renew    Action = "Heartbeat"
	cancel   Action = "Cancel"
	fetchAll Action = "Refresh"
	fetchNew Action = "Refresh_Delta"
)

// HTTP status codes.
const (
	ok        = 200
	noContent = 204 // registered
	forbidden = 403 // the registry is not ready
	notFound  = 404
)

// Label returns the status code.
func (m Status) Label() string { return strconv.Itoa(m.Code) }

// Intent distinguishes errors from successes.
func (m Status) Intent() engine.Intent {
	if m.Code >= forbidden {
		return engine.No
	}
	return engine.Ack
}

// Label returns the number of instances.
func (m Applications) Label() string { return strconv.Itoa(len(m.Instances)) }

// Label returns the hash code against which a caller checks its list.
func (m Delta) Label() string { return "UP_" + strconv.Itoa(m.Count) + "_" }

// Label names the instance.
func (m Replicate) Label() string { return string(m.Action) + " " + m.Instance.String() }

// Label names the instance.
func (m Missing) Label() string { return m.Instance.String() }

// Timers of instances and callers.
type (
	heartbeat struct{}
	refresh   struct{}
	// timeout is the timeout of one attempt.
	timeout struct {
		Request int `arg:"true" id:"true"`
	}
)

// Timers of servers.
type (
	expire struct {
		Instance engine.NodeID `arg:"true"`
	}
	minute struct{} // ends a renewal counting window
	evict  struct{}
	cache  struct{}
	// forget drops the changes up to sequence number Change from the delta queue.
	forget struct {
		Change int `arg:"true"`
	}
	threshold struct{}
	sync      struct{}
	ready     struct{} // starts serving fetches after an empty sync
)
