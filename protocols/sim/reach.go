package sim

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Passes implements [engine.Links].
func (w *World) Passes(from, to engine.NodeID) bool {
	a, b := w.slot(from), w.slot(to)
	if a < 0 || b < 0 || !w.nodes[a].runs() || !w.nodes[b].runs() {
		return false
	}
	if a == b {
		return true
	}
	holds := func(h Hold) bool { return h.Kind == "" && (h.From == 0 || h.From == from) && (h.To == 0 || h.To == to) }
	loss := w.settings.Loss
	for _, own := range w.net.own[wayKey(a, b)] {
		if own.Kind == "" && own.Loss > 0 {
			loss = own.Loss
		}
	}
	return !w.net.peek(a, b).cut && loss < totalLoss && !slices.ContainsFunc(w.net.rules, holds)
}

const totalLoss engine.PerMillion = 1_000_000

// runs reports whether a node takes steps without a person's help.
func (n *node) runs() bool {
	return n.up && !n.removed && !n.ended() && !n.paused && (!n.manual || n.patience > 0)
}
