// Command raft-find is the counterpart of command find for the protocols that use etcd's libraries. Built natively, it serves the
// same requests one per line, so that both builds can be benchmarked the same way.
package main

import (
	"quorumlab/protocols/all/etcd"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/engine"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/trials"
)

func main() {
	entries := etcd.Protocols()
	protocol := func(name string) *engine.Protocol { return registry.Named(entries, name) }
	bridge.New(registry.Engines(entries)).With(trials.Verbs(protocol)).Serve()
}
