package multileader

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

// keyAccesses describes an operation for the consistency checkers. They don't support sets and counters.
func keyAccesses(in, out any) []engine.Access {
	switch c := in.(type) {
	case Put:
		return keyed.Write(c.Key, c.Value)
	case Delete:
		return keyed.Write(c.Key, "")
	case Add, Remove, Items, Increment, Decrement, Count:
		return []engine.Access{{Kind: engine.OtherAccess}}
	case Get:
		if r, ok := out.(Values); ok {
			return keyed.Read(c.Key, r.Values...)
		}
	}
	return nil
}
