package recording

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
)

// A Verdict is the result of a check. Its texts name hosts as the recording does.
type Verdict struct {
	Outcome history.Outcome
	Title   string // a few words in lower case, such as "stale read"; empty if the check holds
	Text    string // one line without control characters
	Detail  string // further lines as they were recorded, such as a stack trace
	Step    int    // index of the step that shows it, or Pending if it concerns the whole run
	Ops     []int  // indexes of the operations that show a violation, in call order
	Idle    bool   // the run is not checked only because nothing got through, which its faults may explain
}

// Check returns the run's earliest failure. Without one, it says whether the run checked anything.
func (r *Recording) Check() Verdict {
	operations, applies := r.CheckHistory()
	if operations.Outcome == history.Violated {
		return operations
	}
	if e := r.Failure(); e != nil {
		v := Verdict{Outcome: history.Violated, Title: "assertion failed", Text: engine.Plain(e.Name), Detail: e.Text, Step: len(r.Steps) - 1}
		switch e.Kind {
		case Panic:
			v.Title = "fatal error"
		case Abort:
			v.Outcome, v.Title = history.NotChecked, "run aborted"
		}
		v.Title = cmp.Or(engine.Plain(r.Explanation.Title), v.Title)
		return v
	}
	if r.Checker != "" {
		return holds()
	}
	if !slices.ContainsFunc(r.Messages, r.CarriedData) {
		return idle("no host received any data over the simulated network")
	}
	for _, h := range r.Hosts {
		if !slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Kind == Start && s.Host == h.Name }) {
			return notChecked("the run ended before " + h.Name + " started; the test has to wait for it")
		}
	}
	if applies {
		return operations
	}
	return holds()
}

// Failure returns the Fail, Panic or Abort event that ended the run, or nil.
func (r *Recording) Failure() *Event {
	if s := r.lastStep(); s != nil && len(s.Events) > 0 && s.Events[len(s.Events)-1].Kind.Ends() {
		return &s.Events[len(s.Events)-1]
	}
	return nil
}

// CarriedData reports whether a message had the program's own data, and its receiver got it.
func (r *Recording) CarriedData(m Message) bool {
	return m.Role.IsData() && m.Landed != Pending && r.Steps[m.Landed].Kind == Receive
}

// CheckHistory checks the operations against the recording's consistency model. The check does not apply to a run without
// operations, or to one that only wrote: every model allows such a history.
func (r *Recording) CheckHistory() (v Verdict, applies bool) {
	var succeeded, reads, readsSucceeded, writes, stored bool
	var lastError string
	for _, op := range r.Ops {
		succeeded, reads = succeeded || op.Result == OK, reads || !op.Write
		readsSucceeded = readsSucceeded || op.Result == OK && !op.Write
		writes, stored = writes || op.Write, stored || op.Result == OK && (op.Write || op.Value != "")
		if op.Error != "" && !(op.Write && reads) {
			lastError = "; the last error was: " + engine.Plain(op.Error)
		}
	}
	switch {
	case len(r.Ops) > 0 && !succeeded:
		return idle("no recorded operation succeeded" + lastError), true
	case !reads:
		return notChecked("no reads were recorded"), false
	case !readsSucceeded:
		return idle("no recorded read succeeded" + lastError), true
	case writes && !stored:
		return idle("no recorded write succeeded, and every read found no value"), true
	}
	return newChecker(r).check(), true
}

func holds() Verdict { return Verdict{Outcome: history.Holds, Step: Pending} }

func notChecked(why string) Verdict {
	return Verdict{Outcome: history.NotChecked, Title: "not checked", Text: why, Step: Pending}
}

func idle(why string) Verdict {
	v := notChecked(why)
	v.Idle = true
	return v
}
