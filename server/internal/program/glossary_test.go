package program

import (
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/server/internal/content/glossary"
	"quorumlab/server/lesson"
)

// captures returns the first group of each match of pattern in page.
func captures(pattern, page string) []string {
	var all []string
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(page, -1) {
		all = append(all, html.UnescapeString(m[1]))
	}
	return all
}

// results returns the part of the search page that has the results of a query.
func results(t *testing.T, site, query string) string {
	t.Helper()
	_, body := get(t, site+"/find?q="+url.QueryEscape(query))
	_, page, _ := strings.Cut(string(body), `<div id="answers"`)
	page, _, _ = strings.Cut(page, "</main>")
	return page
}

func TestEveryGlossaryFigureAndLessonExists(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	c, err := builtin()
	if err != nil {
		t.Fatal(err)
	}
	for _, term := range glossary.Builtin().Terms() {
		if _, ok := course.Lesson(term.Lesson, lesson.English); term.Lesson != "" && !ok {
			t.Errorf("%s: there is no lesson %s", term.Name, term.Lesson)
		}
		_, found := c.Scenario(term.Figure.Name)
		if l, ok := course.Lesson(term.Figure.Lesson, lesson.English); ok {
			_, found = l.Figure(term.Figure.Name)
		}
		if term.Figure.Name != "" && !found {
			t.Errorf("%s: there is no figure %s", term.Name, term.Figure.Path())
		}
	}
}

func TestTheGlossaryPageHasEveryTermAndItsAnchorsResolve(t *testing.T) {
	site := sharedSite(t)
	_, body := get(t, site+"/glossary")
	page := string(body)
	ids := map[string]bool{}
	for _, id := range captures(` id="([^"]*)"`, page) {
		if ids[id] {
			t.Errorf("two elements have the ID %s", id)
		}
		ids[id] = true
	}
	for _, anchor := range captures(` href="#([^"]*)"`, page) {
		if !ids[anchor] {
			t.Errorf("no element has the ID %s", anchor)
		}
	}
	links := captures(` href="(/[^"]*)"`, page)
	for _, term := range glossary.Builtin().Terms() {
		if !ids[term.Anchor] || !strings.Contains(page, html.EscapeString(term.Definition)) {
			t.Errorf("%s is missing", term.Name)
		}
		if term.Figure.Name != "" && !slices.Contains(links, term.Figure.Path()) {
			t.Errorf("%s has no link to its figure", term.Name)
		}
	}
	for path, want := range map[string]string{"/about": `href="/glossary"`, "/sitemap.xml": "/glossary</loc>"} {
		if _, body := get(t, site+path); !strings.Contains(string(body), want) {
			t.Errorf("%s lacks %s", path, want)
		}
	}
}

func TestEveryNameOfATermFindsItsDefinitionFirst(t *testing.T) {
	site := sharedSite(t)
	for _, term := range glossary.Builtin().Terms() {
		for _, name := range term.Names() {
			if links := captures(`<a href="([^"]*)"`, results(t, site, name)); len(links) == 0 || links[0] != term.Path() {
				t.Errorf("%q: got %q, want %s first", name, links, term.Path())
			}
		}
	}
}

// termQueries has queries, each with the links that its results must start with. The glossary alone decides these, so rewording a
// lesson or a scenario does not change them.
const termQueries = `
	what is a quorum?                    /glossary#quorum /play/quorum/overlap /lessons/quorums
	define idempotent                    /glossary#idempotence /play/tickets/lost-answer /lessons/calls-and-timeouts
	WAL                                  /glossary#write-ahead-log /play/tickets/office-crashes /lessons/what-breaks
	master/slave                         /glossary#single-leader-replication /play/replication/slow-follower /lessons/leader-follower
	multimaster                          /glossary#multi-leader-replication /play/multileader/siblings /lessons/lost-updates
	linearizabilty                       /glossary#linearizability /play/quorum/five-calls /lessons/linearizability
	linearizability vs serializability   /glossary#linearizability /play/quorum/five-calls /glossary#serializability /lessons/linearizability
	difference between 2PC and 3PC       /glossary#two-phase-commit /play/twophase/all-yes /glossary#three-phase-commit
	explain the CAP theorem              /glossary#cap-theorem /lessons/cap#fig-majority /lessons/cap
	vector clocks                        /glossary#vector-clock /lessons/time-and-order#fig-strangers /lessons/time-and-order
	raft log matching                    /glossary#log-matching /play/raft/figure-7 /lessons/replicated-log
	prevote                              /glossary#prevote /play/raft/pre-vote
	MVCC                                 /glossary#mvcc /play/sharding/sum-at-a-moment /lessons/locking-and-mvcc /lessons/cross-shard
	isolation levels                     /glossary#isolation-level /play/transactions/write-skew /lessons/isolation-levels
	2PL                                  /glossary#two-phase-locking /lessons/locking-and-mvcc#fig-locks /lessons/locking-and-mvcc
	read your writes                     /glossary#read-your-writes /play/replication/own-write-waits /lessons/leader-follower
	kafka exactly once                   /glossary#exactly-once-semantics /play/rabbitmq/name-with-the-effect /lessons/message-queue
	ISR shrinking                        /glossary#isr /play/kafka/acks-and-isr /lessons/acked-and-kept
	NotEnoughReplicasException           /glossary#min-insync-replicas /play/kafka/acks-and-isr /lessons/acked-and-kept
	consumer lag growing                 /glossary#consumer-lag /play/kafka/more-partitions
	DLQ                                  /glossary#dead-letter-queue /play/rabbitmq/delivery-limit /lessons/message-queue
	retry storm after outage             /glossary#retry-storm /play/zuul/retry-storm /lessons/retries
	zookeeper session expired            /glossary#session /play/zookeeper/alive-and-gone /lessons/service-discovery
	gc_grace_seconds                     /glossary#gc-grace-seconds /play/cassandra/zombie /lessons/cassandra
	long GC pause                        /glossary#process-pause /play/chubby/paused-holder /lessons/fencing
	redis split brain                    /glossary#split-brain /play/replication/two-writers /lessons/elections
`

func TestAQueryForATermGetsItsDefinitionThenItsFigureAndLesson(t *testing.T) {
	site := sharedSite(t)
	for _, row := range columns(termQueries) {
		page, want := results(t, site, row[0]), strings.Fields(row[1])
		if got := captures(`<a href="([^"]*)"`, page); !slices.Equal(got[:min(len(got), len(want))], want) || strings.Contains(page, "doesn’t cover") {
			t.Errorf("%q: got %q, want %q first", row[0], got, want)
		}
	}
	if page := results(t, site, "my leader lost a write"); strings.Contains(page, "/glossary#") {
		t.Errorf("a term that is only mentioned is defined:\n%s", page)
	}
}

// uncoveredQueries has queries, each with the topic that is reported as not covered, and all links of its results.
const uncoveredQueries = `
	byzantine fault tolerance    Byzantine fault tolerance    /glossary#byzantine-fault /lessons/impossibility /lessons/elections /lessons/paxos
	how does bitcoin work        blockchains                  /lessons /play /glossary /docs
	Spanner                      Spanner or TrueTime          /lessons/cross-shard /lessons/time-and-order /lessons/two-phase-commit
	kubernetes scheduling        Kubernetes scheduling        /lessons /play /glossary /docs
	kubernetes liveness probe    Kubernetes or containers     /glossary#health-check /play/envoy/one-host-dies /lessons/health-checks /play/etcd /lessons/service-discovery
	flink watermarks             stream processing            /lessons/partitioned-log /play/snapshot /lessons/mapreduce
	monotonic clock              “monotonic clock”            /glossary#monotonic-clock /lessons/time-and-order /lessons/reads-and-leases
	cockroachdb                  distributed SQL databases    /lessons/cross-shard /lessons/two-phase-commit /lessons/replicated-log
`

func TestAnUncoveredTopicIsReportedWithOnlyTheClosestMaterial(t *testing.T) {
	site := sharedSite(t)
	for _, row := range columns(uncoveredQueries) {
		page := results(t, site, row[0])
		if got := captures(`<a href="([^"]*)"`, page); !slices.Equal(got, strings.Fields(row[2])) || !strings.Contains(page, "doesn’t cover "+row[1]+".") {
			t.Errorf("%q: got %q and %q, want %s and %s", row[0], captures(`class="said">([^<]*)`, page), got, row[1], row[2])
		}
	}
}

func TestWeakMatchesAreLabeled(t *testing.T) {
	site := sharedSite(t)
	for _, query := range []string{"terraform snapshot", "photoshop histogram", "minecraft cluster"} {
		if page := results(t, site, query); !strings.Contains(page, "Nothing matches well.") && !strings.Contains(page, "No results.") {
			t.Errorf("%q: got %q", query, captures(`class="said">([^<]*)`, page))
		}
	}
}
