package chain

import (
	"quorumlab/protocols/engine"
)

type (
	serverForm struct {
		Server engine.NodeID `arg:"true" optional:"true"`
	}
	hasForm struct {
		Server engine.NodeID `arg:"true"`
		Key    string        `arg:"true" max:"16"`
		Value  string        `arg:"true" max:"16"`
	}
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "update propagation", Title: "Each server’s history is a prefix of its predecessor’s",
			Check: pairs(func(a, b *server) error {
				if n := len(b.hist); n > len(a.hist) || n > 0 && a.hist[n-1] != b.hist[n-1] {
					return engine.Violated("%v has %s as update %d, but its predecessor %v does not", b.ID, b.hist[n-1].text(), n, a.ID)
				}
				return nil
			})},
		{Name: "inprocess requests", Title: "A server keeps an update in its Sent list until its successors have it",
			Check: pairs(func(a, b *server) error {
				if a.committed > len(b.hist) {
					return engine.Violated("%v considers %s committed, but its successor %v does not have it", a.ID, a.hist[len(b.hist)].text(), b.ID)
				}
				return nil
			})},
	}
}

// pairs checks each running server against the next one in the master's order. The invariants are transitive, so checking neighbors is
// enough. They assume fail-stop servers, so they are not guaranteed once a server has restarted.
func pairs(check func(a, b *server) error) func(g *engine.Global) error {
	return func(g *engine.Global) error {
		for _, m := range engine.Each[*master](g) {
			var before *server
			for _, l := range m.chain {
				s, up := engine.Find[*server](g, l.ID)
				if !up || s.joining {
					continue
				}
				if before != nil {
					if err := check(before, s); err != nil {
						return waiveAfterRestart(g, err)
					}
				}
				before = s
			}
		}
		return nil
	}
}

// waiveAfterRestart excuses a violation if a server has restarted. One that has been removed since may have passed on its empty history.
func waiveAfterRestart(g *engine.Global, violation error) error {
	for _, s := range engine.Each[*server](g) {
		if s.restarted {
			return engine.Unguaranteed{Text: violation.Error(), Because: "a server that restarts instead of failing for good"}
		}
	}
	return violation
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("head", "whether the chain has a running head; optionally, whether it is the given server", func(g *engine.Global, f serverForm) bool {
			return anyServer(g, f.Server, func(s *server) bool { return s.prev == 0 && !s.joining })
		}).Said("{server|a server} is the head / the head is not {server|running}").
			Labeled("a server is the head").Now(),
		engine.When("tail", "whether the chain has a running tail; optionally, whether it is the given server", func(g *engine.Global, f serverForm) bool {
			return anyServer(g, f.Server, func(s *server) bool { return s.next == 0 && !s.joining })
		}).Said("{server|a server} is the tail / the tail is not {server|running}").
			Labeled("a server is the tail").Now(),
		engine.Measure("length", "how many servers are in the master’s chain configuration", func(g *engine.Global, _ struct{}) int64 {
			for _, m := range engine.Each[*master](g) {
				return int64(len(m.chain))
			}
			return 0
		}).Said("servers in the chain").
			Labeled("chain length").Now(),
		engine.When("has", "whether a server stores the value for a key", func(g *engine.Global, f hasForm) bool {
			s, up := engine.Find[*server](g, f.Server)
			return up && s.value(f.Key) == f.Value
		}).Said("{server} stores {key}={value} / {server} does not store {key}={value}").
			Labeled("a server stores a value"),
		engine.Measure("updates", "how many updates a server has applied", func(g *engine.Global, f serverForm) (most int64) {
			for id, s := range engine.Each[*server](g) {
				if f.Server == 0 || f.Server == id {
					most = max(most, int64(len(s.hist)))
				}
			}
			return most
		}).Said("updates applied by {server|the most up-to-date server}").
			Labeled("updates applied"),
	}
}

func anyServer(g *engine.Global, id engine.NodeID, matches func(*server) bool) bool {
	for _, s := range engine.Each[*server](g) {
		if (id == 0 || id == s.ID) && matches(s) {
			return true
		}
	}
	return false
}

func model() *engine.Model {
	m := store().Model()
	m.Answer = func(state, in any) any {
		if _, ok := in.(Update); ok {
			return Done{}
		}
		return Value{state.(string)}
	}
	return m
}
