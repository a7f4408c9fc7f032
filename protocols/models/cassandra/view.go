package cassandra

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/sstable"
)

// Panel names.
const (
	panelTables = "tables"
	panelHints  = "hints"
	panelGossip = "gossip"
	panelRing   = "ring"
)

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelTables, Label: "SSTables", Kind: engine.TablePanel, Legend: "each node's SSTables and memtable; a deleted cell is a tombstone"},
		{Name: panelHints, Kind: engine.QueuePanel, Legend: "hints stored for replicas that missed a write"},
		{Name: panelGossip, Kind: engine.TablePanel, Legend: "each node's view of the cluster, with the nodes that it has marked down"},
		{Name: panelRing, Kind: engine.KeyspacePanel, Legend: "the token ring: each node's primary ranges, and the token of each row", OnStage: true},
	}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "up", Shape: engine.Circle, Means: "a node in the ring that stores rows", AtOnce: true},
		{Name: "coordinating", Shape: engine.Hexagon, Means: "a node that is waiting for replicas to respond to a client's request", AtOnce: true},
		{Name: "cut off", Label: "isolated", Shape: engine.Dashed, Means: "a node that has marked most of the other nodes down", AtOnce: true},
		{Name: "leaving", Shape: engine.Diamond, Means: "a node that is being decommissioned", AtOnce: true},
		{Name: "outside the ring", Label: "coordinator only", Shape: engine.Dashed, Means: "a node without tokens, which only coordinates requests", AtOnce: true},
		{Name: "starting", Shape: engine.Diamond, Means: "a node with an empty disk that is in its shadow round or streaming data", AtOnce: true},
		{Name: "failed to start", Shape: engine.Octagon, Means: "a node with an empty disk whose address is already in the ring", AtOnce: true},
		{Name: "idle", Shape: engine.Pill, Means: "a client with no request in flight", AtOnce: true},
		{Name: "waiting", Shape: engine.Pill, Means: "a client that is waiting for a response", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "QUERY", Intent: engine.Ask, Means: "a client's CQL statement", Bulk: true},
		{Name: "RESULT", Intent: engine.Yes, Means: "the result of a statement", Bulk: true},
		{Name: "ERROR", Intent: engine.No, Means: "too few replicas are up (Unavailable) or responded in time (timeout)", Bulk: true},
		{Name: "MUTATION_REQ", Intent: engine.Data, Means: "a write from the coordinator to a replica", Bulk: true},
		{Name: "MUTATION_RSP", Intent: engine.Ack, Means: "the replica has appended the write to its commit log", Bulk: true},
		{Name: "READ_REQ", Intent: engine.Ask, Means: "a request for a row or its digest", Bulk: true},
		{Name: "READ_RSP", Intent: engine.Tell, Means: "a replica's copy of the row, or its digest", Bulk: true},
		{Name: "READ_REPAIR_REQ", Intent: engine.Data, Means: "data that a read found missing on this replica", Bulk: true},
		{Name: "READ_REPAIR_RSP", Intent: engine.Ack, Means: "the replica has applied the read repair", Bulk: true},
		{Name: "HINT_REQ", Intent: engine.Data, Means: "replays writes that the replica missed"},
		{Name: "HINT_RSP", Intent: engine.Ack, Means: "the replica has applied the hints"},
		{Name: "VALIDATION_REQ", Intent: engine.Ask, Means: "a request to build Merkle trees for some token ranges"},
		{Name: "VALIDATION_RSP", Intent: engine.Tell, Means: "one Merkle tree per range"},
		{Name: "SYNC_REQ", Intent: engine.Order, Means: "a request to stream the ranges that differ to another replica"},
		{Name: "STREAM", Intent: engine.Data, Means: "rows streamed for a repair, decommission or node replacement"},
		{Name: "RECEIVED", Intent: engine.Ack, Means: "acknowledges streamed rows"},
		{Name: "GOSSIP_DIGEST_SYN", Intent: engine.Beat, Means: "starts a gossip exchange with the sender's digest of every endpoint", Bulk: true},
		{Name: "GOSSIP_DIGEST_ACK", Intent: engine.Beat, Means: "newer endpoint states, and digests of the states that the sender needs", Bulk: true},
		{Name: "GOSSIP_DIGEST_ACK2", Intent: engine.Beat, Means: "the endpoint states requested in the ACK", Bulk: true},
		{Name: "ECHO_REQ", Intent: engine.Beat, Means: "checks that a node is reachable before it is marked up"},
		{Name: "ECHO_RSP", Intent: engine.Beat, Means: "confirms that the node is reachable"},
	}
}

// View draws a node and its data.
func (n *node) View(v *engine.View) {
	if n.starting() {
		v.Status("starting")
		if n.Ended() {
			v.Status("failed to start")
		}
		return
	}
	self := n.self()
	down := 0
	for _, e := range n.endpoints {
		if !n.alive(e.Node) {
			down++
		}
	}
	switch {
	case self.Leaving:
		v.Status("leaving")
	case 2*down > len(n.endpoints)-1:
		v.Status("cut off")
	case len(n.writes)+len(n.reads) > 0:
		v.Status("coordinating")
	case self.Tokens == 0:
		v.Status("outside the ring")
	default:
		v.Status("up")
	}
	for i, p := range n.ring {
		if p.Node == n.ID {
			v.Place(i)
			break
		}
	}
	if v.Brief() {
		return
	}
	n.viewRing(v)
	n.viewTables(v)
	for _, q := range n.hints {
		row := v.Row(panelHints)
		row.Name = n.ID.String() + " for " + q.For.String()
		for _, h := range q.Hints[:min(len(q.Hints), cellsShown)] {
			row.Cell(rowText(h.Cells), 0, engine.Unmarked)
		}
	}
	row := v.Row(panelGossip)
	for _, e := range n.endpoints {
		text, mark := e.Node.String(), engine.Committed
		if !n.alive(e.Node) {
			text, mark = text+" down", engine.Undone
		}
		row.Cell(text, 0, mark)
	}
}

// cellsShown is the maximum number of cells drawn per SSTable or hint queue.
const cellsShown = 12

func (n *node) viewTables(v *engine.View) {
	v.Field("SSTables", len(n.store.Tables))
	v.Field("memtable", plural(len(n.store.Memtable), "cell"))
	show := func(name string, cells []sstable.Cell) {
		row := v.Row(panelTables)
		row.Name = n.ID.String() + " " + name
		for _, c := range cells[:min(len(cells), cellsShown)] {
			mark, name := engine.Committed, cellName(c)
			if c.Deleted {
				mark, name = engine.Undone, name+" deleted"
			} else {
				name += "=" + c.Value
			}
			row.Cell(name, 0, mark)
		}
		if more := len(cells) - cellsShown; more > 0 {
			row.Cell("and "+strconv.Itoa(more)+" more", 0, engine.Unmarked)
		}
	}
	for i := range n.store.Tables {
		show("SSTable "+strconv.Itoa(len(n.store.Tables)-i), n.store.Tables[i].Cells)
	}
	show("memtable", n.store.Memtable)
}

// viewRing draws the node's tokens, its primary ranges and the tokens of its rows.
func (n *node) viewRing(v *engine.View) {
	row := v.Row(panelRing)
	around := func(i int) int { return int(hashring.Around(n.ring[i].At)) }
	last := len(n.ring) - 1
	for i, p := range n.ring {
		if p.Node != n.ID {
			continue
		}
		v.Places(hashring.Around(p.At))
		if i > 0 {
			stretch(row, around(i-1), around(i))
		} else {
			stretch(row, 0, around(0))
		}
	}
	if len(n.ring) > 0 && n.ring[0].Node == n.ID { // its range wraps around
		stretch(row, around(last), whole)
	}
	cells := 0
	for _, run := range runs(&n.store.Store) {
		cells += len(run)
	}
	if cells > keyedCells {
		return
	}
	for _, row := range n.rows() {
		if len(live(row)) > 0 {
			v.Key(row[0].Row, hashring.Around(hashring.Murmur3(row[0].Row)))
		}
	}
}

// keyedCells is the most cells that a node can have and still draw its rows on the ring.
const keyedCells = 100

// whole is the length of the ring in view coordinates.
const whole = 1_000_000

// stretch adds a range to a panel row, labeled with its percentage of the ring.
func stretch(row *engine.Row, from, to int) {
	if from < to {
		row.Stretch(from+1, to+1, strconv.Itoa((to-from+5000)/10_000)+"%", engine.Unmarked)
	}
}

// View draws a client.
func (c *client) View(v *engine.View) {
	v.Status("idle")
	if c.open {
		v.Status("waiting")
		v.Tally("%", keyOf(c.statement))
		v.Field("coordinator", c.coordinator(c.try))
	}
	v.Field("statements", lives.Count(c.no))
}
