//go:build js && wasm

// Command commit-starter is the starter module for atomic commit and sagas: a subset of the module core.
package main

import (
	"quorumlab/protocols/all/commitstarter"
	"quorumlab/wasm/bridge"
)

func main() { bridge.New(commitstarter.Protocols()).Serve() }
