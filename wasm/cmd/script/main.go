//go:build js && wasm

// Command script is the module that runs programs: protocols that users write in Python.
package main

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/script"
	"quorumlab/wasm/bridge"
)

func main() { bridge.Serve([]*engine.Protocol{script.Language()}) }
