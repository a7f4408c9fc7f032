//go:build js && wasm

// Command find is the WebAssembly module for model checking, experiments and other many-run jobs. Pages load it on demand. It
// includes every protocol except those that use etcd's libraries.
package main

import (
	"slices"

	"quorumlab/protocols/all/copies"
	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/members"
	"quorumlab/protocols/all/operations"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/all/services"
	"quorumlab/protocols/all/stores"
	"quorumlab/protocols/all/systems"
	"quorumlab/protocols/engine"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/trials"
)

func main() {
	entries := slices.Concat(core.Protocols(), copies.Protocols(), members.Protocols(), operations.Protocols(), services.Protocols(), stores.Protocols(), systems.Protocols())
	protocol := func(name string) *engine.Protocol { return registry.Named(entries, name) }
	bridge.New(registry.Engines(entries)).With(trials.Verbs(protocol)).Serve()
}
