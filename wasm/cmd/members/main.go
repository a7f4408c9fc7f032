//go:build js && wasm

// Command members is the WebAssembly module for the membership and service discovery protocols.
package main

import (
	"quorumlab/protocols/all/members"
	"quorumlab/protocols/all/registry"
	"quorumlab/wasm/bridge"
)

func main() { bridge.New(registry.Engines(members.Protocols())).WithMasses().Serve() }
