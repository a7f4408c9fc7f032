package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// A storeCall is an answered request of a node to a service.
type storeCall struct {
	exchange
	in, out trace.Object
}

// answeredCall returns the call that a service's response belongs to.
func answeredCall(run *trace.Run, response *trace.Message) storeCall {
	request := run.Message(response.Request)
	return storeCall{exchange{request, response}, trace.Decode(request.Body), trace.Decode(response.Body)}
}

func (c storeCall) failed() bool { return c.response.Type == "error" }
func (c storeCall) reads() bool  { return c.request.Type == "read" }
func (c storeCall) updates() bool {
	return c.request.Type == "write" || c.request.Type == "cas"
}

// changes reports whether the call is an update that took effect.
func (c storeCall) changes() bool { return c.updates() && !c.failed() }

// weak reports whether the service may return stale values.
func (c storeCall) weak() bool { return c.node() == trace.SeqKV || c.node() == trace.LWWKV }

func (c storeCall) sameKey(other storeCall) bool {
	return c.node() == other.node() && trace.JSON(c.in["key"]) == trace.JSON(other.in["key"])
}

// cite points at the moment at which the service handled the call.
func (c storeCall) cite() trace.Citation {
	id, caller, service, key := c.response.ID, c.request.From, c.node(), show(c.in["key"])
	switch {
	case c.reads() && c.failed():
		return sent(id, "%s reads key %s from %s, and finds nothing.", caller, key, service)
	case c.reads():
		return sent(id, "%s reads key %s from %s, and gets %s.", caller, key, service, show(c.out["value"]))
	case c.request.Type == "write":
		return sent(id, "%s sets key %s to %s in %s, with a plain write.", caller, key, show(c.in["value"]), service)
	case c.request.Type == "cas":
		verb := "accepts"
		if c.failed() {
			verb = "rejects"
		}
		change := fmt.Sprintf("from %s to %s", show(c.in["from"]), show(c.in["to"]))
		return sent(id, "%s %s %s's cas of key %s %s.", service, verb, caller, key, change)
	}
	return sent(id, "%s responds to %s with %s.", service, caller, show(c.out))
}

// storeCalls returns, in order, what a node asked of services while it served an operation on a key. In virtual time these are the
// calls that led to the response. Otherwise, calls for concurrent operations on that key can be among them.
func storeCalls(run *trace.Run, op *trace.Op, key string) []storeCall {
	e, ok := servedBy(run, op)
	if !ok {
		return nil
	}
	causes := map[int]bool{}
	for id := e.response.Cause; run.Virtual && id > e.request.ID; id = run.Message(id).Cause {
		causes[id] = true
	}
	var all, named, causal []storeCall
	for id := e.request.ID + 1; id < e.response.ID; id++ {
		m := run.Message(id)
		fromService := m.To == e.node() && m.Request > 0 && slices.Contains(run.Services, m.From)
		if !fromService || run.Message(m.Request).Sent < e.request.Landed {
			continue
		}
		call := answeredCall(run, m)
		all = append(all, call)
		if hasWord(trace.JSON(call.in["key"]), key) {
			named = append(named, call)
		}
		if causes[id] {
			causal = append(causal, call)
		}
	}
	switch {
	case len(causal) > 0:
		return causal
	case len(named) > 0:
		return named
	}
	return all
}

// hasWord reports whether a service's key, such as "log_7" or "log7", contains a workload's key, which is a number.
func hasWord(text, number string) bool {
	return slices.Contains(digitRuns(text), number)
}

// lastCall returns the last call that satisfies a condition.
func lastCall(calls []storeCall, wanted func(storeCall) bool) (storeCall, bool) {
	for _, c := range slices.Backward(calls) {
		if wanted(c) {
			return c, true
		}
	}
	return storeCall{}, false
}
