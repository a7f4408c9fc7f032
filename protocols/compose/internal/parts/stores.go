package parts

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/cassandra"
	"quorumlab/protocols/models/replication"
)

func cassandraKind() *Kind {
	return &Kind{Protocol: &cassandra.Protocol, Title: "Cassandra", Icon: engine.DatabaseIcon, Client: "client", Headline: "hints", Caption: "hints: %",
		Routine: cassandraRoutine, Trail: cassandraTrail(),
		Read: func(result any) Output {
			rows, _ := result.(cassandra.Rows)
			return Output{Values: rows.Values}
		}}
}

func replicationKind() *Kind {
	return &Kind{Protocol: &replication.Protocol, Title: "Leader-follower", Icon: engine.DatabaseIcon, Client: "client", Headline: "lag", Caption: "lag %",
		Trail: replicationTrail(), KeepsLog: true,
		Read: func(result any) (o Output) {
			if r, ok := result.(replication.Value); ok && r.Value != "" {
				o.Values = []string{r.Value}
			}
			return o
		}}
}
