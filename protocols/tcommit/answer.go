package tcommit

import "quorumlab/protocols/engine"

// answer says which decision came first, and what it ruled out.
func answer(a *engine.Answer) {
	id, n := specification(&a.Snapshot)
	all, undecided := len(n.rmState), n.count(working)+n.count(prepared)
	commits, aborts := a.Past.Handled(DecideCommit{}), a.Past.Handled(DecideAbort{})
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
	case n.start.CommitAlone && undecided < all: // the guards below don't hold
	case n.count(aborted) > 0 && abort.Happened():
		a.Conclude(engine.Good, "Consistent", "After % aborts, no RM can commit", actor(abort))
		a.Explain("Commit requires every RM to be prepared or committed, and an abort is final.")
		because(abort, "aborts, which it may because no RM has committed")
		a.Because(abort, canCommit, "The guard canCommit can never become true now")
		if last := aborts.Last(nil); undecided == 0 && all > 1 {
			because(last, "is the last to abort, the only decision left")
		} else {
			a.Because(a.Past.Present(), notCommitted, "The guard notCommitted stays true, so any other RM may still abort")
		}
	case n.count(committed) > 0 && commit.Happened():
		a.Conclude(engine.Good, "Consistent", "After % commits, no RM can abort", actor(commit))
		a.Explain("Abort requires that no RM has committed, and a commit is final.")
		if n.canCommit() {
			a.Because(a.Past.Handled(Prepare{}).Last(nil), canCommit, "The last RM prepares, so canCommit is true")
		}
		because(commit, "commits")
		a.Because(commit, notCommitted, "The guard notCommitted is false from now on, which disables Abort")
	default:
		a.Conclude(engine.Good, "Undecided", "No RM has decided, so either outcome is possible")
		a.Explain("% of % are prepared, and any of them may still abort.", n.count(prepared), all)
		because(a.Past.Handled(Prepare{}).First(nil), "prepares")
		if n.canCommit() {
			a.Because(a.Past.Handled(Prepare{}).Last(nil), canCommit, "The last RM prepares, which enables Commit")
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
