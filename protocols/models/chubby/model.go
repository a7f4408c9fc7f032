package chubby

import "quorumlab/protocols/engine"

// model is the sequential specification of the cell's file. Locks are checked by the monitors.
func model() *engine.Model {
	return &engine.Model{
		Accesses: keyAccesses,

		Init: func() any { return "" },
		Step: func(state, in, out any) (bool, any) {
			switch e := in.(type) {
			case WriteFile:
				return true, e.Value
			case ReadFile:
				if r, known := out.(Contents); known {
					return r.Value == state.(string), state
				}
			}
			return true, state
		},
		Answer: func(state, in any) any {
			if _, reads := in.(ReadFile); reads {
				return Contents{state.(string)}
			}
			return nil
		},
		Kind: func(in, _ any) engine.OpKind {
			if _, writes := in.(WriteFile); writes {
				return engine.WriteOp
			}
			return engine.ReadOp
		},
	}
}
