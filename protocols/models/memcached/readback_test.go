package memcached

import (
	"fmt"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

// Each value is written once. A hit is stale if its writer had returned before a write began that was acknowledged before the read.
func TestReadBack(t *testing.T) {
	const cluster = "cluster memcached server=2 client=3 capacity=2 latency=1ms..30ms recompute=10ms "
	type command struct {
		op        engine.OpID
		verb, key string
	}
	var commands []command
	var writers map[string]engine.OpID // by value
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: 5 * engine.Second,
		Clusters: []readback.Cluster{{Text: cluster}, {Text: cluster + "leases=true lease-ttl=200ms", Victims: []string{"server", "client"}}},
		Work: func(r *readback.Run, round int) {
			if round == 1 {
				commands, writers = nil, map[string]engine.OpID{}
			}
			for i := range 3 {
				key, value := fmt.Sprint("k", r.Rand.IntN(3)), fmt.Sprintf("w%d-%d", round, i)
				forms := [][2]string{{"get"}, {"gets"}, {"fetch"}, {"lease-get"}, {"delete"}, {"set", "value=" + value}, {"add", "value=" + value},
					{"set", "noreply=true value=" + value}, {"delete", "stale-for=1s"}}
				form := forms[r.Rand.IntN(len(forms))]
				if op := r.Command("%v %s key=%s %s", r.Any("client"), form[0], key, form[1]); op != 0 {
					commands, writers[value], writers[fmt.Sprint("v", op)] = append(commands, command{op, form[0], key}), op, op
				}
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			writes := func(c command) bool { return c.verb == "set" || c.verb == "add" || c.verb == "delete" }
			stale := &readback.Finding{}
			for _, c := range commands {
				read := r.Op(c.op)
				if reply, _ := read.Out.(Reply); !writes(c) && reply.Status == Hit {
					source := r.Op(writers[reply.Value])
					stale.Add(c.op, source.Succeeded() && slices.ContainsFunc(commands, func(w command) bool {
						o := r.Op(w.op)
						return writes(w) && w.key == c.key && w.op != source.ID && o.Succeeded() && source.Return <= o.Call && o.Return <= read.Call
					}))
				}
			}
			return readback.Answer{sim.StaleReads: stale}
		},
		Shows: []sim.HarmKind{sim.StaleReads}})
}

func TestOnlyAHitOnAReplacedValueIsStale(t *testing.T) {
	const set, get = "command c1 set key=a value=1; run 50ms; ", "command c2 get key=a; run 50ms; expect stale-reads = "
	runtest.Each(t, &Protocol, "cluster memcached latency=5ms seed=1\n", map[string]string{
		"a set without a reply is late": set + "cut c1 n1; command c1 set key=a value=2 noreply=true; run 10ms; " + get + "1",
		"a delete keeps the value":      set + "command c1 delete key=a stale-for=1s; run 50ms; " + get + "1",
		"a miss after a crash":          set + "crash n1; restart n1; run 50ms; " + get + "0",
		"a counter":                     set + "command c1 incr key=a; run 50ms; " + get + "0",
		"an incr without a result":      set + "cut n1 c1; command c1 incr key=a; run 1s; " + get + "0",
		"a rejected lease-set":          set + "command c1 lease-set key=a value=2 token=9; run 50ms; " + get + "0",
	})
}
