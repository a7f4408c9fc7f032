package memcached

import "quorumlab/protocols/engine"

// Goal arguments.
type (
	serverForm struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"the server; default: all that are running"`
	}
	cachedForm struct {
		Key string `min:"1" max:"250" required:"true" help:"the key"`
		Is  string `max:"250" help:"its value; default: any"`
	}
)

func sum(g *engine.Global, f serverForm, of func(*server) int) (n int64) {
	for id, s := range engine.Each[*server](g) {
		if f.Node == 0 || f.Node == id {
			n += int64(of(s))
		}
	}
	return n
}

func hits(s *server) int  { return s.stats.Hits }
func reads(s *server) int { return s.stats.Hits + s.stats.Misses }

func goals() []engine.Goal {
	stat := func(name, label, help string, of func(*server) int) engine.Goal {
		return engine.Measure(name, help+", since the server started", func(g *engine.Global, f serverForm) int64 { return sum(g, f, of) }).
			Labeled(label).Said(label + "[ on {node}]").Now()
	}
	ofClients := func(name, label, help string, of func(*client) int) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, _ struct{}) (n int64) {
			for _, c := range engine.Each[*client](g) {
				n += int64(of(c))
			}
			return n
		}).Labeled(label).Said(label).Now()
	}
	return []engine.Goal{
		stat("hits", "hits", "reads that found a value", hits),
		stat("misses", "misses", "reads that found no value, or got a lease", func(s *server) int { return s.stats.Misses }),
		engine.Measure("hit-rate", "hits per 100 reads since the server started, or 0 before the first read", func(g *engine.Global, f serverForm) int64 {
			return 100 * sum(g, f, hits) / max(sum(g, f, reads), 1)
		}).Labeled("hit rate in percent").Said("hit rate in percent[ on {node}]").Now(),
		stat("evictions", "evictions", "unexpired items removed to make room", func(s *server) int { return s.stats.Evictions }),
		stat("expirations", "expired items removed", "expired items removed", func(s *server) int { return s.stats.Expirations }),
		stat("leases", "leases granted", "leases granted", func(s *server) int { return s.stats.Leases }),
		stat("waits", "reads told to wait", "reads told to wait for a lease holder", func(s *server) int { return s.stats.Waits }),
		stat("rejected-sets", "rejected sets", "cas and lease-set commands whose token was invalid", func(s *server) int { return s.stats.Rejected }),
		engine.Measure("items", "items in memory, including leases and expired items that have not been removed yet", func(g *engine.Global, f serverForm) int64 {
			return sum(g, f, func(s *server) int { return s.items.size() })
		}).Labeled("items").Said("items[ on {node}]").Now(),
		engine.When("cached", "whether a server has a value for a key in memory, even an expired one", func(g *engine.Global, f cachedForm) bool {
			for _, s := range engine.Each[*server](g) {
				if it := s.items[f.Key]; f.Key != "" && it != nil && !it.Placeholder && (f.Is == "" || f.Is == it.Value) {
					return true
				}
			}
			return false
		}).Labeled("a key is cached").Said("{key|a key} is cached[ as {is}] / {key|a key} is not cached[ as {is}]").Now(),
		ofClients("recomputes", "recomputed values", "values that running clients have begun to recompute for fetch", func(c *client) int { return c.recomputes }),
		ofClients("errors", "unanswered requests", "requests of running clients that timed out or lost their connection", func(c *client) int { return c.errors }),
	}
}
