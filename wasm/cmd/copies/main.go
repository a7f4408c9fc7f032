//go:build js && wasm

// Command copies is the WebAssembly module for the replication protocols.
package main

import (
	"quorumlab/protocols/all/copies"
	"quorumlab/protocols/all/registry"
	"quorumlab/wasm/bridge"
)

func main() { bridge.New(registry.Engines(copies.Protocols())).WithMasses().Serve() }
