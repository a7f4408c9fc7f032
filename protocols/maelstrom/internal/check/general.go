package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// Some of the error codes of Maelstrom's doc/protocol.md.
const (
	codeNotSupported       = 10
	codeKeyDoesNotExist    = 20
	codePreconditionFailed = 22
)

const definiteErrorHint = "A definite error tells the client that its request had no effect. If it may have had one, return error 0 or 13."

// opsWhere returns the operations that satisfy a condition, in order of their calls.
func opsWhere(run *trace.Run, keep func(*trace.Op) bool) []*trace.Op {
	var ops []*trace.Op
	for i := range run.Ops {
		if keep(&run.Ops[i]) {
			ops = append(ops, &run.Ops[i])
		}
	}
	return ops
}

// keepOps returns those of some operations that satisfy a condition, in a new slice.
func keepOps(ops []*trace.Op, keep func(*trace.Op) bool) []*trace.Op {
	return slices.DeleteFunc(slices.Clone(ops), func(op *trace.Op) bool { return !keep(op) })
}

// checkRequestTypes is Jepsen's stats checker: each type of request that was sent must succeed at least once.
func checkRequestTypes(run *trace.Run, o Options) []trace.Finding {
	var types []string
	for i := range run.Ops {
		if name := run.Ops[i].Type(); !slices.Contains(types, name) {
			types = append(types, name)
		}
	}
	var findings []trace.Finding
	for _, name := range types {
		if len(succeeded(run, name)) == 0 {
			findings = append(findings, neverSucceeded(run, o, opsWhere(run, func(op *trace.Op) bool { return op.Type() == name })))
		}
	}
	return findings
}

// neverSucceeded reports all the operations of one type.
func neverSucceeded(run *trace.Run, o Options, ops []*trace.Op) trace.Finding {
	summary, example := outcomes(ops)
	f := trace.Finding{Kind: NeverSucceeds, Text: fmt.Sprintf("no %s request succeeded: %s", ops[0].Type(), summary)}
	if o.Maelstrom || run.Workload != "lin-kv" || slices.ContainsFunc(ops, func(op *trace.Op) bool { return !describesRegister(op) }) {
		return whyUnsuccessful(run, example).explain(run, f)
	}
	writes := map[string][]*trace.Op{} // by key
	for _, w := range opsWhere(run, func(w *trace.Op) bool { return w.Type() == "write" && w.Outcome != trace.Fail }) {
		key := trace.JSON(w.In["key"])
		writes[key] = append(writes[key], w)
	}
	for _, op := range ops {
		if write := contradictingWrite(writes[trace.JSON(op.In["key"])], op); write != nil {
			key := show(op.In["key"])
			return because("The error contradicts a write that had already been acknowledged.").explain(run, f,
				sent(write.Response, "%s acknowledges a write of %s to key %s.", write.Node, show(write.In["value"]), key),
				sent(op.Response, "%s responds to a later %s of key %s with %s.", op.Node, op.Type(), key, showError(op.Out)))
		}
	}
	return nothingChecked(f.Text, "A correct node can return these errors in a short run. "+runLonger)
}

// describesRegister reports whether an operation of lin-kv got an error that a correct and available node can return.
func describesRegister(op *trace.Op) bool {
	code, _ := trace.Int(op.Out["code"])
	missing := code == codeKeyDoesNotExist && op.Type() != "write"
	return missing || code == codePreconditionFailed && op.Type() == "cas"
}

// contradictingWrite returns an acknowledged write that proves the error of a read or cas wrong, or nil. If the error
// is that a precondition failed, no cas in the run may have taken effect.
func contradictingWrite(writesOfKey []*trace.Op, op *trace.Op) *trace.Op {
	writes := slices.DeleteFunc(slices.Clone(writesOfKey), func(w *trace.Op) bool { return w.Call > op.Return })
	code, _ := trace.Int(op.Out["code"])
	expected := func(w *trace.Op) bool { return trace.JSON(w.In["value"]) == trace.JSON(op.In["from"]) }
	for _, w := range writes {
		if w.Outcome != trace.OK || w.Return >= op.Call {
			continue
		}
		mayOverwrite := func(other *trace.Op) bool {
			return !expected(other) && (other.Outcome == trace.Info || other.Return >= w.Call)
		}
		if code == codeKeyDoesNotExist || expected(w) && !slices.ContainsFunc(writes, mayOverwrite) {
			return w
		}
	}
	return nil
}

// outcomes counts the timeouts and error codes of unsuccessful operations, and returns the first one with the commonest
// outcome.
func outcomes(ops []*trace.Op) (summary string, example *trace.Op) {
	var firsts []*trace.Op
	counts := map[string]int{}
	code := func(op *trace.Op) string { return fmt.Sprint(op.Malformed(), trace.JSON(op.Out["code"])) }
	for _, op := range ops {
		if counts[code(op)] == 0 {
			firsts = append(firsts, op)
		}
		counts[code(op)]++
	}
	slices.SortStableFunc(firsts, func(a, b *trace.Op) int { return counts[code(b)] - counts[code(a)] })
	var parts []string
	for _, op := range firsts {
		parts = append(parts, fmt.Sprintf("%d got %s", counts[code(op)], showOutcome(op)))
	}
	return showList(parts), firsts[0]
}

// checkAvailability requires that a fraction of all operations succeeded.
func checkAvailability(run *trace.Run, required float64) []trace.Finding {
	unsuccessful := opsWhere(run, func(op *trace.Op) bool { return op.Outcome != trace.OK })
	ok := len(run.Ops) - len(unsuccessful)
	if len(unsuccessful) == 0 || float64(ok)/float64(len(run.Ops)) >= required {
		return nil
	}
	summary, example := outcomes(unsuccessful)
	text := fmt.Sprintf("%d of %s succeeded, but --availability requires %.6g%%: %s",
		ok, showCount(len(run.Ops), "request"), 100*required, summary)
	return []trace.Finding{whyUnsuccessful(run, example).explain(run, trace.Finding{Kind: Unavailable, Text: text})}
}
