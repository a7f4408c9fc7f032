//go:build js && wasm

// Command core is the module of the protocols that need no large library and belong to no family with a module of its own.
package main

import (
	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/registry"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/roles"
)

func main() {
	engines := registry.Engines(core.Protocols())
	bridge.New(engines).With(roles.Verbs(engines)).Serve()
}
