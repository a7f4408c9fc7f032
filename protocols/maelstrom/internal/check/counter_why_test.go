package check_test

import (
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

// serveStored keeps a counter in a service. update stores a sum after a read, and calls done to acknowledge or again to
// start over. If fresh is set, the node writes to another key before each read.
func serveStored(service string, fresh bool, update func(n *toy, from, to int, done, again func())) toyModule {
	return func(n *toy) {
		read := func(then func(int)) {
			get := func(toyMessage) {
				n.call(service, trace.Object{"type": "read", "key": "sum"}, func(m toyMessage) { then(m.number()) })
			}
			if fresh {
				n.call(service, trace.Object{"type": "write", "key": "barrier", "value": n.now}, get)
			} else {
				get(toyMessage{})
			}
		}
		var add func(toyMessage)
		add = func(m toyMessage) {
			read(func(sum int) {
				update(n, sum, sum+m.Body.Delta, func() { n.reply(m, trace.Object{}) }, func() { add(m) })
			})
		}
		n.on("add", add)
		n.on("read", func(m toyMessage) { read(func(sum int) { n.reply(m, trace.Object{"value": sum}) }) })
	}
}

func writeSum(n *toy, _, to int, done, _ func()) {
	n.call("seq-kv", trace.Object{"type": "write", "key": "sum", "value": to}, func(toyMessage) { done() })
}

// casSum starts over whenever retries says so, given whether the cas failed.
func casSum(retries func(n *toy, failed bool) bool) func(n *toy, from, to int, done, again func()) {
	return func(n *toy, from, to int, done, again func()) {
		cas := trace.Object{"type": "cas", "key": "sum", "from": from, "to": to, "create_if_not_exists": true}
		n.call("seq-kv", cas, func(m toyMessage) {
			if retries(n, m.Body.Type == "error") {
				again()
			} else {
				done()
			}
		})
	}
}

// serveCounts keeps a count for each node, and calls forward with each delta of a client.
func serveCounts(n *toy, forward func(delta, own int)) map[string]int {
	counts := map[string]int{}
	n.on("add", func(m toyMessage) {
		counts[n.id] += m.Body.Delta
		n.reply(m, trace.Object{})
		forward(m.Body.Delta, counts[n.id])
	})
	n.on("total", func(m toyMessage) { counts[m.Src] = max(counts[m.Src], m.number()) })
	n.on("delta", func(m toyMessage) {
		counts[m.Src] += m.Body.Delta
		if m.Body.MsgID != 0 {
			n.reply(m, trace.Object{})
		}
	})
	n.on("read", func(m toyMessage) {
		sum := 0
		for _, count := range counts {
			sum += count
		}
		n.reply(m, trace.Object{"value": sum})
	})
	return counts
}

func pushTotals(n *toy) {
	serveCounts(n, func(_, own int) { n.sendAll(n.peers, trace.Object{"type": "total", "value": own}) })
}

func testWrongCounters(t *testing.T, bugs []toyBug) {
	for i := range bugs {
		bugs[i].kind = "wrong counter"
	}
	testToyBugs(t, bugs)
}

func TestACounterLostInAServiceCitesTheCalls(t *testing.T) {
	testWrongCounters(t, []toyBug{{
		name: "read and write", workload: "g-counter", program: serveStored("seq-kv", true, writeSum),
		rate: 40, latency: 20 * time.Millisecond,
		hint: "erased", cites: "((read_ok|error) write|write (read_ok|error)) write read_ok",
		verify: func(cited []citedMessage) bool {
			read, first, second := cited[0], cited[1], cited[2]
			if read.Type == "write" { // the read was stale
				read, first = first, read
			}
			oneKey := first.is("key", "sum") && second.is("key", "sum")
			return oneKey && read.To == second.From && !first.is("value", read.body["value"])
		},
	}, {
		name: "a shared key that is never read first", workload: "g-counter",
		program: func(n *toy) {
			serveCounts(n, func(_, own int) {
				n.call("lin-kv", trace.Object{"type": "write", "key": "sum", "value": own}, func(toyMessage) {})
			})
			n.after(5*time.Second, func() { n.call("lin-kv", trace.Object{"type": "read", "key": "sum"}, func(toyMessage) {}) })
		},
		hint: "a value that it had not read", cites: "write write read_ok",
		verify: func(cited []citedMessage) bool { return cited[0].From != cited[1].From },
	}, {
		name: "writes that overtake each other", workload: "g-counter", nodes: 1, latency: time.Second, latencyDist: "uniform",
		program: func(n *toy) {
			serveCounts(n, func(_, own int) {
				n.call("lin-kv", trace.Object{"type": "write", "key": n.id, "value": own}, func(toyMessage) {})
			})
			n.on("read", func(m toyMessage) {
				n.call("lin-kv", trace.Object{"type": "read", "key": n.id}, func(r toyMessage) {
					n.reply(m, trace.Object{"value": r.number()})
				})
			})
		},
		hint: "the older arrived last", cites: "write write write read_ok",
		verify: func(cited []citedMessage) bool { return cited[2].is("value", cited[3].body["value"]) },
	}, {
		name: "stale final read", workload: "g-counter",
		program: serveStored("seq-kv", false, casSum(func(_ *toy, failed bool) bool { return failed })),
		hint:    "seq-kv can return an old value", cites: "cas read_ok read_ok",
		verify: func(cited []citedMessage) bool {
			return cited[1].To == cited[2].From && !cited[0].is("to", cited[1].body["value"])
		},
	}, {
		name: "failed cas", workload: "g-counter", rate: 40, latency: 20 * time.Millisecond,
		program: serveStored("seq-kv", true, casSum(func(*toy, bool) bool { return false })),
		hint:    "although its cas failed", cites: "cas error add_ok read_ok",
		verify: func(cited []citedMessage) bool {
			return cited[1].Request == cited[0].ID && cited[2].From == cited[0].From
		},
	}, {
		name: "repeated cas", workload: "g-counter",
		program: serveStored("seq-kv", true, casSum(func(n *toy, failed bool) bool { return failed || n.lastID%5 == 0 })),
		hint:    "applied one addition twice", cites: "add cas cas read_ok",
	}})
}

func TestACounterLostBetweenNodesCitesTheAddition(t *testing.T) {
	testWrongCounters(t, []toyBug{{
		name: "never sent", workload: "g-counter", program: func(n *toy) { serveCounts(n, func(int, int) {}) },
		hint: "Every node must learn", cites: "add_ok read_ok",
		verify: func(cited []citedMessage) bool { return cited[0].From != cited[1].From },
	}, {
		name: "deltas sent once", workload: "pn-counter", nemesis: "partition",
		program: func(n *toy) {
			serveCounts(n, func(delta, _ int) { n.sendAll(n.peers, trace.Object{"type": "delta", "delta": delta}) })
		},
		hint: "were lost", cites: "add_ok delta! read_ok",
		verify: func(cited []citedMessage) bool { return cited[1].From == cited[0].From && cited[1].To == cited[2].From },
	}, {
		name: "totals sent once", workload: "g-counter", nemesis: "partition", program: pushTotals,
		hint: "Resend until", cites: "add_ok total! read_ok",
		verify: func(cited []citedMessage) bool { return cited[1].From == cited[0].From && cited[1].To == cited[2].From },
	}, {
		name: "deltas sent again after a lost response", workload: "g-counter", nemesis: "one-way",
		program: func(n *toy) {
			serveCounts(n, func(delta, _ int) {
				for _, peer := range n.peers {
					n.retry(peer, trace.Object{"type": "delta", "delta": delta}, 100)
				}
			})
		},
		hint: "counted more than once", cites: "delta delta_ok! delta (read_ok )?read_ok",
		verify: func(cited []citedMessage) bool { return cited[0].is("delta", cited[2].body["delta"]) },
	}, {
		name: "one count per node, merged with max", workload: "pn-counter", program: pushTotals,
		hint: "merging with max discards decrements", cites: "(total )?add_ok (total )?total read_ok( read_ok)?",
	}, {
		name: "one count in all, merged with max", workload: "g-counter",
		program: func(n *toy) {
			counts := serveCounts(n, func(int, int) {})
			n.every(time.Second, func() { n.sendAll(n.peers, trace.Object{"type": "total", "value": counts[n.id]}) })
			n.on("total", func(m toyMessage) { counts[n.id] = max(counts[n.id], m.number()) })
		},
		hint: "keeps one total and merges with max", cites: "total total read_ok",
	}, {
		name: "decrements ignored", workload: "pn-counter", nodes: 1,
		program: func(n *toy) {
			counts := serveCounts(n, nil)
			n.on("add", func(m toyMessage) {
				counts[n.id] += max(0, m.Body.Delta)
				n.reply(m, trace.Object{})
			})
		},
		hint: "negative ones are not counted", cites: "add_ok read_ok",
	}, {
		name: "forgotten in a kill", workload: "g-counter", nemesis: "kill",
		program: func(n *toy) {
			counts := serveCounts(n, func(int, int) {})
			n.every(time.Second/2, func() { n.sendAll(n.peers, trace.Object{"type": "total", "value": counts[n.id]}) })
		},
		hint: "killed", cites: "add_ok init read_ok",
		verify: func(cited []citedMessage) bool { return cited[1].To == cited[0].From || cited[1].To == cited[2].From },
	}})
}
