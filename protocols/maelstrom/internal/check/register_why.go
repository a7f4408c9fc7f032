package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/trace"
)

// A registerViolation is the earliest response that no order of a key's operations explains.
type registerViolation struct {
	culprit *registerOp
	earlier []*registerOp // the key's other operations that began before that response, in order of their calls
	needed  []*registerOp // those of them whose responses are needed for the contradiction
}

func explainRegister(run *trace.Run, ops []*registerOp, found history.Finding, kind string) trace.Finding {
	v := registerViolation{culprit: ops[found.Answer]}
	least := found.Least(registerModel())
	for _, i := range found.Places {
		if i == found.Answer {
			continue
		}
		v.earlier = append(v.earlier, ops[i])
		answered := ops[i].Outcome != trace.Info && ops[i].Return <= v.culprit.Return
		if slices.Contains(least, i) || least == nil && answered {
			v.needed = append(v.needed, ops[i])
		}
	}
	text, shown, why := v.story(run)
	facts := []trace.Citation{v.culprit.cite()}
	for _, o := range shown {
		facts = append(facts, o.cite())
	}
	return why.explain(run, trace.Finding{Kind: kind, Text: text}, facts...)
}

// story returns the violation in words, the operations that show it besides the culprit, and its mechanism.
func (v *registerViolation) story(run *trace.Run) (string, []*registerOp, explanation) {
	c := v.culprit
	opening := fmt.Sprintf("%s %s", c.Node, c.past())
	source := lastRegisterOp(v.earlier, func(o *registerOp) bool { return o.sets != registerUnset && c.allows(o.sets) })
	twin := lastRegisterOp(v.needed, func(o *registerOp) bool { return o.swaps() && c.swaps() && o.seen == c.seen && o.sets != o.seen })
	rival := v.rival()
	if source == nil && !c.allows(registerUnset) {
		return v.unwritten(run, opening, rival)
	}
	shown := v.neededSince(source)
	if twin != nil && (rival == nil || twin.Return >= rival.Return) {
		text := fmt.Sprintf("%s and %s both accepted a cas of key %s from %s, but in no order can both find that value",
			twin.Node, c.Node, c.key, shorten(c.seen))
		return text, append(shown, twin), v.mechanism(run, twin)
	}
	if rival == nil {
		return opening + ", which fits no order of the operations on that key", shown, v.mechanism(run, nil)
	}
	if source != nil && source.Return < rival.Call {
		shown = []*registerOp{source} // these three are in sequence, and need no others to fix their order
	}
	if origin := v.origin(rival); origin != nil {
		shown = append(shown, origin)
	}
	text := fmt.Sprintf("%s, although %s had already %s", opening, rival.Node, rival.past())
	why := v.mechanism(run, rival)
	if len(why.citations) > 2 { // these tell the order in which things happened, so other clients' reads add nothing
		shown = slices.DeleteFunc(shown, func(o *registerOp) bool { return o.sets == registerUnset })
	}
	return text, append(shown, rival), why
}

// origin returns the last operation that can have written what a read returned, or nil if there is none or it is not a read.
func (v *registerViolation) origin(read *registerOp) *registerOp {
	if read.sets != registerUnset || read.seen == registerUnset {
		return nil
	}
	return lastRegisterOp(v.earlier, func(o *registerOp) bool { return o.sets == read.seen && o.Call <= read.Return })
}

// rival returns an operation that ended before the culprit began, and left a state that the culprit contradicts. It is the last
// such write or read that the contradiction needs, or nil.
func (v *registerViolation) rival() *registerOp {
	contradicts := func(o *registerOp) bool {
		state, known := o.leaves()
		return known && o.Return < v.culprit.Call && !v.culprit.allows(state)
	}
	rival := lastRegisterOp(v.needed, contradicts)
	if rival == nil && len(v.needed) == 0 {
		return lastRegisterOp(v.earlier, contradicts)
	}
	if rival == nil {
		return nil
	}
	if write := v.origin(rival); write != nil && contradicts(write) {
		return write // it is easier to follow than a read of its value
	}
	return rival
}

// neededSince returns the last operation that wrote what the culprit saw, and the last few needed ones that did not precede it.
func (v *registerViolation) neededSince(source *registerOp) []*registerOp {
	const most = 3
	shown := slices.DeleteFunc(slices.Clone(v.needed), func(o *registerOp) bool {
		return source != nil && (o == source || o.Return < source.Call)
	})
	shown = shown[max(0, len(shown)-most):]
	if source != nil {
		shown = append(shown, source)
	}
	return shown
}

// unwritten tells the story of a value that no operation can have written.
func (v *registerViolation) unwritten(run *trace.Run, opening string, rival *registerOp) (string, []*registerOp, explanation) {
	c := v.culprit
	text := fmt.Sprintf("%s, but no operation had set that key to %s", opening, shorten(c.seen))
	var shown []*registerOp
	if rival != nil {
		shown = append(shown, rival)
	}
	for i := len(run.Ops) - 1; i >= 0 && !c.swaps(); i-- {
		op := &run.Ops[i]
		wanted := trace.JSON(op.In["value"]) == c.seen || trace.JSON(op.In["to"]) == c.seen
		if op.Outcome == trace.Fail && op.Call <= c.Return && wanted && trace.JSON(op.In["key"]) == c.key {
			hint := fmt.Sprintf("Only a failed %s had that value. A definite error must mean that nothing changed.", op.Type())
			return text, shown, because(hint, sent(op.Response, "%s rejects a %s that would set key %s to %s, with error %s.",
				op.Node, op.Type(), c.key, shorten(c.seen), show(op.Out["code"])))
		}
	}
	if c.swaps() {
		hint := `A cas must fail with error 22 if the key's value differs from "from", and with error 20 if the key does not exist.`
		calls := storeCalls(run, c.Op, c.key)
		why := because(hint)
		for _, call := range calls[max(0, len(calls)-2):] {
			why.citations = append(why.citations, call.cite())
		}
		return text, shown, why
	}
	return text, shown, explanation{}
}

func lastRegisterOp(ops []*registerOp, wanted func(*registerOp) bool) *registerOp {
	for _, o := range slices.Backward(ops) {
		if wanted(o) {
			return o
		}
	}
	return nil
}
