package chubby

import (
	"quorumlab/protocols/engine"
)

// keyAccesses describes an operation for the consistency checkers. The cell's file is a single register.
func keyAccesses(in, out any) []engine.Access {
	switch c := in.(type) {
	case WriteFile:
		return []engine.Access{{Kind: engine.WriteAccess, Value: c.Value}}
	case ReadFile:
		if r, ok := out.(Contents); ok {
			return []engine.Access{{Value: r.Value}}
		}
	}
	return nil
}
