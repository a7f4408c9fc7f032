package eventsourcing

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// A Name is an event ID. It identifies one attempt at an operation, and the store deduplicates appends by it.
type Name struct {
	Client       engine.NodeID
	Life, N, Try int // the client's restart count, the operation within that incarnation, and the attempt
}

// operation returns the ID shared by all attempts at an operation.
func (n Name) operation() Name {
	n.Try = 0
	return n
}

// Messages to and from clients.
type (
	// Read requests the events starting at version From.
	Read struct {
		Name  Name
		From  int
		Whole bool // don't start from a snapshot
	}
	// Events is the response to Read. Before is a snapshot if the reader starts from scratch.
	Events struct {
		Name   Name
		Before Account
		Events []Event
	}
	// Append appends an event.
	Append struct {
		Event    Event
		Expected int // the version that the latest event must have
	}
	// Query requests the balance from a projection.
	Query struct{ Name Name }
	// Reply is the response to an Append or a Query.
	Reply struct {
		Name   Name
		Result any
	}
)

// Messages between the store and projections.
type (
	// Subscribe requests all existing and future events starting at version From.
	Subscribe struct {
		Build int // the projection's rebuild count; messages for earlier builds are ignored
		From  int
		Whole bool // don't start from a snapshot
	}
	// Subscribed confirms a subscription.
	Subscribed struct {
		Build  int
		Before Account // the snapshot to start from, if any, for a projection with no state
		Last   int     // the version of the latest event
	}
	// EventAppeared delivers an event to a subscriber.
	EventAppeared struct {
		Version int
		Event   Event
		Last    int // the version of the latest event
	}
	// Ack acknowledges all events before version Next.
	Ack struct{ Build, Next int }
	// SubscriptionDropped tells a projection to resubscribe.
	SubscriptionDropped struct{}
)

// Kind returns the kind of the result.
func (m Reply) Kind() string { return engine.KindOf(m.Result) }

// Label returns the starting version.
func (m Read) Label() string { return "from " + strconv.Itoa(m.From) }

// Label returns the number of events.
func (m Events) Label() string { return strconv.Itoa(len(m.Events)) }

// Label returns the event's effect.
func (m Append) Label() string { return m.Event.String() }

// Label returns the balance, if the result has one.
func (m Reply) Label() string {
	if a, is := m.Result.(Amount); is {
		return dollars(a.Dollars)
	}
	return ""
}

// Label returns the starting version.
func (m Subscribe) Label() string { return "from " + strconv.Itoa(m.From) }

// Label returns the event's effect.
func (m EventAppeared) Label() string { return m.Event.String() }

// Label returns the checkpoint.
func (m Ack) Label() string { return strconv.Itoa(m.Next - 1) }

// Epoch returns the event's version.
func (m EventAppeared) Epoch() int64 { return int64(m.Version) }

func (n Name) subject() string { return n.Client.String() + "." + strconv.Itoa(n.N) }

// Subject identifies the operation.
func (m Read) Subject() string { return m.Name.subject() }

// Subject identifies the operation.
func (m Events) Subject() string { return m.Name.subject() }

// Subject identifies the operation.
func (m Append) Subject() string { return m.Event.Name.subject() }

// Subject identifies the operation.
func (m Query) Subject() string { return m.Name.subject() }

// Subject identifies the operation.
func (m Reply) Subject() string { return m.Name.subject() }
