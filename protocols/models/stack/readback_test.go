package stack

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

// A prober is a client that places an order again under its old ID. The number sold then grows only if the shop did not have it.
type prober struct {
	engine.Config[Params]
	op engine.OpID
}

// Probe places an order at a store or an app server. Order 0 only reads the number sold.
type Probe struct {
	At    engine.NodeID
	Item  string
	Order int
}

func (p *prober) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Probe:
		p.op = in.Op
		if e.At.Letter() == stores {
			out.Send(e.At, Put{1, e.Order, e.Item})
		} else {
			out.Send(e.At, PlaceOrder{1, e.Order, e.Item})
		}
	case Yes:
		out.Return(p.op, Page{e.Sold})
	case Response:
		out.Return(p.op, Page{e.Sold})
	case No:
		out.Return(p.op, Failed{})
	}
}

func withProber() *engine.Protocol {
	p := Protocol
	p.Roles = append(slices.Clip(p.Roles), engine.Role{Name: "prober", Letter: 'p', Min: 1, Default: 1, Max: 1, Outside: true, Help: "probes",
		Commands: []any{Probe{}}, New: engine.New(func(c engine.Config[Params]) engine.Node { return &prober{Config: c} })})
	return &p
}

// A shopTest learns each order's ID from the client's request.
type shopTest struct {
	orders, looks []engine.OpID
	sent          map[engine.OpID]waiting
}

func (s *shopTest) watch(_ *readback.Run, node engine.NodeID, in engine.Input, out *engine.Out) {
	for _, e := range out.Effects() {
		if m, ok := e.Body.(PlaceOrder); ok && node.Letter() == clients && in.Op != 0 {
			s.sent[in.Op] = waiting{m.Item, m.Order}
		}
	}
}

func (s *shopTest) work(r *readback.Run, round int) {
	if round == 1 {
		*s = shopTest{sent: map[engine.OpID]waiting{}}
	}
	if round == 32 && len(r.Nodes("queue")) > 0 && r.Cluster.Durable && r.Variant%2 == 1 {
		r.Try("hold kind=Put from=q1") // a backlog builds up
	}
	if op := r.Command("c1 order"); op != 0 {
		s.orders = append(s.orders, op)
		s.looks = append(s.looks, r.Command("c1 look %s", products()[round%4]))
	}
}

// copies returns on how many app servers each order is, or 1 if it is on the leading store.
func (s *shopTest) copies(r *readback.Run) map[engine.OpID]int {
	times, holders := map[engine.OpID]int{}, r.Nodes("store")
	if len(holders) == 0 {
		holders = r.Nodes("app")
	}
	r.OnCopy(func() {
		for _, at := range holders {
			for _, op := range s.orders {
				o := s.sent[op]
				before := r.Ask("p1 probe at=%v item=%s order=0", at, o.Item)
				after := r.Ask("p1 probe at=%v item=%s order=%d", at, o.Item, o.Order)
				if after == nil { // a replica
					break
				}
				if after == before {
					times[op]++
				}
			}
		}
	})
	return times
}

func (s *shopTest) readBack(r *readback.Run) readback.Answer {
	times := s.copies(r)
	r.Drain(func() []engine.OpID {
		before := times
		if r.Try("release") {
			r.Wait(10 * engine.Second)
			times = s.copies(r)
		}
		return slices.DeleteFunc(slices.Clone(s.orders), func(op engine.OpID) bool { return times[op] == before[op] })
	})
	answer, stale := r.ByEffects(s.orders, func(op engine.OpID) int { return times[op] }), &readback.Finding{}
	for _, op := range s.looks {
		look, confirmed := r.Op(op), 0
		for _, order := range s.orders {
			if o := r.Op(order); o.Succeeded() && o.Return <= look.Call && s.sent[order].Item == look.In.(Look).Item {
				confirmed++
			}
		}
		if look.Succeeded() && look.Out.(Page).Sold < confirmed {
			stale.Harmed = append(stale.Harmed, op)
		}
	}
	answer[sim.StaleReads] = stale
	return answer
}

func TestReadBack(t *testing.T) {
	const cluster = "cluster stack app=2 failover=automatic takeover=2s timeout=300ms proxy-timeout=1s patience=1500ms cache-ttl=3s "
	disks := []readback.Fault{readback.DiskLoss, readback.PowerLoss, readback.Isolate}
	s := &shopTest{}
	readback.Check(t, readback.Suite{Protocol: withProber(), Step: 500 * engine.Millisecond, Settle: 20 * engine.Second, Seeds: 14,
		Clusters: []readback.Cluster{
			{Text: cluster + "balancer=1 store=3 replication=sync", Durable: true},
			{Text: cluster + "store=3 lag=1s", Victims: []string{"store"}, Revives: true},
			{Text: cluster + "queue=1 cache=1", Durable: true},
			{Text: cluster + "store=0", Faults: append(disks, readback.Pause)},
			{Text: cluster + "queue=1 cache=1", Victims: []string{"client", "store"}, Durable: true},
			{Text: cluster + "acks-early=true", Faults: disks, Victims: []string{"app"}, Unchecked: true},
			{Text: cluster + "queue=1 store=2", Faults: disks, Victims: []string{"store", "queue"}, Unchecked: true, Revives: true},
			{Text: cluster + "store=0", Durable: true},
		},
		Work: s.work, Watch: s.watch, ReadBack: s.readBack, Shows: sim.AllHarmKinds()})
}

func TestAuditCountsQueuedAndFailedOrders(t *testing.T) {
	runtest.Each(t, &Protocol, "", map[string]string{
		"queued": "cluster stack queue=1 seed=1; crash s1; command c1 order; run 5s; expect still-waiting = 1; expect lost-writes = 0; " +
			"restart s1; run 5s; expect still-waiting = 0",
		"a leader without its disk is elected again": "cluster stack store=2 failover=automatic seed=1; command c1 order; run 1s; crash s2; " +
			"lose s1; restart s1; run 1m; expect leader s1; restart s2; run 1m; expect lost-writes = 1",
		"counts outlive the clients": "cluster stack queue=1 seed=1; crash s1; command c1 order chair; run 1s; crash c1; " +
			"expect still-waiting = 1; restart c1; command c1 order; run 1s; expect still-waiting = 2; lose q1; expect lost-writes = 2",
		"stored after a timeout": "cluster stack seed=1; cut s1 a1; command c1 order; run 5s; expect acknowledged = 0; expect failed-but-applied = 1",
	})
}
