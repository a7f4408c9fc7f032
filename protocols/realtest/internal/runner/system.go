// Package runner executes a [conformance.Plan] on real servers, and measures the values that the plan compares. A [Driver] supplies what
// is specific to one program.
//
// Each cluster has its own Linux namespaces and a private tmpfs. A switch in the runner applies partitions, latency and loss to TCP and
// UDP packets. crash is SIGKILL, silent=true also unplugs the node, and pause is SIGSTOP. Clients use the program's usual Go library.
//
// Real timers are random, so a scenario is tried up to three times. A run in which the runner overslept by more than 250 ms is repeated
// too; a record's lag is the worst that remained.
//
// A real election can't be steered. If another server wins, the two swap names, provided that no fault has treated them differently yet.
//
// A record's scale multiplies all waits, latencies and timeouts. The clock stops while a server restarts, and each branch runs from the
// start. The wait before the first action lasts at most 2 s. The last wait ends 30 s after 1.5 times the time of the last change on
// either side, which the record marks as shortened.
package runner

import (
	"errors"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/realtest/internal/tools"
	"quorumlab/protocols/sim"
)

// A System is a real program that runs the scenarios of one protocol.
type System struct {
	Name     string // selects it on the command line; several protocols can share one
	Protocol string
	// Scale is the default for how many times slower than simulated time a real run is. It can't be below 1, because programs have
	// fixed constants, and should be above 1 where a scenario's waits are too short for real processes.
	Scale int
	// Settings lists the protocol's parameters that the driver passes on or mirrors. A scenario that sets any other is refused.
	Settings []string
	// Refuse may reject a plan for further reasons, such as a value that the program does not have.
	Refuse func(plan *conformance.Plan) error
	// Install makes the program available. It runs outside the sandbox, before any scenario.
	Install func(dir tools.Dir) (Installation, error)
	// New returns the driver for one run.
	New func(r *Run) Driver
}

// An Installation describes an installed System.
type Installation struct {
	Program string // with its version: "RabbitMQ 4.2.5"
	Client  string // the client library, with its version
	Path    string // where the driver finds the program
}

// ErrUnobserved means that a goal can't be observed from outside the program.
var ErrUnobserved = errors.New("cannot be observed on real servers")

// A Driver operates one real program for one run. It reports only what the program or its client library said: it may read the simulator
// to mirror a choice, such as which server a client connects to, but never to produce a result.
type Driver interface {
	// Start starts or restarts a node without waiting for it. Servers (n1, n2, …) start first, other roles once they are Ready, and
	// clients (c1, c2, …) last.
	Start(n *Node) error
	// Ready returns nil once all servers can serve requests.
	Ready() error
	// Do executes a command on a node. It is called in the order of the node's commands, and may block to keep that order. It must call
	// done once, with one of the engine's result types, or with nil if the client gives up without knowing the outcome.
	Do(n *Node, command any, done func(result any))
	// Observe returns the value of one of the protocol's goals, or ErrUnobserved. It is polled, so it should be quick, and it
	// should ask from Run.Observer. Any other error is retried, and fails the run if it persists.
	Observe(g Goal) (int64, error)
}

// Optional methods of a Driver.
type (
	// An Elector has a leader. The runner renames servers so that the real leader has the simulated leader's name.
	Elector interface {
		// Leader returns the real leader, or nil if there is none.
		Leader() *Node
		// SimulatedLeader reports whether a node leads in Run.Simulated.
		SimulatedLeader(n *Node) bool
	}

	// A Settler has clients that need time to connect. The scenario begins once Settled returns nil.
	Settler interface{ Settled() error }

	// A Restarter has nodes that are slow to start. A restart takes no simulated time, so the clock stops until Up returns nil.
	Restarter interface{ Up(n *Node) error }

	// A Reuser keeps its servers for the next run if that has the same non-empty ReuseKey. Run.Serial keeps the runs' data apart.
	Reuser interface{ ReuseKey() string }

	// A Disturber has goals whose observation changes the system, as reading a queue does. They are observed only by expect lines.
	Disturber interface{ Disturbs(g Goal) bool }

	// An Actor carries out the actions set, slow, add and remove. For a set, Run.Params already has the new value. For an add, the new
	// node is the last of its letter, and Start is called afterwards. Without an Actor, a scenario with any of these is refused.
	Actor interface {
		Act(action sim.Action) error
	}
)
