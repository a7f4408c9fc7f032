package check_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

// serveIDs responds with what next returns, given how many IDs the process has returned.
func serveIDs(next func(n *toy, m toyMessage, count int) any) toyModule {
	return func(n *toy) {
		count := 0
		n.on("generate", func(m toyMessage) {
			n.reply(m, trace.Object{"id": next(n, m, count)})
			count++
		})
	}
}

func TestADuplicateIDCitesBothResponses(t *testing.T) {
	bugs := []toyBug{{
		name: "two nodes", program: serveIDs(func(_ *toy, _ toyMessage, count int) any { return count - 100 }),
		hint: "Two different nodes", cites: "generate_ok generate_ok",
	}, {
		name: "a restart", nemesis: "kill", program: serveIDs(func(n *toy, _ toyMessage, count int) any { return fmt.Sprint(n.id, count) }),
		hint: "killed between the two", cites: "generate_ok init generate_ok",
	}, {
		name:    "a coarse clock",
		program: serveIDs(func(n *toy, _ toyMessage, _ int) any { return []any{n.id, n.now / time.Second} }),
		hint:    "One process", cites: "generate_ok generate_ok",
	}, {
		name: "the request's msg_id", program: serveIDs(func(_ *toy, m toyMessage, _ int) any { return m.Body.MsgID }),
		hint: "msg_id is not unique", cites: "generate_ok generate_ok",
	}, {
		name: "a counter that is advanced too late", nodes: 1, rate: 100,
		program: func(n *toy) {
			count := 100
			n.on("generate", func(m toyMessage) {
				id := count
				n.after(20*time.Millisecond, func() {
					count = id + 1
					n.reply(m, trace.Object{"id": id})
				})
			})
		},
		hint: "both requests at once", cites: "generate_ok generate_ok",
	}, {
		name: "a read of a service", latency: 20 * time.Millisecond,
		program: func(n *toy) {
			n.call("lin-kv", trace.Object{"type": "write", "key": "id", "value": 100}, func(toyMessage) {})
			n.on("generate", func(m toyMessage) {
				n.call("lin-kv", trace.Object{"type": "read", "key": "id"}, func(r toyMessage) {
					n.call("lin-kv", trace.Object{"type": "write", "key": "id", "value": r.number() + 1}, func(toyMessage) {
						n.reply(m, trace.Object{"id": r.number()})
					})
				})
			})
		},
		hint: "claim the ID with cas", cites: "read_ok (read_ok generate_ok|generate_ok read_ok) generate_ok",
	}}
	for i := range bugs {
		bugs[i].workload, bugs[i].kind = "unique-ids", "duplicate ID"
		bugs[i].verify = func(cited []citedMessage) bool {
			responses := ofType(cited, "generate_ok")
			return responses[0].is("id", responses[1].body["id"])
		}
	}
	testToyBugs(t, bugs)
}

func TestAWrongEchoCitesItsRequestAndResponse(t *testing.T) {
	testToyBugs(t, []toyBug{{
		name: "changed", workload: "echo",
		program: func(n *toy) {
			n.on("echo", func(m toyMessage) { n.reply(m, trace.Object{"echo": strings.Repeat(m.Body.Echo, 50)}) })
		},
		kind: "wrong echo", hint: "unchanged", cites: "echo echo_ok",
		verify: func(cited []citedMessage) bool { return cited[1].Request == cited[0].ID },
	}, {
		name: "another request's", workload: "echo",
		program: func(n *toy) {
			first := ""
			n.on("echo", func(m toyMessage) {
				if first == "" {
					first = m.Body.Echo
				}
				n.reply(m, trace.Object{"echo": first})
			})
		},
		kind: "wrong echo", hint: "another request", cites: "echo echo echo_ok",
		verify: func(cited []citedMessage) bool { return cited[0].is("echo", cited[2].body["echo"]) },
	}})
}

func TestAnUnsuccessfulRequestCitesWhatBecameOfIt(t *testing.T) {
	echo := func(n *toy, m toyMessage) { n.reply(m, trace.Object{"echo": m.Body.Echo}) }
	testToyBugs(t, []toyBug{{
		name: "no handler", workload: "echo", program: func(*toy) {},
		kind: "missing echo", hint: "every path through the echo handler", cites: "echo echo",
	}, {
		name: "node down", workload: "echo", nemesis: "kill", maelstrom: true,
		program: func(n *toy) { n.on("echo", func(m toyMessage) { echo(n, m) }) },
		kind:    "missing echo", hint: "was down", cites: "echo! echo!",
	}, {
		name: "too late", workload: "echo", rate: 3,
		program: func(n *toy) {
			n.on("echo", func(m toyMessage) { n.after(5001*time.Millisecond, func() { echo(n, m) }) })
		},
		kind: "missing echo", hint: "after the client's timeout", cites: "echo echo_ok",
	}, {
		name: "not supported", workload: "unique-ids",
		program: func(n *toy) {
			n.on("generate", func(m toyMessage) { n.reply(m, trace.Object{"type": "error", "code": 10, "text": "what?"}) })
		},
		kind: "request never succeeds", hint: "handler for generate", cites: "generate error",
	}, {
		name: "waiting for a node behind a partition", workload: "unique-ids", nemesis: "partition", availability: 1,
		program: func(n *toy) {
			n.on("ping", func(m toyMessage) { n.reply(m, trace.Object{}) })
			n.on("generate", func(m toyMessage) {
				if n.id != "n0" {
					n.reply(m, trace.Object{"id": n.now})
					return
				}
				n.call(n.peers[0], trace.Object{"type": "ping"}, func(toyMessage) { n.reply(m, trace.Object{"id": n.now}) })
			})
		},
		kind: "availability too low", hint: "was lost", cites: "generate generate ping(_ok)?!",
	}})
}
