// Package raftstarter is the registry of raft-starter.wasm, the smaller module that a page starts with if it runs only Raft.
package raftstarter

import (
	"quorumlab/protocols/engine"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/raft"
)

// Protocols lists the protocols, sorted by name.
func Protocols() []*engine.Protocol {
	return []*engine.Protocol{&raft.Protocol, &raftsmall.Protocol}
}
