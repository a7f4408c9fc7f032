package rpc

import "quorumlab/protocols/engine"

// bernoulli returns true with probability part/whole. It draws random bits until one differs from the binary expansion of that fraction.
// This takes two draws on average, which keeps the model checker's branching low.
func bernoulli(part, whole int64, out *engine.Out) bool {
	if part >= whole {
		return true
	}
	for part > 0 {
		bit := 0
		if part *= 2; part >= whole {
			part -= whole
			bit = 1
		}
		if drawn := out.Choose(2); drawn != bit {
			return drawn < bit
		}
	}
	return false
}
