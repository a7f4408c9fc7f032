package plan

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/parts"
	"quorumlab/protocols/engine"
)

// postgres is another name of the transactions engine, and so is postgresql.
const postgres = "postgres"

// nearestParts lists well-known systems that are no parts. Each row has their names, an engine, and what that engine is.
func nearestParts() [][3]string {
	return [][3]string{
		{"redis valkey memcache elasticache hazelcast cache", "memcached", "a cache"},
		{"mysql mariadb aurora rds oracle sqlserver mssql sqlite sql database db", postgres, "a SQL database; for a leader with replicas, use replication"},
		{"mongo mongodb", "replication", "a leader with replicas"},
		{"dynamo dynamodb scylla scylladb riak hbase bigtable nosql", "cassandra", "a partitioned, replicated store"},
		{"sqs activemq amqp celery sidekiq servicebus queue", "rabbitmq", "a job queue"},
		{"kinesis pulsar redpanda pubsub sns eventhubs nats", "kafka", "a log that several services can consume"},
		{"zookeeper consul chubby", "etcd", "a store for locks and leader election"},
		{"nginx haproxy traefik alb elb proxy gateway loadbalancer", "envoy", "a proxy and load balancer"},
		{"resilience4j polly circuitbreaker", "hystrix", "a circuit breaker"},
		{"stripe paypal adyen", "payments", "a payment provider"},
	}
}

// kindOf returns the kind that a part line names.
func kindOf(d *design.Part, kinds []*parts.Kind) (*parts.Kind, error) {
	var names []string
	for _, k := range kinds {
		names = append(names, k.Protocol.Name)
	}
	word := d.Engine.Value
	if engine.Match(word, []string{postgres, "postgresql"}) >= 0 {
		word = "transactions"
	}
	if i := engine.Match(word, names); i >= 0 {
		return kinds[i], nil
	}
	if engine.Match(word, []string{"twophase", "two-phase", "2pc", "xa"}) >= 0 {
		return nil, design.ErrorAt(d.Line, d.Engine, "part: two-phase commit is a statement, not a part; declare two postgres parts a and b, "+
			"and put a handler's calls to them under `transaction a b`")
	}
	names = slices.Insert(names, slices.Index(names, "transactions")+1, postgres)
	hint := engine.DidYouMean(word, names)
	for _, row := range nearestParts() {
		if engine.Match(word, strings.Fields(row[0])) >= 0 && slices.Contains(names, row[1]) {
			hint = "; the nearest part is " + row[1] + ", " + row[2]
		}
	}
	return nil, design.ErrorAt(d.Line, d.Engine, "part: expected %s, not %s%s", engine.OneOf(names), d.Engine, hint)
}
