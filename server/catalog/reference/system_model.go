package reference

import "quorumlab/protocols/engine"

// A SystemModel names a protocol's assumptions in the standard terms. They are what its invariants need; progress may need more.
type SystemModel struct{ Links, Nodes, Timing string }

// SystemModelOf classifies a protocol's assumptions.
func SystemModelOf(a engine.Assumptions) SystemModel {
	m := SystemModel{Links: "fair-loss", Nodes: "crash-recovery", Timing: "asynchronous"}
	if a.Reliable {
		m.Links = "reliable"
	}
	if a.FIFO {
		m.Links += " FIFO"
	}
	switch a.Crashes {
	case engine.Stop:
		m.Nodes = "crash-stop"
	case engine.Never:
		m.Nodes = "fault-free"
	}
	switch {
	case a.Synchronous:
		m.Timing = "synchronous"
	case a.ReadsClock:
		m.Timing = "asynchronous with clocks"
	}
	return m
}

// String returns the model as a phrase: "fair-loss links, crash-recovery nodes, asynchronous".
func (m SystemModel) String() string { return m.Links + " links, " + m.Nodes + " nodes, " + m.Timing }
