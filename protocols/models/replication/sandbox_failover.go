package replication

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// runningLeader returns the leader that an incident would hit, or nil.
func runningLeader(s *engine.Snapshot) *server {
	for _, id := range incident.Status("leader")(s) {
		if n, up := engine.Find[*server](s.Running, id); up && !s.Member(id).Paused {
			return n
		}
	}
	return nil
}

// hasOnlyCopy reports whether no follower has received a leader's latest record.
func hasOnlyCopy(s *engine.Snapshot, leader *server) bool {
	for id, n := range engine.Each[*server](&s.Global) {
		if id != leader.ID && n.epoch() == leader.epoch() && len(n.log) >= len(leader.log) {
			return false
		}
	}
	return len(leader.log) > 0
}

// worstMoment holds when an asynchronous leader has acknowledged a write that no follower has received. A crash at any other moment is
// lucky, and would hide the risk. It also holds if no such moment is to be expected.
func worstMoment(s *engine.Snapshot) bool {
	leader := runningLeader(s)
	if leader == nil || leader.requiredAcks() > 0 || s.Impaired || !isWriting(s) {
		return true
	}
	return hasOnlyCopy(s, leader)
}

// isWriting reports whether more writes are to come: there is a load, and the latest operation is a running client's write.
func isWriting(s *engine.Snapshot) bool {
	if !s.Loaded || s.History.Count() == 0 {
		return false
	}
	op := s.History.Op(engine.OpID(s.History.Count()))
	client := s.Member(op.Client)
	_, isWrite := op.In.(Put)
	return isWrite && !client.Down && !client.Paused
}

func killLeader(s *engine.Snapshot) []string      { return stopLeader(s, "crash") }
func loseLeadersDisk(s *engine.Snapshot) []string { return stopLeader(s, "lose") }

// stopLeader applies a verb to the leader. A record that is still on its way to the followers goes down with the leader's machine.
func stopLeader(s *engine.Snapshot, verb string) []string {
	leader := runningLeader(s)
	if leader == nil {
		return nil
	}
	lines := []string{verb + " " + leader.ID.String()}
	if hasOnlyCopy(s, leader) {
		records := engine.Sprint(" from=% kind=Append", leader.ID)
		lines = append(lines, "hold"+records, "drop held"+records, "release"+records)
	}
	return lines
}
