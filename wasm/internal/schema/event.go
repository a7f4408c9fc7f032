package schema

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A RunEvent is an event. Its number is its position in the branch, unless it has Number.
//
// With bulk traffic (engine.Kind.Bulk), the 100 ms after a second with 200 events are summarized. Only events that are not bulk traffic,
// each node's last change of status and the first three narrated events are reported. The interval's last event has the totals, and is of
// the kind many if it has nothing else. If an interval comes in parts, their totals add up.
type RunEvent struct {
	T       engine.Time     `json:"t"`
	Kind    string          `json:"k" oneof:"start recv timer command return lost action many"`
	Node    string          `json:"n"`                // empty for an action that targets none
	Cause   sim.EventID     `json:"c,omitempty"`      // the event that caused it
	Place   int             `json:"p,omitempty"`      // its place among the events at its time, as in "507.2ms#1"
	From    string          `json:"from,omitempty"`   // for recv and lost: the sender
	Message string          `json:"m,omitempty"`      // and the message's ID
	Input   string          `json:"x,omitempty"`      // the message, timer, command or action, as text
	Notes   []string        `json:"notes,omitempty"`  // the narration
	Asides  []string        `json:"asides,omitempty"` // why it had no notable effect; shown only for the current event
	Sends   []Send          `json:"sends,omitempty"`
	Changes []MessageChange `json:"msgs,omitempty"`
	Spans   []SpanChange    `json:"spans,omitempty"`
	Flags   *string         `json:"f,omitempty"`       // the node's flags, separated by spaces, if they have changed
	State   *NodeState      `json:"s,omitempty"`       // if it has changed
	Calls   []OpTurn        `json:"calls,omitempty"`   // the operations that begin with it
	Answers []OpTurn        `json:"answers,omitempty"` // the operations that it answers, including other nodes'
	Bad     *EventViolation `json:"bad,omitempty"`
	Number  sim.EventID     `json:"e,omitempty"` // its number, if events before it were summarized
	*IntervalTotals
}

// A Send is a message as it is sent. If no recv or lost event names it after it lands, it is waiting at a paused or manual node.
type Send struct {
	ID string `json:"m"`
	To string `json:"to"`
	MessageLabel
	Leaves engine.Time `json:"leaves"`
	Lands  engine.Time `json:"lands"`
	Fate   string      `json:"fate,omitempty" oneof:"held lost cut nobody"` // absent if it is in flight
}

// A MessageLabel is how a message is drawn.
type MessageLabel struct {
	Kind   string        `json:"kind"`
	Arg    string        `json:"arg" ts:"optional"`
	Intent engine.Intent `json:"intent"`
	Epoch  int64         `json:"epoch" ts:"optional"`
}

// A MessageChange is an event's effect on a message that was sent earlier.
type MessageChange struct {
	ID    string      `json:"m"`
	What  string      `json:"what" oneof:"held released dropped duplicated delayed"`
	Lands engine.Time `json:"lands"`
}

// A SpanChange begins a span of the node, moves its end, or ends it. A crash ends all of a node's spans.
type SpanChange struct {
	Name  string      `json:"name"`
	On    bool        `json:"on"`
	Until engine.Time `json:"until"` // 0 if the node doesn't know
}

type NodeState struct {
	Status string      `json:"status"`
	Epoch  int64       `json:"epoch" ts:"optional"`
	Tally  string      `json:"tally" ts:"optional"`
	From   engine.Time `json:"from,omitempty"` // only from an old room's module, which shows a state once it is durable
}

// An OpTurn describes an operation's invocation or response.
type OpTurn struct {
	Op   int    `json:"op"`
	Says string `json:"says"`
	Sort string `json:"sort,omitempty" oneof:"no unsure"` // a failure, or an unknown outcome
}

// An EventViolation is what an event broke. The name "engine" with a line means an error in a user's program instead.
type EventViolation struct {
	Name  string `json:"name"`
	Text  string `json:"text"`
	Stack string `json:"stack,omitempty"`
	Line  int    `json:"line,omitempty"`
}

type IntervalTotals struct {
	Flows []Flow       `json:"flows"`
	Asked []CallTotals `json:"asked"`
}

// A Flow counts the messages of one kind and intent from one node to another, and how many of them were lost.
type Flow struct {
	_      tuple
	From   string        `json:"from"`
	To     string        `json:"to"`
	Kind   string        `json:"kind"`
	Intent engine.Intent `json:"intent"`
	Many   int           `json:"many"`
	Lost   int           `json:"lost"`
}

// CallTotals counts the calls that a client made in one interval, and how many succeeded, failed or had an unknown outcome.
type CallTotals struct {
	_        tuple
	Client   string `json:"client"`
	Interval int    `json:"interval"`
	Made     int    `json:"made"`
	Yes      int    `json:"yes"`
	No       int    `json:"no"`
	Unsure   int    `json:"unsure"`
}

type PastResponse struct {
	Events []RunEvent `json:"events"`
}

type CountResponse struct {
	Count sim.EventID `json:"count"`
}
