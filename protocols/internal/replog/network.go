package replog

import (
	"strings"

	"quorumlab/protocols/engine"
)

// A network is the cut links and stopped nodes that follow from a run's actions.
type network struct {
	cut     map[[2]engine.NodeID]bool
	stopped map[engine.NodeID]bool
	down    map[engine.NodeID]bool // the stopped nodes that the end of a pause does not start
	nodes   []engine.NodeID
	// unknown says that an action has named a region, whose nodes a snapshot does not list.
	unknown bool
}

func newNetwork(nodes []engine.NodeID) *network {
	return &network{cut: map[[2]engine.NodeID]bool{}, stopped: map[engine.NodeID]bool{}, down: map[engine.NodeID]bool{}, nodes: nodes}
}

// connects reports whether two running nodes can exchange messages in both directions.
func (n *network) connects(a, b engine.NodeID) bool {
	return !n.stopped[a] && !n.stopped[b] && (a == b || !n.cut[[2]engine.NodeID{a, b}] && !n.cut[[2]engine.NodeID{b, a}])
}

// givesMajority reports whether a server is connected to a majority of its configuration.
func (n *network) givesMajority(x *server) bool {
	return x.Count(func(id engine.NodeID) bool { return n.connects(x.ID, id) }).Majority
}

// apply applies an action, and reports whether it is one that can change the network.
func (n *network) apply(action engine.Moment) bool {
	switch action.Name {
	case "crash", "lose":
		n.stopped[action.Node], n.down[action.Node] = true, true
	case "pause", "remove":
		n.stopped[action.Node] = true
	case "restart":
		n.stopped[action.Node], n.down[action.Node] = false, false
	case "resume":
		n.stopped[action.Node] = n.down[action.Node]
	case "isolate":
		for _, other := range n.nodes {
			n.set(action.Node, other, true, true)
		}
	case "cut", "heal", "partition":
		n.rewire(action)
		return true
	default:
		return false
	}
	n.unknown = n.unknown || action.Node == 0
	return true
}

func (n *network) set(a, b engine.NodeID, cut, both bool) {
	if n.cut[[2]engine.NodeID{a, b}] = cut; both {
		n.cut[[2]engine.NodeID{b, a}] = cut
	}
}

func (n *network) rewire(action engine.Moment) {
	var ids []engine.NodeID
	var sides []int
	side := 0
	for _, word := range strings.Fields(action.Text)[1:] {
		switch named, err := engine.ParseIDs(word); {
		case word == "|":
			side++
		case err == nil:
			for _, id := range named {
				ids, sides = append(ids, id), append(sides, side)
			}
		case !strings.Contains(word, "="):
			n.unknown = true
			return
		}
	}
	switch {
	case action.Name == "partition":
		for i, a := range ids {
			for j, b := range ids {
				n.set(a, b, sides[i] != sides[j], false)
			}
		}
	case len(ids) == 2:
		n.set(ids[0], ids[1], action.Name == "cut", action.Name == "heal" || strings.HasSuffix(action.Text, "both=true"))
	case action.Name == "heal":
		clear(n.cut)
	}
}
