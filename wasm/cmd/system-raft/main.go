//go:build js && wasm

// Command system-raft is the module system with the etcd part, which a build tag leaves out of that one.
package main

import (
	"quorumlab/wasm/bridge/composed"
	"quorumlab/wasm/internal/pace"
	"quorumlab/wasm/internal/serve"
)

func main() { serve.Requests(pace.Handler(composed.Bridge().Handle)) }
