package check

import (
	"fmt"

	"quorumlab/protocols/internal/trace"
)

// failedSend finds a polled message whose send definitely failed.
func (h *logHistory) failedSend() (trace.Finding, bool) {
	for _, r := range h.polls {
		send := h.keys[r.key].sends[r.message]
		if send == nil || send.Outcome != trace.Fail {
			continue
		}
		code := show(send.Out["code"])
		f := trace.Finding{Kind: "failed send was polled"}
		f.Text = fmt.Sprintf("%s, although %s had rejected its send with error %s", r.acknowledgement(), send.Node, code)
		why := because(fmt.Sprintf("Error %s is definite: it tells the client that nothing was stored. "+
			"If a send may have taken effect, return error 0 or 13.", code))
		if update, ok := lastCall(storeCalls(h.run, send, r.key), storeCall.updates); ok {
			why.citations = append(why.citations, update.cite())
		}
		rejected := sent(send.Response, "%s rejects message %s for key %s with error %s.", send.Node, shorten(r.message), show(r.key), code)
		return why.explain(h.run, f, rejected, r.cite()), true
	}
	return trace.Finding{}, false
}

// unsentMessage finds a polled message that no client had sent to its key.
func (h *logHistory) unsentMessage() (trace.Finding, bool) {
	for _, r := range h.polls {
		if send := h.keys[r.key].sends[r.message]; send == nil || send.Call > r.op.Return {
			text := r.acknowledgement() + ", but no client had sent it to that key"
			return trace.Finding{Kind: "unsent message", Text: text, Evidence: evidence(h.run, r.cite())}, true
		}
	}
	return trace.Finding{}, false
}
