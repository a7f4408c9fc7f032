//go:build js && wasm

// Command recorded is the module that plays recordings of real code.
package main

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/recorded"
	"quorumlab/wasm/bridge"
)

func main() { bridge.Serve([]*engine.Protocol{recorded.Language()}) }
