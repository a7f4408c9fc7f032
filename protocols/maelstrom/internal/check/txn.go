package check

import (
	"slices"

	"quorumlab/protocols/maelstrom/internal/trace"
)

// A txnVersion is a key with a value, both as JSON. The workload writes each at most once.
type txnVersion struct{ key, value string }

// txnNull is the value of a key that nobody has written.
const txnNull = "null"

// A txnStep is one read or write of a transaction.
type txnStep struct {
	write bool
	txnVersion
}

// A transaction has the steps of its response if it committed, and otherwise those of its request.
type transaction struct {
	*trace.Op
	steps []txnStep
}

// finalWrite returns the last value that the transaction writes to a key, and whether there is one.
func (t *transaction) finalWrite(key string) (string, bool) { return lastTxnWrite(t.steps, key) }

func lastTxnWrite(steps []txnStep, key string) (string, bool) {
	for _, s := range slices.Backward(steps) {
		if s.write && s.key == key {
			return s.value, true
		}
	}
	return "", false
}

// A txnRead is one read of a committed transaction.
type txnRead struct {
	txnVersion
	reader int // an index of txns, as is writer
	writer int // -1 if nobody wrote the version

	own      string // what the reader had last written to the key, or ""
	external bool   // it is the reader's first step on the key; Elle infers dependencies only from these
}

// A txnHistory is a txn-rw-register run, indexed.
type txnHistory struct {
	run   *trace.Run
	txns  []transaction // in order of their calls
	reads []txnRead     // in order of their transactions and steps
}

// checkTransactions checks txn-rw-register for the anomalies that an isolation level forbids, in Adya's terms.
func checkTransactions(run *trace.Run, model string) []trace.Finding {
	if len(succeeded(run, "txn")) == 0 {
		return []trace.Finding{nothingChecked("no transaction committed", runLonger)}
	}
	h := newTxnHistory(run)
	warnings := applyRules(h.changedSteps, h.unwrittenRead, h.missedOwnWrite, h.isolatedNodes)
	if model == ReadUncommitted {
		return append(applyRules(h.writeCycle), warnings...)
	}
	return append(applyRules(h.abortedRead, h.intermediateRead, h.anyCycle), warnings...)
}

func newTxnHistory(run *trace.Run) *txnHistory {
	h := &txnHistory{run: run, txns: make([]transaction, len(run.Ops))}
	writers := make(map[txnVersion]int, len(run.Ops))
	for i := range run.Ops {
		op := &run.Ops[i]
		requested := txnSteps(op.In)
		h.txns[i] = transaction{op, requested}
		if op.Outcome == trace.OK {
			h.txns[i].steps = txnSteps(op.Out)
		}
		for _, s := range requested {
			if s.write {
				writers[s.txnVersion] = i
			}
		}
	}
	for i, t := range h.txns {
		for j, s := range t.steps {
			if s.write || t.Outcome != trace.OK {
				continue
			}
			r := txnRead{txnVersion: s.txnVersion, reader: i, writer: -1}
			if writer, written := writers[s.txnVersion]; written {
				r.writer = writer
			}
			r.own, _ = lastTxnWrite(t.steps[:j], s.key)
			r.external = !slices.ContainsFunc(t.steps[:j], func(before txnStep) bool { return before.key == s.key })
			h.reads = append(h.reads, r)
		}
	}
	return h
}

func txnSteps(body trace.Object) []txnStep {
	list, _ := body["txn"].([]any)
	steps := make([]txnStep, len(list))
	for i, step := range list {
		fields := step.([]any)
		steps[i] = txnStep{fields[0] == "w", txnVersion{trace.JSON(fields[1]), trace.JSON(fields[2])}}
	}
	return steps
}

// foreign reports whether another transaction wrote what was read.
func (r txnRead) foreign() bool { return r.writer >= 0 && r.writer != r.reader }

// overwrite returns the value with which the writer replaced the one that was read, and whether it did.
func (h *txnHistory) overwrite(r txnRead) (string, bool) {
	steps := h.txns[r.writer].steps
	final, _ := lastTxnWrite(steps, r.key)
	return final, final != r.value && slices.Contains(steps, txnStep{true, r.txnVersion})
}

// abortedRead finds G1a.
func (h *txnHistory) abortedRead() (trace.Finding, bool) {
	for _, r := range h.reads {
		if r.foreign() && h.txns[r.writer].Outcome == trace.Fail {
			return h.explainAbortedRead(r), true
		}
	}
	return trace.Finding{}, false
}

// intermediateRead finds G1b.
func (h *txnHistory) intermediateRead() (trace.Finding, bool) {
	for _, r := range h.reads {
		if !r.foreign() || h.txns[r.writer].Outcome == trace.Fail {
			continue
		}
		if final, replaced := h.overwrite(r); replaced {
			return h.explainIntermediateRead(r, final), true
		}
	}
	return trace.Finding{}, false
}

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

// cycle returns reads, each by the writer of the next and the last by that of the first, or nil. It considers the external reads of
// final writes that satisfy a condition.
func (h *txnHistory) cycle(counts func(txnRead) bool) []txnRead {
	var reads []txnRead
	var edges []graphEdge
	for _, r := range h.reads {
		if !r.foreign() || !r.external || !counts(r) {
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
