package program

import (
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/server/catalog"
	"quorumlab/server/lesson"
)

// questions lists queries, each with its expected first result. Most use everyday words instead of technical terms.
const questions = `
	why did my write vanish                        /lessons/commit-is-a-promise
	Why is my confirmed write gone?                /lessons/commit-is-a-promise
	saved my changes and now they are gone         /lessons/lost-updates
	is my data safe if a disk dies                 /lessons/commit-is-a-promise
	commited but lost                              /lessons/commit-is-a-promise
	server.properties                              /play/kafka?paste
	paste configuration                            /play/kafka?paste
	zoo.cfg                                        /play/zookeeper?paste
	figure 8                                       /lessons/commit-is-a-promise
	is the server dead or just slow                /lessons/what-breaks
	website hangs                                  /lessons/what-breaks
	the app does not respond                       /lessons/what-breaks
	how many servers do i need                     /lessons/elections
	is one server enough                           /lessons/the-simplest-system
	timeout                                        /lessons/calls-and-timeouts
	who is the boss when the main server dies      /lessons/elections
	two leaders                                    /lessons/elections
	split-brain                                    /lessons/elections
	leader election                                /lessons/elections
	leder electoin                                 /lessons/elections
	why an odd number of servers                   /lessons/elections
	how do databases agree                         /lessons/elections
	what happens when the internet cable is cut    /lessons/replicated-log
	network partition                              /lessons/replicated-log
	which of two writes wins                       /lessons/lost-updates
	i see old data after a refresh                 /lessons/reads-and-leases
	stale read                                     /lessons/reads-and-leases
	read index                                     /lessons/reads-and-leases
	how do i add a server                          /lessons/membership-and-snapshots
	replace a machine in the cluster               /lessons/membership-and-snapshots
	transaction stuck                              /lessons/two-phase-commit
	send money from one bank to another            /lessons/two-phase-commit
	2pc                                            /lessons/two-phase-commit
	two phase comit                                /lessons/two-phase-commit
	join across shards                             /lessons/cross-shard
	snapshot isolation                             /lessons/isolation-levels
	3pc                                            /lessons/three-phase-commit
	does a longer timeout help                     /lessons/three-phase-commit
	paid twice                                     /lessons/double-charge
	my order failed but I was charged              /lessons/saga-orchestrated
	how do I undo a payment                        /lessons/saga-orchestrated
	saga                                           /lessons/saga-orchestrated
	my order is stuck                              /lessons/saga-choreographed
	outbox                                         /lessons/saga-choreographed
	saga or 2pc                                    /lessons/commit-or-saga
	my job ran twice                               /lessons/message-queue
	exactly once delivery                          /lessons/message-queue
	dead letter queue                              /lessons/message-queue
	events in the wrong order                      /lessons/partitioned-log
	consumer group                                 /lessons/partitioned-log
	circuit braker                                 /lessons/circuit-breaker
	why is the page so slow                        /lessons/tail-latency
	too many users at the same time                /lessons/load-shedding
	api gateway                                    /lessons/load-shedding
	zuul                                           /play/zuul
	liveness probe                                 /lessons/health-checks
	kafka isr                                      /lessons/acked-and-kept
	acks=all                                       /lessons/acked-and-kept
	unclean leader election                        /lessons/acked-and-kept
	all servers out of rotation                    /lessons/health-checks
	one server gets all the traffic                /lessons/load-balancing
	round robin                                    /lessons/load-balancing
	how do i shard my database                     /lessons/sharding
	lsm tree                                       /lessons/bigtable
	how does compaction work                       /lessons/bigtable
	deleted row came back                          /lessons/cassandra
	which database for a feed                      /lessons/cassandra
	which database for a shopping cart             /lessons/dynamo
	hinted handoff                                 /lessons/dynamo
	paxos                                          /lessons/paxos
	raft vs paxos                                  /lessons/raft-beside-paxos
	postgres replication lag                       /lessons/leader-follower
	read replica                                   /lessons/leader-follower
	CAP theorem                                    /lessons/cap
	pick two of three                              /lessons/cap
	multi-region                                   /lessons/regions
	what if the data centre burns down             /lessons/regions
	where do i put my replicas                     /lessons/regions
	gossip protocol                                /lessons/gossip
	hadoop                                         /lessons/mapreduce
	one slow machine holds up the job              /lessons/mapreduce
	consistent hashing                             /lessons/rebalancing
	virtual nodes                                  /lessons/rebalancing
	raft                                           /lessons/elections
	etcd                                           /play/etcd
	redis lock                                     /lessons/fencing
	metrics                                        /lessons/metrics
	average of percentiles                         /lessons/metrics
	where is my service                            /lessons/service-discovery
	kubernetes                                     /play/etcd
	kafka                                          /play/kafka
	event sourcing                                 /lessons/event-sourcing
	mutual exclusion                               /lessons/time-and-order
	lamport                                        /play/mutex
	figure 7                                       /play/raft/figure-7
	architecture of a web shop                     /play/stack
`

var firstAnswer = regexp.MustCompile(`(?s)<div id="answers".*?<ol><li><a href="([^"]*)"`)

// columns splits each line of a table at runs of two or more spaces.
func columns(table string) [][]string {
	var rows [][]string
	for line := range strings.Lines(strings.TrimSpace(table)) {
		rows = append(rows, regexp.MustCompile(`\s{2,}`).Split(strings.TrimSpace(line), -1))
	}
	return rows
}

func TestEachQueryGetsTheExpectedFirstResult(t *testing.T) {
	site := sharedSite(t)
	for _, row := range columns(questions) {
		_, body := get(t, site+"/find?q="+url.QueryEscape(row[0]))
		if got := firstAnswer.FindSubmatch(body); got == nil || string(got[1]) != row[1] || strings.Contains(string(body), "No lesson covers") {
			t.Errorf("%q: got %q, want %s", row[0], got, row[1])
		}
	}
}

// phrases lists queries, each with results that it must have. Most of them use the phrase only in their body.
const phrases = `
	exactly once           /lessons/message-queue /lessons/calls-and-timeouts /interview/ft-3
	exactly-once           /lessons/message-queue /lessons/calls-and-timeouts /interview/ft-3
	What is exactly once?  /lessons/message-queue /lessons/calls-and-timeouts /interview/ft-3
	at least once          /lessons/message-queue /lessons/gfs /interview/ft-3
	at most once           /lessons/calls-and-timeouts
	read your writes       /lessons/leader-follower
	two phase commit       /lessons/two-phase-commit
	card processor         /interview/ft-3
`

func TestAPhraseFindsThePagesThatUseIt(t *testing.T) {
	site := sharedSite(t)
	link := regexp.MustCompile(`<li><a href="([^"]*)"`)
	for _, row := range columns(phrases) {
		_, body := get(t, site+"/find?q="+url.QueryEscape(row[0]))
		_, answers, _ := strings.Cut(string(body), `<div id="answers"`)
		var got []string
		for _, m := range link.FindAllStringSubmatch(answers, -1) {
			got = append(got, m[1])
		}
		for want := range strings.FieldsSeq(row[1]) {
			if !slices.Contains(got, want) {
				t.Errorf("%q: got %v, want %s among them", row[0], got, want)
			}
		}
	}
}

func TestATopicWithoutALessonIsReportedWithTheClosestMaterial(t *testing.T) {
	site := sharedSite(t)
	for _, topic := range catalog.Coming {
		question, _, _ := strings.Cut(topic.Asked[0], ",")
		_, body := get(t, site+"/find?q="+url.QueryEscape(question))
		said := html.UnescapeString(string(body))
		if got := firstAnswer.FindSubmatch(body); got == nil || !strings.HasPrefix(string(got[1]), topic.Near[0]) || !strings.Contains(said, "No lesson covers "+topic.About) {
			_, said, _ = strings.Cut(said, `class="said"`)
			t.Errorf("%q: got %q, %.90s, want %s and %s", question, got, said, topic.Near[0], topic.About)
		}
	}
	for _, question := range []string{"pizza", "how to cook pasta", "asdfgh"} {
		if _, body := get(t, site+"/find?q="+url.QueryEscape(question)); !strings.Contains(string(body), "No results.") || firstAnswer.Match(body) {
			t.Errorf("%q has results, want none", question)
		}
	}
}

// These lists are updated by hand when a lesson or a protocol is added.
func TestFamiliesPlannedTopicsAndTracksMatchTheCatalog(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	known := map[string]bool{}
	for _, l := range course.Lessons() {
		known[l.ID] = true
	}
	c, err := builtin()
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range c.Protocols() {
		if p.Family == "" {
			t.Errorf("%s has no family: expected it in server/catalog/families.go", p.Name)
		}
	}
	for _, topic := range catalog.Coming {
		if known[topic.Lesson] {
			t.Errorf("%s exists: remove it from server/catalog/coming.go and move its queries to the lesson's front matter", topic.Lesson)
		}
		known[topic.Lesson] = true
		for _, near := range topic.Near {
			protocol, isProtocol := strings.CutPrefix(near, "/play/")
			if _, ok := c.Protocol(protocol); isProtocol && !ok {
				t.Errorf("%s: there is no %s", topic.Lesson, near)
			}
			if _, ok := course.Lesson(strings.TrimPrefix(near, "/lessons/"), lesson.English); !isProtocol && !ok {
				t.Errorf("%s: there is no %s", topic.Lesson, near)
			}
		}
	}
	for _, way := range catalog.Ways {
		for _, id := range way.Lessons {
			if !known[id] {
				t.Errorf("track %s lists %s, which is neither an existing nor a planned lesson", way.ID, id)
			}
		}
	}
}
