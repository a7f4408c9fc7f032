package hystrix

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "one probe", Title: "A half-open circuit allows only one trial request",
			Check: ofCircuits(func(b *breaker) error {
				if b.state == halfOpen && b.allowed > 1 {
					return engine.Violated("it allowed %d trial requests while half-open", b.allowed)
				}
				return nil
			}), Says: saysCircuits},
		{Name: "enough calls", Title: "A circuit opens only after enough calls",
			Check: ofCircuits(func(b *breaker) error {
				if b.calls < b.minCalls {
					return engine.Violated("it opened after %s, but the minimum is %d", say.Count(b.calls, "call", "calls"), b.minCalls)
				}
				return nil
			})},
		{Name: "closed means closed", Title: "A circuit counts only the calls since it last closed",
			Check: ofCircuits(func(b *breaker) error {
				if b.state == open && b.calls > b.sinceClosed {
					return engine.Violated("it opened based on %s, but only %d completed since it last closed", say.Count(b.calls, "call", "calls"), b.sinceClosed)
				}
				return nil
			})},
		{Name: "pool", Title: "Calls in flight never exceed the thread pool size", Check: pools, Says: saysPools},
	}
}

//go:noinline // an inlined copy of the closure would allocate its iterator at every step
func ofCircuits(check func(b *breaker) error) func(g *engine.Global) error {
	return func(g *engine.Global) error {
		for id, c := range engine.Changed[*caller](g) {
			for i := range c.breakers {
				if err := check(&c.breakers[i]); err != nil {
					return engine.Violated("%s: %w", c.circuit(id, i), err)
				}
			}
		}
		return nil
	}
}

// circuit returns a circuit's name for violation messages.
func (c *caller) circuit(at engine.NodeID, key int) string {
	if len(c.breakers) == 1 {
		return say.Sprintf("%v's circuit", at)
	}
	return say.Sprintf("%v's circuit for %v", at, c.shards[key])
}

func pools(g *engine.Global) error {
	for id, c := range engine.Changed[*caller](g) {
		for i := range c.pools {
			if p := &c.pools[i]; p.busy > p.size {
				return engine.Violated("%v has %d calls in flight, but its thread pool size is %d", id, p.busy, p.size)
			}
		}
	}
	return nil
}

// Summaries that are displayed while the invariants hold.

func saysCircuits(g *engine.Global) string {
	var are [halfOpen + 1]int
	for _, c := range engine.Each[*caller](g) {
		for i := range c.breakers {
			are[c.breakers[i].state]++
		}
	}
	return say.Sprintf("closed: %d, open: %d, half-open: %d", are[closed], are[open], are[halfOpen])
}

func saysPools(g *engine.Global) string {
	busy, threads := 0, 0
	for _, c := range engine.Each[*caller](g) {
		for i := range c.pools {
			busy, threads = busy+c.pools[i].busy, threads+c.Params.CoreSize
		}
	}
	return say.Sprintf("%d of %d threads busy", busy, threads)
}
