package twophasespec

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// A report builds the answer. The specification has no disk, so a process that restarts begins again from its initial state.
type report struct {
	*engine.Answer
	id       engine.NodeID // the TM's
	tm       *tm
	rms      []engine.NodeID
	in       [4][]engine.NodeID // by status
	decision engine.Moment      // the TM's, since its last restart
}

// answer says how the transaction ended, or who is still waiting for the TM.
func answer(a *engine.Answer) {
	r := &report{Answer: a, rms: a.OfRole("rm")}
	r.id, r.tm = manager(&a.Snapshot)
	for _, id := range r.rms {
		s := statusOf(&a.Snapshot, id)
		r.in[s] = append(r.in[s], id)
	}
	switch r.tm.status {
	case committed:
		r.decision = a.Past.Sent(Commit{}).Last(nil)
	case aborted:
		r.decision = a.Past.Sent(Abort{}).Last(nil)
	}
	switch {
	case r.isSplit():
		r.explainSplit()
	case !slices.ContainsFunc(a.IDs, r.runs) && len(a.IDs) > 0:
		a.Conclude(engine.Degraded, "Stopped", "No process is running")
		a.Explain("The specification has no disk, so a process that crashes forgets its state.")
		a.Because(a.Past.Present(), engine.At(r.id), "Neither the TM nor any RM can take a step")
	case len(r.in[aborted]) == len(r.rms):
		r.explainDecision(aborted)
	case len(r.in[committed]) == len(r.rms):
		r.explainDecision(committed)
	case r.tm.status == working:
		r.explainUndecided()
	case !r.explainMissedDecision():
		r.explainDecision(r.tm.status)
	}
	r.count()
}

func (r *report) count() {
	r.Count("Prepared", "%", len(r.in[prepared])).Noting("of % resource managers (RMs)", len(r.rms)).
		When(r.Verdict == engine.Degraded && len(r.in[prepared]) > 0, engine.Degraded)
	r.Count("Committed", "%", len(r.in[committed])).When(r.isSplit(), engine.Broken)
	r.Count("Aborted", "%", len(r.in[aborted])).When(r.isSplit(), engine.Broken)
	last := r.Past.Statuses().Last(engine.Is("committed", "aborted"))
	if last.Happened() {
		r.Count("Last decision at", "%", last.At)
	} else {
		r.Count("Last decision at", "–")
	}
}

func (r *report) isSplit() bool { return len(r.in[committed]) > 0 && len(r.in[aborted]) > 0 }

func (r *report) runs(id engine.NodeID) bool { return cause.Runs(&r.Snapshot, id) }

// last returns a process's last step with an input of the sample's type.
func (r *report) last(sample any, id engine.NodeID) engine.Moment {
	return r.Past.Handled(sample).Last(func(m engine.Moment) bool { return m.Node == id })
}

// restarted reports whether a process has restarted since a moment that has happened.
func (r *report) restarted(id engine.NodeID, since engine.Moment) bool {
	restart := r.Past.Actions().From(since).First(func(m engine.Moment) bool { return m.Name == "restart" && m.Node == id })
	return since.Happened() && restart.Happened()
}

// absence says why no message can reach a process from the TM, or returns "".
func (r *report) absence(id engine.NodeID) string {
	switch {
	case !r.runs(id):
		return cause.Absence(&r.Snapshot, id)
	case cause.Severed(&r.Snapshot, r.id, id):
		return "is cut off from the TM"
	}
	return ""
}

func (r *report) inFlight(from, to engine.NodeID) bool {
	return slices.ContainsFunc(r.Running.InFlight(), func(e engine.Envelope) bool { return e.From == from && e.To == to })
}

func (r *report) becausePrepared(id engine.NodeID) {
	r.Because(r.last(RMPrepare{}, id), "", "% prepares, which gives up its right to abort", id)
}

func (r *report) becauseHeard() {
	if received := r.Past.Handled(Prepared{}).Last(nil); r.tm.prepared != 0 {
		r.Because(received, engine.At(r.id).Row("tmPrepared"), "The TM receives Prepared from %", received.Peer)
	}
}

func (r *report) explainSplit() {
	yes, no := r.in[committed][0], r.in[aborted][0]
	r.Conclude(engine.Broken, "Split decision", "% committed, although % aborted", yes, no)
	r.Because(r.last(RMPrepare{}, no), "", "% sends Prepared", no)
	r.Because(r.Past.Sent(Commit{}).First(nil), engine.At(r.id).Row("tmPrepared"), "The TM has Prepared from every RM, so it commits")
	r.Because(r.last(Commit{}, yes), "", "% follows that decision", yes)
	switch chose := r.last(RMChooseToAbort{}, no); {
	case !chose.Happened():
		r.Because(r.last(Abort{}, no), "", "% follows an Abort from the TM, which has forgotten its decision", no)
	case r.restarted(no, r.last(RMPrepare{}, no)):
		r.Because(chose, "", "% has forgotten that it prepared, and aborts on its own", no)
	default:
		r.Because(chose, "", "% aborts on its own", no)
	}
}

// explainDecision is for an outcome that every RM has, or is about to receive.
func (r *report) explainDecision(outcome status) {
	commits, label := outcome == committed, "Aborted"
	sent, followed := r.Past.Sent(Abort{}).First(nil), r.Past.Statuses().Last(func(m engine.Moment) bool { return m.Name == outcome.String() })
	if commits {
		label, sent = "Committed", r.Past.Sent(Commit{}).First(nil)
	}
	chose := r.Past.Handled(RMChooseToAbort{}).First(nil)
	switch {
	case commits || !chose.Happened() || sent.Happened() && sent.Event < chose.Event:
		r.Conclude(engine.Good, label, "The TM %, and % of % RMs have followed it", outcome.String(), len(r.in[outcome]), len(r.rms))
		r.Explain("The TM decides only once, and a prepared RM can only follow it.")
		if chose.Happened() && !commits {
			r.Title = engine.Sprint("The TM aborted, and so have % of % RMs", len(r.in[outcome]), len(r.rms))
		}
	default:
		r.concludeAbortAt(chose, engine.Good, "RM aborted")
		r.Because(sent, "", "The TM aborts, the only decision left to it")
		r.Because(r.Past.Handled(Abort{}).Last(nil), "", "The other RMs follow it")
		return
	}
	if commits {
		r.Because(r.Past.Handled(Prepared{}).Before(sent).Last(nil), engine.At(r.id).Row("tmPrepared"), "The TM has Prepared from every RM")
		r.Because(sent, "", "The TM commits, and sends Commit")
	} else {
		r.Because(sent, "", "The TM aborts, which it may until it has committed")
		r.Because(sent, engine.At(r.id).Row("actions"), "It sends Abort, and can never commit now")
	}
	if followed.Node != r.id {
		r.Because(followed, "", "% has % too", followed.Node, outcome.String())
	}
}

// concludeAbortAt is for an RM that has chosen to abort before the TM decided.
func (r *report) concludeAbortAt(chose engine.Moment, verdict engine.Verdict, label string) {
	r.Conclude(verdict, label, "After % aborts, no RM can commit", chose.Node)
	r.Explain("The TM may commit only with Prepared from every RM, and only its Commit lets an RM commit.")
	if r.last(RMPrepare{}, chose.Node).Happened() {
		r.Because(chose, "", "% aborts on its own, although it had prepared", chose.Node)
	} else {
		r.Because(chose, "", "% has not prepared, so it may abort on its own, and does", chose.Node)
		r.Because(chose, engine.At(r.id).Row("tmPrepared"), "The set tmPrepared can never include %, so the TM cannot commit", chose.Node)
	}
}

// explainMissedDecision reports whether the TM's decision is not on its way to an undecided RM, and if so tells that.
func (r *report) explainMissedDecision() bool {
	undecided := slices.Concat(r.in[prepared], r.in[working])
	i := slices.IndexFunc(undecided, func(id engine.NodeID) bool { return r.absence(id) != "" || !r.inFlight(r.id, id) })
	if i < 0 {
		return false
	}
	id, outcome := undecided[i], r.tm.status.String()
	if i < len(r.in[prepared]) {
		r.Conclude(engine.Degraded, "Decision missed", "% is prepared, and has not learned that the TM %", id, outcome)
		r.becausePrepared(id)
	} else {
		r.Conclude(engine.Degraded, "Unfinished", "% is still working, although the TM has %", id, outcome)
	}
	if absence := r.absence(id); absence != "" {
		r.Explain("% %.", id, absence)
	}
	if !r.Member(id).Paused {
		r.Explain("The specification never resends a decision.")
	}
	r.Because(r.decision, "", "The TM decides, and sends its decision to every RM once")
	if r.restarted(id, r.last(Commit{}, id)) || r.restarted(id, r.last(Abort{}, id)) {
		r.Title = engine.Sprint("% has forgotten that the TM %", id, outcome)
		r.Because(r.Past.Present(), engine.At(id).Row("rmState"), "% has no disk, so it lost the decision when it crashed", id)
	} else {
		r.Because(r.Past.Present(), engine.At(id).Row("rmState"), "% has not received the decision", id)
	}
	return true
}

// explainUndecided is for a TM in its initial state.
func (r *report) explainUndecided() {
	heard, actions := r.tm.names(), engine.At(r.id).Row("actions")
	lostVote := slices.IndexFunc(r.rms, func(id engine.NodeID) bool {
		return !slices.Contains(heard, id) && statusOf(&r.Snapshot, id) != working && !r.inFlight(id, r.id)
	})
	absent := slices.IndexFunc(r.rms, func(id engine.NodeID) bool { return r.absence(id) != "" })
	chose := r.Past.Handled(RMChooseToAbort{}).Last(func(m engine.Moment) bool { return slices.Contains(r.in[aborted], m.Node) })
	tally := engine.Sprint("has Prepared from % of % RMs", len(heard), len(r.rms))
	switch {
	case !r.runs(r.id) && len(r.in[prepared]) > 0:
		id := slices.MinFunc(r.in[prepared], func(x, y engine.NodeID) int { // the one that has waited longest
			return int(r.last(RMPrepare{}, x).Event - r.last(RMPrepare{}, y).Event)
		})
		r.Conclude(engine.Degraded, "Blocked", "A prepared RM cannot decide without the TM")
		r.Explain("The TM %, and has no decision to give.", r.absence(r.id))
		r.becausePrepared(id)
		r.Because(r.Past.Present(), engine.At(id).Row("actions"), "Only a message from the TM can end %'s wait", id)
	case !r.runs(r.id):
		r.Conclude(engine.Degraded, "No TM", "The transaction cannot commit while the TM %", r.absence(r.id))
		r.Explain("No RM is prepared, so none is blocked.")
		r.Because(r.Past.Present(), actions, "Only the TM's Commit lets an RM commit")
	case chose.Happened() && !slices.Contains(heard, chose.Node):
		r.concludeAbortAt(chose, engine.Good, "RM aborted")
		r.Because(r.Past.Present(), actions, "Abort is the only decision left to the TM")
		if len(r.in[prepared]) > 0 {
			r.Verdict, r.Label = engine.Degraded, "Waiting"
			r.Explain("% until the TM aborts.", say.Count(len(r.in[prepared]), "prepared RM waits", "prepared RMs wait"))
		}
	case absent >= 0:
		id := r.rms[absent]
		if slices.Contains(heard, id) {
			r.Conclude(engine.Degraded, "RM unreachable", "% %, so it cannot learn the decision", id, r.absence(id))
		} else {
			r.Conclude(engine.Degraded, "RM unreachable", "The TM cannot commit, because it cannot hear from every RM")
		}
		r.Explain("The TM %, and may still abort.", tally)
		r.becausePrepared(id)
		r.becauseHeard()
		r.Because(r.Past.Present(), engine.At(id), "% %", id, r.absence(id))
	case lostVote >= 0:
		id := r.rms[lostVote]
		r.Conclude(engine.Degraded, "Vote lost", "The TM cannot commit, because it lacks Prepared from %", id)
		r.Explain("The specification neither stores nor resends a message. The TM %, and can only abort.", tally)
		r.Because(r.last(RMPrepare{}, id), "", "% prepares, and sends Prepared once", id)
		r.Because(r.Past.Present(), actions, "Commit stays disabled, because tmPrepared does not include %", id)
	default:
		r.Conclude(engine.Good, "Undecided", "The TM has not decided, and %", tally)
		r.Explain("It may still abort, and so may any RM that has not prepared.")
		r.becauseHeard()
		r.Because(r.Past.Present(), actions, "The TM may commit only with Prepared from every RM")
	}
}
