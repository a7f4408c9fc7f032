// Package trace holds what happened in one run of real code, and what a checker found in it. Packages maelstrom and gotest fill one
// in, and package record saves it. Services, operations and JSON bodies are Maelstrom's alone.
//
// Every time is measured from the start of the run.
package trace

import (
	"math"
	"time"

	"quorumlab/protocols/internal/recording"
)

// Never is the time of something that did not happen.
const Never = time.Duration(math.MaxInt64)

// The names of Maelstrom's services.
const (
	LinKV  = "lin-kv"
	SeqKV  = "seq-kv"
	LWWKV  = "lww-kv"
	LinTSO = "lin-tso"
)

// A Run is one test of one seed.
type Run struct {
	Name     string // of the test; "" stands for the workload
	Workload string // it also names the checker
	Seed     uint64
	Virtual  bool // it ran in virtual time, so causes are exact

	Nodes    []string // n0, n1, ...
	Services []string // those that received a message, in order of first use
	Clients  []string // c0 sends init and topology; c1 and the rest send the workload

	Steps    []Step    // in order; neighbors can have the same time
	Messages []Message // in order of sending; IDs count from 1
	Logs     []Log     // in order of their steps
	Shows    []Show    // in order of their steps
	Ops      []Op      // in order of their calls; init and topology are not operations
	End      time.Duration

	// Stopped says why the run ended early, such as a node that exited. It is nil if the workload finished.
	Stopped *Finding
}

// Message returns the message with an ID, which must exist.
func (r *Run) Message(id int) *Message { return &r.Messages[id-1] }

// BusiestType returns the commonest type of message in a run that has some, and how many have it.
func (r *Run) BusiestType() (name string, count int) {
	counts := map[string]int{}
	for i := range r.Messages {
		kind := r.Messages[i].Type
		counts[kind]++
		if counts[kind] > count {
			name, count = kind, counts[kind]
		}
	}
	return name, count
}

// A Step is one cause of what a host did, or one fault. Its kinds are those of a recording:
//
//   - Start and Wake set Host. A service starts just before it receives its first message.
//   - Receive sets Host and Message.
//   - Lose sets Message, whose Fate says why.
//   - Refuse sets Host and Message, which arrived while the node was down.
//   - Inject sets Fault: partition, cut, heal, crash, restart, pause or resume. A restart also sets Host, and runs its code.
type Step struct {
	At      time.Duration
	Kind    recording.StepKind
	Host    string
	Message int
	Fault   *recording.Fault
}

// A Fate is what became of a message.
type Fate uint8

// The fates of a message.
const (
	InFlight    Fate = iota // or waiting at a paused node, when the run ended
	Delivered               // its receiver got it
	Partitioned             // its link was cut
	NodeDown                // its receiver had been killed
	Dropped                 // the network lost it at random
)

// A Message is one line that a node, a service or a client sent.
type Message struct {
	ID       int
	From, To string // From is the real sender, even if a node forwards a request with its client's src
	Type     string // of the body, or "" if it has none

	// Body is a JSON object. Once a run has kept very many bytes, long bodies between nodes are cut short, and Clipped is set.
	Body    []byte
	Clipped bool
	Detail  string // stands in for Body where that is nil: "Term=3 LeaderId=0"

	Fate   Fate
	Sent   int // index of the step
	Landed int // index of the step, unless the message is InFlight

	// Request is the ID of the message that this one answers by its in_reply_to, or 0.
	Request int
	// Cause is the ID of the message whose arrival made the sender send this one, or 0 for a timer. In real time only Request is
	// known, and Cause equals it.
	Cause int
}

// A Log is one line of a node's standard error.
type Log struct {
	Step int // index of a step of that node
	Text string
}

// A Show is a new value of one of a node's fields. A crash clears them all.
type Show struct {
	Step        int // index of a step of that node
	Name, Value string
}

// An Object is a decoded JSON object. Its values are nil, bool, string, [encoding/json.Number], []any and Object.
type Object = map[string]any

// An Outcome says what a client knows about its request, in Jepsen's words.
type Outcome string

// The outcomes of an operation.
const (
	OK   Outcome = "ok"   // it succeeded
	Fail Outcome = "fail" // a definite error: it had no effect
	Info Outcome = "info" // a timeout or an indefinite error: it may take effect at any later time, or never
)

// An Op is one request of a client. A client has at most one in progress.
type Op struct {
	Client, Node string
	Session      int           // kafka only: it changes whenever the client's positions are reset
	Call, Return time.Duration // Return is Never after a timeout

	// In and Out are the bodies. Out is nil after a timeout. If Outcome is OK, Out has the fields and types of doc/workloads.md.
	In, Out Object
	Outcome Outcome
	Final   bool // it was sent after the last heal and the quiet period

	// The IDs of the messages. Response is 0 after a timeout, and both are 0 in a history that has no messages.
	Request, Response int
}

// Malformed reports whether the response is neither a success nor an error. Such a response stops a run, unless its clients follow
// Maelstrom's.
func (o *Op) Malformed() bool { return o.Outcome == Info && o.Out != nil && o.Out["type"] != "error" }

// Type returns the type of the request, such as "read".
func (o *Op) Type() string {
	name, _ := o.In["type"].(string)
	return name
}
