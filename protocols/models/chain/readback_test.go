package chain

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

// Servers fail by stopping, so a run crashes some or all of them for good.
func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "update key=$key value=$value", Get: "query key=$key",
		Values: func(out any) []string { return []string{out.(Value).Value} }}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 50 * engine.Millisecond, Settle: engine.Second, Seeds: 12,
		Clusters: []readback.Cluster{
			{Text: "cluster chain server=4 client=4 latency=1ms..20ms check=200ms", Faults: []readback.Fault{}},
			{Text: "cluster chain server=2 client=4 latency=1ms..20ms check=200ms", Faults: []readback.Fault{}},
		},
		Work: func(r *readback.Run, round int) {
			kv.Work(r, round)
			if r.Rand.IntN(12) == 0 {
				r.Wait(1 + engine.Duration(r.Rand.Int64N(int64(40*engine.Millisecond))))
				r.Try("crash %v", r.Any("server"))
			}
			if round == 20 && r.Variant%3 == 0 {
				r.Try("add server")
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			answer := kv.ReadBack(r)
			if r.Ask("c1 query key=k1") == nil { // the chain is gone, and no server can return
				answer[sim.LostWrites] = &readback.Finding{Harmed: answer[sim.LostWrites].Unknown}
			}
			return answer
		},
		Shows: []sim.HarmKind{sim.LostWrites}})
}
