package parts

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/kafka"
	"quorumlab/protocols/models/rabbitmq"
)

func kafkaKind() *Kind {
	return &Kind{Protocol: &kafka.Protocol, Title: "Kafka", Icon: engine.QueueIcon, Client: "producer", Consumer: "consumer",
		Headline: "lag", Caption: "lag %", Routine: kafkaRoutine, Trail: kafkaTrail(),
		Read: func(result any) Output {
			at, sent := result.(kafka.Sent)
			return Output{Sent: sent && at.Offset < 0}
		}}
}

// HasGroups reports whether each service that consumes the part is a consumer group, and gets every job. Its nodes are then backlog.Grouped.
func (k *Kind) HasGroups() bool { return k.Protocol == &kafka.Protocol }

// GroupLag returns the lag of a consumer group, given the nodes of a part that has groups.
func GroupLag(own *engine.Global, group string) int64 { return kafka.Lag(own, group) }

func rabbitmqKind() *Kind {
	return &Kind{Protocol: &rabbitmq.Protocol, Title: "RabbitMQ", Icon: engine.QueueIcon, Client: "publisher", Consumer: "consumer",
		Headline: "ready", Caption: "% ready",
		Instead: func(measure func(string) int64) string { // with an unlimited prefetch, the whole backlog is unacked
			if n := measure("unacked"); n > 0 {
				return engine.Sprint("% ready, % unacked", int(measure("ready")), int(n))
			}
			return ""
		},
		Read: func(result any) Output {
			_, sent := result.(rabbitmq.Sent)
			return Output{Sent: sent}
		}}
}
