// Package systems is the registry of the sharding, storage and batch processing models, which are compiled into systems.wasm.
package systems

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/models/bigtable"
	"quorumlab/protocols/models/chubby"
	eventsourcing "quorumlab/protocols/models/event-sourcing"
	"quorumlab/protocols/models/gfs"
	"quorumlab/protocols/models/mapreduce"
	"quorumlab/protocols/models/sharding"
)

// Module is the WebAssembly module that holds the protocols of this package.
const Module = "systems"

// Protocols lists the protocols, sorted by name.
func Protocols() []registry.Entry {
	return registry.Of(Module,
		&bigtable.Protocol,
		&chubby.Protocol,
		&eventsourcing.Protocol,
		&gfs.Protocol,
		&mapreduce.Protocol,
		&sharding.Protocol,
	)
}
