package check

import (
	"fmt"

	"quorumlab/protocols/maelstrom/internal/trace"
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

// unsentMessage finds a polled message that no client sent to its key.
func (h *logHistory) unsentMessage() (trace.Finding, bool) {
	for _, r := range h.polls {
		if h.keys[r.key].sends[r.message] == nil {
			text := r.acknowledgement() + ", but no client sent it to that key"
			return trace.Finding{Severity: trace.Warning, Kind: "unsent message", Text: text, Evidence: evidence(h.run, r.cite())}, true
		}
	}
	return trace.Finding{}, false
}

// forgottenCommit finds a list of committed offsets that lacks a key, although a commit above 0 was acknowledged. A node may leave
// out an offset of 0, and may let a later commit lower an offset.
func (h *logHistory) forgottenCommit() (trace.Finding, bool) {
	first, zeroed := map[string]*trace.Op{}, map[string]bool{}
	for i := range h.run.Ops {
		op := &h.run.Ops[i]
		if op.Type() != "commit_offsets" {
			continue
		}
		offsets, _ := op.In["offsets"].(trace.Object)
		for key := range offsets {
			offset, _ := trace.Int(offsets[key])
			zeroed[key] = zeroed[key] || offset == 0
			if offset > 0 && op.Outcome == trace.OK && first[key] == nil {
				first[key] = op
			}
		}
	}
	for _, list := range succeeded(h.run, "list_committed_offsets") {
		keys, _ := list.In["keys"].([]any)
		for _, name := range keys {
			key := scalarText(name)
			offset, listed := offsetOf(list.Out, key)
			forgotten := !listed || offset == 0 && !zeroed[key]
			if commit := first[key]; forgotten && commit != nil && commit.Return < list.Call {
				return h.explainForgottenCommit(commit, list, key), true
			}
		}
	}
	return trace.Finding{}, false
}

func (h *logHistory) explainForgottenCommit(commit, list *trace.Op, key string) trace.Finding {
	offset, _ := offsetOf(commit.In, key)
	result := "no committed offset"
	if _, listed := offsetOf(list.Out, key); listed {
		result = "the committed offset 0"
	}
	f := trace.Finding{Severity: trace.Warning, Kind: "forgotten commit"}
	f.Text = fmt.Sprintf("%s acknowledged a commit of offset %d for key %s, but %s later listed %s",
		commit.Node, offset, show(key), list.Node, result)
	why := missedWrite{commit, list, key, fmt.Sprint(offset), "the commit"}.mechanism(h.run)
	return why.explain(h.run, f, citeCommit(commit, key), sent(list.Response, "%s lists %s for key %s.", list.Node, result, show(key)))
}

func citeCommit(commit *trace.Op, key string) trace.Citation {
	offset, _ := offsetOf(commit.In, key)
	return sent(commit.Response, "%s acknowledges a commit of offset %d for key %s.", commit.Node, offset, show(key))
}
