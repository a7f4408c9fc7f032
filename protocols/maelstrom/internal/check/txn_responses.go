package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// changedSteps finds a response that differs from its request in more than the values of its reads.
func (h *txnHistory) changedSteps() (trace.Finding, bool) {
	same := func(a, b txnStep) bool { return a == b || !a.write && !b.write && a.key == b.key }
	for _, t := range h.txns {
		if t.Outcome != trace.OK || slices.EqualFunc(txnSteps(t.In), t.steps, same) {
			continue
		}
		asked, returned := show(t.In["txn"]), show(t.Out["txn"])
		f := trace.Finding{Kind: "changed transaction"}
		f.Text = fmt.Sprintf("%s answered the transaction %s with other operations: %s", t.Node, asked, returned)
		why := because("A response must repeat the request's operations in order, and fill in only the values of reads.")
		return why.explain(h.run, f, landed(t.Request, "%s receives the transaction %s.", t.Node, asked),
			sent(t.Response, "%s responds with %s.", t.Node, returned)), true
	}
	return trace.Finding{}, false
}

// unwrittenRead finds a read of a value that nobody had written.
func (h *txnHistory) unwrittenRead() (trace.Finding, bool) {
	for _, r := range h.reads {
		t := h.txns[r.reader]
		ownLater := r.writer == r.reader && r.own == ""
		early := r.foreign() && h.txns[r.writer].Call > t.Return
		if r.value == txnNull || r.writer >= 0 && !ownLater && !early {
			continue
		}
		f := trace.Finding{Kind: "unwritten value"}
		f.Text = fmt.Sprintf("a transaction on %s read %s, which no transaction had written", t.Node, r.txnVersion)
		var why explanation
		switch {
		case ownLater:
			why = because("The same transaction writes that value in a later step. Its operations must run in order.")
		case r.value == "0":
			why = because("A read of a key that does not exist must return null, and not 0.")
		}
		return why.explain(h.run, f, h.citeRead(r)), true
	}
	return trace.Finding{}, false
}

// missedOwnWrite finds a read that does not return what its own transaction had written.
func (h *txnHistory) missedOwnWrite() (trace.Finding, bool) {
	for _, r := range h.reads {
		if r.own == "" || r.own == r.value {
			continue
		}
		t, own := h.txns[r.reader], txnVersion{r.key, r.own}
		f := trace.Finding{Kind: "own write not read"}
		f.Text = fmt.Sprintf("a transaction on %s wrote %s, and then read %s from that key", t.Node, own, shorten(r.value))
		why := because("A read must return the latest write of its own transaction to that key, if there is one.")
		asked := landed(t.Request, "%s receives %s, which writes %s and then reads that key.", t.Node, t.name(), own)
		return why.explain(h.run, f, asked, h.citeRead(r)), true
	}
	return trace.Finding{}, false
}

// rejectedButWritten finds a write that is still there after its node returned a definite error for it. Unlike a dirty read of a
// transaction in progress, read-uncommitted does not allow that.
func (h *txnHistory) rejectedButWritten() (trace.Finding, bool) {
	for _, r := range h.reads {
		if !r.foreign() {
			continue
		}
		writer, reader := h.txns[r.writer], h.txns[r.reader]
		if writer.Outcome == trace.Fail && writer.Node == reader.Node && writer.Return < reader.Call {
			return h.explainAbortedRead(r), true
		}
	}
	return trace.Finding{}, false
}
