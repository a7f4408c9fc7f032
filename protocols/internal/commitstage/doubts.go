package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/kit/bank"
)

// A wait is the time for which one participant is in doubt about one transaction, and so holds its locks. Every such duration that the
// page shows comes from a wait.
type wait struct {
	voted engine.Moment // the step that wrote the prepared record
	ended engine.Moment // the step that wrote the outcome, or the loss of the participant's state; the zero value while it lasts
}

func (w wait) length() engine.Duration { return max(0, cause.Between(w.voted, w.ended)) }

// waits returns the waits that begin among some steps that wrote records.
func (r *run) waits(steps engine.Moments) (all []wait) {
	for _, m := range steps {
		if !atParticipant(m) {
			continue
		}
		if m.N == int64(bank.Preparing) {
			all = append(all, wait{voted: m})
		} else if isOutcome(m) && (r.informant(m) != 0 || r.decision(m).Happened()) { // any other is written by a node that is not in doubt
			for i, w := range slices.Backward(all) {
				if w.voted.Node == m.Node && w.voted.Text == m.Text {
					all[i].ended = m
					break
				}
			}
		}
	}
	for i, w := range all {
		if !w.ended.Happened() {
			all[i].ended = r.Past.Actions().From(w.voted).First(erases(w.voted.Node))
		}
	}
	return all
}

// erases matches the actions after which a node's disk is gone.
func erases(id engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Node == id && (m.Name == "lose" || m.Name == "remove") }
}

// longest returns the longest of the waits that have ended. Of several, it is the last.
func longest(waits []wait) (found wait) {
	for _, w := range waits {
		if w.ended.Happened() && w.length() >= found.length() {
			found = w
		}
	}
	return found
}

// heldFor returns the longest time for which a participant was in doubt about a transaction, and no longer is.
func (r *run) heldFor(t *tx) engine.Duration { return longest(r.waits(r.written(t))).length() }

// doubtBegan returns the step since which a participant has been in doubt about a transaction.
func (r *run) doubtBegan(id engine.NodeID, t *tx) engine.Moment {
	return r.written(t).Last(wrote(bank.Preparing, id))
}

// inquiries returns the steps in which some participants asked for a transaction's outcome.
func (r *run) inquiries(t *tx, ids ...engine.NodeID) (steps engine.Moments) {
	key := t.id.String()
	for _, m := range r.Past.Remembered("inquiry").From(t.begun) {
		if m.Text == key && slices.Contains(ids, m.Node) {
			steps = append(steps, m)
		}
	}
	return steps
}

// askedEachOther returns the step by which each of some participants had asked for a transaction's outcome, if each has since heard from
// all the others.
func (r *run) askedEachOther(t *tx, ids []engine.NodeID) (last engine.Moment) {
	end := engine.Moment{Event: r.Past.Present().Event + 1}
	for _, id := range ids {
		asked := r.inquiries(t, id).First(nil)
		unheard := func(peer engine.NodeID) bool { return peer != id && r.Past.Heard(peer, id, end).N < asked.Event }
		if !asked.Happened() || slices.ContainsFunc(ids, unheard) {
			return engine.Moment{}
		}
		if asked.Event > last.Event {
			last = asked
		}
	}
	return last
}
