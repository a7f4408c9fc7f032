package tracing_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/analysis/causality"
	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank/banktest"
	"quorumlab/protocols/raft"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search/random"
	"quorumlab/protocols/sim"
)

// runScenario runs a scenario and returns its final world.
func runScenario(t *testing.T, text string) *sim.World {
	t.Helper()
	script, err := scenario.Parse(text, func(name string) *engine.Protocol {
		if name == raft.Protocol.Name {
			return &raft.Protocol
		}
		return registry.Named(core.Protocols(), name)
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	return r.Main().Recording().Head()
}

func traces(t *testing.T, w *sim.World, carry tracing.Carry) *tracing.Traces {
	t.Helper()
	read, err := tracing.Read(w, carry)
	if err != nil {
		t.Fatal(err)
	}
	return read
}

// outline formats a span with its times, followed by its children in brackets.
func outline(s *tracing.Span) string {
	text := fmt.Sprintf("%v %s %v", s.To, s.Name, s.Begin)
	if s.Begin == tracing.Never {
		text = fmt.Sprintf("%v %s lost", s.To, s.Name)
	} else if s.End != s.Begin {
		text += fmt.Sprintf("-%v", s.End)
	}
	var within []string
	for _, c := range s.Within {
		within = append(within, outline(c))
	}
	if within != nil {
		text += " [" + strings.Join(within, ", ") + "]"
	}
	return text
}

func TestAnOperationHasASpanForEachCallItCaused(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"an orchestrated saga": {
			"cluster saga latency=10ms\ncommand c1 buy\nrun until=idle\n",
			"c1 buy 0ms-80ms [n1 PlaceOrder 10ms-70ms [n2 Charge 20ms, n3 Reserve 40ms, n4 Ship 60ms]]",
		},
		"a choreographed saga whose events a timer publishes": {
			"cluster saga style=choreographed latency=10ms relay=5ms\ncommand c1 buy\nrun until=idle\n",
			"c1 buy 0ms-80ms [n1 PlaceOrder 10ms-70ms [n2 OrderPlaced 25ms [n3 PaymentTaken 40ms [n4 StockReserved 55ms [n1 OrderShipped 70ms]]]]]",
		},
		"two-phase commit": {
			"cluster twophase latency=10ms\ncommand n1 begin tx=t1 from=n2.alice to=n3.bob amount=40\nrun until=idle\n",
			"n1 begin tx=t1 from=n2.alice to=n3.bob amount=40 0ms-20ms [n2 Prepare 10ms, n3 Prepare 10ms, n2 Commit 30ms, n3 Commit 30ms]",
		},
		"a ticket whose request is lost once": {
			"cluster tickets latency=10ms prints=5ms retry=100ms\ncut c1 n1\ncommand c1 buy\nrun 50ms\nheal c1 n1\nrun until=idle\n",
			"c1 buy 0ms-125ms [n1 Request lost, n1 Request 110ms-115ms]",
		},
		"an etcd/raft write, excluding heartbeats": {
			"cluster raft nodes=3 latency=10ms seed=1\nrun until=leader\nrun 100ms\ncommand c1 put key=x value=9\nrun 300ms\n",
			"c1 put key=x value=9 351.746ms-411.746ms [n1 ClientRequest 361.746ms, n2 ClientRequest 381.746ms-401.746ms " +
				"[n1 MsgApp 391.746ms, n3 MsgApp 391.746ms, n1 MsgApp 411.746ms, n3 MsgApp 411.746ms]]",
		},
		"a forced election, whose heartbeats belong to no operation": {
			"cluster raft-small nodes=3 latency=10ms\ncommand n1 campaign\nrun 1s\n",
			"n1 campaign 0ms [n2 RequestVote 10ms, n3 RequestVote 10ms, n2 AppendEntries 30ms, n3 AppendEntries 30ms]",
		},
		"a response released by another operation's message": {
			"cluster twophase latency=10ms\nhold from=n1 kind=Commit\ncommand n1 begin tx=t1 from=n2.alice to=n3.bob amount=40\nrun 30ms\n" +
				"command c1 read account=n2.alice\nrun 30ms\nrelease\nrun until=idle\n",
			"n1 begin tx=t1 from=n2.alice to=n3.bob amount=40 0ms-20ms [n2 Prepare 10ms, n3 Prepare 10ms, n2 Commit 60ms, n3 Commit 60ms]; " +
				"c1 read account=n2.alice 30ms-70ms [n2 ReadRequest 40ms-60ms]",
		},
		"a critical section entered because another node left it": {
			"cluster mutex nodes=2 latency=10ms\ncommand n1 acquire\ncommand n2 acquire\nrun until=idle\n",
			"n1 acquire 0ms-40ms [n2 Request 10ms, n2 Release 50ms]; n2 acquire 0ms-70ms [n1 Request 10ms, n1 Release 80ms]",
		},
		"a participant's query after a crash, which belongs to no operation": {
			"cluster twophase latency=10ms doubt=50ms\nhold from=n1 kind=Commit\ncommand n1 begin tx=t1 from=n2.alice to=n3.bob amount=40\nrun 30ms\n" +
				"crash n2\ncrash n3\nrestart n2\nrestart n3\nrun 100ms\n",
			"n1 begin tx=t1 from=n2.alice to=n3.bob amount=40 0ms-20ms [n2 Prepare 10ms, n3 Prepare 10ms, n2 Commit lost, n3 Commit lost]",
		},
		"an append that postponed the next election, which belongs to no operation": {
			"cluster raft-small nodes=3 latency=10ms seed=1\nrun until=leader\nrun 100ms\ncommand n2 propose value=red\nrun 15ms\ncrash n2\nrun 1s\n",
			"n2 propose value=red 296.198ms [n1 AppendEntries 306.198ms, n3 AppendEntries 306.198ms]",
		},
		"an order after one that was published after a crash": {
			"cluster saga style=choreographed latency=10ms relay=5ms\ncommand c1 buy\nrun 26ms\ncrash n2\nrestart n2\nrun 200ms\ncommand c2 buy\nrun until=idle\n",
			"c1 buy 0ms-81ms [n1 PlaceOrder 10ms-71ms [n2 OrderPlaced 25ms]]; c2 buy 226ms-306ms [n1 PlaceOrder 236ms-296ms " +
				"[n2 OrderPlaced 251ms [n3 PaymentTaken 266ms [n2 StockRefused 281ms [n1 PaymentRefunded 296ms]]]]]; n3 PaymentTaken 41ms [n4 StockReserved 56ms [n1 OrderShipped 71ms]]",
		},
	} {
		var all []string
		for _, s := range traces(t, runScenario(t, c.text), tracing.Timers).Roots {
			all = append(all, outline(s))
		}
		if got := strings.Join(all, "; "); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}

// randomRun returns a random run, with crashes, message loss and partitions where the protocol allows them.
func randomRun(t *testing.T, p *engine.Protocol, seed uint64) *sim.World {
	t.Helper()
	s := &random.Source{Protocol: p, Events: 600}
	if strings.HasSuffix(p.Name, "phase") {
		s.Draw = banktest.Contended
	}
	player, err := s.Play(seed, 6, nil)
	if err != nil {
		t.Fatal(err)
	}
	return player.World
}

func TestEverySpanMatchesTheRunAndIsNestedUnderItsCaller(t *testing.T) {
	found := 0
	for _, p := range registry.Engines(core.Protocols()) {
		t.Run(p.Name, func(t *testing.T) {
			for seed := uint64(1); seed <= 5; seed++ {
				w := randomRun(t, p, seed)
				c := checker{t: t, order: causality.Of(w.Trace(), w.Count()), sent: map[passage][]sim.EventID{}, received: map[passage][]sim.EventID{}}
				c.read(t, w)
				ops := traces(t, w, tracing.Timers).Roots
				if len(ops) < len(w.Ops()) {
					t.Fatalf("seed %d: %d operations have %d spans", seed, len(w.Ops()), len(ops))
				}
				for i, o := range w.Ops() {
					if s := ops[i]; s.From != o.Client || s.Asked != o.CallAt || !o.Open() && s.Answered != o.ReturnAt || o.Open() && s.Answered != tracing.Never {
						t.Errorf("seed %d: operation %+v has the span %+v", seed, o, s)
					}
					found += c.within(ops[i], o.Call)
				}
			}
		})
	}
	if found == 0 {
		t.Error("no operation had a child span")
	}
}

// A passage is the sending or receipt of a message of some kind at some time.
type passage struct {
	kind     string
	from, to engine.NodeID
	at       engine.Time
}

// A checker collects the messages of a run, independently of the package under test.
type checker struct {
	t              *testing.T
	order          *causality.Order
	sent, received map[passage][]sim.EventID
}

func (c *checker) read(t *testing.T, w *sim.World) {
	trace, ids := w.Trace(), w.Global().IDs
	kind := func(off, n uint32) string {
		m, _, err := w.Table().Load(trace.Bytes(off, n))
		if err != nil {
			t.Fatal(err)
		}
		return engine.KindOf(m)
	}
	for k := sim.EventID(1); k <= w.Count(); k++ {
		e := trace.Event(k)
		if e.Kind == sim.KindRecv {
			p := passage{kind(e.Off, e.Len), e.From, ids[e.Node], e.At}
			c.received[p] = append(c.received[p], k)
			p.kind = "" // any
			c.received[p] = append(c.received[p], k)
		}
		for f := range trace.EffectsOf(e) {
			if f.Kind == engine.Send || f.Kind == engine.SendUnsynced {
				p := passage{kind(f.Off, f.Len), ids[e.Node], f.To, f.Leaves}
				c.sent[p] = append(c.sent[p], k)
			}
		}
	}
}

// within checks a span's descendants against the run, and returns their number. The operation began at event call.
func (c *checker) within(s *tracing.Span, call sim.EventID) (n int) {
	for _, child := range s.Within {
		n++
		if child.From != s.To {
			c.t.Errorf("%+v is a child of %+v, but a different node sent the request", child, s)
		}
		after := func(k sim.EventID) bool { return k == call || c.order.Before(call, k) }
		if !slices.ContainsFunc(c.sent[passage{child.Name, child.From, child.To, child.Asked}], after) {
			c.t.Errorf("no event caused by event %d sent %+v", call, child)
		}
		if child.Begin != tracing.Never && !slices.ContainsFunc(c.received[passage{child.Name, child.From, child.To, child.Begin}], after) {
			c.t.Errorf("no node received %+v", child)
		}
		if child.Answered != tracing.Never && !slices.ContainsFunc(c.received[passage{"", child.To, child.From, child.Answered}], after) {
			c.t.Errorf("no response arrived at the recorded response time of %+v", child)
		}
		if child.Begin > child.End || child.Answered != tracing.Never && child.Answered < child.End || child.Begin != tracing.Never && child.Begin < child.Asked {
			c.t.Errorf("the times of %+v are not in order", child)
		}
		n += c.within(child, call)
	}
	return n
}
