package configfile

import (
	"slices"

	"quorumlab/protocols/deployed"
)

// The titles of the Kafka sandbox's incidents.
const (
	kafkaIsolate    = "Isolate the leader"
	kafkaKillLeader = "Kill the leader"
	kafkaOutage     = "Power outage"
	kafkaRestart    = "Restart brokers"
	kafkaFollowers  = "Kill the followers"
	kafkaLastLeader = "Kill the last leader"
	kafkaLoseDisk   = "Lose a disk"
	kafkaWholeISR   = "Kill the whole ISR"
)

var brokerIncidents = []string{kafkaIsolate, kafkaKillLeader, kafkaOutage, kafkaFollowers, kafkaLastLeader, kafkaLoseDisk, kafkaWholeISR}

// A kafkaCluster is what Kafka's formats know about a deployment, apart from its keys.
type kafkaCluster struct {
	brokers       []brokerGroup
	librdkafka    bool
	onZooKeeper   bool
	beforeKafka4  bool    // the files pin an earlier version
	controllers   int     // 0 if the files don't list them
	combined      bool    // a controller is also a broker
	createdTopic  []*line // the settings of a topic that a command creates
	possibilities []possibility

	idempotenceBlockers []*line // the lines besides acks that disable it
}

// A possibility is a value that a key may have in the deployment, although the run does not apply it.
type possibility struct{ name, value, reason string }

// mayBe records a possibility. The reason must not quote the files.
func (r *reading) mayBe(name, value, reason string) {
	r.possibilities = append(r.possibilities, possibility{name, value, reason})
}

// weigh withholds the verdicts that would be too good if a possibility held. It must run after the keys are applied.
func (r *reading) weigh(p possibility) {
	if p.name == "replication.factor" {
		p.name = "default.replication.factor"
	}
	if rulesOutIdempotence(p.name, p.value) {
		p.name, p.value = "enable.idempotence", "false"
	}
	if !orderedKeys.Has(p.name) {
		return
	}
	if placeholder.MatchString(p.value) || durability(p.name, p.value) < durability(p.name, r.written(r.key(p.name), p.name)) {
		r.differ(deployed.Optimistic, p.reason)
	}
}

// findKafkaGaps says which verdicts the files don't settle.
func findKafkaGaps(r *reading) {
	for _, p := range r.possibilities {
		r.weigh(p)
	}
	doubtSandboxBrokers(r)
	doubtSmallQuorum(r)
	for _, name := range []string{"log.flush.interval.messages", "flush.messages"} {
		if l := r.find(name); l != nil && l.Value == "1" {
			r.differ(deployed.Pessimistic, "With "+name+"=1, Kafka flushes each record before it acknowledges it. The model does not.", kafkaOutage)
		}
	}
}

// doubtSandboxBrokers is for a client's file without a broker's. The sandbox's brokers are the best case, so a loss with them is the
// client's fault, but a good run says nothing about the real ones.
func doubtSandboxBrokers(r *reading) {
	if r.whole&clients == 0 || r.whole&broker != 0 {
		return
	}
	const reason = "The files don't say how the topic is replicated, and Kafka's default is one replica. Add your broker's file, " +
		"or a file with your topic's replication.factor and min.insync.replicas."
	for _, param := range []string{"replication", "min-insync-replicas"} {
		if _, isSet := r.settings[param]; !isSet && r.number(param) > 1 {
			r.gaps = append(r.gaps, gap{deployed.Gap{Reason: reason, Incidents: brokerIncidents, Bias: deployed.Optimistic}, param})
		}
	}
}

// doubtSmallQuorum is for a cluster that loses its controller quorum with one broker. The model's controller survives every incident.
func doubtSmallQuorum(r *reading) {
	controllers := r.controllers
	if l := r.find("controller.quorum.voters"); l != nil {
		controllers = max(controllers, votersOf(l.Value))
	}
	combined := r.combined || slices.ContainsFunc(r.lines, func(l *line) bool { return l.Name == "process.roles" && isCombined(l.Value) })
	if combined && (controllers == 1 || controllers == 2) && r.number("replication") > 1 {
		r.differ(deployed.Optimistic, "The cluster has fewer than 3 controllers, and a broker is one of them. Without that broker, "+
			"no leader can be elected, but the model's controller keeps running.", brokerIncidents...)
	}
	if combined && controllers <= 1 && r.number("broker") == 1 {
		r.differ(deployed.Pessimistic, "The only broker is also the controller, so nothing can come between them. "+
			"The model's controller, k1, is a separate node.", kafkaIsolate)
	}
}
