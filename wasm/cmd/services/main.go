//go:build js && wasm

// Command services is the WebAssembly module for the RPC, load balancing and messaging models.
package main

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/all/services"
	"quorumlab/wasm/bridge"
)

func main() { bridge.New(registry.Engines(services.Protocols())).WithMasses().Serve() }
