package lab

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/script/internal/record"
	"quorumlab/protocols/sim"
)

// unmet describes a run in which an expect or run until line failed. What to look at depends on the line's goal.
func unmet(s *scenario.Script, rec *sim.Recording, o scenario.Outcome) *failure {
	f := &failure{rec: rec, end: o.Event, replay: strings.TrimPrefix(s.String(), scenario.Preamble(s.Cluster.Protocol)),
		text:  say.Sprintf("`%s` failed at %s: %s.", o.Text, engine.Duration(o.At).Readable(), o.Found),
		focus: func() sim.EventID { return 0 }}
	if strings.HasPrefix(o.Text, "run until=") {
		f.text = say.Sprintf("`%s` failed: %s.", o.Text, o.Found)
	}
	goal := goalOf(s, o.Line)
	if goal == nil {
		return f
	}
	name, _, _ := strings.Cut(goal.Text, " ")
	switch {
	case goal.OfState() != nil:
		for _, g := range s.Cluster.Protocol.Goals {
			if g.Name == name && g.Help != g.Says {
				f.text += " Goal " + name + ": " + g.Help + "."
			}
		}
		f.text += describeStatuses(rec, o.Event)
		f.focus = func() sim.EventID { return f.blameGoal(goal) }
	case name == "messages":
		f.kind = tooManyMessages
		f.countMessages()
	default:
		f.blameOperation(goal)
	}
	return f
}

// goalOf returns the goal of a scenario line, or nil.
func goalOf(s *scenario.Script, line int) *sim.Goal {
	for _, it := range s.Branches[0].Items {
		if e, ok := it.Do.(scenario.Expect); ok && it.Line == line {
			return e.Goal
		} else if u, ok := it.Do.(scenario.Until); ok && it.Line == line {
			return u.Goal
		}
	}
	return nil
}

// countMessages lists the messages by kind, and points at the last step that sent the most frequent one.
func (f *failure) countMessages() {
	counts, last := map[string]int{}, map[string]sim.EventID{}
	for k := sim.EventID(1); k <= f.end; k++ {
		for m := range sends(f.rec, k) {
			counts[m.Kind()]++
			last[m.Kind()] = k
		}
	}
	kinds := slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], strings.Compare(a, b)) })
	if len(kinds) == 0 {
		return
	}
	most := kinds[0]
	f.focus, f.effect = func() sim.EventID { return last[most] }, most+"("
	for i, kind := range kinds {
		kinds[i] = say.Sprintf("%d × %s", counts[kind], kind)
	}
	f.text += " Sent: " + strings.Join(kinds, ", ") + "."
}

// blameOperation points at where the oldest open operation got stuck, or else at the last response.
func (f *failure) blameOperation(goal *sim.Goal) {
	ops, _ := f.rec.Head().History()
	_, arguments, _ := strings.Cut(goal.Text, " ") // without the name, because "p99" looks like a node's ID
	client, _, _ := strings.Cut(arguments, " ")
	var answered sim.EventID
	for _, op := range ops {
		if _, err := engine.ParseID(client); op.Call > f.end || err == nil && client != op.Client.String() {
			continue // it came later, or the goal is about another client
		}
		if !op.Open() && op.Return <= f.end {
			answered = max(answered, op.Return)
			continue
		}
		f.text += say.Sprintf(" %v started %s at %s, and had not called done by then.", op.Client, op.In.(record.Command).Call(), engine.Duration(op.CallAt).Readable())
		f.focus = func() sim.EventID { return cmp.Or(deadEnd(f.rec, op, f.end), lastStep(f.rec, f.end, op.Client)) }
		f.kind, f.effect = noResponse, ") to " // a send
		return
	}
	if answered > 0 {
		f.kind, f.focus, f.effect = wrongResponse, func() sim.EventID { return stepOf(f.rec, answered) }, "returns "
	}
}

// deadEnd returns the last step up to event end that an operation caused, and that set no timer and sent nothing that could arrive.
func deadEnd(rec *sim.Recording, op sim.Op, end sim.EventID) (last sim.EventID) {
	trace, caused := rec.Trace(), map[sim.EventID]bool{op.Call: true}
	for k := op.Call; k <= end; k++ {
		e := trace.Event(k)
		if caused[k] = caused[k] || caused[e.Cause]; !caused[k] || !isStep(e) {
			continue
		}
		continues := false
		for x := range trace.EffectsOf(e) {
			continues = continues || x.Kind == engine.SetTimer || x.Kind == engine.Send && !isLost(x)
		}
		if !continues {
			last = k
		}
	}
	return last
}
