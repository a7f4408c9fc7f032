package paxos

import "quorumlab/protocols/engine"

// model is the sequential specification: the first Propose to take effect decides the value, and every Propose returns it.
func model() *engine.Model {
	return &engine.Model{
		Init: func() any { return "" },
		Step: func(state, in, out any) (bool, any) {
			value := state.(string)
			if value == "" {
				value = in.(Propose).Value
			}
			switch a := out.(type) {
			case Chosen:
				return a.Value == value, value
			case Refused:
				return true, state
			}
			return true, value
		},
		Answer: func(state, in any) any {
			if value := state.(string); value != "" {
				return Chosen{value}
			}
			return Chosen(in.(Propose))
		},
	}
}
