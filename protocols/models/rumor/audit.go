package rumor

import (
	"slices"

	"quorumlab/protocols/engine"
)

// lostRumor reports the acknowledged rumors if no site stores one, and none is in flight. Sites that it missed count as residue, not
// as loss.
func lostRumor(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	if anyKnows(g) || slices.ContainsFunc(g.InFlight(), func(m engine.Envelope) bool { return m.Body == Push{} || m.Body == News{} }) {
		return nil
	}
	for i := range ops {
		if ops[i].Acknowledged() {
			lost = append(lost, engine.Harm{Op: ops[i].ID, Text: ops[i].Client.String() + " acknowledged the rumor, but no site stores it"})
		}
	}
	return lost
}
