// Package services is the registry of the RPC, load balancing and messaging models, which are compiled into services.wasm.
package services

import (
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/models/envoy"
	"quorumlab/protocols/models/hystrix"
	"quorumlab/protocols/models/kafka"
	"quorumlab/protocols/models/memcached"
	"quorumlab/protocols/models/payments"
	"quorumlab/protocols/models/rabbitmq"
	"quorumlab/protocols/models/rpc"
	"quorumlab/protocols/models/zuul"
)

// Module is the WebAssembly module that holds the protocols of this package.
const Module = "services"

// Protocols lists the protocols, sorted by name.
func Protocols() []registry.Entry {
	return registry.Of(Module,
		&envoy.Protocol,
		&hystrix.Protocol,
		&kafka.Protocol,
		&memcached.Protocol,
		&payments.Protocol,
		&rabbitmq.Protocol,
		&rpc.Protocol,
		&zuul.Protocol,
	)
}
