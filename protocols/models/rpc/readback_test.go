package rpc

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

// TestReadBack gives each charge its own price. No call lists the charges, so it reads them from the last service's disk, as a bank
// statement would.
func TestReadBack(t *testing.T) {
	const cluster = "cluster rpc service=2 deadline=400ms takes=10ms..120ms "
	var charges []engine.OpID
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 200 * engine.Millisecond, Settle: 10 * engine.Second, Seeds: 10,
		Clusters: []readback.Cluster{
			{Text: cluster + "tries=3 keys=disk", Durable: true},
			{Text: cluster + "tries=3 transport=http", Victims: []string{"service", "visitors"}, Durable: true},
			{Text: cluster + "hedge=100ms keys=memory", Durable: true},
			{Text: cluster + "hedge=100ms workers=1 queue=1 propagate=false", Durable: true},
			{Text: cluster + "tries=2 transport=http", Faults: []readback.Fault{readback.DiskLoss, readback.DiskLoss, readback.PowerLoss}},
		},
		Work: func(r *readback.Run, round int) {
			if round == 1 {
				charges = nil
			}
			if op := r.Command("c1 charge card=visa price=%d", round); op != 0 {
				charges = append(charges, op)
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			times := map[int]int{}
			for _, e := range engine.Records[entry](r.World.DiskAt(1), diskCharges) {
				times[e.Price]++
			}
			return r.ByEffects(charges, func(op engine.OpID) int { return times[r.Op(op).In.(Charge).Price] })
		},
		Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites, sim.FailedButApplied}})
}

func TestAChargeThatOutlivesItsDeadlineFailedButTookEffect(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster rpc service=1 deadline=100ms takes=500ms propagate=false seed=1
		command c1 charge card=visa price=40
		run 200ms
		expect failed-but-applied = 0
		run 1s
		expect failed-but-applied = 1
		crash n1
		expect failed-but-applied = 1`)
}
