package check_test

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
)

// inTurn calls do for each key, each time after the previous call is done, and then calls finish.
func inTurn(keys []string, do func(key string, done func()), finish func()) {
	if len(keys) == 0 {
		finish()
		return
	}
	do(keys[0], func() { inTurn(keys[1:], do, finish) })
}

// broker keeps its logs in lin-kv, and its committed offsets in a service. commit returns what to store, given what it read there.
func broker(service string, commit func(stored, requested int) int) toyModule {
	return func(n *toy) {
		read := func(service, key string, then func(toyMessage)) {
			n.call(service, trace.Object{"type": "read", "key": key}, then)
		}
		var send func(m toyMessage)
		send = func(m toyMessage) {
			key := "log " + m.Body.Key.(string)
			read(trace.LinKV, key, func(log toyMessage) {
				cas := trace.Object{"type": "cas", "key": key, "from": log.list(), "to": append(log.list(), m.Body.Msg), "create_if_not_exists": true}
				n.call(trace.LinKV, cas, func(r toyMessage) {
					if r.Body.Type == "error" {
						send(m)
						return
					}
					n.reply(m, trace.Object{"offset": len(log.list())})
				})
			})
		}
		n.on("send", send)
		n.on("poll", func(m toyMessage) {
			msgs := map[string][][2]int{}
			inTurn(slices.Sorted(maps.Keys(m.Body.Offsets)), func(key string, done func()) {
				read(trace.LinKV, "log "+key, func(log toyMessage) {
					for offset, message := range log.list() {
						if offset >= m.Body.Offsets[key] && len(msgs[key]) < 2 { // short polls make clients commit lower offsets
							msgs[key] = append(msgs[key], [2]int{offset, message})
						}
					}
					done()
				})
			}, func() { n.reply(m, trace.Object{"msgs": msgs}) })
		})
		n.on("commit_offsets", func(m toyMessage) {
			inTurn(slices.Sorted(maps.Keys(m.Body.Offsets)), func(key string, done func()) {
				read(service, key, func(r toyMessage) {
					write := trace.Object{"type": "write", "key": key, "value": commit(r.number(), m.Body.Offsets[key])}
					n.call(service, write, func(toyMessage) { done() })
				})
			}, func() { n.reply(m, trace.Object{}) })
		})
		n.on("list_committed_offsets", func(m toyMessage) {
			offsets := map[string]int{}
			inTurn(m.Body.Keys, func(key string, done func()) {
				read(service, key, func(r toyMessage) {
					offsets[key] = r.number()
					done()
				})
			}, func() { n.reply(m, trace.Object{"offsets": offsets}) })
		})
	}
}

func TestBrokersMayStoreCommitsInSeveralWaysButMustStoreThem(t *testing.T) {
	latest := func(_, requested int) int { return requested }
	for _, c := range []struct {
		name, want string
		program    toyModule
	}{
		{"the latest", "", broker(trace.LinKV, latest)},
		{"the latest in seq-kv", "", broker(trace.SeqKV, latest)},
		{"where to resume", "", broker(trace.SeqKV, func(_, requested int) int { return requested + 1 })},
		{"the first", "stale committed offset, or commits not shared", broker(trace.LinKV, func(stored, requested int) int { return cmp.Or(stored, requested) })},
		{"the sum", "uncommitted offset", broker(trace.LinKV, func(stored, requested int) int { return stored + requested })},
	} {
		passes := uint64(0)
		for seed := range *toySeeds {
			b := toyBug{workload: "kafka", program: c.program, nodes: 2, rate: 50, latency: time.Millisecond, latencyDist: "exponential"}
			run := b.run(t, seed+1)
			if got := verdict(run, check.Options{}); got == "" {
				passes++
			} else if !strings.Contains(c.want, got) {
				t.Errorf("%s, seed %d: found %q, want %q", c.name, seed+1, got, c.want)
			}
			if got := verdict(run, check.Options{Maelstrom: true}); got != "" {
				t.Errorf("%s, seed %d: Maelstrom's rules find %q", c.name, seed+1, got)
			}
		}
		if c.want != "" && passes > *toySeeds/10 { // in so short a run, the other node's commits can explain every list
			t.Errorf("%s: %d seeds passed", c.name, passes)
		}
	}
}
