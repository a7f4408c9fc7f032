package check

import (
	"fmt"
	"slices"
	"sort"

	"quorumlab/protocols/internal/trace"
)

// unreadWrites reports a run whose transactions never read each other's writes, which no isolation check can fail.
//
// Both levels allow any read to be stale, and set no time by which another node's write arrives. But a node that never returns even
// its own writes has not stored them, and fails.
func (h *txnHistory) unreadWrites() (trace.Finding, bool) {
	if slices.ContainsFunc(h.reads, txnRead.foreign) {
		return trace.Finding{}, false
	}
	if missed := h.missedVersions(); len(missed) >= missesMin {
		text := fmt.Sprintf("no transaction ever read another's write, although %d reads followed one on the same node", len(missed))
		return h.explainMiss(trace.Finding{Kind: WritesIgnored, Text: text}, missed[0]), true
	}
	return nothingChecked("no transaction read another's write", runLonger), true
}

// A txnMiss is a read that returned something older than a write.
type txnMiss struct {
	read   txnRead
	writer int
}

// missedVersions returns the reads that missed an earlier write on their own node.
func (h *txnHistory) missedVersions() (missed []txnMiss) {
	writers := map[string][]int{} // the committed ones of each key, in order
	for i, t := range h.txns {
		for _, s := range t.steps {
			if s.write && t.Outcome == trace.OK {
				writers[s.key] = append(writers[s.key], i)
			}
		}
	}
	delay, hasTime, faults := spreadTime(h.run), ampleTime(h.run), faultPeriods(h.run)
	for _, r := range h.reads {
		reader, candidates := h.txns[r.reader], writers[r.key]
		// Only the last write that began early enough is considered.
		n := sort.Search(len(candidates), func(i int) bool { return h.txns[candidates[i]].Call >= reader.Call-delay })
		if n == 0 || !r.external {
			continue
		}
		miss, writer := txnMiss{r, candidates[n-1]}, h.txns[candidates[n-1]]
		older := r.writer < 0 || h.txns[r.writer].Return < writer.Call
		if older && writer.Node == reader.Node && hasTime(writer.Op, reader.Op) && !faults.stop(reader.Node, writer.Call, reader.Return) {
			missed = append(missed, miss)
		}
	}
	return missed
}

func (h *txnHistory) explainMiss(f trace.Finding, miss txnMiss) trace.Finding {
	r := miss.read
	writer, reader := h.txns[miss.writer], h.txns[r.reader]
	value, _ := writer.finalWrite(r.key)
	why := missedWrite{writer.Op, reader.Op, r.key, value, "the write"}.mechanism(h.run)
	wrote := sent(writer.Response, "%s commits %s, which writes %s.", writer.Node, writer.name(), txnVersion{r.key, value})
	return why.explain(h.run, f, wrote, h.citeRead(r))
}
