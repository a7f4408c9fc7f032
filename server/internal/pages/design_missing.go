package pages

// A missingPart is something that people search the palette for, and that is not in it.
type missingPart struct {
	terms   string // what finds it, separated by commas, in lower case
	text    string // says how the nearest part differs, or where a pattern is
	nearest string // the Name of an entry of the palette; "" if none is close
	link    missingLink
}

// A missingLink leads to where Quorumlab has the subject outside the canvas. Its path is "" if there is no such page.
type missingLink struct{ path, label string }

func lessonLink(id, subject string) missingLink {
	return missingLink{"/lessons/" + id, "Lesson on " + subject}
}

func missingParts() []missingPart {
	sandbox := func(protocol, name string) missingLink { return missingLink{"/play/" + protocol, name + " sandbox"} }
	var noLink missingLink
	return append(patternNotes(), []missingPart{
		{"cdn, content delivery network, cloudfront, cloudflare, akamai, fastly, varnish, edge cache",
			"There is no CDN. The nearest is a cache, but your service calls it: it doesn’t answer clients itself, and has no edge locations.",
			"memcached", lessonLink("caching", "caching")},
		{"s3, object store, object storage, blob store, blob storage, bucket, gcs, minio, file storage, media storage",
			"There is no object store. The nearest is a quorum store: it replicates a value under each key, but values have no size, and there is no erasure coding.",
			"cassandra", sandbox("s3", "S3")},
		{"hdfs, gfs, file system, filesystem, nfs",
			"There is no file system. The nearest is a quorum store, which replicates small values and has no files or appends.",
			"cassandra", sandbox("gfs", "GFS")},
		{"shards, sharding, sharded database, partitioning, consistent hashing, hash ring, vitess, citus",
			"There is no shard router. The nearest is a quorum store: with more nodes than its replication factor, it spreads the keys over them. It can’t be resharded during a run.",
			"cassandra", sandbox("sharding", "Sharding")},
		{"search index, search engine, elasticsearch, opensearch, solr, lucene, full text, inverted index, autocomplete, typeahead",
			"There is no search engine. A second store that a consumer fills from an event log behaves like an index that lags, but it looks up only keys.",
			"cassandra", noLink},
		{"websockets, web sockets, socket, sse, server sent events, long polling, push, realtime, real time, presence",
			"There are no WebSockets: clients only send requests. The nearest is a service that consumes an event log, as a gateway would. Delivery to clients isn’t modeled.",
			"service", noLink},
		{"counters, counting, likes, views, increment, tally",
			"There is no counter part. Connect a service to a SQL database or a cache, and choose “counts each request”.",
			"transactions", lessonLink("crdts", "CRDT counters")},
		{"redis, valkey, elasticache, hazelcast, in memory store, session store",
			"There is no Redis. Memcached has get, set, add and incr with TTLs, but no persistence, replicas, lists or sorted sets: a crash empties it.",
			"memcached", sandbox("memcached", "Memcached")},
		{"leaderboard, sorted set, ranking, top k, geospatial index, geohash, quadtree, bloom filter",
			"No part ranks or searches values. The nearest is a SQL database, with a value or a count under each key.",
			"transactions", noLink},
		{"mysql, mariadb, sqlite, oracle, sql server, mssql, rds, aurora, rdbms, relational database",
			"The only SQL database is PostgreSQL, on one server, with its isolation levels and a small part of SQL. For failover, use Primary + replicas, which has no SQL.",
			"transactions", sandbox("transactions", "Transactions")},
		{"mongodb, mongo, document store, document database, couchbase, couchdb, firestore",
			"There is no document database. The nearest has one primary and failover, as a MongoDB replica set does, but only gets and puts by key, and a monitor instead of elections.",
			"replication", sandbox("replication", "Replication")},
		{"dynamodb, dynamo, riak, scylladb, cosmos db, voldemort, key value store, kv store",
			"The nearest is Cassandra, which is leaderless like the original Dynamo. DynamoDB differs: it has a leader for each partition, and conditional writes.",
			"cassandra", sandbox("dynamo", "Dynamo")},
		{"bigtable, hbase, wide column store, lsm tree, rocksdb",
			"The nearest is Cassandra. Any of its replicas takes a write, whereas Bigtable and HBase have one server for each range of keys.",
			"cassandra", sandbox("bigtable", "Bigtable")},
		{"spanner, cockroachdb, tidb, yugabyte, distributed sql, newsql",
			"There is no distributed SQL database. Two SQL databases can commit together with two-phase commit, but neither is replicated.",
			"transactions", lessonLink("cross-shard", "cross-shard transactions")},
		{"graph database, neo4j, vector database, time series database, influxdb, data warehouse, clickhouse, snowflake, bigquery, olap",
			"There is no such database. A SQL database can stand in for it, with one value under each key and none of its queries.",
			"transactions", noLink},
		{"sqs, activemq, celery, sidekiq, task queue, service bus",
			"The nearest is RabbitMQ. It redelivers a job when its consumer rejects it or disconnects, whereas SQS does so after a visibility timeout.",
			"rabbitmq", lessonLink("message-queue", "message queues")},
		{"sns, kinesis, pulsar, nats, redpanda, event bus, eventbridge, event hubs, pub sub, fan out, fanout",
			"The nearest is Kafka. Each service that consumes it gets every record, from a log that keeps them, and tracks its own offsets.",
			"kafka", sandbox("kafka", "Kafka")},
		{"nginx, haproxy, traefik, alb, elb, nlb, reverse proxy, ingress, service mesh, istio",
			"The only proxy is Envoy. It balances one service’s instances and checks their health, with Envoy’s settings and defaults. It caches nothing.",
			"envoy", lessonLink("load-balancing", "load balancing")},
		{"api gateway, kong, zuul, apigee",
			"There is no API gateway. The nearest is a load balancer for one service. To route or limit requests, put a service of your own in front.",
			"envoy", sandbox("zuul", "Zuul")},
		{"rate limiter, throttle, throttling, token bucket, quota",
			"There is no rate limiter part. Connect a service to a cache, and choose “limits the rate”, which counts in fixed windows.",
			"memcached", lessonLink("rate-limiting", "rate limiting")},
		{"zookeeper, chubby, curator, distributed lock, redlock, paxos",
			"The nearest is etcd. It has locks and leader election too, with leases and Raft instead of ZooKeeper’s sessions and Zab.",
			"etcd", sandbox("zookeeper", "ZooKeeper")},
		{"dns, route 53, service discovery, service registry, consul, eureka",
			"There is no DNS or registry: callers know every instance. The nearest is a load balancer, which checks their health.",
			"envoy", lessonLink("service-discovery", "service discovery")},
		{"id generator, unique id, uuid, key generation service, ticket server",
			"There is no ID generator: each request has a unique ID already. For a key that two requests may want, let a service claim it in a SQL database.",
			"transactions", noLink},
		{"lambda, serverless, function, container, kubernetes, k8s, docker, ec2, vm, autoscaling, microservice, web server, app server, backend",
			"Your code runs as a service with a fixed number of instances. There are no cold starts, and no scaling during a run.",
			"service", noLink},
		{"flink, spark, stream processing, stream processor, cdc, change data capture, debezium",
			"The nearest is a service that consumes an event log, without windows or checkpoints. To publish a database’s writes, connect with an outbox.",
			"service", lessonLink("dual-write", "dual writes")},
		{"hadoop, mapreduce, batch job, etl, airflow, scheduler, workflow engine, temporal",
			"The nearest is a scheduled job. It runs your steps at an interval, and doesn’t split or resume its work.",
			"job", sandbox("mapreduce", "MapReduce")},
		{"notifications, notification service, email, sms, webhook, third party api, external api",
			"There is no such provider. A service can stand in for it: it takes time and can crash, but what it sends isn’t checked.",
			"service", noLink},
		{"authentication, auth service, oauth, jwt, login, tls, firewall, waf",
			"The canvas doesn’t model security. A service can stand in for the delay and the outages of an authentication server.",
			"service", sandbox("security", "Authentication")},
		{"monitoring, metrics, prometheus, grafana, datadog, logging, tracing, observability",
			"There is no monitoring part, and none is close. The canvas itself measures each route, and follows any request.",
			"", lessonLink("metrics", "metrics")},
	}...)
}
