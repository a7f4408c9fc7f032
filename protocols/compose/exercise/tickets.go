package exercise

import (
	"slices"

	"quorumlab/protocols/engine"
)

func ticketSale() *Exercise {
	var (
		oversold = target("oversold", "At most 100 tickets are sold", "<= 100", "acknowledged op=visit")
		seatless = target("lost", "Tickets whose seat is not theirs, or that are incomplete or unpaid", "= 0", "lost")
		twice    = target("charged-twice", "Fans charged twice, if you take payments", "= 0", "charged-twice")
		inVain   = target("charged-without-seat", "Fans charged without a seat, if you take payments", "= 0", "charged-in-vain")
		waiting  = waitingTarget("Tickets")
		counters = counterTarget()
		sold     = target("sold", "At least 70 tickets are sold", ">= 70", "acknowledged op=visit")
		latency  = target("p99", "p99 latency without faults", "<= 1500ms", "p99 op=visit")
		cost     = budgetTarget(300)
	)
	const rush, rest = "buy keys=100 every=exp(500us) count=200", "buy keys=100 every=exp(20ms) until=11s"
	e := &Exercise{Name: "ticket-sale", Title: "Design a ticket sale", Targets: []*Target{oversold, seatless, waiting, twice, inVain, counters, sold, latency, cost},
		Summary:  "Sell 100 seats to a rush of fans while the database crashes, and never sell one twice.",
		Keywords: []string{"ticketmaster", "seat booking", "reservation", "double booking", "flash sale"},
		Brief: []string{
			"Design the ticket sale for a concert with 100 seats. When the sale opens, 200 fans arrive within a tenth of a second, and then 50 a " +
				"second. No seat may be sold twice, and a sale must survive a crash. We do want to fill the hall, even if a part or an instance " +
				"fails for a few seconds in the rush.",
			"Each request is `buy`. `$key` is the seat that the fan wants, and `$id` identifies the purchase. If the seat is free, store `$id` " +
				"under `$key` in a database. If it is taken, the request has to fail. A fan waits 2 s for a response, and doesn’t retry.",
			"A purchase that failed may still hold its seat, but that seat doesn’t count as sold. Payments are optional. If you add a " +
				"provider, charge each ticket exactly once, with `order=$id`, and never charge a fan who has no seat. The audit looks for " +
				"every row that you write for a purchase, and a counter in a database has to count each seat once.",
			breakageBrief,
		},
		Hints: []string{
			"If you read the seat and then write it, two fans can both see it free. Quorum reads and writes don’t prevent that.",
			"A lock in a cache is atomic, but what does the cache remember after a restart?",
			"Let the database that stores the sale also decide it. In SQL, a second INSERT with the same primary key fails.",
			"A fan gives up after 2 s. What happens to a request that is still waiting for a database connection by then?",
		},
		Discussion: []string{
			"The seat is the primary key, so checking and writing are one atomic step. Of two concurrent INSERTs, the second waits for the first " +
				"to commit, and then fails with a unique violation. The constraint is as durable as the sale, which a lock in a cache is not.",
			"The API gives up before the fan does. Without its timeout, requests that queued during an outage would take seats afterwards, for " +
				"fans who have left. The transaction rolls back an INSERT that was already in flight.",
			"Nothing is sold while the only database server is down: the design chooses consistency over availability. A sale can also commit " +
				"just before a crash without the fan hearing of it. That seat stays taken, so a real system holds seats with an expiry, or lets " +
				"the fan retry with the same purchase ID.",
			"A charge can’t be part of the transaction. To take payments, add the purchase to an outbox table in the same transaction, and " +
				"let an `every` handler charge each row with an idempotency key and then delete it.",
		},
		routes:   []route{{"buy", "exp(2ms)"}},
		visitors: "\n  on buy\n    timeout 2s\n      ask {buy}",
		load:     []string{"at 1s load people.1 visit " + rush, "at 1s load people.1 visit " + rest, "run 12s"},
		fixed:    slowDatabases("1ms"),
		record: &record{route: "buy", byKey: true, paid: true, missing: "no sale reaches a database. Store the purchase’s `$id` under the seat’s `$key`, " +
			"as in `call db insert key=$key value=$id`. A cache is not a database"},
	}
	oversold.safety = true
	e.fixed["payments"] = []string{providerTime}
	e.trials = func(f *flow, inv inventory) (trials []trial) {
		harm := inv.harmChecks([]*Target{oversold, seatless, waiting}, counters, twice, inVain)
		sale := func(title string, faults func(*driver), more ...check) {
			trials = append(trials, trial{title, func(d *driver) {
				d.at(1000).chapter("The sale opens").visit(rush)
				d.visit(rest)
				faults(d)
				d.at(11000)
			}, slices.Concat(harm, []check{{target: sold}}, more)})
		}
		sale("No faults", func(*driver) {}, check{target: latency}, check{target: cost})
		for _, p := range f.parts() {
			back := 3000
			if p.Kind.Icon == engine.CacheIcon { // soon enough for the rush to find it empty
				back = 1041
			}
			sale(p.Name+" crashes in the rush", func(d *driver) {
				d.at(1040).chapter(p.Name + " crashes").crash(stores(p)...)
				d.at(back).repair()
			})
			if callers := f.callers(p); callers != nil {
				sale(p.Name+" is cut off in the rush", func(d *driver) {
					d.at(1040).chapter("The network is partitioned").partition(callers, stores(p))
					d.at(4000).chapter("The partition heals").heal()
				})
			}
		}
		for _, s := range f.serving {
			sale(instanceTitle(s)+" in the rush", func(d *driver) { d.at(1040).crashInstance(s.Machines[0].Name) })
		}
		load := func(d *driver) { d.at(5000).visit("buy keys=100 every=exp(25ms) until=7s") }
		return append(trials, f.breakEverything(load, "buy keys=1 every=200ms", harm, nil)...)
	}
	return e
}
