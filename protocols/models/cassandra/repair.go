package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/merkle"
)

// A repair is an anti-entropy session. It compares the replicas of all of the node's ranges, and has each pair that differs stream the
// mismatched ranges to each other.
type repair struct {
	Req   Request // zero if no repair is running
	Op    engine.OpID
	Parts []repairRange
	Waits []streamPair // unacknowledged streams, once the trees have been compared
}

// A repairRange is a token range with its replicas and their Merkle trees.
type repairRange struct {
	Range hashring.Range
	Nodes []engine.NodeID
	Trees []merkle.Tree // parallel to Nodes; a tree without hashes has not arrived yet
}

// A streamPair is the source and destination of a stream.
type streamPair struct{ From, To engine.NodeID }

// session is the timeout of a repair.
type session struct{}

const (
	levels     = 5                  // Merkle tree depth: 32 leaves (our choice; a real tree has up to 2²⁰)
	sessionMax = 30 * engine.Second // our choice
)

// repair requests Merkle trees from every node that shares a range with this one.
func (n *node) repair(op engine.OpID, out *engine.Out, now engine.Time) {
	if n.repairs.Req != (Request{}) {
		out.Return(op, Unsupported{"a repair is already running"})
		return
	}
	r := repair{Req: n.request(), Op: op, Parts: n.parts()}
	var peers []engine.NodeID
	for _, p := range r.Parts {
		for _, id := range p.Nodes {
			if !slices.Contains(peers, id) {
				peers = append(peers, id)
			}
		}
	}
	if len(peers) == 0 {
		out.Note("% has no tokens, so it has nothing to repair.", n.ID)
		out.Return(op, Finished{})
		return
	}
	if n.countUp(peers) < len(peers) {
		out.Note("% cannot run a repair: at least one of % is down.", n.ID, names(peers))
		out.Return(op, Unsupported{"repair failed: a replica is down"})
		return
	}
	out.Note("% starts an anti-entropy repair and requests Merkle trees from the replicas.", n.ID)
	n.repairs = r
	out.SetTimer(session{}, sessionMax)
	for _, id := range peers {
		if id == n.ID {
			n.repairs.addTrees(id, n.trees(r.ranges(id), now))
		} else {
			out.Send(id, Validate{r.Req, r.ranges(id)})
		}
	}
	n.compareTrees(out)
}

// parts returns the ranges of which the node is a replica.
func (n *node) parts() (parts []repairRange) {
	for i, p := range n.ring {
		if nodes := n.tokenReplicas(n.ring, p.At); slices.Contains(nodes, n.ID) {
			parts = append(parts, repairRange{hashring.Range{After: n.ring[(i+len(n.ring)-1)%len(n.ring)].At, UpTo: p.At}, nodes, make([]merkle.Tree, len(nodes))})
		}
	}
	return parts
}

// ranges returns the ranges of the repair that id replicates.
func (r *repair) ranges(id engine.NodeID) (ranges []hashring.Range) {
	for _, p := range r.Parts {
		if slices.Contains(p.Nodes, id) {
			ranges = append(ranges, p.Range)
		}
	}
	return ranges
}

// addTrees records a node's trees, which are in the order of its ranges.
func (r *repair) addTrees(id engine.NodeID, trees []merkle.Tree) {
	for i := range r.Parts {
		if at := slices.Index(r.Parts[i].Nodes, id); at >= 0 && len(trees) > 0 {
			r.Parts[i].Trees[at], trees = trees[0], trees[1:]
		}
	}
}

// trees builds a Merkle tree for each range from the local data.
func (n *node) trees(ranges []hashring.Range, now engine.Time) []merkle.Tree {
	trees := make([]merkle.Tree, len(ranges))
	for i, r := range ranges {
		trees[i] = merkle.New(r, levels)
	}
	for _, row := range n.rows() {
		if row = n.withoutExpired(row, now); len(row) == 0 {
			continue
		}
		at, hash := hashring.Murmur3(row[0].Row), digest(row)
		for i := range trees {
			trees[i].Add(at, hash)
		}
	}
	return trees
}

func (n *node) validated(from engine.NodeID, e Validated, out *engine.Out) {
	if e.Req != n.repairs.Req || n.repairs.Waits != nil {
		out.Aside("% ignores a late validation response.", n.ID)
		return
	}
	n.repairs.addTrees(from, e.Trees)
	n.compareTrees(out)
}

// compareTrees starts streams between the replicas that differ, once all trees have arrived.
func (n *node) compareTrees(out *engine.Out) {
	r := &n.repairs
	for _, p := range r.Parts {
		if slices.ContainsFunc(p.Trees, func(t merkle.Tree) bool { return t.Hashes == nil }) {
			return
		}
	}
	var ranges [][]hashring.Range // parallel to r.Waits
	for _, p := range r.Parts {
		for i, a := range p.Nodes {
			for k, b := range p.Nodes {
				differ := merkle.Differ(p.Trees[i], p.Trees[k])
				if len(differ) == 0 {
					continue
				}
				at := slices.Index(r.Waits, streamPair{a, b})
				if at < 0 {
					at, r.Waits, ranges = len(r.Waits), append(r.Waits, streamPair{a, b}), append(ranges, nil)
				}
				ranges[at] = append(ranges[at], differ...)
			}
		}
	}
	if len(r.Waits) == 0 {
		out.Note("% finishes the repair: the Merkle trees match, so there is nothing to stream.", n.ID)
		n.endRepair(Finished{}, out)
		return
	}
	for i, w := range r.Waits {
		if w.From == n.ID {
			n.stream(w.To, n.ID, r.Req, ranges[i], out)
		} else {
			out.Send(w.From, Sync{r.Req, w.To, ranges[i]})
		}
	}
}

// received handles a stream acknowledgment, for a repair or a decommission.
func (n *node) received(e Received, out *engine.Out) {
	if e.Req == n.leaving.Req && e.Req != (Request{}) {
		n.handleDecommissionAck(e.To, out)
		return
	}
	at := slices.Index(n.repairs.Waits, streamPair{e.From, e.To})
	if e.Req != n.repairs.Req || at < 0 {
		out.Aside("% ignores a late stream acknowledgment.", n.ID)
		return
	}
	if n.repairs.Waits = slices.Delete(n.repairs.Waits, at, at+1); len(n.repairs.Waits) == 0 {
		out.Note("% finishes the repair: the replicas have exchanged the ranges that differed.", n.ID)
		out.Chapter("The repair finishes")
		n.endRepair(Finished{}, out)
	}
}

func (n *node) endRepair(result any, out *engine.Out) {
	out.CancelTimer(session{})
	out.Return(n.repairs.Op, result)
	n.repairs = repair{}
}
