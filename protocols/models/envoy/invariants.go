package envoy

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "cap", Title: "Ejections stay within max-ejection, or at most one host",
			Check: ofProxies(func(p *proxy) error {
				if n := p.ejected(); n > max(p.ejectionLimit, 1) {
					return engine.Violated("%d of %d hosts are ejected, but max-ejection allows only %d", n, len(p.hosts), p.ejectionLimit)
				}
				return nil
			}), Says: saysHosts},
		{Name: "panic", Title: "In panic mode, all hosts receive traffic",
			Check: ofProxies(func(p *proxy) error {
				if p.panics && p.among != p.size {
					return engine.Violated("in panic mode it balances across only %d of %d hosts", p.among, p.size)
				}
				return nil
			})},
		{Name: "joins at once", Title: "A new host is healthy after its first passing check",
			Check: ofProxies(func(p *proxy) error {
				for i := range p.members {
					if m := &p.members[i]; m.Failing && m.Good > 0 && !m.Silent {
						return engine.Violated("new host %v has passed %s but is still unhealthy", p.hosts[i], say.Count(m.Good, "health check", "health checks"))
					}
				}
				return nil
			})},
	}
}

//go:noinline // an inlined copy of the closure would allocate its iterator at every step
func ofProxies(check func(p *proxy) error) func(g *engine.Global) error {
	return func(g *engine.Global) error {
		for id, p := range engine.Changed[*proxy](g) {
			if err := check(p); err != nil {
				return engine.Violated("%v: %w", id, err)
			}
		}
		return nil
	}
}

func saysHosts(g *engine.Global) string {
	healthy, ejected, hosts := 0, 0, 0
	for _, p := range engine.Each[*proxy](g) {
		healthy, ejected, hosts = healthy+p.rotation(), ejected+p.ejected(), hosts+len(p.hosts)
	}
	return say.Sprintf("%d of %d hosts healthy, %d ejected", healthy, hosts, ejected)
}
