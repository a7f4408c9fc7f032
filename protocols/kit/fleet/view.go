package fleet

import (
	"slices"

	"quorumlab/protocols/engine"
)

// The statuses of instances, from their own point of view, and of callers.
const (
	Starting = "starting"
	Listed   = "listed"
	Doubted  = "in doubt"
	Expired  = "expired"
	Ended    = "ended"
	Calling  = "calling"
)

// Statuses returns the legend entries for instances and callers.
func Statuses() []engine.Status {
	return []engine.Status{
		{Name: Listed, Label: "registered", Shape: engine.Circle, Means: "an instance whose registration has been acknowledged", AtOnce: true},
		{Name: Doubted, Label: "unconfirmed", Shape: engine.Diamond, Means: "an instance that cannot confirm its registration with the registry", AtOnce: true},
		{Name: Expired, Shape: engine.Octagon, Means: "an instance whose registration has expired or been removed", AtOnce: true},
		{Name: Starting, Shape: engine.Dashed, Means: "an instance that has not registered yet", AtOnce: true},
		{Name: Ended, Label: "stopped", Shape: engine.Dashed, Means: "an instance that has shut down", AtOnce: true},
		{Name: Calling, Label: "caller", Shape: engine.Pill, Means: "a client that calls the instances in its list", AtOnce: true},
	}
}

// Kinds describes the messages that callers and instances exchange.
func Kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Request", Intent: engine.Ask, Means: "a call to an instance", Bulk: true},
		{Name: "Response", Intent: engine.Yes, Means: "the instance's response", Bulk: true},
	}
}

// The panels that all registries share. Registry has a row per server, and Lists a row per caller.
const (
	Registry = "registry"
	Lists    = "lists"
)

// Panels returns the Registry and Lists panels.
func Panels() []engine.Panel {
	return []engine.Panel{
		{Name: Registry, Kind: engine.TablePanel, Legend: "the instances registered on each server; an entry is in doubt if its lease has expired but it has not been removed yet"},
		{Name: Lists, Label: "instance lists", Kind: engine.TablePanel, Legend: "each caller's cached list of instances", OnStage: true},
	}
}

// Show adds a node's row to a panel, with one column per instance so that rows line up. An instance that was added after the node started gets
// a cell only if the node knows about it.
func Show(v *engine.View, panel string, instances []engine.NodeID, has func(id engine.NodeID) (engine.Mark, bool)) {
	if v.Brief() {
		return
	}
	row := v.Row(panel)
	for n := range maxInstances {
		id := engine.ID(Instance, n+1)
		if mark, is := has(id); is {
			row.Cell(id.String(), 0, mark)
		} else if slices.Contains(instances, id) {
			row.Cell("–", 0, engine.Unmarked)
		}
	}
}
