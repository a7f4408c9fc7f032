package espresso

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

func store() keyed.Store { return keyed.Store{Accesses: keyAccesses, Logs: surviving} }

// keyAccesses describes an operation for the model, the consistency checkers and the audit.
func keyAccesses(in, out any) []engine.Access {
	switch c := in.(type) {
	case Put:
		return keyed.Write(c.Key, c.Value)

	case Get:
		r, _ := out.(Value)
		return keyed.Read(c.Key, r.Value)
	}
	return nil
}
