package envoy

import "quorumlab/protocols/engine"

type (
	proxyForm struct {
		Proxy engine.NodeID `arg:"true" optional:"true"`
	}
	hostForm struct {
		Host engine.NodeID `arg:"true"`
	}
)

func goals() []engine.Goal {
	proxyMax := func(name, help, says string, count func(p *proxy) int) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, f proxyForm) int64 {
			sum := 0
			for id, p := range engine.Each[*proxy](g) {
				if f.Proxy == 0 || f.Proxy == id {
					sum = max(sum, count(p))
				}
			}
			return int64(sum)
		}).Said(says + "[ at {proxy}]").Labeled(says).Now()
	}
	total := func(name, help, says string, count func(p *proxy) int) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, _ struct{}) (sum int64) {
			for _, p := range engine.Each[*proxy](g) {
				sum += int64(count(p))
			}
			return sum
		}).Said(says).Labeled(says).Now()
	}
	return []engine.Goal{
		proxyMax("rotation", "how many hosts a proxy considers healthy; with several proxies, the maximum", "healthy hosts", func(p *proxy) int { return p.rotation() }).
			Aliased("healthy-hosts"),
		proxyMax("ejected", "how many hosts a proxy has ejected as outliers; with several proxies, the maximum", "ejected hosts", func(p *proxy) int { return p.ejected() }),
		engine.When("panicking", "whether a proxy is in panic mode, balancing across all hosts because too few are healthy", func(g *engine.Global, f proxyForm) bool {
			for id, p := range engine.Each[*proxy](g) {
				if (f.Proxy == 0 || f.Proxy == id) && p.panics {
					return true
				}
			}
			return false
		}).Said("{proxy|a proxy} is in panic mode / {proxy|every proxy} is out of panic mode").
			Labeled("a proxy enters panic mode").Now(),
		engine.Measure("share", "the percentage of requests that were sent to a host", func(g *engine.Global, f hostForm) int64 {
			its, all := 0, 0
			for _, p := range engine.Each[*proxy](g) {
				for i := range p.members {
					all += p.members[i].Asked
					if p.hosts[i] == f.Host {
						its += p.members[i].Asked
					}
				}
			}
			return int64(its * 100 / max(all, 1))
		}).Said("percentage of requests sent to {host}").
			Labeled("traffic share (%)").Now(),
		engine.Measure("fullest", "active requests on the busiest host, as a percentage of the mean", func(g *engine.Global, _ struct{}) int64 {
			most, all, hosts := 0, 0, 0
			active := map[engine.NodeID]int{}
			for _, p := range engine.Each[*proxy](g) {
				hosts = len(p.hosts)
				for i := range p.members {
					active[p.hosts[i]] += p.members[i].Active
					all, most = all+p.members[i].Active, max(most, active[p.hosts[i]])
				}
			}
			return int64(most * hosts * 100 / max(all, 1))
		}).Said("load on the busiest host as a percentage of the mean").
			Labeled("busiest host's load (% of mean)").Aliased("max-load").Now(),
		engine.Measure("outs", "how many times health checks have marked a host unhealthy", func(g *engine.Global, f hostForm) (sum int64) {
			for _, p := range engine.Each[*proxy](g) {
				for i := range p.members {
					if p.hosts[i] == f.Host {
						sum += int64(p.members[i].Outs)
					}
				}
			}
			return sum
		}).Said("times that {host} was marked unhealthy").
			Labeled("times marked unhealthy").Aliased("marked-unhealthy").Now(),
		total("retries", "how many retries the running proxies have scheduled (upstream_rq_retry)", "retries", func(p *proxy) int { return p.retries }),
		total("retry-overflows", "how many retries max-retries or the retry budget has prevented (upstream_rq_retry_overflow)", "prevented retries",
			func(p *proxy) int { return p.overflows }),
	}
}
