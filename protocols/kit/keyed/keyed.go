// Package keyed derives a key-value store's linearizability model and audit from a description of its operations: see [Store].
package keyed

import "quorumlab/protocols/engine"

// An Op describes an operation as a read or write of one key. An empty Key means that it accesses none.
type Op struct {
	Key    string
	Writes bool
	Value  string
}

// Model returns the model. describe classifies an operation's input. valueOf extracts the value from a result, and returns false if it has
// none.
func Model(describe func(in any) Op, valueOf func(out any) (string, bool)) *engine.Model {
	return &engine.Model{
		Init: func() any { return "" },
		Step: func(state, in, out any) (bool, any) {
			if op := describe(in); op.Writes {
				return true, op.Value
			}
			value, ok := valueOf(out)
			return !ok || value == state.(string), state
		},
		Partition: func(in any) string { return describe(in).Key },
		Kind: func(in, _ any) engine.OpKind {
			if describe(in).Writes {
				return engine.WriteOp
			}
			return engine.ReadOp
		},
	}
}
