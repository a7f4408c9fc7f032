package catalog

// Stands lists each protocol's prerequisites, as protocol names or lesson IDs. Each must be backed by the protocol's doc.go.
var Stands = map[string][]string{
	"bigtable":    {"gfs", "chubby"},
	"cassandra":   {"dynamo", "gossip"},
	"chubby":      {"raft-small", "reads-and-leases"},
	"consul":      {"raft-small", "swim"},
	"dynamo":      {"quorums"},
	"espresso":    {"leader-follower"},
	"etcd":        {"raft"},
	"gfs":         {"reads-and-leases"},
	"kafka":       {"replicated-log"},
	"mapreduce":   {"gfs"},
	"multi-paxos": {"paxos"},
	"rabbitmq":    {"raft-small"},
	"replication": {"replicated-log"},
	"sharding":    {"twophase"},
	"stack":       {"replication"},
	"swim":        {"gossip"},
	"threephase":  {"twophase"},
	"voldemort":   {"dynamo"},
	"zookeeper":   {"replicated-log"},
}

// nearest has a lesson for each protocol that no lesson's figure runs.
var nearest = map[string]string{
	"abd":           "quorums",
	"consul":        "service-discovery",
	"etcd":          "service-discovery",
	"paxos-spec":    "paxos",
	"ring":          "elections",
	"single-copy":   "linearizability",
	"tcommit":       "two-phase-commit",
	"twophase-spec": "two-phase-commit",
}

// Nearest reports whether l is the lesson to read about a built-in protocol that no lesson runs.
func (p *Protocol) Nearest(l Lesson) bool { return !p.custom() && !l.Custom && nearest[p.Name] == l.ID }

// Sights overrides a protocol's demo, which defaults to its first scenario from the start. LessonSights overrides the demo of a
// lesson whose first figure needs input from the reader.
var (
	Sights = map[string]Sight{
		"etcd":      {Run: "etcd/register", At: "1s", Speed: "1/10"},
		"hystrix":   {Run: "hystrix/opens", At: "2s"},
		"raft":      {Run: Featured, At: FeaturedMoment},
		"stack":     {Run: "stack/balancer-added", At: "55s"},
		"zookeeper": {Run: "zookeeper/register", At: "400ms", Speed: "1/10"},
		"zuul":      {Run: "zuul/twice-the-load"},
	}
	LessonSights = map[string]Sight{
		"cassandra":           {Run: "cassandra/zombie", At: "71s"},
		"commit-is-a-promise": {Run: "raft-small/figure-8-count-old-terms", At: "164ms"},
		"elections":           {Run: Featured, At: FeaturedMoment},
		"find-a-bad-run":      {Run: "lesson/find-a-bad-run/forty-gone", At: "5ms", Speed: "1/20"},
		"lost-updates":        {Run: "multileader/fast-clock", At: "990ms"},
		"paxos":               {Run: "paxos/all-agree"},
		"saga-choreographed":  {Run: "saga/nobody-conducts"},
		"traces-and-logs":     {Run: "lesson/traces-and-logs/published", At: "25ms", Speed: "1/40"},
		"what-breaks":         {Run: "tickets/lost-answer"},
	}
)
