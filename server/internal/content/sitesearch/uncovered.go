package sitesearch

import (
	"strings"

	"quorumlab/server/internal/content/glossary"
)

// A gap is a topic that people search for and that the site does not cover. Glossary terms with no figure and no lesson are gaps
// too, and need no line here.
type gap struct {
	topic   string // completes "Quorumlab doesn't cover …"
	phrases string // comma-separated; a query that contains one is about the topic
	closest string // space-separated URL paths, the closest first
}

// gaps is searched in order, so a narrower topic precedes a wider one.
var gaps = []gap{
	{"blockchains", "blockchain, bitcoin, ethereum, cryptocurrency, proof of work, proof of stake, Nakamoto, smart contract", ""},
	{"Byzantine fault tolerance", "Byzantine, BFT, PBFT, Tendermint, HotStuff", "/lessons/impossibility /lessons/elections /lessons/paxos"},
	{"Spanner or TrueTime", "Spanner, TrueTime, commit wait", "/lessons/cross-shard /lessons/time-and-order /lessons/two-phase-commit"},
	{"distributed SQL databases", "CockroachDB, TiDB, YugabyteDB, FoundationDB, Vitess, NewSQL, distributed SQL, Calvin, Percolator", "/lessons/cross-shard /lessons/two-phase-commit /lessons/replicated-log"},
	{"SQL, indexes or query planning", "B-tree, query plan, query planner, query optimizer, SQL index, database index, secondary index, SQL join, normalization", "/lessons/bigtable /lessons/sharding"},
	{"Kubernetes scheduling", "Kubernetes scheduler, Kubernetes scheduling, k8s scheduler, k8s scheduling, kube-scheduler, pod scheduling, bin packing", ""},
	{"Kubernetes or containers", "Kubernetes, k8s, kubectl, kubelet, pod, Docker, Helm, CrashLoopBackOff, OOMKilled", "/play/etcd /lessons/health-checks /lessons/service-discovery"},
	{"autoscaling", "autoscaling, autoscaler", "/lessons/load-shedding /lessons/load-balancing"},
	{"stream processing", "Flink, Kafka Streams, Spark Streaming, Apache Beam, stream processing, windowing, event time", "/lessons/partitioned-log /play/snapshot /lessons/mapreduce"},
	{"Spark", "Spark, RDD", "/lessons/mapreduce"},
	{"Kafka transactions", "Kafka transaction, transactional producer, transactional.id", "/lessons/partitioned-log /lessons/message-queue"},
	{"consensus algorithms other than Raft, Paxos and Zab", "Viewstamped Replication, EPaxos, Egalitarian Paxos, Fast Paxos, Flexible Paxos", "/lessons/raft-beside-paxos /lessons/paxos"},
	{"the bully algorithm", "bully", "/play/ring /lessons/elections"},
	{"peer-to-peer networks or distributed hash tables", "DHT, distributed hash table, Chord, Kademlia, BitTorrent, peer-to-peer, P2P", "/lessons/rebalancing /lessons/gossip"},
	{"collaborative text editing", "operational transformation, operational transform, collaborative editing", "/lessons/crdts"},
	{"CDNs or DNS", "CDN, content delivery network, DNS, anycast", "/lessons/service-discovery /lessons/regions"},
	{"search engines", "Elasticsearch, OpenSearch, Lucene, inverted index, full-text search", "/lessons/sharding"},
}

// findGap returns the first gap that a query names, or nil.
func findGap(words []string) *gap {
	phrases := map[string]bool{}
	for from := range words {
		for to := from + 1; to <= min(len(words), from+phraseMax); to++ {
			key := strings.Join(words[from:to], "")
			phrases[key], phrases[strings.TrimSuffix(key, "s")] = true, true
		}
	}
	for i, g := range gaps {
		for phrase := range strings.SplitSeq(g.phrases, ",") {
			if phrases[glossary.Key(phrase)] {
				return &gaps[i]
			}
		}
	}
	return nil
}
