package exercise

import (
	"slices"

	"quorumlab/protocols/engine"
)

func checkout() *Exercise {
	var (
		lost      = target("lost", "Confirmed orders that are lost, incomplete or unpaid", "= 0", "lost")
		twice     = target("charged-twice", "Orders charged twice, if you take payments", "= 0", "charged-twice")
		waiting   = waitingTarget("Confirmed orders")
		counters  = counterTarget()
		available = target("availability", "Orders confirmed while an instance or the database fails", ">= 90%", "success op=visit")
		steady    = inEvery(2, "worst-window", "Orders confirmed in the worst 2 s of those runs", ">= 50%", "success op=visit")
		recovered = target("recovery", "Orders confirmed 15 s after a leader crashes", ">= 95%", "success op=visit")
		latency   = target("p99", "p99 latency without faults", "<= 250ms", "p99 op=visit")
		cost      = budgetTarget(700)
	)
	e := &Exercise{Name: "checkout", Title: "Design a checkout", Targets: []*Target{lost, waiting, twice, counters, available, steady, recovered, latency, cost},
		Summary:  "Take orders while brokers, consumers and the database fail, and never lose a confirmed one.",
		Keywords: []string{"order processing", "e-commerce", "shopping cart"},
		Brief: []string{
			"Design the checkout of an online shop. It takes about 20 orders a second. Once we confirm an order, it has to be in a database " +
				"within a minute, whatever fails. We also want to keep selling while that database is down, or an instance of a service.",
			"Each request is `order`, and `$id` is the order’s ID. Store the order under that key. A customer waits 2 s for a response, and " +
				"tries up to three times with the same ID.",
			"Payments are optional. If you add a provider, charge each confirmed order exactly once, with `order=$id`. The audit looks for " +
				"every row that you write for an order, and a counter in a database has to count each order once. An order that the " +
				"customer gave up on may still be stored or charged, but never twice.",
			breakageBrief,
		},
		Hints: []string{
			"To take orders while the database is down, put them somewhere else first: a queue, with a consumer that writes to the database.",
			"When may the API confirm an order? Look at how many brokers have the record when the producer gets its acknowledgment.",
			"A consumer that commits its offset before it writes can lose an order. One that commits afterwards can handle an order twice, so " +
				"whatever it does has to be idempotent.",
		},
		Discussion: []string{
			"The API confirms an order once Kafka has it, so a database outage only delays orders. With `acks=all` and " +
				"`min-insync-replicas=2`, at least two brokers have every confirmed order. With `acks=1`, a leader that is cut off keeps " +
				"acknowledging records, and truncates them when it comes back as a follower.",
			"The price is availability: while the failed broker is still in the ISR, writes wait for it. Here that takes up to 9 s, the broker’s session timeout.",
			"The consumer commits after it writes, which gives at-least-once delivery. Repeating an order is harmless, because the insert " +
				"overwrites the same row and the charge has the order’s ID as its idempotency key.",
		},
		routes:   []route{{"order", "exp(2ms)"}},
		visitors: "\n  on order\n    retry 3 pause=200ms\n      timeout 2s\n        ask {order}",
		load:     []string{"at 5s load people.1 visit order every=exp(50ms) until=25s", "run 25s"},
		fixed:    map[string][]string{"payments": {providerTime}},
		record: &record{route: "order", paid: true, missing: "no order reaches a database. Write each one under its ID, as in `call db insert key=$id value=paid`, " +
			"in the handler for order or in the consumer of a queue that it sends `$id` to. A cache or a queue is not a database"},
	}
	e.trials = func(f *flow, inv inventory) []trial {
		queues, databases := f.parts(engine.QueueIcon), f.parts(engine.DatabaseIcon)
		orders := func(d *driver, until string) { d.at(5000).visit("order every=exp(50ms) until=" + until) }
		harm := inv.harmChecks([]*Target{lost, waiting}, counters, twice)
		selling := append([]check{{target: available}, {target: steady}}, harm...)
		trials := []trial{{"No faults", func(d *driver) {
			orders(d, "10s")
			d.at(10000)
		}, slices.Concat(selling, []check{{target: latency}, {target: cost}})}}
		for _, s := range f.serving {
			trials = append(trials, trial{instanceTitle(s), func(d *driver) {
				orders(d, "13s")
				d.at(8000).crashInstance(s.Machines[0].Name)
				d.at(10000).repair()
				d.at(13000)
			}, selling})
		}
		trials = append(trials, trial{"The database is down for 10 s", func(d *driver) {
			orders(d, "17s")
			d.at(6000).chapter("The database crashes").crash(stores(databases...)...)
			d.at(16000).repair()
			d.at(17000)
		}, selling})
		replicated := slices.Concat(queues, databases)
		for _, p := range replicated {
			checks := append([]check{{target: recovered, since: 23 * engine.Second}}, harm...)
			play := func(d *driver) {
				orders(d, "26s")
				d.at(6000).loseLeader(p).at(26000)
			}
			if queues != nil && !slices.Contains(queues, p) {
				checks, play = selling, func(d *driver) {
					orders(d, "13s")
					d.at(6000).loseLeader(p).at(13000)
				}
			}
			trials = append(trials, trial{failoverTitle(p), play, checks})
		}
		return append(trials, f.breakEverything(func(d *driver) { orders(d, "6500ms") }, "", harm, replicated)...)
	}
	return e
}
