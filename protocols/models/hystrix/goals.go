package hystrix

import "quorumlab/protocols/engine"

type (
	circuitForm struct {
		Shard engine.NodeID `arg:"true" optional:"true" help:"selects one shard's circuit; requires key=shard"`
	}
	callerForm struct {
		Caller engine.NodeID `arg:"true" optional:"true"`
	}
)

func goals() []engine.Goal {
	counted := func(name, help, says string, count func(c *caller) int) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, f callerForm) (sum int64) {
			for id, c := range engine.Each[*caller](g) {
				if f.Caller == 0 || f.Caller == id {
					sum += int64(count(c))
				}
			}
			return sum
		}).Said(says + "[ at {caller}]").Labeled(says).Now()
	}
	return []engine.Goal{
		engine.When("tripped", "whether any circuit, or the given shard's, is open or half-open", func(g *engine.Global, f circuitForm) bool {
			for _, c := range engine.Each[*caller](g) {
				for i := range c.breakers {
					if c.breakers[i].state != closed && (f.Shard == 0 || len(c.breakers) > 1 && c.shards[i] == f.Shard) {
						return true
					}
				}
			}
			return false
		}).Said("a circuit is open[ for {shard}] / no circuit is open[ for {shard}]").
			Labeled("a circuit opens").Aliased("circuit-open").Now(),
		counted("probes", "how many trial requests half-open circuits have let through", "probes", func(c *caller) int { return c.probes }),
		counted("fallbacks", "how many calls were served by the fallback", "successful fallbacks", func(c *caller) int { return c.events[FallbackSuccess] }),
		counted("short-circuited", "how many calls were short-circuited by an open circuit", "short-circuited calls", func(c *caller) int { return c.events[ShortCircuited] }),
		counted("rejected", "how many calls were rejected by a full thread pool", "thread pool rejections", func(c *caller) int { return c.events[ThreadPoolRejected] }),
		counted("timeouts", "how many calls have timed out", "timed-out calls", func(c *caller) int { return c.events[Timeout] }),
	}
}
