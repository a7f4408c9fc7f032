// Package stores is the registry of the models of specific databases and object stores, which are compiled into stores.wasm.
package stores

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/models/cassandra"
	"quorumlab/protocols/models/dynamo"
	"quorumlab/protocols/models/espresso"
	"quorumlab/protocols/models/s3"
	"quorumlab/protocols/models/transactions"
	"quorumlab/protocols/models/voldemort"
)

// Module is the WebAssembly module that holds the protocols of this package.
const Module = "stores"

// Protocols lists the protocols, sorted by name.
func Protocols() []registry.Entry {
	return registry.Of(Module,
		&cassandra.Protocol,
		&dynamo.Protocol,
		&espresso.Protocol,
		&s3.Protocol,
		&transactions.Protocol,
		&voldemort.Protocol,
	)
}
