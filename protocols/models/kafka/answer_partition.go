package kafka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// stateOf returns the newest state of a partition that a running broker knows, or else the controller's. Clients depend on the former:
// a controller that is cut off fences every broker, and they serve on without knowing.
func stateOf(a *engine.Answer, i int) (p Partition) {
	for id, n := range engine.Each[*broker](a.Running) {
		if i < len(n.replicas) && cause.Runs(&a.Snapshot, id) && n.at(i).PartitionEpoch > p.PartitionEpoch {
			p = n.at(i).Partition
		}
	}
	if m := metadataOf(a.Running); p.PartitionEpoch == 0 && i < len(m.Partitions) {
		return *m.at(i)
	}
	return p
}

// controllerLoss says why no running broker can use the controller: "k1 is down". It returns "" if one can.
func controllerLoss(a *engine.Answer) string {
	s, k := &a.Snapshot, engine.ID('k', 1)
	if stopped := serving.Stopped(s, k); stopped != "" {
		return stopped
	}
	running := a.Select(func(m engine.Member) bool { return m.Role == "broker" && cause.Runs(s, m.ID) })
	if serving.Barrier(s, running, []engine.NodeID{k}) != "" {
		return "k1 is cut off from the brokers"
	}
	return ""
}

// lastElection returns the change of leader that is in effect for a partition, if it has had one.
func lastElection(a *engine.Answer, i int) engine.Moment {
	state := stateOf(a, i)
	if state.Leader.LeaderEpoch <= 1 { // its first leader was assigned
		return engine.Moment{}
	}
	return a.Past.Remembered(leaderElected).Last(func(m engine.Moment) bool {
		return m.Text == stripName(i) && int(m.N) == state.Leader.ID.Index()
	})
}

func becauseElected(a *engine.Answer, m engine.Moment) {
	if m.N > 0 {
		a.Because(m, engine.At(brokerOf(m)), "% elects % leader of %", m.Node, brokerOf(m), m.Text)
	} else {
		a.Because(m, "", "% takes % offline: no in-sync replica is left to lead it", m.Node, m.Text)
	}
}

// explainPartition reports whether a partition can't serve a client, which may be 0, and if so sets the label and adds the reason.
// needsISR says that the client waits until the in-sync replicas have a record.
func explainPartition(a *engine.Answer, i int, client engine.NodeID, needsISR bool) bool {
	s, p, state, name := &a.Snapshot, a.Params.(Params), stateOf(a, i), stripName(i)
	leader, absent := state.Leader.ID, cause.Absence(s, state.Leader.ID)
	var follower engine.NodeID // one in the ISR that can't fetch
	for _, id := range state.ISR {
		if id != leader && serving.Obstacle(s, leader, id) != "" {
			follower = id
		}
	}
	const stalled = "The high watermark of % can't advance, so no new record is committed"
	needs := "" // what only the controller could do about it
	switch {
	case state.PartitionEpoch == 0:
		return false
	case leader == 0:
		a.Label, needs = "Partition offline", "No leader can be elected"
		becauseElected(a, lastElection(a, i))
		if p.Unclean {
			a.Explain("% is offline until one of its replicas returns.", name)
		} else {
			a.Explain("% is offline until an in-sync replica returns. Another replica could lack acknowledged records.", name)
		}
	case absent != "":
		a.Label, needs = "Leader missing", "No leader can be elected"
		a.Explain("The leader of %, %, %, and has not been replaced.", name, leader, absent)
	case client != 0 && serving.Obstacle(s, client, leader) != "":
		a.Label = "Client cut off"
		a.Explain("%, which leads %.", serving.Obstacle(s, client, leader), name)
	case needsISR && len(state.ISR) < p.minISR(&state):
		a.Label = "Too few replicas"
		a.Explain("% has % of the % in-sync replicas that it needs to commit a record.", name, len(state.ISR), p.minISR(&state))
		a.Because(a.Past.Present(), engine.At(leader), stalled, name)
	case needsISR && follower != 0:
		a.Label, needs = "Follower stuck", "The in-sync replicas can't be changed"
		a.Explain("% can't commit records: % is one of its in-sync replicas, and doesn't fetch from the leader, %.", name, follower, leader)
		a.Because(a.Past.Present(), engine.At(leader), stalled, name)
	default:
		return false
	}
	if lost := controllerLoss(a); lost != "" && needs != "" {
		a.Label = "No controller"
		a.Explain("% without the controller, and %.", needs, lost)
	}
	return true
}

// explainOldLeader reports whether a client takes a broker for a partition's leader that no longer is, and if so says that.
func explainOldLeader(a *engine.Answer, i int, client, known engine.NodeID) bool {
	if known == 0 || known == stateOf(a, i).Leader.ID {
		return false
	}
	becauseElected(a, lastElection(a, i))
	a.Explain("% still waits for %, the old leader of %.", client, known, stripName(i))
	return true
}

// explainOneCopy overrules a good verdict while a fault leaves a leader to commit records alone. Such writes succeed only because the
// settings ask for no second copy, so they must not look better than writes that wait for one.
func explainOneCopy(a *engine.Answer) {
	p := a.Params.(Params)
	for i := range metadataOf(a.Running).Partitions {
		state := stateOf(a, i)
		leader := state.Leader.ID
		if a.Verdict != engine.Good || len(state.ISR) != 1 || leader == 0 || p.minISR(&state) > 1 {
			continue
		}
		replicated := len(state.Replicas) > 1
		if !replicated && serving.Obstacle(&a.Snapshot, leader, engine.ID('k', 1)) == "" {
			a.Explain("% has one replica, so each of its records is on a single disk.", stripName(i))
			return
		}
		a.AtRisk = true
		a.Conclude(engine.Degraded, "One copy", "No record is lost yet, but % acknowledges writes to % alone", leader, stripName(i))
		if replicated {
			a.Explain("With `min.insync.replicas=1`, the leader needs no follower, and new records are only on its disk.")
		} else {
			a.Explain("% has one replica, so its records are only on %'s disk.", stripName(i), leader)
		}
		a.Why = a.Why[:min(len(a.Why), 3)]
		a.Because(a.Past.Present(), engine.At(leader), "% is the only in-sync replica of %, and still commits records", leader, stripName(i))
		return
	}
}
