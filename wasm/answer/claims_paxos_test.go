package answer_test

import (
	"iter"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/paxos"
	"quorumlab/protocols/sim"
)

// chosenInPaxos counts the votes in the trace's messages. An acceptor that votes sends Accepted, except for a proposer, which votes for
// its own Accept. An empty Item stands for any value.
func chosenInPaxos(run *sim.Recording, c engine.Claim) bool {
	if c.Node != 0 && statusAt(run, c.Node, c.At) != "learned" {
		return false
	}
	voters := map[paxos.Accepted]map[int32]bool{}
	acceptors := map[engine.NodeID]bool{} // a proposer sends Prepare to all others
	for k := sim.EventID(1); int64(k) <= c.At.Event; k++ {
		e := run.Trace().Event(k)
		for to, body := range messagesOf(run, e) {
			var vote paxos.Accepted
			switch m := body.(type) {
			case paxos.Prepare:
				acceptors[to], acceptors[run.Head().Global().IDs[e.Node]] = true, true
			case paxos.Accept:
				vote = paxos.Accepted(m)
			case paxos.Accepted:
				vote = m
			}
			if vote.Ballot == 0 || c.Item != "" && vote.Value != c.Item {
				continue
			}
			if voters[vote] == nil {
				voters[vote] = map[int32]bool{}
			}
			voters[vote][e.Node] = true
			if 2*len(voters[vote]) > len(acceptors) {
				return true
			}
		}
	}
	return false
}

// statusAt returns a node's status after an event, or "" while it is down.
func statusAt(run *sim.Recording, id engine.NodeID, at engine.Moment) string {
	w, err := run.Seek(sim.EventID(at.Event))
	if err != nil {
		panic(err)
	}
	if m := w.Snapshot(nil).Member(id); !m.Down {
		return m.Status.Name
	}
	return ""
}

// messagesOf ranges over the receivers and the bodies of the messages that an event sends.
func messagesOf(run *sim.Recording, e *sim.Event) iter.Seq2[engine.NodeID, any] {
	return func(yield func(engine.NodeID, any) bool) {
		for x := range run.Trace().EffectsOf(e) {
			if x.Kind != engine.Send && x.Kind != engine.SendUnsynced {
				continue
			}
			if body, _, _ := run.Head().Table().Load(run.Trace().Bytes(x.Off, x.Len)); !yield(x.To, body) {
				return
			}
		}
	}
}
