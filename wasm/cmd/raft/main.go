//go:build js && wasm

// Command raft is the module of the protocols that run on etcd's libraries, and of those of core.
package main

import (
	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/etcd"
	"quorumlab/protocols/all/registry"
	"quorumlab/wasm/bridge"
)

func main() {
	bridge.New(registry.Engines(append(core.Protocols(), etcd.Protocols()...))).WithMasses().Serve()
}
