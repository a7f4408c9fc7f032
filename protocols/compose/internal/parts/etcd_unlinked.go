//go:build noetcd

package parts

import "quorumlab/protocols/engine"

// etcdKind only names the part, for the palette and for error messages. The tag noetcd keeps the Raft library out of system.wasm.
func etcdKind() *Kind {
	return &Kind{Protocol: &engine.Protocol{Name: "etcd"}, Title: "etcd", Icon: engine.LockIcon, Client: "application", Unlinked: true}
}
