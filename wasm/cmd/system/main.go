//go:build js && wasm

// Command system is the module that runs systems: scenarios that compose several engines.
package main

import (
	"quorumlab/wasm/bridge/composed"
	"quorumlab/wasm/internal/pace"
	"quorumlab/wasm/internal/serve"
)

func main() { serve.Requests(pace.Handler(composed.Bridge().Handle)) }
