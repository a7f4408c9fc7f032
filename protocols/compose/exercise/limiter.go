package exercise

import "quorumlab/protocols/engine"

func rateLimiter() *Exercise {
	var (
		limited = target("max-rate", "At most 12 of the abuser’s requests a second are accepted, on average", "<= 12", "rate value=flood")
		allowed = target("min-rate", "At least 8 of the abuser’s requests a second are accepted, on average", ">= 8", "rate value=flood")
		burst   = inEvery(2, "max-burst", "The abuser’s accepted requests in the busiest 2 s", "<= 40", "acknowledged value=flood")
		lockout = inEvery(3, "min-accepted", "The abuser’s accepted requests in the quietest 3 s", ">= 5", "acknowledged value=flood")
		served  = inEvery(2, "availability", "Other users’ requests that are accepted in the worst 2 s", ">= 99%", "success value=get")
		latency = target("p99", "Other users’ p99 latency", "<= 75ms", "p99 value=get")
		cost    = budgetTarget(200)
	)
	const users = "get keys=1000000 every=exp(50ms) until=9s"
	e := &Exercise{Name: "rate-limiter", Title: "Design a rate limiter", Targets: []*Target{limited, allowed, burst, lockout, served, latency, cost},
		Summary:  "Hold one user to 10 requests a second across servers, even while the counter store is down.",
		Keywords: []string{"rate limiting", "throttling", "fail open", "api quota"},
		Brief: []string{
			"Design a rate limiter for an API. Each user may make 10 requests a second, give or take 20%, however many servers we run. One user " +
				"sends far more than that. The others must not notice the abuser or the limiter, even when one of our machines fails.",
			"Each request is `get`, and `$key` identifies the user. To reject a request, let its handler `fail`. A rejected request may " +
				"still count toward its user’s limit.",
			"The limit holds all the time, not only on average: we check every window of 2 or 3 s, with room for a burst where two of your own windows " +
				"meet. Each part in turn crashes and comes back, or hangs, and each service loses an instance.",
		},
		Hints: []string{
			"The instances need a shared counter for each user. A cache’s `incr` with a TTL of 1 s counts the requests in a fixed window.",
			"When the counter store is down, failing open lets the abuser through, and failing closed rejects everyone. Where else could you count?",
			"A fallback needs a second Memcached part. Add one, and choose the connection that counts in it while the first is down.",
			"A store that hangs is worse than one that crashes, because every request waits for it. How long is the client’s timeout?",
		},
		Discussion: []string{
			"Each user has a counter that expires after a second, which is a fixed-window limiter. `incr` is atomic, so the instances can share " +
				"it. A user can get twice the limit across the boundary of two windows; a sliding window or a token bucket smooths that out.",
			"Counters are cheap to lose, so they need no replication. If the first cache fails, the API counts in a second one, and the abuser " +
				"gains one extra window at most. If both fail, it fails open. The timeout of 20 ms keeps a hung cache from slowing everyone down.",
			"A real server can also fall back on a counter in its own memory, with its share of the limit. Services here keep no state.",
		},
		routes:   []route{{"get", "2ms"}},
		unscaled: "flood",
		visitors: "\n  on get\n    retry 2\n      timeout 1s\n        ask {get}\n  on flood\n    timeout 1s\n      ask {get}",
		load:     []string{"at 1s load people.1 visit " + users, "at 1s load people.1 visit flood every=exp(25ms) until=9s", "run 10s"},
	}
	e.trials = func(f *flow, _ inventory) (trials []trial) {
		const start, end = engine.Second, 9 * engine.Second
		flood := func(title, every string, faults func(*driver), more ...check) {
			trials = append(trials, trial{title, func(d *driver) {
				d.at(1000).visit(users)
				d.visit("flood every=exp(" + every + ") until=9s")
				faults(d)
				d.at(9000)
			}, append([]check{{limited, start, end}, {allowed, start, end}, {target: burst}, {target: lockout}, {target: served}, {target: latency}}, more...)})
		}
		flood("No faults", "25ms", func(*driver) {}, check{target: cost})
		flood("The abuser sends 100 requests a second", "10ms", func(*driver) {})
		for _, s := range f.services {
			flood(instanceTitle(s), "25ms", func(d *driver) { d.at(3000).crashInstance(s.Machines[0].Name) })
		}
		for _, p := range f.parts() {
			servers := stores(p)
			if p.Kind.Icon == engine.ProxyIcon {
				servers = names(p.Servers[:1])
			}
			flood(p.Name+" crashes, and comes back", "25ms", func(d *driver) {
				d.at(3000).chapter(p.Name + " crashes").crash(servers...)
				d.at(7000).repair()
			})
			flood(p.Name+" hangs", "25ms", func(d *driver) {
				d.at(3000).chapter(p.Name + " hangs")
				for _, m := range servers {
					d.do("pause %s for=6s", m)
				}
			})
		}
		return trials
	}
	return e
}
