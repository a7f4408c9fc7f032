// Package parts lists the engines that can be parts of a system, and says how services use each. It is the only code in compose that
// imports an engine.
//
// An engine is written to run alone, with clients of its own. Its [Kind] adapts it: it says which roles move into a service's
// process, and translates their commands and results into the few things that a handler understands. For
// `call cache get key=$key`, Memcached's kind says:
//
//   - Client: a node of the role "client" takes the command.
//   - [Kind.AccessOf]: a get [Looks] at its key, and changes nothing.
//   - Read: the reply's value becomes $it, and a miss leaves $it empty.
//   - Volatile: what a handler stores there may be forgotten, so it is no lasting effect.
//
// A queue also has a Consumer, whose jobs start a handler. A proxy or a circuit breaker has a [Gate] instead of a Client. A new
// kind goes into [All], and describes its writes with a [Trail], so that a request can be followed through it.
package parts

import (
	"quorumlab/protocols/engine"
)

// A Kind is an engine as a part. Roles that it doesn't name are servers, and each of their nodes gets a machine.
type Kind struct {
	Protocol *engine.Protocol
	Title    string // "Kafka"
	Icon     engine.Icon
	Defaults string // settings that differ from the engine's own defaults, as on a part line

	Client   string // the role whose commands `call` sends, if any
	Consumer string // the role whose jobs `on PART` handles, if any; its nodes are engine.Workers
	Gate     *Gate

	// Read says what a client's result holds. If it is nil, no result holds anything.
	Read func(result any) Output
	// Check, if set, rejects a call that can't work with the part's settings. Each variable in the command is 1.
	Check func(params, command any) error
	// Use says what a call that has passed Check does. If it is nil, nothing is known.
	Use func(params, command any) Use
	// Volatile says that the part may forget what it is given, so a write to it is no lasting effect.
	Volatile bool
	// KeepsLog says that the engine's audit finds a lost write in its log, even after a later write has replaced it.
	KeepsLog bool
	// Defers says that a server goes on with a command in the background, even if its client is gone.
	Defers bool
	// Transaction is set if the client has transactions.
	Transaction *Transaction
	// Locks is set if the client has locks.
	Locks *Locks
	// Unlinked says that this build lacks the engine.
	Unlinked bool

	// Headline is the measure among the engine's goals that the part's box shows, and Caption is a format for it: "lag %".
	Headline, Caption string
	// Instead, if set, returns what the box shows while the headline alone would mislead, or "". It is given the engine's measures by name.
	Instead func(measure func(goal string) int64) string
	// Routine reports whether an input is about a single request. What a node notes then is left out of the narration.
	Routine func(input any) bool
	Trail   Trail

	access   func(command any) Access // nil if the command's name tells
	declines func(result any) bool
}

// Locks has the inputs that tell a client what its process's handlers do, since a lock belongs to one of them.
type Locks struct {
	Acquire, Release []string // the commands that take a lock, and that give one up

	From   func(handler int, command any) any // wraps each command
	Cancel func(op engine.OpID) any           // the handler no longer waits for a command
	Exit   func(handler int) any              // the handler has ended
}

// An Output is what a call returned.
type Output struct {
	Values []string // $it is the first, and `each` goes through all
	Token  string   // becomes $token, unless it is empty
	Failed bool     // the call failed, although its result is neither an engine.Refusal nor engine.Unsure
	Sent   bool     // the call asked for no acknowledgment, so it has succeeded even if its result is engine.Unsure

	Unchanged bool // it is a write that succeeded, but affected no row
}

// Fails reports whether a client's result makes its call fail.
func (k *Kind) Fails(result any) bool {
	var o Output
	if k.Read != nil {
		o = k.Read(result)
	}
	_, refused := result.(engine.Refusal)
	_, unsure := result.(engine.Unsure)
	return refused || o.Failed || unsure && !o.Sent
}

// A Gate is an engine that passes requests on: a proxy or a circuit breaker. Services stand in for its built-in clients and servers.
type Gate struct {
	Front, Middle, Back string // roles; the nodes of Middle are engine.Relays
	Inline              bool   // it is a library in the caller's process

	Request  func(id int) any
	Response func(id int, ok bool) any
	// Read classifies a message.
	Read func(message any) Traffic
}

// Traffic is the meaning of a gate's message.
type Traffic struct {
	ID                    int
	IsRequest, IsResponse bool
	Failure               string // of a response; "" for success
	FromHost              bool   // the failure is the host's own response
	Reply                 any    // what a healthy server answers to any other message, if anything
}

// All lists the kinds in the order in which they are offered.
func All() []*Kind {
	return []*Kind{
		envoyKind(),
		hystrixKind(),
		memcachedKind(),
		kafkaKind(),
		rabbitmqKind(),
		cassandraKind(),
		replicationKind(),
		transactionsKind(),
		paymentsKind(),
		etcdKind(),
	}
}
