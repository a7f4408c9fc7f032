// Package copies is the registry of the replication protocols, which are compiled into copies.wasm.
package copies

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/models/chain"
	"quorumlab/protocols/models/copysets"
	"quorumlab/protocols/models/multileader"
	"quorumlab/protocols/models/quorum"
	"quorumlab/protocols/models/replication"
)

// Module is the WebAssembly module that holds the protocols of this package.
const Module = "copies"

// Protocols lists the protocols, sorted by name.
func Protocols() []registry.Entry {
	return registry.Of(Module,
		&chain.Protocol,
		&copysets.Protocol,
		&multileader.Protocol,
		&quorum.Protocol,
		&replication.Protocol,
	)
}
