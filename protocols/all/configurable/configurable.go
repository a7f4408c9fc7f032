// Package configurable is the registry of config.wasm: the engines whose real configuration files package configfile reads. Their
// families' registries would link many more.
package configurable

import (
	"quorumlab/protocols/copies/replication"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/members/etcd"
	"quorumlab/protocols/members/zookeeper"
	"quorumlab/protocols/raft"
	"quorumlab/protocols/services/kafka"
	"quorumlab/protocols/services/rabbitmq"
	"quorumlab/protocols/stores/cassandra"
	"quorumlab/protocols/stores/transactions"
)

// Protocols lists the protocols, sorted by name.
func Protocols() []*engine.Protocol {
	return []*engine.Protocol{&cassandra.Protocol, &etcd.Protocol, &kafka.Protocol, &rabbitmq.Protocol, &raft.Protocol,
		&replication.Protocol, &transactions.Protocol, &zookeeper.Protocol}
}
