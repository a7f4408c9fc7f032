package check

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/maelstrom/internal/trace"
)

// An exchange is a delivered request with its response.
type exchange struct{ request, response *trace.Message }

// node returns the host that served the request.
func (e exchange) node() string { return e.request.To }

// servedBy returns the exchange in which an operation was decided: the client's own, or the last one if nodes forwarded the request.
// It reports false after a timeout, and for a history without messages.
func servedBy(run *trace.Run, op *trace.Op) (exchange, bool) {
	if op.Request == 0 || op.Response == 0 {
		return exchange{}, false
	}
	e := exchange{run.Message(op.Request), run.Message(op.Response)}
	for id := op.Request + 1; id < e.response.ID; id++ {
		m := run.Message(id)
		passedOn := m.From == e.node() && m.Type == op.Type() && m.Fate == trace.Delivered && slices.Contains(run.Nodes, m.To)
		if !passedOn || !sameArguments(trace.Decode(m.Body), op.In) {
			continue
		}
		if reply := replyBefore(run, m, e.response.ID); reply != nil {
			e = exchange{m, reply}
		} else if e.response.From != e.node() {
			e.request = m // the other node responds to the client itself
		}
	}
	return e, e.response.From == e.node()
}

// sameArguments reports whether a body repeats all fields of a request, apart from its ID.
func sameArguments(body, request trace.Object) bool {
	for name, value := range request {
		if name != "msg_id" && trace.JSON(body[name]) != trace.JSON(value) {
			return false
		}
	}
	return true
}

// replyBefore returns the first reply to a request that was sent before the message with an ID, or nil.
func replyBefore(run *trace.Run, request *trace.Message, id int) *trace.Message {
	for i := request.ID + 1; i < id; i++ {
		if m := run.Message(i); m.Request == request.ID && m.To == request.From {
			return m
		}
	}
	return nil
}

// servedAlone reports whether the node responded before it heard from any other node or service.
func (e exchange) servedAlone(run *trace.Run) bool {
	for i := e.request.Landed + 1; i <= e.response.Sent; i++ {
		step := run.Steps[i]
		if step.Kind == recording.Receive && step.Host == e.node() && !slices.Contains(run.Clients, run.Message(step.Message).From) {
			return false
		}
	}
	return true
}

// A storeCall is an answered request of a node to a service.
type storeCall struct {
	exchange
	in, out trace.Object
}

func (c storeCall) failed() bool { return c.response.Type == "error" }
func (c storeCall) reads() bool  { return c.request.Type == "read" }
func (c storeCall) updates() bool {
	return c.request.Type == "write" || c.request.Type == "cas"
}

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
		call := storeCall{exchange{run.Message(m.Request), m}, trace.Decode(run.Message(m.Request).Body), trace.Decode(m.Body)}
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
	return slices.Contains(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsDigit(r) }), number)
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
