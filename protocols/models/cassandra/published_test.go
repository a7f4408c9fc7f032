package cassandra

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/sstable"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

// The heartbeats come from Cassandra's ArrivalWindowTest, one every 111 ms. After 2,445 ms, silence ÷ mean is 22.03, so φ is 9.57.
func TestPhiMatchesCassandrasArrivalWindow(t *testing.T) {
	const beat = 111 * engine.Millisecond
	var e endpoint
	e.primeWindow(0, beat)
	for now := engine.Time(beat); now <= engine.Time(5*beat); now += engine.Time(beat) {
		e.recordHeartbeat(now, beat)
	}
	if silent := 2445 * engine.Millisecond; e.convictAfter(9) >= silent || e.convictAfter(10) <= silent {
		t.Errorf("φ is 9 after %v, and 10 after %v", e.convictAfter(9), e.convictAfter(10))
	}
}

// φ reaches 8 after 8 · ln 10 mean heartbeat intervals.
func TestACrashedNodeIsConvictedAfterThePublishedNumberOfHeartbeats(t *testing.T) {
	for _, phi := range []int{5, 8, 12} {
		w, err := sim.New(&Protocol, sim.Options{Seed: 1, Check: true, Params: params(func(p *Params) { p.Phi = phi }), Settings: sim.Settings{Latency: engine.Exactly(engine.Millisecond)}})
		if err != nil {
			t.Fatal(err)
		}
		w.Run(engine.Time(engine.Minute))
		scenariotest.Do(t, w, "crash n3")
		n, _ := engine.Find[*node](w.Global(), engine.ID('n', 1))
		e := n.endpoint(engine.ID('n', 3))
		heard, mean := e.Heard, e.Sum/engine.Duration(e.Count)
		for n.alive(e.Node) && w.Now() < engine.Time(3*engine.Minute) {
			w.Run(w.Now() + engine.Time(10*engine.Millisecond))
			n, _ = engine.Find[*node](w.Global(), engine.ID('n', 1))
			if e = n.endpoint(e.Node); e.Up && e.Heard > heard { // gossip has delivered a later heartbeat
				heard, mean = e.Heard, e.Sum/engine.Duration(e.Count)
			}
		}
		want := mean * engine.Duration(phi) * 2_302_585 / 1_000_000
		if took := engine.Duration(w.Now() - heard); took < want || took > want+engine.Second+10*engine.Millisecond { // the failure detector runs once per second
			t.Errorf("φ %d: convicted after %v, expected %v", phi, took, want)
		}
	}
}

// The sizes come from Cassandra's SizeTieredCompactionStrategyTest.testGetBuckets.
func TestSizeTieredBucketsMatchCassandras(t *testing.T) {
	for _, c := range []struct {
		sizes      []int
		bucketSize int
	}{{[]int{1, 4, 8, 8, 4, 1}, 2}, {[]int{3, 8, 3, 8, 8, 3}, 3}} {
		tables := make([]sstable.Table, len(c.sizes))
		for i, size := range c.sizes {
			tables[i].Cells = make([]sstable.Cell, size)
		}
		found := sizeTier(tables, c.bucketSize)
		if len(found) != c.bucketSize || sizeTier(tables, c.bucketSize+1) != nil {
			t.Fatalf("%v: got the bucket %v, expected %d tables", c.sizes, found, c.bucketSize)
		}
		for _, i := range found {
			if c.sizes[i] != c.sizes[found[0]] {
				t.Errorf("%v: the tables in bucket %v differ in size", c.sizes, found)
			}
		}
	}
}

// Murmur3Partitioner gives "123" the token −7468325962851647638.
func TestARowBelongsToTheOwnerOfTheNextToken(t *testing.T) {
	var n node
	for i := 1; i <= 4; i++ {
		n.endpoints = append(n.endpoints, endpoint{State: State{Digest: Digest{Node: engine.ID('n', i)}, Place: evenPlace(i-1, 4, 1)}})
	}
	n.Params = defaults()
	token := int64(hashring.Murmur3("123"))
	if ring := ringOf(n.endpoints, false); token != -7468325962851647638 || names(n.replicas(ring, "123")) != "n4, n1 and n2" {
		t.Errorf("the token is %d, and its replicas are %s", token, names(n.replicas(ring, "123")))
	}
}
