// Package core is the registry of the protocols that need no large library and belong to no family with a module of its own: what
// core.wasm holds.
package core

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/models/abd"
	"quorumlab/protocols/models/board"
	"quorumlab/protocols/models/broadcast"
	"quorumlab/protocols/models/generals"
	multipaxos "quorumlab/protocols/models/multi-paxos"
	"quorumlab/protocols/models/mutex"
	"quorumlab/protocols/models/paxos"
	paxosspec "quorumlab/protocols/models/paxos-spec"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/models/ring"
	"quorumlab/protocols/models/saga"
	singlecopy "quorumlab/protocols/models/single-copy"
	"quorumlab/protocols/models/tcommit"
	"quorumlab/protocols/models/threephase"
	"quorumlab/protocols/models/tickets"
	"quorumlab/protocols/models/twophase"
	twophasespec "quorumlab/protocols/models/twophase-spec"
)

// Module is the WebAssembly module that holds the protocols of this package.
const Module = "core"

// Protocols lists the protocols, one line each, in the order of their names.
func Protocols() []registry.Entry {
	return registry.Of(Module,
		&abd.Protocol,
		&board.Protocol,
		&broadcast.Protocol,
		&generals.Protocol,
		&multipaxos.Protocol,
		&mutex.Protocol,
		&paxos.Protocol,
		&paxosspec.Protocol,
		&raftsmall.Protocol,
		&ring.Protocol,
		&saga.Protocol,
		&singlecopy.Protocol,
		&tcommit.Protocol,
		&threephase.Protocol,
		&tickets.Protocol,
		&twophase.Protocol,
		&twophasespec.Protocol,
	)
}
