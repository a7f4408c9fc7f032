package replog_test

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	_ "quorumlab/protocols/enginetest" // for the flags -seeds and -seed
	"quorumlab/protocols/internal/stagetest"
	multipaxos "quorumlab/protocols/models/multi-paxos"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/raft"
)

func TestRandomIncidents(t *testing.T) {
	for _, p := range []*engine.Protocol{&raft.Protocol, &raftsmall.Protocol, &multipaxos.Protocol} {
		t.Run(p.Name, func(t *testing.T) {
			stagetest.PlayRandom(t, stagetest.WithMoreFaults(p), 25, stagetest.OnEndCard(checkCard))
		})
	}
}

// checkCard compares a card with the servers' statuses, the simulator's links, and what becomes of a new write.
func checkCard(r *stagetest.Run) {
	servers := r.OfRole("server")
	hasMajority := func(id engine.NodeID) bool { return 2*len(r.Reachable(id)) > len(servers) }
	leaders := r.Select(func(m engine.Member) bool { return m.Status.Name == "leader" && !m.Down })
	r.Expect("Leaders", len(leaders))
	var leader engine.Member
	for _, id := range leaders {
		if hasMajority(id) && r.Member(id).Epoch > leader.Epoch {
			leader = r.Member(id)
		}
	}
	possible := slices.ContainsFunc(servers, hasMajority)
	if says := r.Label == "No majority" || r.Label == "Unavailable"; says == possible || r.Verdict == engine.Broken {
		r.Errorf("some server reaches a majority: %v", possible)
	}
	if r.Verdict != engine.Good {
		return
	}
	if leader.ID == 0 || !strings.Contains(r.Title+r.Detail, leader.ID.String()) {
		r.Errorf("the leader with a majority is %v", leader.ID)
		return
	}
	writer, write := leader.ID, "propose value=new"
	if clients := r.OfRole("client"); len(clients) > 0 {
		writer, write = clients[0], "put key=y value=new"
	}
	later := r.Later(3*engine.Second, "command "+writer.String()+" "+write)
	if later.History.Totals(writer).Acknowledged == r.History.Totals(writer).Acknowledged {
		r.Errorf("the card is green, but a new write is not acknowledged")
	}
}
