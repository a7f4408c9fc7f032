package lab

import (
	"maps"
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// A clue is a kind of evidence that a method has the bug.
type clue int

const (
	codeRan clue = iota // once for each doubling of the square of the number of its lines that ran
	constructor
	inFocus
	mainEffect
	lastOfClient
	frontier
	unusedParameter
	neverTrue
	guardNeverTrue
	alwaysTrue
	onlyInFailure
	handlerHasNoEffect
	fieldNeverChanges
	appliedTwice
	changesCheckedField
	timerNeverSet
	timerSendsNothing
	lastTimer
	lostWithoutTimer
	lostField
	lostCheckedField
	lostFieldInSearch
	idleAfterRestart
)

// weights are ten times the log odds that each clue adds. They are a conditional logit model, fitted to the mutants of half the built-in
// labs. The other half measures them: see TestSuggestions in lessons/labs.
var weights = [...]int{
	codeRan: 3, constructor: -9, inFocus: 9, mainEffect: 5, lastOfClient: 6, frontier: 7,
	unusedParameter: 22, neverTrue: 11, guardNeverTrue: 8, alwaysTrue: 11, onlyInFailure: 10,
	handlerHasNoEffect: 13, fieldNeverChanges: 12, appliedTwice: 8, changesCheckedField: 8,
	timerNeverSet: 13, timerSendsNothing: 8, lastTimer: 11, lostWithoutTimer: 6,
	lostField: 12, lostCheckedField: 12, lostFieldInSearch: 10,
	idleAfterRestart: 35, // not fitted, because those mutants have too few restarts
}

// telling orders the clues about one method by how much their line and reason help a reader.
func (c clue) telling() int {
	if c == inFocus || c == lastOfClient || c == handlerHasNoEffect { // they are about a whole step
		return weights[c] / 2
	}
	return weights[c]
}

// when names the node and the time of a step.
func (q *inquiry) when(k sim.EventID) string {
	e := q.rec.Trace().Event(k)
	return say.Sprintf("on %v at %s", q.rec.Head().Global().IDs[e.Node], engine.Duration(e.At).Readable())
}

// pointAtStep counts a clue against each method that a step ran, on the last line that it reached there.
func (q *inquiry) pointAtStep(what clue, k sim.EventID, format string, args ...any) {
	if s := q.failing.step(k); s != nil {
		for _, line := range slices.Backward(s.lines) {
			q.point(what, line, k, format, args...)
		}
	}
}

// focusClues follows the step that the kind of failure points at, and the commands that got no response.
func (q *inquiry) focusClues(focus sim.EventID, line int) {
	if q.kind == missedGoal && focus > 0 && focus == silentRestart(q.rec, q.end) {
		q.point(idleAfterRestart, line, focus, "This ran in the restart %s, after which the node did nothing.", q.when(focus))
	}
	if focus > 0 {
		const reason = "This line ran %s, in a step that may have led to the failure."
		q.point(inFocus, line, focus, reason, q.when(focus))
		q.pointAtStep(inFocus, focus, reason, q.when(focus))
	}
	if q.kind == brokenInvariant || q.kind == wrongResponse {
		if m := q.methodAt[line]; m != nil {
			q.candidate(m.line).weigh(mainEffect, 1)
		}
		return
	}
	ops, _ := q.rec.Head().History()
	seen := map[engine.NodeID]bool{}
	for _, op := range ops {
		if op.Call <= q.end && (op.Open() || op.Return > q.end) && !seen[op.Client] {
			seen[op.Client] = true
			q.pointAtStep(lastOfClient, lastStep(q.rec, q.end, op.Client), "This line ran in %v's last step, which left its command without a response.", op.Client)
		}
	}
}

// methodClues looks at each method that ran. If a handler never did, the code that was reached last may have failed to lead there.
func (q *inquiry) methodClues() {
	ran, last, newest := map[*method]int{}, map[*method]int{}, sim.EventID(0)
	for line, c := range q.failing.lines {
		if m := q.methodAt[line]; c.runs > 0 {
			if ran[m]++; c.last >= q.failing.lines[last[m]].last {
				last[m] = line
			}
			newest = max(newest, c.first)
		}
	}
	var unreached *method
	for _, m := range q.methods {
		if ran[m] == 0 {
			if unreached == nil && (strings.HasPrefix(m.name, "on_") || strings.HasPrefix(m.name, "timer_")) {
				unreached = m
			}
			continue
		}
		c, k := q.candidate(m.line), q.failing.lines[last[m]].last
		c.weigh(codeRan, bits.Len(uint(ran[m]*ran[m])))
		if c.Line == 0 {
			c.Suggestion = Suggestion{last[m], "This method last ran " + q.when(k) + ".", int(k)}
		}
		if m.name == "__init__" {
			c.weigh(constructor, 1)
		}
		if len(m.unused) > 0 {
			c.point(unusedParameter, m.line, 0, "This method never uses its parameter `%s`.", m.unused[0])
		}
		if kind, ok := strings.CutPrefix(m.name, "timer_"); ok && q.failing.complete && !q.failing.timers[kind] {
			c.point(timerNeverSet, m.line, 0, "This method was called, but its timer was never set.")
		}
	}
	for line, c := range slices.Backward(q.failing.lines) {
		if c.runs > 0 && c.first == newest && unreached != nil && q.failing.complete {
			q.point(frontier, line, newest, "This line ran %s. After that step, the run only repeated lines that had run before, and `%s` never ran.", q.when(newest), unreached.name)
		}
	}
}

// branchClues looks for conditions that only ever went one way, and for what only the failing run did.
func (q *inquiry) branchClues() {
	for _, c := range q.conditions {
		yes, no := outcomes(c, q.failing)
		passedYes, passedNo := outcomes(c, q.passing...)
		switch k := q.failing.lines[c.line].last; {
		case yes+no == 0 || !q.failing.complete:
		case yes+passedYes == 0 && c.guard:
			q.point(guardNeverTrue, c.line, k, "This condition was never true before the failure.")
		case yes+passedYes == 0:
			q.point(neverTrue, c.line, k, "This condition was never true before the failure.")
		case no+passedNo == 0 && c.skips:
			q.point(alwaysTrue, c.line, k, "This condition was never false before the failure.")
		case no > 0 && passedNo == 0 && passedYes > 0:
			q.point(onlyInFailure, c.line, k, "This condition was false in the failing run, but not in the passing runs that were compared.")
		}
	}
	for line, c := range q.failing.lines {
		if c.runs > 0 && len(q.passing) > 0 && !slices.ContainsFunc(q.passing, func(p *coverage) bool { return p.lines[line].runs > 0 }) {
			q.point(onlyInFailure, line, c.last, "This line ran in the failing run, but not in the passing runs that were compared.")
		}
	}
}

// handlerClues looks at what the handlers of messages, timers and commands did, and at the timers that they left.
func (q *inquiry) handlerClues() {
	type effects struct {
		sends, other bool
		last         sim.EventID
	}
	type nodeTimer struct {
		node    int32
		handler *method
	}
	trace, did, fired := q.rec.Trace(), map[*method]effects{}, map[nodeTimer]bool{}
	for _, s := range slices.Backward(q.failing.steps) {
		e := trace.Event(s.event)
		if len(s.lines) == 0 || e.Kind == sim.KindStart {
			continue
		}
		h, lost := q.methodAt[s.lines[0]], false
		d := did[h]
		for x := range trace.EffectsOf(e) {
			d.sends = d.sends || x.Kind == engine.Send || x.Kind == engine.Return
			d.other = d.other || x.Kind == engine.SetTimer
			lost = lost || x.Kind == engine.Send && isLost(x)
		}
		did[h] = effects{d.sends, d.other || len(s.changed) > 0, max(d.last, s.event)}
		if key := (nodeTimer{e.Node, h}); e.Kind == sim.KindTimer && !fired[key] {
			if fired[key] = true; s.timers == 0 {
				q.point(lastTimer, h.line, s.event, "This timer fired %s, and left the node with no timer set.", q.when(s.event))
			}
		}
		for _, line := range s.lines {
			if lost && s.timers == 0 && e.Kind != sim.KindRecv && strings.Contains(q.lines[line], "send(") {
				q.point(lostWithoutTimer, line, s.event, "A message sent %s was lost, and the node had no timer set.", q.when(s.event))
			}
		}
	}
	for _, m := range q.methods {
		d, handled := did[m]
		if handled && !d.sends && !d.other {
			q.point(handlerHasNoEffect, m.line, d.last, "In the steps that it handled, this method changed no field, sent nothing and set no timer.")
		}
		if handled && !d.sends && strings.HasPrefix(m.name, "timer_") {
			q.point(timerSendsNothing, m.line, d.last, "This timer sent nothing when it fired.")
		}
	}
}

// fieldClues looks at the lines that assign fields.
func (q *inquiry) fieldClues() {
	changes := map[string]bool{}
	for _, c := range append([]*coverage{q.failing}, q.passing...) {
		for _, s := range c.steps {
			for _, name := range s.changed {
				changes[name] = true
			}
		}
	}
	type write struct {
		line  int
		event sim.EventID
	}
	trace, received, lastWrite := q.rec.Trace(), map[string]bool{}, map[string]write{}
	for _, s := range q.failing.steps {
		e, again := trace.Event(s.event), false
		if e.Kind == sim.KindStart {
			continue
		}
		if e.Kind == sim.KindRecv && q.kind == wrongResponse {
			message := strconv.Itoa(int(e.Node)) + e.From.String() + string(trace.Bytes(e.Off, e.Len))
			again, received[message] = received[message], true
		}
		for _, line := range s.lines {
			for _, name := range q.assigned[line] {
				switch {
				case !changes[name] && q.failing.fields[name] && q.failing.complete:
					q.point(fieldNeverChanges, line, s.event, "This line ran, but no step changed `self.%s`.", name)
				case !slices.Contains(s.changed, name):
				case again:
					q.point(appliedTwice, line, s.event, "`self.%s` changed %s, for a message that the node had received before.", name, q.when(s.event))
				case q.kind == brokenInvariant && q.lab.checks(name):
					lastWrite[name] = write{line, s.event}
				}
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(lastWrite)) {
		w := lastWrite[name]
		q.point(changesCheckedField, w.line, w.event, "The checks read `self.%s`, which changed here %s.", name, q.when(w.event))
	}
}

// restartClues looks for fields that a restart lost, and points at the list of durable fields.
func (q *inquiry) restartClues() {
	harmless := map[string]bool{}
	for _, c := range q.passing {
		for _, s := range c.steps {
			for _, name := range s.lost {
				harmless[name] = true
			}
		}
	}
	for _, s := range slices.Backward(q.failing.steps) {
		if len(s.lost) == 0 || s.durableLine >= len(q.lines) {
			continue
		}
		c := q.candidate(s.durableLine)
		point := func(what clue, names []string) {
			if len(names) > 0 {
				c.point(what, s.durableLine, s.event, "The restart %s lost `self.%s`.", q.when(s.event), strings.Join(names[:min(len(names), 4)], "`, `self."))
			}
		}
		point(lostField, slices.DeleteFunc(slices.Clone(s.lost), func(name string) bool { return harmless[name] }))
		point(lostCheckedField, slices.DeleteFunc(slices.Clone(s.lost), func(name string) bool { return !q.lab.checks(name) }))
		if q.shortest {
			point(lostFieldInSearch, s.lost)
		}
	}
}
