package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/trace"
)

// registerUnset is the state of a key that does not exist. Every other state is the JSON text of a value.
const registerUnset = ""

// A registerOp is a lin-kv operation with its meaning.
type registerOp struct {
	*trace.Op
	registerInput
}

// A registerInput is an operation as a condition on its key's state, and a change of it.
type registerInput struct {
	key string

	// If tests is set, the operation found the state seen, or with differs, any other. If it may have had no effect, then that is
	// only its condition for having one.
	tests, differs bool
	seen           string

	sets string // the new state; registerUnset if it changes nothing
}

// leaves returns the state after the operation, and whether that is known.
func (o *registerOp) leaves() (string, bool) {
	if o.sets != registerUnset {
		return o.sets, o.Outcome == trace.OK
	}
	return o.seen, !o.differs
}

// allows reports whether the operation's response is possible in a state.
func (o registerInput) allows(state string) bool { return !o.tests || (state == o.seen) != o.differs }

// checkRegisters checks that each key of lin-kv is linearizable, including what its errors say about it.
func checkRegisters(run *trace.Run, o Options) []trace.Finding {
	ops := registerOps(run)
	// Maelstrom ignores failed operations, and Knossos allows a read of null in any state.
	counted := slices.DeleteFunc(slices.Clone(ops), func(op *registerOp) bool {
		return op.Outcome == trace.Fail || op.tests && op.seen == registerUnset
	})
	found := judgeRegisters(counted)
	if found.Verdict == history.Not {
		return []trace.Finding{explainRegister(run, counted, found, "not linearizable")}
	}
	if !o.Maelstrom {
		found = judgeRegisters(ops)
	}
	switch {
	case found.Verdict == history.Not:
		return []trace.Finding{explainRegister(run, ops, found, "wrong error")}
	case found.Verdict == history.Unknown:
		text := fmt.Sprintf("up to %d operations on one key overlap, which is too many for the checker", found.Overlap)
		hint := "An operation that times out overlaps all later ones. Try a lower --rate or --concurrency."
		return []trace.Finding{{Severity: trace.NotChecked, Kind: "too many concurrent operations", Text: text, Hint: hint}}
	case !slices.ContainsFunc(counted, func(op *registerOp) bool { return op.tests && op.Outcome == trace.OK }):
		return []trace.Finding{nothingChecked("no read returned a value, and no cas succeeded", runLonger)}
	}
	return nil
}

// registerOps returns the operations that may have changed a register, or that tell something about one.
func registerOps(run *trace.Run) []*registerOp {
	var ops []*registerOp
	for i := range run.Ops {
		op := &run.Ops[i]
		o := &registerOp{op, registerInput{key: trace.JSON(op.In["key"])}}
		code, _ := trace.Int(op.Out["code"])
		switch kind, failed := op.Type(), op.Outcome == trace.Fail; {
		case failed && code == codeKeyDoesNotExist && kind != "write":
			o.tests = true
		case failed && code == codePreconditionFailed && kind == "cas":
			o.tests, o.differs, o.seen = true, true, trace.JSON(op.In["from"])
		case failed:
			continue
		case kind == "write":
			o.sets = trace.JSON(op.In["value"])
		case kind == "cas":
			o.tests, o.seen, o.sets = true, trace.JSON(op.In["from"]), trace.JSON(op.In["to"])
		case op.Outcome != trace.OK:
			continue
		case op.Out["value"] == nil:
			o.tests = true
		default:
			o.tests, o.seen = true, trace.JSON(op.Out["value"])
		}
		ops = append(ops, o)
	}
	return ops
}

// registerModel is a compare-and-set register. An input is a registerInput, and an output only says that there was a response.
func registerModel() *engine.Model {
	return &engine.Model{
		Init:      func() any { return registerUnset },
		Partition: func(in any) string { return in.(registerInput).key },
		Step: func(state, in, out any) (bool, any) {
			o := in.(registerInput)
			switch {
			case !o.allows(state.(string)):
				return out == nil, state
			case o.sets == registerUnset:
				return true, state
			}
			return true, o.sets
		},
		Kind: func(in, _ any) engine.OpKind {
			switch o := in.(registerInput); {
			case o.sets == registerUnset:
				return engine.ReadOp
			case !o.tests:
				return engine.WriteOp
			}
			return engine.AnyOp
		},
	}
}

func judgeRegisters(ops []*registerOp) history.Finding {
	judged := make([]history.Op, len(ops))
	for i, o := range ops {
		judged[i] = history.Op{In: o.registerInput, Call: int64(o.Call), Return: history.Never}
		if o.Outcome != trace.Info {
			judged[i].Out, judged[i].Return = true, int64(o.Return)
		}
	}
	return history.Judge(registerModel(), judged, 0)
}
