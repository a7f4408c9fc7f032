package evidence

// A Basis is what an engine was built from.
type Basis struct {
	Level   Level
	Sources string // a sentence that names them
	Scope
}

// A Scope says which part of an engine its real runs check, if they don't check all of it.
type Scope struct {
	Limits string
	// Aside means that they check only an optional mode, and not the program that the engine is named after.
	Aside bool
}

var scopes = map[string]Scope{
	"hystrix":     {Limits: "Only the optional gobreaker rules ran on a real library. Hystrix itself was not run.", Aside: true},
	"replication": {Limits: "PostgreSQL has no failover manager, so the monitor, leases and session guarantees were not run."},
	"rpc":         {Limits: "Only the engine’s gRPC behavior was run."},
	"sharding":    {Limits: "Only hash slots, redirects and resharding were run, on Redis Cluster. Routers and cross-shard transactions were not."},

	"transactions": {Limits: "PostgreSQL has only MVCC, so two-phase locking, wound-wait and optimistic concurrency control were not run. " +
		"It does not report anomalies, so those expectations are unobserved. " +
		"MVCC was also compared on 23,000 random interleavings to which no rule was fitted, and 22,996 agree in every result, wait and error. " +
		"They cover created tables, xmin and xmax, row locks, savepoints, lock_timeout, and prepared transactions with crashes. " +
		"Their query plans were set to match the model’s."},
}

// BasisOf returns the basis of a built-in engine. Any other engine is Unclassified.
func BasisOf(protocol string) Basis {
	if b, ok := bases[protocol]; ok {
		return Basis{b.level, b.sources, scopes[protocol]}
	}
	return Basis{Level: Unclassified}
}

// bases summarizes the sources that each engine's doc.go lists, and must claim no more than they do. An engine is at level Source only
// if its doc.go names the files, classes or program that it follows.
var bases = map[string]struct {
	level   Level
	sources string
}{
	"raft": {Library, "The library go.etcd.io/etcd/raft/v3 3.5. The key-value store and its clients are ours."},

	"atlas":        {Source, "The source of Atlas and Spectator for normalization and percentiles, and Atlas’s documentation for the rest. It follows no particular release."},
	"cassandra":    {Source, "Five files of Cassandra 4.1, among them Cells.java, Hint.java and FailureDetector.java, and its documentation."},
	"consul":       {Source, "The source and documentation of Consul 1.21: anti-entropy, health checks, RPC and the key-value endpoint."},
	"envoy":        {Source, "Envoy’s outlier_detection_impl.cc and health_checker_base_impl.cc, and its architecture overview."},
	"etcd":         {Source, "The source of etcd 3.6 and clientv3 for leases and watches. Consensus runs on the real etcd/raft library."},
	"eureka":       {Source, "The classes of eureka-core and eureka-client in Eureka 1.10, with their defaults."},
	"hystrix":      {Source, "The source of Hystrix 1.5.13, including HystrixCircuitBreaker and AbstractCommand."},
	"kafka":        {Source, "The controller, broker and Java client classes of Kafka 4.0, including QuorumController and ReplicaManager."},
	"memcached":    {Source, "Memcached’s protocol.txt, and its source for the storage, arithmetic and meta commands."},
	"single-copy":  {Source, "The single-copy-register example of Stateright, a model checker. It models no production system."},
	"swim":         {Source, "The source of memberlist 0.5, and the SWIM paper by Das, Gupta and Motivala (2002)."},
	"transactions": {Source, "PostgreSQL’s README-SSI and predicate.c for MVCC, and Hermitage for the anomalies that each isolation level allows."},
	"voldemort":    {Source, "The source of Voldemort 1.10, including its request pipeline."},
	"zookeeper":    {Source, "The source of ZooKeeper 3.9 for elections, sessions and the client, its Programmer’s Guide, and the Zab paper (2011)."},
	"zuul":         {Source, "The source of Zuul 2 and Ribbon, and the Zuul wiki. Load shedding follows an author’s summary of Netflix’s 2020 article."},

	"abd":           {Paper, "Attiya, Bar-Noy and Dolev, “Sharing Memory Robustly in Message-Passing Systems” (1995), and Stateright’s example of it."},
	"bigtable":      {Paper, "Chang et al., “Bigtable: A Distributed Storage System for Structured Data” (2006)."},
	"board":         {Paper, "Our own example of the anomaly in Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System” (1978)."},
	"broadcast":     {Paper, "Cachin, Guerraoui and Rodrigues, “Introduction to Reliable and Secure Distributed Programming” (2011), and Kleppmann’s Cambridge lecture notes."},
	"chain":         {Paper, "Van Renesse and Schneider, “Chain Replication for Supporting High Throughput and Availability” (2004)."},
	"chubby":        {Paper, "Burrows, “The Chubby lock service for loosely-coupled distributed systems” (2006)."},
	"copysets":      {Paper, "Cidon et al., “Copysets: Reducing the Frequency of Data Loss in Cloud Storage” (2013)."},
	"dynamo":        {Paper, "DeCandia et al., “Dynamo: Amazon’s Highly Available Key-value Store” (2007)."},
	"espresso":      {Paper, "Qiao et al., “On Brewing Fresh Espresso” (2013), and Apache Helix’s documentation. Commits and failover follow a summary of a 2012 paper."},
	"generals":      {Paper, "Our own handshake for the Two Generals problem, as Kleppmann’s Cambridge lecture notes state it."},
	"gfs":           {Paper, "Ghemawat, Gobioff and Leung, “The Google File System” (2003)."},
	"mapreduce":     {Paper, "Dean and Ghemawat, “MapReduce: Simplified Data Processing on Large Clusters” (2004)."},
	"multi-paxos":   {Paper, "Lamport, “Paxos Made Simple” (2001), section 3."},
	"multileader":   {Paper, "Shapiro et al., “Conflict-free Replicated Data Types” (2011), and the Dynamo paper (2007)."},
	"mutex":         {Paper, "Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System” (1978), and Ricart and Agrawala (1981)."},
	"paxos":         {Paper, "Lamport, “Paxos Made Simple” (2001), section 2."},
	"paxos-spec":    {Paper, "Lamport’s TLA+ module Paxos, which specifies the algorithm of “The Part-Time Parliament” (1998)."},
	"quorum":        {Paper, "Lamport (1986); Attiya, Bar-Noy and Dolev (1995); and Bailis et al., “Probabilistically Bounded Staleness for Practical Partial Quorums” (2012)."},
	"raft-small":    {Paper, "Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm (Extended Version)” (2014)."},
	"ring":          {Paper, "Chang and Roberts, “An improved algorithm for decentralized extrema-finding in circular configurations of processes” (1979)."},
	"rumor":         {Paper, "Demers et al., “Epidemic Algorithms for Replicated Database Maintenance” (1987)."},
	"saga":          {Paper, "Garcia-Molina and Salem, “Sagas” (1987), and Richardson, “Microservices Patterns” (2018)."},
	"security":      {Paper, "Our own example of Dolev and Yao’s attacker (1983) and Hardy’s confused deputy (1988), with RFCs 7519, 8446 and 8705."},
	"snapshot":      {Paper, "Chandy and Lamport, “Distributed Snapshots: Determining Global States of Distributed Systems” (1985)."},
	"tcommit":       {Paper, "The TLA+ module TCommit in Gray and Lamport, “Consensus on Transaction Commit” (2006)."},
	"threephase":    {Paper, "Skeen, “Nonblocking Commit Protocols” (1981), and Bernstein, Hadzilacos and Goodman (1987)."},
	"tickets":       {Paper, "Our own example of partial failure, after Waldo et al., “A Note on Distributed Computing” (1994)."},
	"twophase":      {Paper, "Gray, “Notes on Data Base Operating Systems” (1978); Bernstein, Hadzilacos and Goodman (1987); and Mohan, Lindsay and Obermarck (1986)."},
	"twophase-spec": {Paper, "The TLA+ module TwoPhase in Gray and Lamport, “Consensus on Transaction Commit” (2006)."},

	"event-sourcing": {Documentation, "Fowler’s article “Event Sourcing” (2005), and EventStoreDB’s documentation."},
	"payments":       {Documentation, "Stripe’s API reference on idempotent requests and errors."},
	"rabbitmq":       {Documentation, "The RabbitMQ 4 guides."},
	"replication":    {Documentation, "The manuals of MySQL 8.4 and PostgreSQL, and Terry et al. (1994) for session guarantees."},
	"rpc":            {Documentation, "gRPC’s guides and its retry proposal A6, and the book “Site Reliability Engineering”."},
	"s3":             {Documentation, "The Amazon S3 User Guide, two articles and a paper from Amazon. What they leave out is our own design."},
	"sharding":       {Documentation, "The Redis Cluster specification and the MongoDB Manual, with papers on consistent hashing and Percolator."},
	"stack":          {Documentation, "Our own example of a web shop, whose tiers follow the documentation of nginx, PostgreSQL and Patroni."},
}
