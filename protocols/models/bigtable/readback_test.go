package bigtable

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "write $key x $value", Get: "read $key", Delete: "delete $key x", Final: []string{"read $key x"},
		Values: func(out any) (values []string) {
			for _, column := range out.(Row).Columns {
				values = append(values, strings.TrimPrefix(column, "x="))
			}
			return values
		}}
	// A repeated write leaves the same value, so duplicates are found in what GFS acknowledges: each application has its own timestamp.
	var stamps map[engine.OpID]map[int64]bool
	const cluster = "cluster bigtable client=4 latency=1ms..20ms borders=k2 lease=2s poll=500ms retry=500ms "
	servers := []string{"server"}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 300 * engine.Millisecond, Settle: 15 * engine.Second,
		Clusters: []readback.Cluster{
			{Text: cluster + "memtable=1"},
			{Text: cluster, Victims: servers, Faults: []readback.Fault{readback.DiskLoss, readback.Reboot}, Durable: true},
			{Text: cluster + "serves-on=true", Victims: servers, Faults: []readback.Fault{readback.Split}, Unchecked: true},
			{Text: cluster + "drops-early=true memtable=1 tables=2", Victims: servers, Unchecked: true},
		},
		Work: func(r *readback.Run, round int) {
			if round == 1 {
				stamps = map[engine.OpID]map[int64]bool{}
			}
			kv.Work(r, round)
		},
		Watch: func(_ *readback.Run, _ engine.NodeID, _ engine.Input, out *engine.Out) {
			for _, sent := range out.Effects() {
				if a, ok := sent.Body.(Appended); ok && a.Record.For.Op != 0 {
					if stamps[a.Record.For.Op] == nil {
						stamps[a.Record.For.Op] = map[int64]bool{}
					}
					stamps[a.Record.For.Op][a.Record.Cell.Stamp] = true
				}
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			answer := kv.ReadBack(r)
			kv.Writes(func(op engine.OpID, _, _ string) {
				if duplicated := answer[sim.DuplicateWrites]; len(stamps[op]) > 1 {
					duplicated.Harmed = append(duplicated.Harmed, op)
				}
			})
			return answer
		},
		Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites, sim.StaleReads}})
}

func TestADuplicateStaysCountedAfterACompactionAndARestart(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster bigtable memtable=1 retry=500ms seed=1
run 5s
command c1 write a x 1
run 1s
cut s2 c1
command c1 write a x 2
run 300ms
heal
run 2s
expect duplicate-writes = 1
command c1 write b x 3
command c1 write c x 4
run 2s
crash g1
expect duplicate-writes = 1
restart g1
run 5s
expect duplicate-writes = 1`)
}
