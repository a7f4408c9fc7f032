package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// mechanism looks for the reason why the culprit missed the rival, which may be nil.
func (v *registerViolation) mechanism(run *trace.Run, rival *registerOp) explanation {
	c := v.culprit
	candidates := []explanation{weakService(run, c.Op, c.key), splitCas(run, c)}
	const recent = 20
	for _, o := range slices.Backward(v.earlier[max(0, len(v.earlier)-recent):]) {
		candidates = append(candidates, splitCas(run, o))
	}
	if rival != nil {
		state, _ := rival.leaves()
		missed := missedWrite{rival.Op, c.Op, c.key, state, "the value " + shorten(state)}
		why := missed.mechanism(run)
		why.citations = append(why.citations, cachedRead(run, c))
		candidates = append(candidates, v.overwritten(run, rival), why)
	}
	return firstExplanation(candidates...)
}

// cachedRead points at the node's last read of the key from a service, if it got the value that the node later returned by itself.
// Otherwise it points at nothing.
func cachedRead(run *trace.Run, o *registerOp) trace.Citation {
	e, ok := servedBy(run, o.Op)
	if !ok || !e.servedAlone(run) {
		return trace.Citation{}
	}
	for id := e.response.ID - 1; id > 0; id-- {
		m := run.Message(id)
		if m.To != e.node() || m.Type != "read_ok" || m.Request == 0 || !slices.Contains(run.Services, m.From) {
			continue
		}
		call := answeredCall(run, m)
		if !hasWord(trace.JSON(call.in["key"]), o.key) {
			continue
		}
		if trace.JSON(call.out["value"]) == o.seen {
			return call.cite()
		}
		break
	}
	return trace.Citation{}
}

// splitCas blames a cas that its node carried out as a read and a write of a service, if another update came between them.
func splitCas(run *trace.Run, o *registerOp) explanation {
	if !o.swaps() {
		return explanation{}
	}
	calls := storeCalls(run, o.Op, o.key)
	write, wrote := lastCall(calls, func(c storeCall) bool { return c.request.Type == "write" && trace.JSON(c.in["value"]) == o.sets })
	if !wrote {
		return explanation{}
	}
	read, compared := lastCall(calls, func(c storeCall) bool {
		return c.reads() && c.sameKey(write) && c.response.ID < write.request.ID && trace.JSON(c.out["value"]) == o.seen
	})
	for id := write.response.ID - 1; compared && id > read.response.ID; id-- {
		m := run.Message(id)
		if m.From != write.node() || m.Request == 0 {
			continue
		}
		if other := answeredCall(run, m); other.changes() && other.sameKey(write) {
			hint := fmt.Sprintf("%s carried out a cas as a read and then a write, and another update came between them. "+
				"%s has a cas of its own, which does both at once.", write.request.From, write.node())
			return because(hint, read.cite(), other.cite(), write.cite(), o.cite())
		}
	}
	return explanation{}
}

// overwritten blames a copy of the old value that reached the rival's own node after the rival.
func (v *registerViolation) overwritten(run *trace.Run, rival *registerOp) explanation {
	c := v.culprit
	first, ok := servedBy(run, rival.Op)
	second, answered := servedBy(run, c.Op)
	if !ok || !answered || first.node() != second.node() || c.differs || c.seen == registerUnset {
		return explanation{}
	}
	for _, m := range slices.Backward(messagesCarrying(run, second.node(), run.Message(1), second.response.ID, c.key, c.seen)) {
		between := m.Fate == trace.Delivered && m.Landed > first.response.Sent && m.Landed <= second.request.Landed
		if between && m.Request == 0 {
			hint := fmt.Sprintf("%s had the newer value, but returned to the older one after a late message from %s.", m.To, m.From)
			return because(hint, landed(m.ID, "%s receives the older value %s in %s from %s.",
				m.To, shorten(c.seen), showType(m), m.From))
		}
	}
	return explanation{}
}
