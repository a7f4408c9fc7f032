package check_test

import (
	"fmt"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

func TestAValueLostWithinANodeCitesItsArrival(t *testing.T) {
	testLostValues(t, []toyBug{{
		name: "not stored",
		program: func(n *toy) {
			pushOnce(n)
			n.on("gossip", func(toyMessage) {})
		},
		hint: `handler of a "gossip" message`, cites: "broadcast_ok gossip read_ok",
		verify: copiesAreOfALackingValue,
	}, {
		name: "replaced by a peer's set", rate: 40,
		program: func(n *toy) {
			s := serveSet(n, func(int) {})
			n.every(time.Second, func() { n.sendAll(n.peers, gossip(s.values...)) })
			n.on("gossip", func(m toyMessage) { s.values = m.Body.Values })
		},
		hint: "instead of replacing its set", cites: "broadcast_ok (gossip |read_ok )?gossip (read_ok )?read_ok",
	}, {
		name: "replaced before any read",
		program: func(n *toy) {
			s := serveSet(n, func(int) {})
			n.every(time.Second, func() { n.sendAll(n.peers, gossip(s.values...)) })
			n.on("gossip", func(m toyMessage) { s.values = m.Body.Values })
			n.on("read", func(m toyMessage) {
				if n.now > 10*time.Second {
					n.reply(m, trace.Object{"messages": s.values})
				} else {
					n.reply(m, trace.Object{"type": "error", "code": 11})
				}
			})
		},
		hint: "exactly a list that", cites: "broadcast_ok (gossip )?gossip read_ok",
		verify: func(cited []citedMessage) bool { return cited[len(cited)-2].To == cited[len(cited)-1].From },
	}, {
		name: "forgotten in a kill", program: retrying(100), nemesis: "kill",
		hint: "before it was killed", cites: "broadcast_ok (gossip )?init read_ok",
		verify: func(cited []citedMessage) bool { return ofType(cited, "init")[0].To == cited[len(cited)-1].From },
	}, {
		name: "returned as a string",
		program: func(n *toy) {
			s := pushOnce(n)
			n.on("read", func(m toyMessage) {
				texts := []string{}
				for _, value := range s.values {
					texts = append(texts, fmt.Sprint(value))
				}
				n.reply(m, trace.Object{"messages": texts})
			})
		},
		hint: `returns "0" where the client wrote 0`, cites: "broadcast_ok read_ok",
	}, {
		name: "read stale from a service",
		program: func(n *toy) {
			var own []int
			s := serveSet(n, func(value int) {
				own = append(own, value)
				n.send("seq-kv", trace.Object{"type": "write", "msg_id": -1, "key": n.id, "value": own})
			})
			n.every(5*time.Second, func() {
				for _, peer := range n.peers {
					n.call("seq-kv", trace.Object{"type": "read", "key": peer}, func(m toyMessage) { s.add(m.list()...) })
				}
			})
		},
		hint: "seq-kv can return an old value", cites: "broadcast_ok write (read_ok|error) read_ok",
		verify: func(cited []citedMessage) bool { return cited[1].From == cited[0].From && cited[2].To == cited[3].From },
	}, {
		name: "overwritten in a service",
		program: func(n *toy) {
			store := func(values ...int) {
				n.send("lin-kv", trace.Object{"type": "write", "msg_id": -1, "key": "set", "value": values})
			}
			serveSet(n, func(value int) { store(value) })
		},
		hint: "overwrote the key that held", cites: "broadcast_ok write write read_ok",
		verify: func(cited []citedMessage) bool {
			return cited[1].is("value", []int{0}) && cited[2].is("value", []int{1})
		},
	}})
}
