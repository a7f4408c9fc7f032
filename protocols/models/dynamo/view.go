package dynamo

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/lives"
)

// Panel names.
const (
	panelVersions = "versions"
	panelHints    = "hints"
	panelRing     = "ring"
)

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelVersions, Kind: engine.TablePanel, Legend: "each node's versions of each key, with their vector clocks; unreconciled siblings are marked as in doubt"},
		{Name: panelHints, Kind: engine.QueuePanel, Legend: "hinted replicas waiting to be handed off to their intended nodes"},
		{Name: panelRing, Kind: engine.KeyspacePanel, Legend: "each node's ranges on the ring; lighter ranges are those that it replicates for a preceding node"},
	}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "ready", Shape: engine.Circle, Means: "stores its replicas and serves requests", AtOnce: true},
		{Name: "coordinates", Label: "coordinator", Shape: engine.Hexagon, Means: "is waiting for replicas to respond to a client's request", AtOnce: true},
		{Name: "keeps hints", Label: "holding hints", Shape: engine.Diamond, Means: "stores hinted replicas for other nodes"},
		{Name: "cut off", Label: "isolated", Shape: engine.Dashed, Means: "cannot reach at least half of the other nodes", AtOnce: true},
		{Name: "outside", Label: "not in the ring", Shape: engine.Octagon, Means: "has not joined the ring, or has left it", AtOnce: true},
		{Name: "client", Shape: engine.Pill, Means: "issues puts and gets", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Put", Intent: engine.Data, Means: "a client's write, with the context of the versions that it replaces", Bulk: true},
		{Name: "PutOk", Intent: engine.Yes, Means: "W nodes have stored the write", Bulk: true},
		{Name: "Get", Intent: engine.Ask, Means: "a client's read", Bulk: true},
		{Name: "GetOk", Intent: engine.Yes, Means: "all causally unrelated versions of the key", Bulk: true},
		{Name: "Unavailable", Intent: engine.No, Means: "too few replicas are reachable for a strict quorum"},
		{Name: "Store", Intent: engine.Data, Means: "replicates a new version, with a hint if it is meant for another node", Bulk: true},
		{Name: "Stored", Intent: engine.Ack, Means: "the replica has written the version to disk", Bulk: true},
		{Name: "Fetch", Intent: engine.Ask, Means: "a request for a replica's versions of a key", Bulk: true},
		{Name: "Versions", Intent: engine.Tell, Means: "a replica's versions of the key", Bulk: true},
		{Name: "Repair", Intent: engine.Data, Means: "read repair: the latest versions, sent to a stale replica", Bulk: true},
		{Name: "Handoff", Intent: engine.Data, Means: "delivers a hinted replica or a transferred key to its owner", Bulk: true},
		{Name: "HandedOff", Intent: engine.Ack, Means: "the owner has stored the handoff, so the sender can delete its copy", Bulk: true},
		{Name: "Tree", Intent: engine.Tell, Means: "Merkle tree hashes to compare for anti-entropy"},
		{Name: "Leaves", Intent: engine.Data, Means: "the keys in the ranges whose Merkle tree leaves differ"},
		{Name: "Gossip", Intent: engine.Beat, Means: "the sender's view of ring membership", Bulk: true},
	}
}

func spans() []engine.Span {
	return []engine.Span{
		{Name: "coordinates", Label: "coordinating", Means: "is coordinating a client's request", Holds: engine.SpanOf(func(n *node) (bool, engine.Time) { return len(n.requests) > 0, 0 })},
		{Name: "hints", Label: "holding hints", Means: "holds hinted replicas for other nodes", Holds: engine.SpanOf(func(n *node) (bool, engine.Time) { return n.hints() > 0, 0 })},
	}
}

func (n *node) status() string {
	switch {
	case !n.isIn(n.ID):
		return "outside"
	case 2*len(n.down) >= len(n.members)-1 && len(n.down) > 0:
		return "cut off"
	case len(n.requests) > 0:
		return "coordinates"
	case n.hints() > 0:
		return "keeps hints"
	}
	return "ready"
}

// Limits on what is drawn per node.
const (
	rowsMax   = 12  // keys
	hintsMax  = 12  // hinted versions
	rangesMax = 100 // ring ranges, and keys shown on the ring
	placesMax = 1200
)

// View draws a node and its data.
func (n *node) View(v *engine.View) {
	v.Status(n.status())
	if hints := n.hints(); hints > 0 {
		v.Tally("%", say.Count(hints, "hint", "hints"))
	}
	v.Place(n.ID.Index())
	if v.Brief() {
		return
	}
	v.Field("keys", len(n.objects))
	if len(n.down) > 0 {
		v.Field("unreachable", n.down)
	}
	n.viewRing(v)
	var hints *engine.Row
	left := hintsMax
	for i := range n.objects {
		o := n.objects[i]
		if i < rowsMax && len(o.Versions) > 0 {
			o.view(v, n.ID)
		}
		for _, h := range o.Hints {
			for j := 0; j < len(h.Versions) && left > 0; j++ {
				if hints == nil {
					hints = v.Row(panelHints)
				}
				hints.Cell(o.Key+" "+h.Versions[j].Value+" for "+h.For.String(), 0, engine.Doubtful)
				left--
			}
		}
	}
	if more := len(n.objects) - rowsMax; more > 0 {
		v.Row(panelVersions).Cell("and "+say.Count(more, "more key", "more keys"), 0, engine.Unmarked)
	}
}

func (o *object) view(v *engine.View, id engine.NodeID) {
	row, mark := v.Row(panelVersions), engine.Committed
	row.Name = engine.Plain(id.String() + " " + o.Key)
	if len(o.Versions) > 1 {
		mark = engine.Doubtful
	}
	for i := range o.Versions {
		row.Cell(o.Versions[i].Value+" "+o.Versions[i].clock(), 0, mark)
	}
}

// viewRing draws the node's tokens, keys and ranges.
func (n *node) viewRing(v *engine.View) {
	if len(n.ring.places) > placesMax {
		return
	}
	for _, p := range n.ring.places {
		if p.Node == n.ID {
			v.Places(hashring.Around(p.At))
		}
	}
	if len(n.ring.places) > rangesMax {
		return
	}
	for i := 0; i < len(n.objects) && i < rangesMax; i++ {
		if len(n.objects[i].Versions) > 0 {
			v.Key(n.objects[i].Key, hashring.Around(n.objects[i].At))
		}
	}
	const whole = 1_000_000
	row, top := v.Row(panelRing), engine.Unmarked
	var last hashring.Range // the range that wraps around
	for _, r := range n.ring.ranges(n.Params.N) {
		mark := engine.Copy
		switch {
		case len(r.Nodes) > 0 && r.Nodes[0] == n.ID:
			mark = engine.Unmarked
		case !n.among(r.Nodes):
			continue
		}
		after, to := int(hashring.Around(r.After)), int(hashring.Around(r.UpTo))
		if after >= to {
			last, top, after = r, mark, 0
		}
		if after < to {
			row.Stretch(after+1, to+1, share(after, to), mark)
		}
	}
	if after := int(hashring.Around(last.After)); len(last.Nodes) > 0 && after < whole {
		row.Stretch(after+1, whole+1, share(after, whole), top)
	}
}

func share(after, to int) string { return strconv.Itoa((to-after+5000)/10_000) + "%" }

func (n *node) among(ids []engine.NodeID) bool {
	for _, id := range ids {
		if id == n.ID {
			return true
		}
	}
	return false
}

// View draws a client and its contexts.
func (c *client) View(v *engine.View) {
	v.Status("client")
	if v.Brief() {
		return
	}
	v.Field("operations", lives.Count(c.count))
	for i := range min(len(c.keys), rowsMax) {
		if seen := c.keys[i].Past.Seen.String(); seen != "" {
			v.Field("context for "+engine.Plain(c.keys[i].Key), seen)
		}
	}
}
