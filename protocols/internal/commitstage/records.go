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
	case len(r.having(t, bank.Aborting)) > 0 || r.abortSent(t).Happened():
		return "aborted"
	}
	return ""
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

// doubtBegan returns the step since which a participant has been in doubt about a transaction.
func (r *run) doubtBegan(id engine.NodeID, t *tx) engine.Moment {
	return r.written(t).Last(wrote(bank.Preparing, id))
}

// heldFor returns the longest time for which a participant was in doubt about a transaction that it has since finished.
func (r *run) heldFor(t *tx) (longest engine.Duration) {
	steps := r.written(t)
	for _, m := range steps {
		if voted := steps.Before(m).Last(wrote(bank.Preparing, m.Node)); isOutcome(m) && voted.Happened() {
			longest = max(longest, engine.Duration(m.At-voted.At))
		}
	}
	return longest
}

// tally returns the number of committed transactions, and the longest doubt that has ended.
func (r *run) tally() (committed int, longest engine.Duration) {
	var voted engine.Moments
	done := map[string]bool{}
	for _, m := range r.Past.Remembered("record") {
		switch {
		case !atParticipant(m):
		case m.N == int64(bank.Preparing):
			voted = append(voted, m)
		case isOutcome(m):
			if i := slices.IndexFunc(voted, func(v engine.Moment) bool { return v.Node == m.Node && v.Text == m.Text }); i >= 0 {
				longest, voted = max(longest, engine.Duration(m.At-voted[i].At)), slices.Delete(voted, i, i+1)
			}
			if m.N == int64(bank.Committing) {
				done[m.Text] = true
			}
		}
	}
	for _, t := range r.shown { // a crash may undo the coordinator's step, so only its disk counts
		if r.has(bank.CoordinatorID(), t, bank.Committing) {
			done[t.id.String()] = true
		}
	}
	return len(done), longest
}
