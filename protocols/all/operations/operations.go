// Package operations is the registry of the deployment, observability and security models, which are compiled into operations.wasm.
package operations

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/models/atlas"
	"quorumlab/protocols/models/security"
	"quorumlab/protocols/models/snapshot"
	"quorumlab/protocols/models/stack"
)

// Module is the WebAssembly module that holds the protocols of this package.
const Module = "operations"

// Protocols lists the protocols, sorted by name.
func Protocols() []registry.Entry {
	return registry.Of(Module,
		&atlas.Protocol,
		&security.Protocol,
		&snapshot.Protocol,
		&stack.Protocol,
	)
}
