//go:build js && wasm

// Command operations is the WebAssembly module for the deployment, observability and security models.
package main

import (
	"quorumlab/protocols/all/operations"
	"quorumlab/protocols/all/registry"
	"quorumlab/wasm/bridge"
)

func main() { bridge.New(registry.Engines(operations.Protocols())).WithMasses().Serve() }
