package register

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

// Audit is the audit of a protocol whose servers keep the register in memory only. A message that brings a server a value to
// store returns that from a method Carried() string.
func Audit() engine.Audit { return keyed.Store{Accesses: keyAccesses, Survivors: survivors}.Audit() }

func survivors(g *engine.Global) func(_, value string) bool {
	return func(_, value string) bool {
		for _, n := range g.Nodes {
			if s, ok := n.(Server); ok && s.Stored() == value {
				return true
			}
		}
		return slices.ContainsFunc(g.InFlight(), func(m engine.Envelope) bool {
			carrier, ok := m.Body.(interface{ Carried() string })
			return ok && carrier.Carried() == value
		})
	}
}
