package check

import "quorumlab/protocols/internal/trace"

// writeCycle finds G0. Like Maelstrom, it knows that one write follows another only if its transaction first read the other. A
// cycle on a single key is what Elle calls cyclic versions, which it forbids at the same levels.
func (h *txnHistory) writeCycle() (trace.Finding, bool) {
	cycle := h.cycle(func(r txnRead) bool {
		_, overwrites := h.txns[r.reader].finalWrite(r.key)
		return overwrites
	})
	if cycle == nil {
		return trace.Finding{}, false
	}
	return h.explainCycle(cycle, true), true
}

// anyCycle finds G0, or else G1c. Every known write-write dependency is also a write-read dependency.
func (h *txnHistory) anyCycle() (trace.Finding, bool) {
	cycle := h.cycle(func(txnRead) bool { return true })
	if cycle == nil {
		return trace.Finding{}, false
	}
	if f, found := h.writeCycle(); found {
		return f, true
	}
	return h.explainCycle(cycle, false), true
}

// cycle returns reads, each by the writer of the next and the last by that of the first, or nil. It considers the reads of final
// writes that satisfy a condition, and precede their transaction's own writes to the key.
func (h *txnHistory) cycle(counts func(txnRead) bool) []txnRead {
	var reads []txnRead
	var edges []graphEdge
	for _, r := range h.reads {
		if !r.foreign() || r.own != "" || h.Maelstrom && !r.external || !counts(r) {
			continue
		}
		if final, _ := h.txns[r.writer].finalWrite(r.key); final == r.value {
			reads = append(reads, r)
			edges = append(edges, graphEdge{r.writer, r.reader})
		}
	}
	var cycle []txnRead
	for _, e := range shortestCycle(len(h.txns), edges) {
		cycle = append(cycle, reads[e])
	}
	return cycle
}
