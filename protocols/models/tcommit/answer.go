package tcommit

import (
	"cmp"

	"quorumlab/protocols/engine"
)

// answer says which decision came first, and what it ruled out.
func answer(a *engine.Answer) {
	id, n := specification(&a.Snapshot)
	all, undecided := len(n.rmState), n.count(working)+n.count(prepared)
	restart := a.Past.Actions().Last(engine.Is("restart")) // there is no disk, so earlier steps have left no trace
	prepares := a.Past.Handled(Prepare{}).From(restart)
	commits, aborts := a.Past.Handled(DecideCommit{}).From(restart), a.Past.Handled(DecideAbort{}).From(restart)
	forgotten := cmp.Or(a.Past.Handled(DecideCommit{}).Before(restart).First(nil), a.Past.Handled(DecideAbort{}).Before(restart).First(nil))
	commit, abort := commits.First(nil), aborts.First(nil)
	a.Count("Prepared", "%", n.count(prepared)).Noting("of % resource managers (RMs)", all)
	a.Count("Committed", "%", n.count(committed)).When(n.isSplit(), engine.Broken)
	a.Count("Aborted", "%", n.count(aborted)).When(n.isSplit(), engine.Broken)
	if undecided == all {
		a.Count("Last decision at", "–")
	} else {
		a.Count("Last decision at", "%", max(commits.Last(nil).At, aborts.Last(nil).At))
	}

	because := func(m engine.Moment, text string) { a.Because(m, engine.AtName(actor(m)), "% %", actor(m), text) }
	canCommit, notCommitted := engine.At(id).Row("canCommit"), engine.At(id).Row("notCommitted")
	switch {
	case n.isSplit() && commit.Happened() && abort.Happened():
		a.Conclude(engine.Broken, "Split decision", "% committed, although % aborted", actor(commit), actor(abort))
		because(abort, "aborts")
		a.Because(commit, canCommit, "The guard canCommit is false, but the injected bug ignores it")
		because(commit, "commits")
	case a.Member(id).Down || a.Member(id).Paused:
		a.Conclude(engine.Degraded, "Stopped", "No RM can take a step while % is not running", id)
		a.Explain("This one node holds the state of every RM, and the specification models no failures.")
		because(prepares.Last(nil), "prepares")
		because(commit, "commits")
		because(abort, "aborts")
		a.Because(a.Past.Present(), engine.At(id), "No action runs, with % of % RMs decided", all-undecided, all)
	case forgotten.Happened():
		a.Conclude(engine.Degraded, "Decision forgotten", "% had decided, but % forgot that when it crashed", actor(forgotten), id)
		a.Explain("The specification has no disk, so every RM began again, and the outcome may be another one.")
		because(forgotten, "decides")
		a.Because(a.Past.Present(), engine.At(id), "The new run has a decision at % of % RMs", all-undecided, all)
	case n.start.CommitAlone && undecided < all: // the guards below don't hold
	case n.count(aborted) > 0 && abort.Happened():
		a.Conclude(engine.Good, "Aborted", "After % aborts, no RM can commit", actor(abort))
		a.Explain("Commit requires every RM to be prepared or committed, and an abort is final.")
		because(abort, "aborts, which it may because no RM has committed")
		a.Because(abort, canCommit, "The guard canCommit can never become true now")
		if last := aborts.Last(nil); undecided == 0 && all > 1 {
			because(last, "is the last to abort, the only decision left")
		} else {
			a.Because(a.Past.Present(), notCommitted, "The guard notCommitted stays true, so any other RM may still abort")
		}
	case n.count(committed) > 0 && commit.Happened():
		a.Conclude(engine.Good, "Committed", "After % commits, no RM can abort", actor(commit))
		a.Explain("Abort requires that no RM has committed, and a commit is final.")
		if n.canCommit() {
			a.Because(prepares.Last(nil), canCommit, "The last RM prepares, so canCommit is true")
		}
		because(commit, "commits, which it may because every RM is prepared")
		a.Because(commit, notCommitted, "The guard notCommitted is false from now on, which disables Abort")
	default:
		a.Conclude(engine.Good, "Undecided", "No RM has decided, so either outcome is possible")
		a.Explain("With % of % prepared, any RM may still abort.", n.count(prepared), all)
		because(prepares.First(nil), "prepares")
		if n.canCommit() {
			a.Because(prepares.Last(nil), canCommit, "The last RM prepares, which enables Commit")
		} else {
			a.Because(a.Past.Present(), canCommit, "Commit is disabled while an RM is working")
		}
		a.Because(a.Past.Present(), notCommitted, "Abort stays enabled until an RM commits")
	}
}

// actor names the RM that took an action.
func actor(m engine.Moment) string {
	switch action := m.Value.(type) {
	case Prepare:
		return rmName(action.RM)
	case DecideCommit:
		return rmName(action.RM)
	case DecideAbort:
		return rmName(action.RM)
	}
	return ""
}
