//go:build js && wasm

// Command stores is the WebAssembly module for the models of specific databases and object stores.
package main

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/all/stores"
	"quorumlab/wasm/bridge"
)

func main() { bridge.New(registry.Engines(stores.Protocols())).WithMasses().Serve() }
