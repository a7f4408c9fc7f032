package dynamo

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

// keyAccesses describes an operation for the consistency checkers and the audit.
func keyAccesses(in, out any) []engine.Access {
	switch c := in.(type) {
	case Put:
		return keyed.Write(c.Key, c.Value)

	case Get:
		if r, ok := out.(Objects); ok {
			return keyed.Read(c.Key, r.Values...)
		}
	}
	return nil
}
