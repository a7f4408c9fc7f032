// Command script-find is the module that model-checks programs and grades labs. Built natively, it serves the same requests, one per
// line.
package main

import (
	"quorumlab/protocols/script"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/findings"
	"quorumlab/wasm/internal/grading"
)

func main() {
	lookup := script.Lookup(nil)
	bridge.New(nil).With(grading.Extend(findings.Verbs(lookup), lookup)).Serve()
}
