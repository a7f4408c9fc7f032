package machine

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/parts"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// Evidence is what a process has seen of each request, for package findings. No handler reads it, and it is never sent or stored, so it
// has no effect on a run or its hash. Times are the machine's own.
type Evidence struct {
	Visits    []VisitRecord // of visitors, in the order in which they began
	Denials   []Denial      // of a service
	Writes    []Write
	Lookups   []Lookup
	Sightings []Sighting // of visitors
	Audited   []int      // of visitors: the handler of each audit that has ended
}

// A VisitRecord is one request as its visitor saw it.
type VisitRecord struct {
	Op         engine.OpID
	Handler    int
	Key        string
	Keys       int // how many its key was drawn from
	Start, End engine.Time
	Outcome    Outcome
	Cause      Cause // if it has failed
}

// A Cause says where a failure began.
type Cause struct {
	Kind    CauseKind
	Failure string // its text so far
	Step    int    // of a refusal: the call or the fail statement
}

// A CauseKind tells a design's decision from a fault.
type CauseKind uint8

// The kinds of causes.
const (
	Fault   CauseKind = iota // something was down, slow, overloaded or unconnected
	Refusal                  // the design said no to this request: the key is taken, it is sold out, or the rate is too high
	Relayed                  // another service returned the failure, and has a Denial for it
)

// A Denial is a service's error response, unless it only relays another's.
type Denial struct {
	Op engine.OpID
	At engine.Time
	Cause
}

// A Write is a call that holds or releases a key: see [plan.KeyUse].
type Write struct {
	Op         engine.OpID // 0 for a periodic handler's
	Step       int
	Key        string
	Start, End engine.Time // End is Start until it has returned
	Result     WriteResult
}

// A WriteResult says what a Write has done.
type WriteResult uint8

// The results of writes.
const (
	Unknown WriteResult = iota // it has not returned, has failed, or is in a transaction that is not known to have committed
	Applied                    // the part has acknowledged it
	Skipped                    // the key was taken, or no row matched
)

// A Lookup is the result of a read that [plan.Finds].
type Lookup struct {
	Op    engine.OpID
	Step  int
	Found bool
	Key   string
	Value string // all that it returned, with spaces between
}

// A Sighting is what an audit has read under a confirmed request's key, if that is neither nothing nor the request's own ID.
type Sighting struct {
	Op          engine.OpID
	Step        int
	Value       string
	Held, Doubt string // where the request still waited, or why the audit can't tell
}

// noteFail classifies a fail statement. In the else of a try, it passes on the failure that led there.
func (p *Process) noteFail(f *frame, step *plan.Step, failure string) {
	t := p.tasks[f.Task]
	switch try := p.recovering(f); {
	case step.Decided && (t.Vars.Blind || isServerError(step.Reason)):
		t.Cause = Cause{}
	case step.Decided, try == nil && step.Reason != "" && !isServerError(step.Reason):
		t.Cause = Cause{Refusal, failure, step.Index}
	case try != nil:
		t.Cause = try.Cause
		t.Cause.Failure = failure
	default:
		t.Cause = Cause{}
	}
}

// isServerError reports whether a reason starts with an HTTP status of 500 or more, as when a handler sheds load.
func isServerError(reason string) bool {
	status, _, _ := strings.Cut(reason, " ")
	return len(status) == 3 && status[0] == '5' && isDigit(status[1]) && isDigit(status[2])
}

// recovering returns the innermost try whose else a frame is in, or nil.
func (p *Process) recovering(f *frame) *frame {
	for ; f != nil; f = p.frames[f.Parent] {
		if f.InElse && p.plan.Steps[f.Step].Verb == design.Try {
			return f
		}
	}
	return nil
}

// causeOf returns the cause of a task's failure. Only refusals and relayed failures are noted when they occur, so any other is a fault.
func (t *task) causeOf(failure string) Cause {
	if t.Cause.Failure == failure {
		return t.Cause
	}
	return Cause{Failure: failure}
}

// noteReply records how a visit or a request from another service has ended.
func (p *Process) noteReply(t *task, failure string) {
	switch cause := t.causeOf(failure); {
	case t.Origin == fromVisit:
		v := &p.Evidence.Visits[t.Visit]
		v.End, v.Outcome = p.now, WasConfirmed
		if failure != "" {
			v.Outcome, v.Cause = HadFailed, cause
		}
	case t.Origin <= fromProxy && failure != "" && cause.Kind != Relayed:
		p.Evidence.Denials = append(p.Evidence.Denials, Denial{RequestOf(t.Vars.ID), p.now, cause})
	}
}

// noteCall records a write when it is sent, since its result may never come.
func (p *Process) noteCall(f *frame, step *plan.Step) {
	if v := &p.tasks[f.Task].Vars; v.Pass == noPass && (step.Holds() || step.Purpose == plan.Frees) {
		p.Evidence.Writes = append(p.Evidence.Writes, Write{RequestOf(v.ID), step.Index, v.Key, p.now, p.now, Unknown})
		f.Writes = []int{len(p.Evidence.Writes) - 1}
	}
}

// noteResult records what a call has returned. failure is "" if it has succeeded.
func (p *Process) noteResult(f *frame, result any, output parts.Output, failure string) {
	step, t := p.plan.Steps[f.Step], p.tasks[f.Task]
	if step.Verb != design.Call {
		return
	}
	declined := failure != "" && step.Part.Kind.Declines(result)
	if declined {
		t.Cause = Cause{Refusal, failure, step.Index}
	}
	if step.Purpose == plan.Finds && failure == "" && t.Vars.Pass == noPass {
		lookup := Lookup{RequestOf(t.Vars.ID), step.Index, len(output.Values) > 0, t.Vars.Key, strings.Join(output.Values, " ")}
		p.Evidence.Lookups = append(p.Evidence.Lookups, lookup)
	}
	if f.Writes == nil {
		return
	}
	w := &p.Evidence.Writes[f.Writes[0]]
	w.End = p.now
	switch transaction := p.transactionOf(f, step.Part); {
	case declined || output.Unchanged:
		w.Result = Skipped
	case failure != "":
	case transaction != nil:
		transaction.Writes = append(transaction.Writes, f.Writes[0])
	default:
		w.Result = Applied
	}
}

// transactionOf returns the frame of the transaction on a part that a call is in, or nil.
func (p *Process) transactionOf(f *frame, part *plan.Part) *frame {
	for ; f != nil; f = p.frames[f.Parent] {
		step := p.plan.Steps[f.Step]
		named := func(w engine.Word) bool { return w.Value == part.Name }
		if step.Verb == design.Transaction && (step.Part == part || slices.ContainsFunc(step.Others, named)) {
			return f
		}
	}
	return nil
}

// noteCommit records that a transaction's writes have taken effect.
func (p *Process) noteCommit(transaction *frame) {
	for _, i := range transaction.Writes {
		p.Evidence.Writes[i].Result = Applied
	}
}

// noteSightings records the reads of an audit that found a confirmed request's key in other hands.
func (p *Process) noteSightings(op engine.OpID, v *vars) {
	for _, r := range v.Readings {
		step := p.plan.Steps[r.Step]
		if step.Place.Key == "" || step.Counts || r.Value == "" || slices.Contains(RequestsIn(r.Value), op) {
			continue
		}
		held, doubt := p.Audit.survey.find(op, step.Calls)
		p.Evidence.Sightings = append(p.Evidence.Sightings, Sighting{op, r.Step, r.Value, held, doubt})
	}
}

// A Legacy is what is kept of a process that has exited.
type Legacy struct {
	Succeeded int
	Evidence
}

// Keep returns a process's Legacy, and nil for any other node. See [engine.Audit.Keep].
func Keep(n engine.Node) any {
	if p, ok := n.(*Process); ok {
		return &Legacy{p.Counts.Succeeded, p.Evidence}
	}
	return nil
}

// Now is the time of the process's last step.
func (p *Process) Now() engine.Time { return p.now }
