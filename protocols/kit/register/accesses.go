package register

import (
	"quorumlab/protocols/engine"
)

// keyAccesses describes an operation for the consistency checkers.
func keyAccesses(in, out any) []engine.Access {
	if _, refused := out.(engine.Refusal); refused {
		return nil
	}
	if p, ok := in.(Put); ok {
		return []engine.Access{{Kind: engine.WriteAccess, Value: p.Value}}
	}
	if r, ok := out.(Value); ok {
		return []engine.Access{{Value: r.Value}}
	}
	return nil
}
