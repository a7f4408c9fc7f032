package cluster

import (
	"math/rand/v2"
	"slices"

	"quorumlab/protocols/internal/recording"
)

// Faults lists what a nemesis can do. Maelstrom has only the first.
func Faults() []string { return []string{"partition", "one-way", "kill", "pause"} }

// A nemesis alternates one kind of fault with its repair, at random intervals. It never affects clients or services.
type nemesis struct {
	*world
	random *rand.Rand
	faults []string // one is chosen each time
	repair func()   // nil unless a fault is in effect
	ended  bool
}

// startNemeses starts one for the network, which strikes at once as Jepsen's does, and one for each fault of processes. Those wait
// first, because a new process has nothing to lose.
func (w *world) startNemeses() (all []*nemesis) {
	for i, faults := range [][]string{{"partition", "one-way"}, {"kill"}, {"pause"}} {
		n := &nemesis{world: w, random: w.stream(faultStreams + i)}
		n.faults = slices.DeleteFunc(faults, func(fault string) bool { return !slices.Contains(w.Nemesis, fault) })
		if len(n.faults) == 0 {
			continue
		}
		all = append(all, n)
		if ofNetwork := i == 0; ofNetwork {
			n.flip()
		} else {
			w.after(upTo(n.random, min(2*w.NemesisInterval, w.TimeLimit)), n.flip)
		}
	}
	return all
}

func (n *nemesis) flip() {
	if n.ended {
		return
	}
	if n.repair != nil {
		n.undo()
	} else {
		n.strike()
	}
	n.after(upTo(n.random, 2*n.NemesisInterval), n.flip)
}

// end repairs the fault in effect, and starts no other.
func (n *nemesis) end() {
	n.ended = true
	if n.repair != nil {
		n.undo()
	}
}

func (n *nemesis) undo() {
	n.repair()
	n.repair = nil
}

func (n *nemesis) strike() {
	nodes := slices.Clone(n.Nodes)
	n.random.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
	switch fault := n.faults[n.random.IntN(len(n.faults))]; fault {
	case "partition":
		n.partition(nodes)
	case "one-way":
		n.oneWay(nodes)
	default:
		n.strikeProcess(fault, nodes)
	}
}

// strikeProcess kills or pauses the first of the nodes that is working, if there is one.
func (n *nemesis) strikeProcess(fault string, nodes []string) {
	i := slices.IndexFunc(nodes, func(name string) bool { return n.machines[name].phase == ready && !n.machines[name].paused })
	if i < 0 {
		return
	}
	m := n.machines[nodes[i]]
	if fault == "kill" {
		n.kill(m)
		n.repair = func() { n.restart(m) }
	} else {
		n.pause(m)
		n.repair = func() { n.resume(m) }
	}
}

// partition chooses among Jepsen's four kinds: one node, less than a third, a minority, or a ring of overlapping majorities. Where
// a cluster is too small for a kind, it isolates one node.
func (n *nemesis) partition(nodes []string) {
	const ring, ringNodesMin = 3, 4
	kind := n.random.IntN(4)
	switch {
	case len(nodes) == 1:
	case kind == ring && len(nodes) >= ringNodesMin:
		n.ring(nodes)
	default:
		size := []int{1, (len(nodes) - 1) / 3, len(nodes) / 2, 1}[kind]
		n.split(nodes[:max(1, size)])
	}
}

func (n *nemesis) split(minority []string) {
	var sides [2][]string
	for _, name := range n.Nodes {
		if slices.Contains(minority, name) {
			sides[0] = append(sides[0], name)
		} else {
			sides[1] = append(sides[1], name)
		}
	}
	for _, a := range sides[0] {
		for _, b := range sides[1] {
			n.cut[link{a, b}], n.cut[link{b, a}] = true, true
		}
	}
	n.inject(recording.Fault{Verb: "partition", Groups: sides[:]})
	n.repair = n.heal
}

// ring leaves each node just enough neighbors on both sides to see a majority.
func (n *nemesis) ring(nodes []string) {
	reach := (len(nodes)/2 + 1) / 2
	for i := range nodes {
		for j := range i {
			if distance := min(i-j, len(nodes)-i+j); distance > reach {
				n.cutLink(link{nodes[j], nodes[i]}, true)
			}
		}
	}
}

// oneWay makes the first node unable to send to the others, or unable to receive from them.
func (n *nemesis) oneWay(nodes []string) {
	outgoing := n.random.IntN(2) == 0
	for _, other := range nodes[1:] {
		if outgoing {
			n.cutLink(link{nodes[0], other}, false)
		} else {
			n.cutLink(link{other, nodes[0]}, false)
		}
	}
}

func (n *nemesis) cutLink(l link, both bool) {
	n.cut[l] = true
	if both {
		n.cut[link{l.to, l.from}] = true
	}
	n.inject(recording.Fault{Verb: "cut", Groups: [][]string{{l.from, l.to}}, Both: both})
	n.repair = n.heal
}

func (w *world) heal() {
	clear(w.cut)
	w.inject(recording.Fault{Verb: "heal", Groups: [][]string{nil}})
}
