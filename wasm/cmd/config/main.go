//go:build js && wasm

// Command config is the WebAssembly module that reads a real system's configuration files. Pages load it on demand.
package main

import (
	"quorumlab/wasm/internal/configure"
	"quorumlab/wasm/internal/serve"
)

func main() { serve.Requests(configure.Handle) }
