package sharding

import (
	"quorumlab/protocols/engine"
)

// keyAccesses describes an operation for the consistency checkers. They don't support sums and transfers.
func keyAccesses(in, out any) []engine.Access {
	if _, refused := out.(engine.Refusal); refused {
		return nil
	}
	switch c := in.(type) {
	case Put:
		return []engine.Access{{Kind: engine.WriteAccess, Key: c.Key, Value: c.Value}}
	case Get:
		if r, ok := out.(Value); ok {
			return []engine.Access{{Key: c.Key, Value: r.Value}}
		}
	case Transfer:
		return []engine.Access{{Kind: engine.OtherAccess, Key: c.From}, {Kind: engine.OtherAccess, Key: c.To}}
	case Sum:
		return []engine.Access{{Kind: engine.OtherAccess}}
	}
	return nil
}
