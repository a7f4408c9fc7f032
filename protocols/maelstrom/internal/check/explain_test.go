package check_test

import (
	"cmp"
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
	"quorumlab/protocols/maelstrom/internal/cluster"
	"quorumlab/protocols/maelstrom/internal/workload"
)

var toySeeds = flag.Uint64("toy-seeds", 3, "how many failing runs of each wrong toy node to explain")

// A toyBug is a wrong node, the test that exposes it, and what every explanation of its failures must say.
type toyBug struct {
	name, workload string
	program        toyModule

	nemesis      string
	nodes        int           // 3 by default
	rate         float64       // 10 by default
	latency      time.Duration // between nodes
	latencyDist  string        // constant by default
	availability float64
	maelstrom    bool // only its rules fail the node

	kind string
	hint string // a regular expression
	// cites is a regular expression for the types of all cited messages, in order, each with "!" after it if it was lost.
	cites string
	// verify checks the cited messages further, and returns whether they are right. It can be nil.
	verify func(cited []citedMessage) bool
}

type citedMessage struct {
	*trace.Message
	body trace.Object
}

// is reports whether the text of a field is that of a value.
func (m citedMessage) is(field string, value any) bool {
	return trace.JSON(m.body[field]) == trace.JSON(value)
}

func (b toyBug) run(t *testing.T, seed uint64) *trace.Run {
	t.Helper()
	c := cluster.Config{
		Config: workload.Config{Name: b.workload, Latency: b.latency, Topology: "line", KeyCount: 2, MaxTxnLength: 4, MaxWritesPerKey: 8},
		Module: b.program, Seed: seed, TimeLimit: 4 * time.Second, Rate: cmp.Or(b.rate, 10), MessagesMax: 100_000,
		LatencyDist: cmp.Or(b.latencyDist, "constant"), Nemesis: []string{b.nemesis}, NemesisInterval: 2 * time.Second,
	}
	for i := range cmp.Or(b.nodes, 3) {
		c.Nodes = append(c.Nodes, fmt.Sprint("n", i))
	}
	c.Concurrency = 2 * len(c.Nodes)
	run, err := cluster.Run(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	if run.Stopped != nil {
		t.Fatalf("seed %d stopped: %+v", seed, run.Stopped)
	}
	return run
}

// testToyBugs explains the first failing seeds of each bug, with exact causes and with only those that real time knows.
func testToyBugs(t *testing.T, bugs []toyBug) {
	for _, b := range bugs {
		t.Run(b.name, func(t *testing.T) {
			for seed, failed := uint64(1), uint64(0); failed < *toySeeds; seed++ {
				if seed > 20**toySeeds {
					t.Fatalf("only %d of %d seeds failed", failed, seed-1)
				}
				run := b.run(t, seed)
				if !b.explain(t, run) {
					continue
				}
				failed++
				run.Virtual = false
				for i := range run.Messages {
					run.Messages[i].Cause = run.Messages[i].Request
				}
				if !b.explain(t, run) {
					t.Errorf("seed %d passes without its causes", seed)
				}
			}
		})
	}
}

// explain checks the first finding of a run, and reports whether it has one.
func (b toyBug) explain(t *testing.T, run *trace.Run) bool {
	t.Helper()
	findings := check.Run(run, check.Options{Availability: b.availability, Maelstrom: b.maelstrom}).Findings
	if len(findings) == 0 || findings[0].Severity == trace.NotChecked {
		return false
	}
	f := findings[0]
	screen := fmt.Sprintf("seed %d, virtual %v\n%s: %s\n%s\n", run.Seed, run.Virtual, f.Kind, f.Text, f.Hint)
	var cited []citedMessage
	var types []string
	readable := !strings.Contains(screen, "%!")
	for i, c := range f.Evidence {
		m := run.Message(c.Message)
		cited = append(cited, citedMessage{m, trace.Decode(m.Body)})
		types = append(types, m.Type)
		if m.Fate == trace.Partitioned || m.Fate == trace.NodeDown {
			types[i] += "!"
		}
		screen += fmt.Sprintf("  %d. %s  [%s to %s: %s]\n", i+1, c.Text, m.From, m.To, m.Body)
		readable = readable && len(c.Text) <= 140 && strings.HasSuffix(c.Text, ".") && !strings.Contains(c.Text, "%!")
	}
	t.Log(screen)
	switch shape := strings.Join(types, " "); {
	case f.Kind != b.kind || !regexp.MustCompile(b.hint).MatchString(f.Hint):
		t.Errorf("seed %d: want the kind %q and a hint like %q", run.Seed, b.kind, b.hint)
	case !regexp.MustCompile("^(" + b.cites + ")$").MatchString(shape):
		t.Errorf("seed %d cites %q, want %q", run.Seed, shape, b.cites)
	case b.verify != nil && !b.verify(cited):
		t.Errorf("seed %d cites the wrong messages", run.Seed)
	case !readable:
		t.Errorf("seed %d has a citation that is not one short sentence", run.Seed)
	}
	return true
}

// ofType returns the cited messages of a type.
func ofType(cited []citedMessage, messageType string) []citedMessage {
	return slices.DeleteFunc(slices.Clone(cited), func(m citedMessage) bool { return m.Type != messageType })
}

func serveEcho(n *toy) {
	n.on("echo", func(m toyMessage) { n.reply(m, trace.Object{"echo": m.Body.Echo}) })
}

func TestCorrectToysPass(t *testing.T) {
	retryCAS := casSum(func(_ *toy, failed bool) bool { return failed })
	for _, b := range []toyBug{
		{workload: "broadcast", program: retrying(100), nemesis: "partition"},
		{workload: "broadcast", program: flood(0), nemesis: "pause"},
		{workload: "g-counter", program: serveStored("seq-kv", true, retryCAS), latency: 20 * time.Millisecond},
		{workload: "pn-counter", program: serveStored("seq-kv", true, retryCAS), nemesis: "kill"},
		{workload: "echo", program: serveEcho, nemesis: "kill"},
		{workload: "unique-ids", program: serveIDs(func(n *toy, _ toyMessage, count int) any { return []any{n.id, count} })},
	} {
		for seed := range *toySeeds {
			for _, f := range check.Run(b.run(t, seed+1), check.Options{}).Findings {
				if f.Severity != trace.NotChecked {
					t.Errorf("%s, seed %d: %+v", b.workload, seed+1, f)
				}
			}
		}
	}
}
