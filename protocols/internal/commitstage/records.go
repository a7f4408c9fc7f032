package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// written returns the steps that wrote a record of a transaction, whether or not it reached the disk. N is the record's kind.
func (r *run) written(t *tx) (steps engine.Moments) {
	key := t.id.String()
	for _, m := range r.Past.Remembered("record").From(t.begun) {
		if m.Text == key {
			steps = append(steps, m)
		}
	}
	return steps
}

func atParticipant(m engine.Moment) bool { return bank.IsParticipant(m.Node) }

func isOutcome(m engine.Moment) bool {
	return m.N == int64(bank.Committing) || m.N == int64(bank.Aborting)
}

// settles matches the steps in which a participant wrote an outcome.
func settles(m engine.Moment) bool { return atParticipant(m) && isOutcome(m) }

// wrote matches the steps that wrote a kind of record at one of some nodes.
func wrote(kind bank.RecordKind, ids ...engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.N == int64(kind) && slices.Contains(ids, m.Node) }
}

// records returns the kinds of a transaction's records on a node's disk, in order, including those that a checkpoint has replaced.
func (r *run) records(id engine.NodeID, t *tx) (kinds []bank.RecordKind) {
	if r.node(id) == nil {
		return nil
	}
	if checkpoint := r.Past.Remembered("checkpoint").From(t.begun).Last(at(id)); checkpoint.Happened() {
		lost := r.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "lose" && m.Node == id })
		for _, m := range r.written(t).From(lost) {
			if m.Node == id && m.Event <= checkpoint.Event {
				kinds = append(kinds, bank.RecordKind(m.N))
			}
		}
	}
	log := []bank.Record(r.keeper(id).Log)
	if id == bank.CoordinatorID() {
		log = r.progress.Log
	}
	for i := range log {
		if log[i].ID == t.id && !slices.Contains(kinds, log[i].Kind) {
			kinds = append(kinds, log[i].Kind)
		}
	}
	return kinds
}

func at(id engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Node == id }
}

func (r *run) has(id engine.NodeID, t *tx, kind bank.RecordKind) bool {
	return slices.Contains(r.records(id, t), kind)
}

// having returns the nodes that have a kind of record of a transaction, the coordinator first.
func (r *run) having(t *tx, kind bank.RecordKind) []engine.NodeID {
	return only(bank.Participants([]engine.NodeID{bank.CoordinatorID()}, t.moves), func(id engine.NodeID) bool { return r.has(id, t, kind) })
}

// outcome returns "committed" or "aborted" if some node has logged that, and otherwise "".
func (r *run) outcome(t *tx) string {
	switch {
	case len(r.having(t, bank.Committing)) > 0:
		return "committed"
	case len(r.having(t, bank.Aborting)) > 0 || r.aborted(t).Happened() || r.abortSent(t).Happened():
		return "aborted"
	}
	return ""
}

// aborted returns the step in which the coordinator decided to abort a transaction. To presume an abort later is no such step.
func (r *run) aborted(t *tx) engine.Moment {
	key := t.id.String()
	return r.Past.Remembered("abort").From(t.begun).First(func(m engine.Moment) bool { return m.Text == key })
}

// inStep returns the first of some moments that belongs to a step's event.
func inStep(ms engine.Moments, step engine.Moment) engine.Moment {
	if m := ms.From(step).First(nil); m.Event == step.Event {
		return m
	}
	return engine.Moment{}
}

// abortSent returns the step in which the coordinator first sent Abort. It logs no record of that.
func (r *run) abortSent(t *tx) engine.Moment {
	return r.Past.Sent(bank.Abort{}).From(t.begun).First(func(m engine.Moment) bool {
		return m.Node == bank.CoordinatorID() && m.Value.(bank.Abort).ID == t.id
	})
}

// vote returns the step in which the coordinator received a participant's vote, and the vote.
func (r *run) vote(id engine.NodeID, t *tx) (received engine.Moment, yes bool) {
	received = r.Past.Handled(bank.Vote{}).From(t.begun).First(func(m engine.Moment) bool {
		return m.Peer == id && m.Value.(bank.Vote).ID == t.id
	})
	return received, received.Happened() && received.Value.(bank.Vote).Yes
}
