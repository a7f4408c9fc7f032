package configure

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

// protocols are those of [configfile.Protocols]. A registry would link every engine of their families.
var protocols = []*engine.Protocol{
	&cassandra.Protocol, &etcd.Protocol, &kafka.Protocol, &rabbitmq.Protocol, &raft.Protocol, &replication.Protocol, &transactions.Protocol, &zookeeper.Protocol,
}
