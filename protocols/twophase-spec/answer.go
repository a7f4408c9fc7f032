package twophasespec

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// answer says how the transaction ended, or who is still waiting for the TM.
func answer(a *engine.Answer) {
	id, t := manager(&a.Snapshot)
	rms := a.OfRole("rm")
	var in [4][]engine.NodeID // by status
	for _, r := range rms {
		s := statusOf(&a.Snapshot, r)
		in[s] = append(in[s], r)
	}
	split := len(in[committed]) > 0 && len(in[aborted]) > 0
	fault := cause.LastFault(a.Past)
	decision, voted := a.Past.Sent(Commit{}).First(nil), a.Past.Handled(RMPrepare{})
	if t.status == aborted {
		decision = a.Past.Sent(Abort{}).First(nil)
	}
	blocked := len(in[prepared]) > 0 && fault.Happened() && (a.Member(id).Down || t.status != working)
	a.Count("Prepared", "%", len(in[prepared])).Noting("of % resource managers (RMs)", len(rms)).When(blocked, engine.Degraded)
	a.Count("Committed", "%", len(in[committed])).When(split, engine.Broken)
	a.Count("Aborted", "%", len(in[aborted])).When(split, engine.Broken)
	last := a.Past.Statuses().Last(engine.Is("committed", "aborted"))
	if last.Happened() {
		a.Count("Last decision at", "%", last.At)
	} else {
		a.Count("Last decision at", "–")
	}

	var unheard engine.Moment // keeps an RM's vote from the TM
	for _, r := range rms {
		if !a.Past.Handled(Prepared{}).First(func(m engine.Moment) bool { return m.Peer == r }).Happened() {
			unheard = cmp.Or(unheard, cause.Apart(a.Past.Actions(), id, r))
		}
	}
	chose, tally := a.Past.Handled(RMChooseToAbort{}).First(nil), engine.At(id).Row("tmPrepared")
	switch {
	case split:
		a.Conclude(engine.Broken, "Split decision", "% committed, although % aborted", in[committed][0], in[aborted][0])
		a.Because(voted.First(func(m engine.Moment) bool { return m.Node == chose.Node }), "", "% sends Prepared", chose.Node)
		a.Because(chose, "", "% aborts on its own", chose.Node)
		a.Because(decision, tally, "The TM has Prepared from every RM, so it commits")
		a.Because(a.Past.Handled(Commit{}).First(nil), "", "An RM follows that decision")
	case blocked:
		r := in[prepared][0]
		a.Conclude(engine.Degraded, "Blocked", "% is prepared, and cannot decide without the TM", r)
		if t.status == working {
			a.Explain("The TM crashed before it decided, and the specification has no recovery.")
		} else {
			a.Explain("The TM has %, but the specification never resends a decision.", t.status.String())
		}
		a.BecauseOf(cmp.Or(cause.Apart(a.Past.Actions(), r, id), cause.OfEvent(a.Past, engine.Moment{}, a.Past.Present(), r, id), fault))
		a.Because(voted.First(func(m engine.Moment) bool { return m.Node == r }), "", "% prepares, which gives up its right to abort", r)
		a.Because(decision, "", "The TM decides, but its message has not reached %", r)
		a.Because(a.Past.Present(), engine.At(r).Row("actions"), "Only a message from the TM can end %'s wait", r)
	case t.status == working && a.Member(id).Down:
		a.Conclude(engine.Degraded, "No TM", "The transaction cannot commit without the TM")
		a.BecauseOf(cause.Outage(a.Past.Actions(), id))
	case chose.Happened() && t.status != committed && !voted.First(func(m engine.Moment) bool { return m.Node == chose.Node }).Happened():
		a.Conclude(engine.Good, "Consistent", "After % aborts, no RM can commit", chose.Node)
		a.Explain("The TM may commit only with Prepared from every RM, and only its Commit lets an RM commit.")
		a.Because(chose, "", "% aborts instead of preparing", chose.Node)
		a.Because(chose, tally, "The set tmPrepared can never include %, so the TM cannot commit", chose.Node)
		if t.status == working {
			a.Because(a.Past.Present(), engine.At(id).Row("actions"), "Abort is the only decision left to the TM")
		}
		if t.status == working && len(in[prepared]) > 0 {
			a.Verdict, a.Label = engine.Degraded, "Waiting"
			a.Explain("The prepared RMs wait until the TM aborts.")
		}
		a.Because(decision, "", "The TM aborts, the only decision left to it")
		a.Because(a.Past.Handled(Abort{}).Last(nil), "", "The other RMs follow it")
	case t.status != working:
		a.Conclude(engine.Good, "Consistent", "The TM %, and % of % RMs have followed it", t.status.String(), len(in[t.status]), len(rms))
		a.Explain("The TM decides only once, and a prepared RM can only follow it.")
		if t.status == committed {
			a.Because(a.Past.Handled(Prepared{}).Last(nil), tally, "The TM has Prepared from every RM")
			a.Because(decision, "", "The TM commits, and sends Commit")
		} else {
			a.BecauseOf(a.Past.Actions().Before(decision).Last(cause.IsFault))
			a.Because(decision, "", "The TM aborts, which it may until it has committed")
			a.Because(decision, engine.At(id).Row("actions"), "It sends Abort, and can never commit now")
		}
		if len(in[t.status]) > 0 {
			a.Because(last, "", "% follows the decision", last.Node)
		}
	case unheard.Happened():
		a.Conclude(engine.Degraded, "Waiting", "The TM cannot commit, because it cannot hear from every RM")
		a.Explain("It has Prepared from % of % RMs, and may still abort.", t.prepared.count(), len(rms))
		a.BecauseOf(unheard)
		a.Because(a.Past.Handled(Prepared{}).Last(nil), tally, "The TM receives another Prepared")
		a.Because(a.Past.Present(), engine.At(id).Row("actions"), "Commit stays disabled without the missing Prepared")
	default:
		a.Conclude(engine.Good, "Undecided", "The TM has not decided, and has Prepared from % of % RMs", t.prepared.count(), len(rms))
		a.Explain("It may still abort, and so may any RM that has not prepared.")
	}
}
