package raft

import (
	pb "go.etcd.io/etcd/raft/v3/raftpb"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/keyed"
)

// dataAudit counts a compare-and-swap as a read, and as a write if it succeeded.
func dataAudit() engine.Audit {
	a := keyed.Store{Accesses: keyAccesses, Survivors: func(g *engine.Global) func(key, value string) bool {
		values := eventualValues(g)
		return func(key, value string) bool { return values[key] == value }
	}}.Audit()
	a.Duplicated = duplicateWrites
	return a
}

// eventualValues replays the most up-to-date log (§5.4.1), which contains every committed entry unless disks were lost.
func eventualValues(g *engine.Global) map[string]string {
	best, forgetful := &server{log: newStorage(pb.ConfState{})}, false
	for i, n := range g.Nodes {
		s := serverOf(n)
		if s != nil {
			forgetful = s.Params.ForgetSessions
		} else if disk := g.Disk(i); disk != nil {
			s = &server{log: newStorage(pb.ConfState{})}
			s.read(disk)
		}
		if s == nil || s.log == nil {
			continue
		}
		if a, b := s.log.at(s.log.last()), best.log.at(best.log.last()); a.Term > b.Term || a.Term == b.Term && a.Index > b.Index {
			best = s
		}
	}
	state := best.store.clone()
	for i := state.applied + 1; i <= best.log.last(); i++ {
		if q, ok := requestOf(best.log.at(i)); ok {
			state.apply(&q, forgetful)
		}
	}
	return state.values
}

func duplicateWrites(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	repeated := map[request]bool{}
	surplus := map[request]int{} // keyed by client and op only, because an operation does not record its request ID
	for _, s := range running(g) {
		seen := map[request]bool{}
		for _, q := range s.unchecked {
			// A request that matches a session was also applied once while sessions were enabled.
			if st, _ := s.store.stands(q.Client, q.Session, q.Seq); (seen[q] || st == last) && !repeated[q] {
				repeated[q] = true
				surplus[request{Client: q.Client, Op: q.Op}]++
			}
			seen[q] = true
		}
	}
	for i := range ops {
		x, _ := opOf(ops[i].In)
		if q := (request{Client: ops[i].Client, Op: x}); surplus[q] > 0 {
			surplus[q]--
			duplicated = append(duplicated, engine.Harm{Op: ops[i].ID, Text: say.Sprintf("%v's %s was applied more than once", q.Client, x.label())})
		}
	}
	return duplicated
}
