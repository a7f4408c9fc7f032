package inspect

import (
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// maxSteps limits a path, since a consumer may retry one record for the whole run. The steps in the middle are left out.
const maxSteps = 200

// A Path is what happened to one request.
type Path struct {
	ID      string
	Outcome string // a sentence
	Harmed  bool   // the request is in a count of harm
	Steps   []Step
	Omitted int // steps left out of the middle
}

// A Step is one thing that a machine did with a request, or a fault that affected it.
type Step struct {
	Event   sim.EventID
	At      engine.Time
	Machine engine.NodeID
	Text    string // a sentence that starts with the machine; settings and commands are in backticks
	Tone    Tone
	Box     string // the machine's part or service
	To      string // the box that a call or a request goes to, or ""
	Key     bool   // it is one of the few steps that tell the story

	weight weight
	source string // the part whose result it reports
}

// A Tone says how a step bears on the outcome.
type Tone string

// The tones. The zero value is a routine step.
const (
	Fault Tone = "fault" // a failure, or a risk
	Harm  Tone = "harm"  // the request is lost or duplicated here, or found to be
)

// Path returns the path of the request with an ID, as far as event k.
func (j *Journal) Path(id string, k sim.EventID) (*Path, error) {
	if err := j.reach(k); err != nil {
		return nil, err
	}
	w, err := j.rec.Seek(k)
	if err != nil {
		return nil, err
	}
	op := machine.RequestOf(id)
	if op == 0 || int(op) > len(w.Ops()) || !isVisit(&w.Ops()[op-1]) {
		return nil, unknownRequest(id, w.Ops())
	}
	p := &Path{ID: id, Steps: j.steps(op, w.Count())}
	p.judge(w, &w.Ops()[op-1])
	if p.Omitted = max(0, len(p.Steps)-maxSteps); p.Omitted > 0 {
		p.Steps = slices.Delete(p.Steps, maxSteps/2, maxSteps/2+p.Omitted)
	}
	markKeySteps(p.Steps)
	return p, nil
}

func (j *Journal) steps(op engine.OpID, last sim.EventID) []Step {
	f := follower{Journal: j, op: op, last: last, leaders: map[logID]*plan.Machine{}, handling: map[*plan.Machine]int{}, outages: map[*plan.Machine]*outage{}}
	if int(op) <= len(j.requests) {
		f.follow(j.requests[op-1].entries, j.incidents)
	}
	return f.steps
}

func isVisit(o *sim.Op) bool {
	_, ok := o.In.(machine.Visit)
	return ok
}

func unknownRequest(id string, ops []sim.Op) error {
	first := slices.IndexFunc(ops, func(o sim.Op) bool { return isVisit(&o) })
	if first < 0 {
		return say.Errorf("there is no request %s: the visitors have sent none yet", engine.Quote(id))
	}
	last := len(ops) - 1
	for !isVisit(&ops[last]) {
		last--
	}
	return say.Errorf("there is no request %s: the IDs so far go from %s to %s", engine.Quote(id), machine.RequestID(ops[first].ID), machine.RequestID(ops[last].ID))
}

// judge sets the outcome. A stale read is harm at the moment of its response.
func (p *Path) judge(w *sim.World, op *sim.Op) {
	j := judgmentOf(w)
	if p.judgeByKey(j, op.ID, droppedWrites) {
		return
	}
	for _, count := range w.AllHarms() {
		i := slices.IndexFunc(count.Found, func(h engine.Harm) bool { return h.Op == op.ID })
		if i < 0 {
			continue
		}
		p.Outcome, p.Harmed = count.Found[i].Text+".", count.Kind != sim.StillWaiting
		for s := len(p.Steps) - 1; s >= 0 && count.Kind == sim.StaleReads; s-- {
			if step := &p.Steps[s]; step.Event == op.Return {
				step.Text, step.Tone = step.Text+" This is a stale read.", Harm
				break
			}
		}
		return
	}
	took := engine.Duration(op.ReturnAt - op.CallAt).Rounded().Readable()
	rejection, rejected := op.Out.(machine.Refused)
	if p.judgeByKey(j, op.ID, doubleBooked, emptyReads, overwritten) || !rejected && p.judgeByKey(j, op.ID, refused) {
		return
	}
	switch failed, ok := op.Out.(machine.Failed); {
	case rejected:
		p.Outcome = p.ID + " was rejected after " + took + ": " + rejection.Reason + "."
	case op.Open():
		p.Outcome = p.ID + " has had no response."
	case ok:
		p.Outcome = p.ID + " failed after " + took + ": " + failed.Reason + "."
	default:
		p.Outcome = p.ID + " was confirmed after " + took + "."
	}
}
