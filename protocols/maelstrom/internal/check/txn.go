package check

import (
	"cmp"
	"slices"

	"quorumlab/protocols/internal/trace"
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
	steps  []txnStep
	finals []txnVersion // its last write to each key, in order of the keys
}

func newTransaction(op *trace.Op, steps []txnStep) transaction {
	t := transaction{Op: op, steps: steps}
	for _, s := range slices.Backward(steps) {
		if s.write {
			t.finals = append(t.finals, s.txnVersion)
		}
	}
	slices.SortStableFunc(t.finals, func(a, b txnVersion) int { return cmp.Compare(a.key, b.key) })
	t.finals = slices.CompactFunc(t.finals, func(a, b txnVersion) bool { return a.key == b.key })
	return t
}

// finalWrite returns the last value that the transaction writes to a key, and whether there is one.
func (t *transaction) finalWrite(key string) (string, bool) {
	i, found := slices.BinarySearchFunc(t.finals, key, func(v txnVersion, key string) int { return cmp.Compare(v.key, key) })
	if !found {
		return "", false
	}
	return t.finals[i].value, true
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
	Options
	run   *trace.Run
	txns  []transaction // in order of their calls
	reads []txnRead     // in order of their transactions and steps
}

// checkTransactions checks txn-rw-register for the anomalies that an isolation level forbids, in Adya's terms, and for responses that
// no level allows.
func checkTransactions(run *trace.Run, o Options) []trace.Finding {
	if len(succeeded(run, "txn")) == 0 {
		return []trace.Finding{nothingChecked("no transaction committed", runLonger)}
	}
	h := newTxnHistory(run, o)
	var findings []trace.Finding
	switch {
	case o.Model != ReadUncommitted:
		findings = applyRules(h.abortedRead, h.intermediateRead, h.anyCycle)
	case o.Maelstrom:
		findings = applyRules(h.writeCycle)
	default:
		findings = applyRules(h.writeCycle, h.rejectedButWritten)
	}
	if o.Maelstrom {
		return findings
	}
	return append(findings, applyRules(h.changedSteps, h.unwrittenRead, h.missedOwnWrite, h.unreadWrites)...)
}

func newTxnHistory(run *trace.Run, o Options) *txnHistory {
	h := &txnHistory{Options: o, run: run, txns: make([]transaction, len(run.Ops))}
	writers := make(map[txnVersion]int, len(run.Ops))
	for i := range run.Ops {
		op := &run.Ops[i]
		requested := txnSteps(op.In)
		steps := requested
		if op.Outcome == trace.OK {
			steps = txnSteps(op.Out)
		}
		h.txns[i] = newTransaction(op, steps)
		for _, s := range requested {
			if s.write {
				writers[s.txnVersion] = i
			}
		}
	}
	for i, t := range h.txns {
		if t.Outcome == trace.OK {
			h.addReads(i, writers)
		}
	}
	return h
}

func (h *txnHistory) addReads(reader int, writers map[txnVersion]int) {
	own := map[string]string{} // for each key so far, the last write, or "" if it was only read
	for _, s := range h.txns[reader].steps {
		if s.write {
			own[s.key] = s.value
			continue
		}
		last, touched := own[s.key]
		own[s.key] = last
		r := txnRead{txnVersion: s.txnVersion, reader: reader, writer: -1, own: last, external: !touched}
		if writer, written := writers[s.txnVersion]; written {
			r.writer = writer
		}
		h.reads = append(h.reads, r)
	}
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
	writer := &h.txns[r.writer]
	final, _ := writer.finalWrite(r.key)
	return final, final != r.value && slices.Contains(writer.steps, txnStep{true, r.txnVersion})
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
