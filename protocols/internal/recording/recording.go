// Package recording reads, writes and checks the text that packages simtest and maelstrom record of a run of real code.
//
// web/docs/users/recordings.md describes the format. A recording is data: reading one never runs code, and [Recording.Check] derives
// the verdict from its events. WebAssembly modules link this package, so it does not use fmt.
package recording

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
)

// The limits of a recording.
const (
	BytesMax    = 16 << 20
	MessagesMax = 100_000
	EventsMax   = 10_000   // in one step
	TextMax     = 16 << 10 // bytes of one string
	NameMax     = 63       // bytes of a host name

	// Format 2 raises these two.
	HostsMax = 50
	TimeMax  = engine.Time(engine.Hour)
)

// The limits of format 2.
const (
	HostsMax2    = 128
	TimeMax2     = engine.Time(24 * engine.Hour) // the longest run that the kernel plays by default
	TitleMax     = 80                            // bytes of a failure's title
	CitationsMax = 10
)

// A Recording is one run. [Parse] guarantees the invariants that the fields state.
type Recording struct {
	Header
	Hosts []Host
	Steps []Step      // at strictly increasing times, all after 0
	End   engine.Time // not before the last step

	Explanation Explanation // of the failure; empty in format 1, and without a failure

	// These index the steps. IDs count from 1, so message m7 is Messages[6].
	Messages []Message
	Ops      []Op
}

// A Header says which run was recorded.
type Header struct {
	Test        string
	Seed        uint64
	Exact       bool
	Consistency history.Consistency // what the operations must satisfy; empty in format 2

	// Checker names what checked the run while it was recorded, such as "broadcast". It is set in format 2, and only there. Such a
	// recording has no operations, and has passed unless it ends with a failure.
	Checker string
	// ExcerptOf is how many messages the whole run had, if the recording leaves out a part of it. It is 0 in format 1.
	ExcerptOf int
}

// Version returns the number of the format that has this header.
func (h Header) Version() int {
	if h.Checker != "" {
		return 2
	}
	return 1
}

// A Host is a machine that runs one process.
type Host struct {
	Name   string
	Client bool // it never crashes
}

// A StepKind says what began a step.
type StepKind string

// The kinds of steps. Start, Receive, Wake and the fault restart run the host's code, and can have any events.
const (
	Start      StepKind = "start"      // Host starts for the first time
	Receive    StepKind = "receive"    // Host receives Message
	Wake       StepKind = "wake"       // Host acts without a known cause, usually a timer
	Retransmit StepKind = "retransmit" // Host sends the lost Message again, as its only event, even if its process has crashed
	Refuse     StepKind = "refuse"     // Message finds Host's process down, or its connection Closed; the events are sends (a reset)
	Lose       StepKind = "lose"       // Message to Host is lost in flight, for Reason; no events
	Inject     StepKind = "fault"      // Fault is applied; crash, restart, pause and resume set Host, and a crash's events are sends (closes and resets)
	Test       StepKind = "test"       // the test ends the run, on no host; the only event is a Fail, Panic or Abort
)

// A Step is one cause, and what one host did as a result.
type Step struct {
	At      engine.Time
	Line    int // in the parsed text
	Kind    StepKind
	Host    string
	Message int
	Reason  Reason
	Fault   *Fault
	Events  []Event
}

// A Reason says why a message was lost.
type Reason string

// The reasons for a loss.
const (
	Partitioned Reason = "partition" // the link was cut when it was sent, or when it would have arrived
	RandomLoss  Reason = "loss"
	MachineDown Reason = "down"   // after a silent crash
	Closed      Reason = "closed" // its connection had ended at the receiver
)

// An EventKind says what a host did.
type EventKind string

// The kinds of events, with the fields that each uses. Fail, Panic and Abort can only be a recording's last event.
const (
	Send    EventKind = "send"     // message ID to the host To, with a Role, a Name and a detail in Text
	Log     EventKind = "log"      // Text
	Show    EventKind = "show"     // the field Name has the value Text, until the process crashes
	Read    EventKind = "read"     // operation ID begins to read the key Name
	Write   EventKind = "write"    // operation ID begins to write Text to the key Name
	OK      EventKind = "ok"       // operation ID succeeded; a read returned Text
	Reject  EventKind = "rejected" // operation ID had no effect, with the error Text
	Unknown EventKind = "unknown"  // operation ID may or may not take effect, with the error Text
	Fail    EventKind = "fail"     // an assertion failed, with the message Name and lines of detail in Text
	Panic   EventKind = "panic"    // the code panicked or exited; fields as for Fail
	Abort   EventKind = "abort"    // the simulation could not continue, which says nothing about the code; fields as for Fail
)

// Ends reports whether an event of this kind ends the run.
func (k EventKind) Ends() bool { return k == Fail || k == Panic || k == Abort }

// An Event is one thing that a host did.
type Event struct {
	Kind       EventKind
	ID         int
	To         string
	Role       Role
	Name, Text string
}

// A Role says what a message is for.
type Role string

// The roles of messages. TCP and Reset carry none of the program's bytes.
const (
	Request  Role = "request"
	Response Role = "response"
	Error    Role = "error"   // a response that reports a failure
	Control  Role = "control" // a protocol's own traffic, such as HTTP/2 settings
	TCP      Role = "tcp"     // connect, accept or close
	Reset    Role = "reset"
)

// IsData reports whether a message has the program's own data, as opposed to what opens, closes or maintains a connection.
func (r Role) IsData() bool { return r == Request || r == Response || r == Error }

// Pending is the step of something that had not happened when the recording ended.
const Pending = -1

// A Message is one transmission.
type Message struct {
	From, To     string
	Role         Role
	Name, Detail string
	Sent         int // index of the step
	Landed       int // index of its Receive, Refuse or Lose step, or Pending
	Original     int // ID of the first transmission if this is a retransmission, otherwise 0
}

// An Op is a read or write of a key. A host can have several in progress, and a crash leaves them pending.
type Op struct {
	Host       string
	Process    int // index of the step that started the host's process
	Write      bool
	Key, Value string    // "" is no value
	Result     EventKind // OK, Reject, Unknown, or "" while pending
	Error      string

	Called, Returned int // indexes of steps; Returned may be Pending
	call, ret        int // numbers of events, which also order operations within a step
}
