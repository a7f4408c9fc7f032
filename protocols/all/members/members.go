// Package members is the registry of the membership and service discovery protocols, which are built into members.wasm.
package members

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/models/consul"
	"quorumlab/protocols/models/eureka"
	"quorumlab/protocols/models/rumor"
	"quorumlab/protocols/models/swim"
	"quorumlab/protocols/models/zookeeper"
)

// Module is the WebAssembly module that holds the protocols of this package.
const Module = "members"

// Protocols lists the protocols in alphabetical order.
func Protocols() []registry.Entry {
	return registry.Of(Module,
		&consul.Protocol,
		&eureka.Protocol,
		&rumor.Protocol,
		&swim.Protocol,
		&zookeeper.Protocol,
	)
}
