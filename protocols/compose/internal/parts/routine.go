package parts

import (
	"quorumlab/protocols/models/cassandra"
	"quorumlab/protocols/models/kafka"
)

func kafkaRoutine(input any) bool {
	switch m := input.(type) {
	case kafka.Produce:
		return true
	case kafka.FetchResponse:
		for i := range m.Partitions {
			if p := &m.Partitions[i]; p.Error != "" || p.Diverges {
				return false
			}
		}
		return true
	}
	return false
}

func cassandraRoutine(input any) bool {
	switch input.(type) {
	case cassandra.Query, cassandra.Mutation, cassandra.Mutated, cassandra.Found, cassandra.ReadRepaired, cassandra.Hints:
		return true
	}
	return false
}
