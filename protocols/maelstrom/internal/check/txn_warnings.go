package check

import (
	"fmt"
	"slices"
	"sort"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/maelstrom/internal/trace"
)

// changedSteps finds a response that differs from its request in more than the values of its reads.
func (h *txnHistory) changedSteps() (trace.Finding, bool) {
	same := func(a, b txnStep) bool { return a == b || !a.write && !b.write && a.key == b.key }
	for _, t := range h.txns {
		if t.Outcome != trace.OK || slices.EqualFunc(txnSteps(t.In), t.steps, same) {
			continue
		}
		asked, returned := show(t.In["txn"]), show(t.Out["txn"])
		f := trace.Finding{Severity: trace.Warning, Kind: "changed transaction"}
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
		f := trace.Finding{Severity: trace.Warning, Kind: "unwritten value"}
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
		f := trace.Finding{Severity: trace.Warning, Kind: "own write not read"}
		f.Text = fmt.Sprintf("a transaction on %s wrote %s, and then read %s from that key", t.Node, own, shorten(r.value))
		why := because("A read must return the latest write of its own transaction to that key, if there is one.")
		asked := landed(t.Request, "%s receives %s, which writes %s and then reads that key.", t.Node, t.name(), own)
		return why.explain(h.run, f, asked, h.citeRead(r)), true
	}
	return trace.Finding{}, false
}

// Nodes count as isolated once this many reads have missed another node's write that had this long to arrive, besides
// the network's latency.
const (
	isolatedReadsMin = 10
	isolatedDelayMin = time.Second

	silenceMin = 5 * time.Second // in a shorter run, nodes may only be waiting for their first round of gossip
)

// isolatedNodes finds that no transaction ever read a write from another node, although many should have.
func (h *txnHistory) isolatedNodes() (trace.Finding, bool) {
	if slices.ContainsFunc(h.reads, func(r txnRead) bool { return r.foreign() && h.txns[r.writer].Node != h.txns[r.reader].Node }) {
		return trace.Finding{}, false
	}
	misses := h.missedVersions()
	if len(misses) < isolatedReadsMin {
		return trace.Finding{}, false
	}
	r := misses[0].read
	writer, reader := h.txns[misses[0].writer], h.txns[r.reader]
	value, _ := writer.finalWrite(r.key)
	f := trace.Finding{Severity: trace.Warning, Kind: NotReplicated}
	f.Text = fmt.Sprintf("no transaction ever read a write from another node, although %d reads should have", len(misses))
	why := missedWrite{writer.Op, reader.Op, r.key, value, "the write"}.mechanism(h.run)
	wrote := sent(writer.Response, "%s commits %s, which writes %s.", writer.Node, writer.name(), txnVersion{r.key, value})
	return why.explain(h.run, f, wrote, h.citeRead(r)), true
}

// A txnMiss is a read that returned something older than a write on another node.
type txnMiss struct {
	read   txnRead
	writer int
}

// missedVersions returns the reads that missed a write which had ample time to arrive.
func (h *txnHistory) missedVersions() (misses []txnMiss) {
	writers := map[string][]int{} // the committed ones of each key, in order
	for i, t := range h.txns {
		for _, s := range t.steps {
			if s.write && t.Outcome == trace.OK {
				writers[s.key] = append(writers[s.key], i)
			}
		}
	}
	faults, delay := faultPeriods(h.run), isolatedDelayMin+2*medianTransit(h.run) // a write can take two hops
	if silent := h.run.End >= silenceMin && !nodesCommunicate(h.run); silent {
		faults, delay = nil, 0 // there was no message to stop or to wait for
	}
	for _, r := range h.reads {
		reader, candidates := h.txns[r.reader], writers[r.key]
		// Only the last write that began early enough is considered.
		n := sort.Search(len(candidates), func(i int) bool { return h.txns[candidates[i]].Call > reader.Call-delay })
		if n == 0 || !r.external {
			continue
		}
		writer := h.txns[candidates[n-1]]
		older := r.writer < 0 || h.txns[r.writer].Return < writer.Call
		ample := writer.Return <= reader.Call-delay
		disturbed := slices.ContainsFunc(faults, func(p faultPeriod) bool { return p.from <= reader.Return && p.to >= writer.Call })
		if writer.Node != reader.Node && older && ample && !disturbed {
			misses = append(misses, txnMiss{r, candidates[n-1]})
		}
	}
	return misses
}

// medianTransit returns how long a message among nodes and services usually travelled, or 0 if there was none.
func medianTransit(run *trace.Run) time.Duration {
	var transits []time.Duration
	for m := range internalMessages(run, 0) {
		end := run.End
		if m.Fate != trace.InFlight {
			end = run.Steps[m.Landed].At
		}
		transits = append(transits, end-sentAt(run, m))
	}
	if len(transits) == 0 {
		return 0
	}
	slices.Sort(transits)
	return transits[len(transits)/2]
}

// A faultPeriod is a time during which a link was cut, or a node was down or paused.
type faultPeriod struct{ from, to time.Duration }

func faultPeriods(run *trace.Run) (periods []faultPeriod) {
	open := map[string][]int{} // indexes of periods, by the verb that ends them
	for _, step := range run.Steps {
		if step.Kind != recording.Inject {
			continue
		}
		end := "heal"
		switch verb := step.Fault.Verb; verb {
		case "heal", "restart", "resume":
			for _, i := range open[verb] {
				periods[i].to = step.At
			}
			delete(open, verb)
			continue
		case "crash":
			end = "restart"
		case "pause":
			end = "resume"
		}
		open[end] = append(open[end], len(periods))
		periods = append(periods, faultPeriod{step.At, trace.Never})
	}
	return periods
}
