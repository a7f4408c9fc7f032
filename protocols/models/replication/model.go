package replication

import (
	"quorumlab/protocols/engine"
)

// model is the linearizable specification. It is only measured, because followers may serve stale reads.
func model() *engine.Model {
	m := store().Model()
	m.Measured = true
	m.Answer = func(state, in any) any {
		switch in.(type) {
		case Put:
			return Done{}
		case Get:
			return Value{state.(string)}
		}
		return Promoted{}
	}
	return m
}
