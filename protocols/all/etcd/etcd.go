// Package etcd is the registry of the protocols that use etcd's libraries. Their module also includes the core protocols, so a page
// that has loaded it doesn't need core.wasm.
package etcd

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/models/etcd"
	"quorumlab/protocols/raft"
)

// Module is the WebAssembly module that holds the protocols of this package.
const Module = "raft"

// Protocols lists the protocols, sorted by name.
func Protocols() []registry.Entry {
	return registry.Of(Module,
		&etcd.Protocol,
		&raft.Protocol,
	)
}
