// Package configurable is the registry of config.wasm: the engines whose real configuration files package configfile reads. Their
// families' registries would link many more.
package configurable

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/cassandra"
	"quorumlab/protocols/models/etcd"
	"quorumlab/protocols/models/kafka"
	"quorumlab/protocols/models/rabbitmq"
	"quorumlab/protocols/models/replication"
	"quorumlab/protocols/models/transactions"
	"quorumlab/protocols/models/zookeeper"
	"quorumlab/protocols/raft"
)

// Protocols lists the protocols, sorted by name.
func Protocols() []*engine.Protocol {
	return []*engine.Protocol{&cassandra.Protocol, &etcd.Protocol, &kafka.Protocol, &rabbitmq.Protocol, &raft.Protocol,
		&replication.Protocol, &transactions.Protocol, &zookeeper.Protocol}
}
