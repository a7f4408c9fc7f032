//go:build js && wasm

// Command systems is the WebAssembly module for the sharding, storage and batch processing models.
package main

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/all/systems"
	"quorumlab/wasm/bridge"
)

func main() { bridge.New(registry.Engines(systems.Protocols())).WithMasses().Serve() }
