package dynamo

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

// n4's Stored leaves at 80 ms, when its disk has synced.
func TestAnAcknowledgementDeliveredAtTheSyncViolatesNothing(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster dynamo client=1 latency=10ms fsync=20ms
command c1 put key=x value=v at=n1
at 80ms deliver n4.1
run 1s
expect acknowledged = 1
expect violations = 0`)
}

func TestAnAddedClientFetchesTheRingAtOnce(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster dynamo coordinator=client seed=1
command c1 put key=k value=v
add client
run 1s
command c3 get key=k
run 1s
expect saw c3 k v`)
}

func TestTheRingCannotBeReshapedDuringARun(t *testing.T) {
	runtest.Refuses(t, &Protocol, "cluster dynamo\nset tokens=8", "it determines the ring")
}

func TestAuditCountsAnomalies(t *testing.T) {
	const written = "cluster dynamo nodes=3 seed=1\ncommand c1 put key=k value=a\nrun 1s\n"
	for name, c := range map[string]struct{ lines, lost string }{
		"overwritten":    {"command c1 put key=k value=b\ncommand c1 get key=k", "0"},
		"siblings":       {"command c2 put key=k value=b\ncommand c2 get key=k", "0"},
		"all nodes down": {"crash n1\ncrash n2\ncrash n3", "0"},
		"restarted":      {"crash n1\nrestart n1\ncommand c2 get key=k", "0"},
		"all disks lost": {"lose n1\nlose n2\nlose n3", "1"},
	} {
		t.Run(name, func(t *testing.T) {
			runtest.Passes(t, &Protocol, written+c.lines+"\nrun 1s\nexpect lost-writes = "+c.lost+"\nexpect duplicate-writes = 0\nexpect stale-reads = 0")
		})
	}
}

func TestSummariesFollowTheObjectsThroughOverwritesHintsAndAJoin(t *testing.T) {
	w := world(t, params(func(p *Params) { p.Sync = 100 * engine.Millisecond }), nil, "load c1,c2 put key=k% value=v every=50ms")
	for _, line := range []string{"crash n2", "restart n2", "add node", "command n6 join", "crash n3"} {
		scenariotest.Do(t, w, line)
		advance(t, w, 2*engine.Second)
		for id, n := range engine.Each[*node](w.Global()) {
			var fresh node
			for _, o := range n.objects {
				fresh.objects = append(fresh.objects, &object{record: o.record})
				fresh.summarize(fresh.objects[len(fresh.objects)-1])
			}
			if !slices.Equal(n.hintCounts, fresh.hintCounts) {
				t.Errorf("after %s, %v has the hint counts %v, expected %v", line, id, n.hintCounts, fresh.hintCounts)
			}
			for _, tree := range n.forest.trees {
				if !slices.Equal(tree.Hashes, fresh.tree(Span{tree.After, tree.UpTo}).Hashes) {
					t.Errorf("after %s, a cached tree of %v is out of date", line, id)
				}
			}
		}
	}
}

func TestTheRealConfigurationKeysAreAccepted(t *testing.T) {
	got := runtest.Params(t, &Protocol, "cluster dynamo n_val=2")
	if want := params(func(p *Params) {
		p.N = 2
	}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestARestartDoesNotMakeAnAddedNodeARingMember(t *testing.T) {
	added := engine.ID('n', 6)
	for name, c := range map[string]struct {
		lines  []string
		joined bool
	}{
		"restarted client":        {lines: []string{"crash c1", "restart c1"}},
		"wiped node":              {lines: []string{"lose n1", "restart n1"}},
		"both, and a proper join": {lines: []string{"lose n1", "restart n1", "command n6 join", "crash c1", "restart c1"}, joined: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := world(t, params(func(p *Params) { p.Coordinator = byClient }), nil, "add node")
			for _, line := range c.lines {
				scenariotest.Do(t, w, line)
				advance(t, w, 4*engine.Second)
			}
			for id, n := range engine.Each[*node](w.Global()) {
				if n.isIn(added) != c.joined || !n.isIn(engine.ID('n', 5)) {
					t.Errorf("%v has the ring %v", id, n.members)
				}
			}
			if c1, _ := engine.Find[*client](w.Global(), engine.ID('c', 1)); c1.isIn(added) != c.joined {
				t.Errorf("c1 has the ring %v", c1.members)
			}
		})
	}
}
