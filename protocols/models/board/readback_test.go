package board

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

// Clients can't read the board, so the answer counts the posts that each server has received since it last started.
func TestReadBack(t *testing.T) {
	type post struct {
		author engine.NodeID
		number int
	}
	var shown map[engine.NodeID]map[post]int
	var writes map[engine.OpID]post
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: 2 * engine.Second,
		Clusters: []readback.Cluster{
			{Text: "cluster board server=3 client=3", Faults: []readback.Fault{readback.Pause}, Durable: true},
			{Text: "cluster board server=2 client=9", Faults: []readback.Fault{readback.Reboot, readback.Split, readback.Pause}, Unchecked: true},
			{Text: "cluster board server=2 client=3 dup=10%", Faults: []readback.Fault{readback.Pause}, Durable: true, Unchecked: true},
		},
		Work: func(r *readback.Run, round int) {
			if round == 1 {
				shown, writes = map[engine.NodeID]map[post]int{}, map[engine.OpID]post{}
			}
			r.Command("%v write", r.Any("client"))
		},
		Watch: func(_ *readback.Run, id engine.NodeID, in engine.Input, out *engine.Out) {
			if _, starts := in.Event.(engine.Start); starts || shown[id] == nil {
				shown[id] = map[post]int{}
			}
			switch m := in.Event.(type) {
			case Post:
				shown[id][post{in.From, m.Number}]++
			case Copy:
				shown[id][post{m.Entry.Author, m.Entry.Number}]++
			case Write:
				writes[in.Op] = post{id, out.Effects()[0].Body.(Post).Number}
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			lost, duplicated := &readback.Finding{}, &readback.Finding{}
			for _, o := range r.World.Ops() {
				most := 0
				for _, board := range shown {
					most = max(most, board[writes[o.ID]])
				}
				lost.Add(o.ID, o.Succeeded() && most == 0)
				duplicated.Add(o.ID, most > 1)
			}
			return readback.Answer{sim.LostWrites: lost, sim.DuplicateWrites: duplicated}
		},
		Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites}})
}

func TestAPostWhoseLastCopyIsLateIsNotLost(t *testing.T) {
	const write, check = "; command c1 write; run 1s; expect acknowledged = 1; crash n1; expect lost-writes = 0; ", "; expect lost-writes = 1"
	runtest.Each(t, &Protocol, "", map[string]string{
		"held":   "cluster board server=2 seed=1; hold kind=Copy" + write + "crash n2; release; run 1s" + check,
		"paused": "cluster board server=2 seed=1; pause n2" + write + "crash n2" + check,
	})
}
