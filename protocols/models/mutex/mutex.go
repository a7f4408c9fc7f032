package mutex

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// What processes send each other bears the sender's clock. A Release is Lamport's alone.
type (
	Request struct{ Clock int } // asks each other process for the critical section
	Reply   struct{ Clock int } // has put the request into the queue; of Ricart and Agrawala: go ahead
	Release struct{ Clock int } // has left: take my request out of the queue
)

// Label shows the clock beside a message's name.
func (m Request) Label() string { return strconv.Itoa(m.Clock) }
func (m Reply) Label() string {
	if m.Clock == 0 {
		return "" // Ricart and Agrawala's bears none
	}
	return strconv.Itoa(m.Clock)
}
func (m Release) Label() string { return strconv.Itoa(m.Clock) }

// Acquire asks a process to enter the critical section when its turn comes; Done answers once it has left again.
type (
	Acquire struct{}
	Done    struct {
		Clock int // that its request bore
	}
	leave struct{} // timer: the time inside is over
)

// The ways to take turns.
const (
	lamports  = "lamport"
	agrawalas = "ricart-agrawala"
)

// Params are what a cluster line can set.
type Params struct {
	Hold      engine.Duration `help:"time spent in the critical section" min:"1ms" max:"10s"`
	Way       string          `help:"algorithm to run: Lamport's replicated request queue, or Ricart and Agrawala's deferred replies" alias:"algorithm" oneof:"lamport ricart-agrawala" fixed:"all processes must run the same algorithm"`
	NoReplies bool            `mistake:"a process enters the critical section without waiting for replies"`
}

// Which limits a goal to one process.
type Which struct {
	Node engine.NodeID `arg:"true" optional:"true"`
}

// Protocol declares all that the kernel, the page and the tests need to know.
var Protocol = engine.Protocol{
	Name:  "mutex",
	Title: "Lamport's mutual exclusion",
	About: "Processes enter a critical section one at a time, in the order of their requests' Lamport timestamps. " +
		"Each entry takes 3(N−1) messages in Lamport's algorithm (Time, Clocks, and the Ordering of Events in a Distributed System, 1978) " +
		"and 2(N−1) in Ricart and Agrawala's (An Optimal Algorithm for Mutual Exclusion in Computer Networks, 1981).",
	Roles: []engine.Role{{Name: "process", Letter: 'n', Min: 2, Default: 3, Max: 9, Help: "requests the critical section",
		Commands: []any{Acquire{}}, Sequential: true, NoAdd: "membership is fixed in this algorithm",
		New: engine.New(func(c engine.Config[Params]) engine.Node {
			if c.Params.Way == agrawalas {
				return &agrawala{Config: c}
			}
			return &node{Config: c}
		})}},
	Params:   Params{Way: lamports, Hold: 20 * engine.Millisecond},
	Messages: []any{Request{}, Reply{}, Release{}},
	Timers:   []any{leave{}},
	Results:  []any{Done{}},
	Assumes:  engine.Assumptions{FIFO: true, Reliable: true, Crashes: engine.Never},
	Explore: engine.Exploration{Commands: func(members []engine.NodeID) (all []engine.Asked) {
		for _, id := range members {
			all = append(all, engine.Asked{To: id, Event: Acquire{}})
		}
		return all
	}},
	Invariants: []engine.Invariant{{Name: "mutual exclusion", Title: "At most one process is in the critical section",
		Check: func(g *engine.Global) error {
			if in := inside(g); len(in) > 1 {
				return engine.Violated("%v and %v are both in the critical section", in[0], in[1])
			}
			return nil
		},
		Says: func(g *engine.Global) string {
			if in := inside(g); len(in) > 0 {
				return in[0].String() + " is in the critical section"
			}
			return "no process is in the critical section"
		}}},
	Goals: []engine.Goal{
		engine.When("inside", "whether any process, or the given one, is in the critical section", func(g *engine.Global, w Which) bool {
			in := inside(g)
			return len(in) > 0 && w.Node == 0 || slices.Contains(in, w.Node)
		}).Said("{node|a process} is in the critical section / {node|every process} is outside the critical section").Labeled("a process holds the lock"),
		engine.Measure("entered", "number of entries into the critical section, in total or by the given process", func(g *engine.Global, w Which) (times int64) {
			for id, n := range engine.Each[process](g) {
				if w.Node == 0 || w.Node == id {
					times += int64(n.state().entered)
				}
			}
			return times
		}).Said("critical section entries[ by {node}]").Labeled("critical section entries"),
	},
	Sandbox: sandbox(),
	Answer:  answer,
	Layout:  engine.Ring,
	Statuses: []engine.Status{
		{Name: "idle", Shape: engine.Circle, Means: "has no pending request"},
		{Name: "waiting", Shape: engine.Diamond, Means: "has requested the critical section and is waiting for its turn"},
		{Name: "inside", Shape: engine.Double, Means: "is in the critical section", Label: "lock holder"},
	},
	Kinds: []engine.Kind{
		{Name: "Request", Intent: engine.Ask, Means: "requests the critical section"},
		{Name: "Reply", Intent: engine.Ack, Means: "acknowledges a request (Lamport) or grants it (Ricart–Agrawala)"},
		{Name: "Release", Intent: engine.Tell, Means: "the sender has exited the critical section"},
	},
	Panels: []engine.Panel{{Name: "requests", Kind: engine.QueuePanel, Legend: "each process's request queue, with the timestamp of each request"}},
}

func inside(g *engine.Global) (in []engine.NodeID) {
	for id, n := range engine.Each[process](g) {
		if n.state().inside {
			in = append(in, id)
		}
	}
	return in
}
