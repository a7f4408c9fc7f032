package check_test

import (
	"slices"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
)

// A toySet is the state of a broadcast node.
type toySet struct{ values []int }

func (s *toySet) add(values ...int) (added bool) {
	for _, value := range values {
		if !slices.Contains(s.values, value) {
			s.values, added = append(s.values, value), true
		}
	}
	return added
}

// serveSet handles clients, and calls forward with each value that one broadcasts. It stores what gossip brings.
func serveSet(n *toy, forward func(value int)) *toySet {
	s := &toySet{values: []int{}}
	n.on("broadcast", func(m toyMessage) {
		s.add(m.Body.Message)
		n.reply(m, trace.Object{})
		forward(m.Body.Message)
	})
	n.on("gossip", func(m toyMessage) {
		s.add(m.Body.Values...)
		if m.Body.MsgID != 0 {
			n.reply(m, trace.Object{"seq": m.Body.Seq})
		}
	})
	n.on("read", func(m toyMessage) { n.reply(m, trace.Object{"messages": s.values}) })
	return s
}

func gossip(values ...int) trace.Object { return trace.Object{"type": "gossip", "values": values} }

// pushOnce sends each value to every other node, once.
func pushOnce(n *toy) *toySet {
	return serveSet(n, func(value int) { n.sendAll(n.peers, gossip(value)) })
}

// flood relays new values to the neighbors after a delay, and never retries.
func flood(delay time.Duration) toyModule {
	return func(n *toy) {
		forward := func(value int) { n.after(delay, func() { n.sendAll(n.neighbors, gossip(value)) }) }
		s := serveSet(n, forward)
		n.on("gossip", func(m toyMessage) {
			if s.add(m.Body.Values...) {
				forward(m.Body.Values[0])
			}
		})
	}
}

// retrying numbers its messages from 0, as the values are, and sends each up to a number of times.
func retrying(times int) toyModule {
	return func(n *toy) {
		seq := 0
		serveSet(n, func(value int) {
			for _, peer := range n.peers {
				n.retry(peer, trace.Object{"type": "gossip", "values": []int{value}, "seq": seq, "hops": 0}, times)
			}
			seq++
		})
	}
}

// copiesAreOfALackingValue checks that all cited gossip has one value, which the final read lacks, and that some is for
// its node.
func copiesAreOfALackingValue(cited []citedMessage) bool {
	copies, read := ofType(cited, "gossip"), cited[len(cited)-1]
	value := copies[0].body["values"].([]any)[0]
	same := !slices.ContainsFunc(copies, func(m citedMessage) bool { return !m.is("values", []any{value}) })
	addressed := slices.ContainsFunc(copies, func(m citedMessage) bool { return m.To == read.From })
	return same && addressed && !slices.Contains(read.body["messages"].([]any), value)
}

func testLostValues(t *testing.T, bugs []toyBug) {
	for i := range bugs {
		bugs[i].workload, bugs[i].kind = "broadcast", "lost value"
	}
	testToyBugs(t, bugs)
}

func TestAValueLostBetweenNodesCitesItsCopies(t *testing.T) {
	testLostValues(t, []toyBug{{
		name: "never retried", program: flood(0), nemesis: "partition", nodes: 5,
		hint: "once, and never retried", cites: "(broadcast )?broadcast_ok (gossip!? )*gossip! read_ok",
		verify: copiesAreOfALackingValue,
	}, {
		name: "never retried after a one-way cut", program: flood(0), nemesis: "one-way",
		hint: "once, and never retried", cites: "(broadcast )?broadcast_ok (gossip!? )*gossip! read_ok",
		verify: copiesAreOfALackingValue,
	}, {
		name: "too few retries, among sequence numbers", program: retrying(3), nemesis: "partition",
		hint: "3 times in 1s, and stopped", cites: "broadcast broadcast_ok gossip! gossip! gossip! read_ok",
		verify: copiesAreOfALackingValue,
	}, {
		name: "relayed by a leader in another field", nemesis: "partition", nodes: 4,
		program: func(n *toy) {
			s := serveSet(n, func(value int) { n.retry("n0", trace.Object{"type": "submit", "message": value}, 100) })
			n.on("submit", func(m toyMessage) {
				s.add(m.Body.Message)
				n.reply(m, trace.Object{})
				n.sendAll(n.peers, gossip(m.Body.Message))
			})
		},
		hint: "^n0 sent .* (never retried|stopped)", cites: "(broadcast broadcast_ok|broadcast_ok submit) (gossip! )+read_ok",
		verify: copiesAreOfALackingValue,
	}, {
		name: "still in flight", program: flood(0), latency: 8 * time.Second,
		hint: "still on its way", cites: "broadcast_ok gossip gossip read_ok",
		verify: copiesAreOfALackingValue,
	}, {
		name: "never forwarded", program: func(n *toy) { serveSet(n, func(int) {}) },
		hint: "never forwarded 0: it sent nothing", cites: "broadcast broadcast_ok read_ok",
		verify: func(cited []citedMessage) bool { return cited[0].is("message", 0) && cited[0].To != cited[2].From },
	}, {
		name: "left out of the messages, among heartbeats",
		program: func(n *toy) {
			round := 0
			n.every(time.Second, func() {
				n.sendAll(n.peers, trace.Object{"type": "heartbeat", "round": round})
				round++
			})
			serveSet(n, func(value int) {
				if value != 3 {
					n.sendAll(n.peers, gossip(value))
				}
			})
		},
		hint: "never forwarded 3: it is not in", cites: "broadcast broadcast_ok read_ok",
	}, {
		name: "not passed on", nodes: 4,
		program: func(n *toy) { serveSet(n, func(value int) { n.sendAll(n.neighbors, gossip(value)) }) },
		hint:    "did not pass it on", cites: "broadcast_ok gossip read_ok",
		verify: func(cited []citedMessage) bool {
			return cited[1].is("values", []int{0}) && cited[1].To != cited[2].From
		},
	}, {
		name: "hidden in a string, so only the facts", nemesis: "partition",
		program: func(n *toy) {
			s := serveSet(n, func(value int) { n.sendAll(n.peers, trace.Object{"type": "text", "echo": string(rune('A' + value))}) })
			n.on("text", func(m toyMessage) { s.add(int([]rune(m.Body.Echo)[0] - 'A')) })
		},
		hint: "^$", cites: "broadcast_ok read_ok",
	}})
}

func TestClippedMessagesAreNotTakenToLackAValue(t *testing.T) {
	run := toyBug{workload: "broadcast", program: retrying(3), nemesis: "partition"}.run(t, 1)
	before := check.Run(run, check.Options{}).Findings[0]
	lastCopy := run.Message(before.Evidence[len(before.Evidence)-2].Message)
	lastCopy.Body, lastCopy.Clipped = lastCopy.Body[:5], true
	after := check.Run(run, check.Options{}).Findings[0]
	if after.Kind != before.Kind || after.Text == before.Text && after.Hint != "" {
		t.Errorf("the hint %q counts on a message that was cut short", after.Hint)
	}
}
