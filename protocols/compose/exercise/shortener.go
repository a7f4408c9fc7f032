package exercise

import (
	"slices"

	"quorumlab/protocols/engine"
)

func urlShortener() *Exercise {
	var (
		lost      = target("lost", "Confirmed links that are lost or incomplete", "= 0", "lost")
		wrong     = target("stale-reads", "Redirects that miss a confirmed link", "= 0", "stale-reads")
		waiting   = waitingTarget("Confirmed links")
		counters  = counterTarget()
		available = inEvery(2, "availability", "Requests that succeed in the worst 2 s, except during a failover", ">= 99%", "success op=visit")
		recovered = target("recovery", "Requests that succeed 15 s after a leader crashes", ">= 95%", "success op=visit")
		typical   = target("p50", "Median latency of redirects without faults", "<= 15ms", "p50 value=follow")
		latency   = target("p99", "p99 latency of redirects without faults", "<= 250ms", "p99 value=follow")
		degraded  = target("p99-without-cache", "p99 latency of redirects while a cache is down", "<= 1s", "p99 value=follow")
		cost      = budgetTarget(400)
	)
	const (
		popular = "shorten keys=0 every=50ms count=10" // the first requests of a run, so their keys are key1 to key10
		follow  = "follow keys=10 zipf=true every=exp(50ms) until="
		shorten = "shorten keys=0 every=exp(300ms) until="
	)
	e := &Exercise{Name: "url-shortener", Title: "Design a URL shortener",
		Targets:  []*Target{lost, waiting, wrong, counters, available, recovered, typical, latency, degraded, cost},
		Summary:  "Redirect quickly through a viral link, a cache outage and replica lag, and never miss a new link.",
		Keywords: []string{"tinyurl", "bitly", "short links", "cache stampede", "hot key"},
		Brief: []string{
			"Design a URL shortener. It creates a few links a second and serves about 20 redirects a second, or nearly 200 when a link goes viral. " +
				"Redirects have to be fast. A link must work as soon as we confirm it, and must never be lost.",
			"A `shorten` request has the short code in `$key`, and its `$id` stands for the long URL. Store `$id` under `$key` in a database. A " +
				"`follow` request has a code in `$key`, and its handler has to end with the URL in `$it`, the value that it read last.",
			"A database server spends 20 to 30 ms on each request, one at a time. Only graded runs apply this. To see it in your own run, " +
				"set the database’s `serves` to `20ms..30ms`, under More settings.",
			"Keep serving while replicas lag, the cache is down, or a service loses an instance. The audit looks for every row that you write " +
				"for a link, and a counter in a database has to count each link once. A `shorten` request that failed may still create its link.",
			breakageBrief,
		},
		Hints: []string{
			"One database server handles about 40 requests a second. Links never change, so they are easy to cache.",
			"A new link is not in the cache yet. Can the read go to a replica that doesn’t have it either?",
			"While the cache is down, every request for the viral link goes to the database, although they all want the same row. `single-flight` " +
				"lets them share one read. Once `follow` reads the database, select the database’s box, open Connect, and choose “coalesces its reads”.",
		},
		Discussion: []string{
			"Redirects use cache-aside. A link never changes, so there is nothing to invalidate, and a miss is not cached, so a new link works at " +
				"once. Cassandra’s quorum reads and writes overlap in at least one replica, so a read finds every confirmed link despite replica " +
				"lag or a crash.",
			"The cache is only an optimization, so its errors are ignored. That alone would send the viral link’s traffic to a database that can’t " +
				"take it. With `single-flight`, also called request coalescing, each instance has at most one read of a key in flight.",
		},
		routes:   []route{{"shorten", "2ms"}, {"follow", "1ms"}},
		visitors: "\n  on shorten\n    retry 2\n      timeout 2s\n        ask {shorten}\n  on follow reads=shorten\n    retry 2\n      timeout 2s\n        ask {follow}",
		load: []string{"at 1s load people.1 visit " + popular, "at 2s load people.1 visit " + follow + "15s", "at 2s load people.1 visit " + shorten + "15s",
			"run 16s"},
		fixed: slowDatabases("20ms..30ms"),
		record: &record{route: "shorten", byKey: true, missing: "no link reaches a database. Store the request’s `$id` under its `$key`, " +
			"as in `call db insert key=$key value=$id`. A cache is not a database"},
	}
	e.trials = func(f *flow, inv inventory) (trials []trial) {
		databases, caches := f.parts(engine.DatabaseIcon), stores(f.parts(engine.CacheIcon)...)
		harm := inv.harmChecks([]*Target{lost, waiting, wrong}, counters)
		traffic := func(title string, seconds int, faults func(*driver), more ...check) {
			trials = append(trials, trial{title, func(d *driver) {
				until := (engine.Duration(seconds) * engine.Second).String()
				d.at(1000).visit(popular)
				d.at(2000).visit(follow + until)
				d.visit(shorten + until)
				faults(d)
				d.at(1000 * seconds)
			}, slices.Concat(harm, more)})
		}
		viral := func(d *driver, until string) {
			d.at(5000).chapter("A link goes viral").visit("follow every=exp(6ms) until=" + until)
		}
		const warm = 5 * engine.Second
		serving, median, tail := check{target: available}, check{target: typical, since: warm}, check{target: latency, since: warm}
		traffic("No faults", 10, func(*driver) {}, serving, median, tail, check{target: cost})
		traffic("A link goes viral", 8, func(d *driver) { viral(d, "8s") }, serving, median, tail)
		traffic("New links are opened at once while replicas lag", 9, func(d *driver) {
			d.at(4000).chapter("The replicas fall behind").visit("follow after=shorten every=exp(100ms) until=9s")
			for _, db := range databases {
				if leader, others := d.leader(db); len(others) > 0 {
					d.delay([]string{leader}, others[:1], "200ms")
					d.delay([]string{leader}, others[1:], "400ms")
				}
			}
		}, serving)
		for _, db := range databases {
			if len(stores(db)) == 1 {
				continue
			}
			traffic("Each replica of "+db.Name+" falls far behind in turn", 3+2*len(stores(db)), func(d *driver) {
				until := (engine.Duration(3+2*len(stores(db))) * engine.Second).String()
				d.at(3000).visit("shorten keys=0 every=exp(100ms) until=" + until)
				d.visit("follow after=shorten every=exp(50ms) until=" + until)
				for i, slow := range stores(db) {
					d.at(3000 + 2000*i).heal()
					d.chapter(slow+" falls behind").delay(slices.Delete(stores(db), i, i+1), []string{slow}, "400ms")
				}
			})
		}
		for _, s := range f.serving {
			traffic(instanceTitle(s), 7, func(d *driver) { d.at(4000).crashInstance(s.Machines[0].Name) }, serving)
		}
		for _, db := range databases {
			traffic(failoverTitle(db), 24, func(d *driver) {
				d.at(3000).loseLeader(db)
				d.at(20000).visit("shorten keys=0 every=exp(150ms) until=24s")
			}, check{target: recovered, since: 20 * engine.Second})
		}
		if caches != nil {
			traffic("The cache is down while a link goes viral", 11, func(d *driver) {
				viral(d, "11s")
				d.at(5500).chapter("The cache crashes").crash(caches...)
				d.at(10500).repair()
			}, serving, check{target: degraded, since: warm})
		}
		return append(trials, f.breakEverything(func(d *driver) {
			d.at(4000).visit(popular)
			d.at(5000).visit("shorten keys=0 every=exp(150ms) until=7s")
			d.visit("follow keys=10 every=exp(100ms) until=7s")
			d.visit("follow after=shorten every=exp(150ms) until=7s")
		}, "", harm, databases)...)
	}
	return e
}
