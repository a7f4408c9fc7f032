package etcd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// lostRegistrations finds instances whose put is not in the current leader's log, and that won't register again because it renews a lease
// with their ID. Without a leader, keys are only unavailable, unless every disk is gone.
func lostRegistrations(g *engine.Global, _ []engine.Op) (lost []engine.Harm) {
	leader := currentLeader(g)
	if leader == nil {
		return lostWithDisks(g)
	}
	logged := map[string]bool{}
	for index := uint64(1); index <= leader.applied; index++ {
		e, _ := leader.raft.Entry(index)
		logged[e.Text] = true
	}
	for id, i := range engine.Each[*instance](g) {
		_, renews := leader.leases[i.lease]
		if renews && i.status == fleet.Listed && !i.Stops() && !logged[engine.Print(Put{Key: key(id), Value: fleet.Address(id), Lease: i.lease})] {
			lost = append(lost, fleet.LostRegistration(id))
		}
	}
	return lost
}

// lostWithDisks returns every registration while all members are down with empty disks, and otherwise none.
func lostWithDisks(g *engine.Global) (lost []engine.Harm) {
	for i, id := range g.IDs {
		if d := g.Disk(i); id.Letter() == fleet.Server && (d == nil || !d.Empty()) {
			return nil
		}
	}
	for id, i := range engine.Each[*instance](g) {
		wasRegistered := i.registered() || i.status == fleet.Expired
		if wasRegistered && !i.Stops() {
			lost = append(lost, fleet.LostRegistration(id))
		}
	}
	return lost
}

// currentLeader returns the leader that has applied all earlier terms and whose term a majority is still in, or nil.
func currentLeader(g *engine.Global) *server {
	for _, n := range engine.Each[*server](g) {
		if n.primary == 0 {
			continue
		}
		inTerm := 0
		for _, m := range engine.Each[*server](g) {
			if !m.Ended() && m.raft.Term() == n.primary {
				inTerm++
			}
		}
		if 2*inTerm > len(n.Of(fleet.Server)) {
			return n
		}
	}
	return nil
}
