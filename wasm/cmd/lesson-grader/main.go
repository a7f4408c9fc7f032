//go:build js && wasm

// Command lesson-grader is the WebAssembly module that grades lessons. A teacher's pages load it on demand.
package main

import (
	"quorumlab/wasm/internal/lessongrade"
	"quorumlab/wasm/internal/serve"
)

func main() { serve.Requests(lessongrade.Handle) }
