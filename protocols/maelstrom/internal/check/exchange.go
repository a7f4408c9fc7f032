package check

import (
	"slices"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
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
