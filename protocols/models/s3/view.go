package s3

import (
	"strconv"

	"quorumlab/protocols/engine"
)

const panelObjects = "objects"

func panels() []engine.Panel {
	return []engine.Panel{{Name: panelObjects, Kind: engine.TablePanel, Legend: "the disk that holds each shard, according to the index; struck out if the last scrub found it missing"}}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "front", Label: "front end", Shape: engine.Double, Means: "serves client requests", AtOnce: true},
		{Name: "index", Shape: engine.Hexagon, Means: "stores object metadata and shard locations", AtOnce: true},
		{Name: "witness", Shape: engine.Square, Means: "tracks writes to each key", AtOnce: true},
		{Name: "changing", Label: "write in flight", Shape: engine.Diamond, Means: "a witness with at least one write in flight"},
		{Name: "disk", Shape: engine.Circle, Means: "stores shards"},
		{Name: "rotten", Label: "corrupt", Shape: engine.Octagon, Means: "a disk with a corrupt shard"},
		{Name: "makes", Label: "rebuilding", Shape: engine.Diamond, Means: "a disk that is rebuilding a shard from the surviving ones", AtOnce: true},
		{Name: "new", Label: "empty", Shape: engine.Dashed, Means: "a disk with no shards"},
		{Name: "client", Shape: engine.Pill, Means: "reads and writes objects", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "PUT", Intent: engine.Data, Means: "uploads an object", Bulk: true},
		{Name: "GET", Intent: engine.Ask, Means: "downloads an object", Bulk: true},
		{Name: "LIST", Intent: engine.Ask, Means: "lists the keys with a prefix", Bulk: true},
		{Name: "DELETE", Intent: engine.Order, Means: "deletes an object", Bulk: true},
		{Name: "200", Intent: engine.Yes, Means: "OK: the request succeeded", Bulk: true},
		{Name: "404", Intent: engine.No, Means: "Not Found: the key does not exist", Bulk: true},
		{Name: "503", Intent: engine.No, Means: "Service Unavailable: the metadata or too many shards are unreachable"},
		{Name: "Store", Intent: engine.Data, Means: "writes a shard to a disk", Bulk: true},
		{Name: "Stored", Intent: engine.Ack, Means: "acknowledges that a shard is on disk", Bulk: true},
		{Name: "Fetch", Intent: engine.Ask, Means: "requests a shard from a disk", Bulk: true},
		{Name: "Piece", Means: "returns a shard, or reports it missing or corrupt", Intent: engine.Yes, Bulk: true},
		{Name: "Changing", Intent: engine.Tell, Means: "notifies the witness that a write is starting", Bulk: true},
		{Name: "Changed", Intent: engine.Tell, Means: "notifies the witness that a write has committed", Bulk: true},
		{Name: "Noted", Intent: engine.Ack, Means: "acknowledges a notification to the witness", Bulk: true},
		{Name: "Current", Intent: engine.Ask, Means: "asks the witness whether a cache entry is still valid", Bulk: true},
		{Name: "Count", Intent: engine.Yes, Means: "returns the write count and whether a write is in flight", Bulk: true},
		{Name: "Commit", Intent: engine.Order, Means: "commits a PUT or DELETE to the index", Bulk: true},
		{Name: "Committed", Intent: engine.Ack, Means: "acknowledges a commit", Bulk: true},
		{Name: "Load", Intent: engine.Ask, Means: "requests metadata from the index", Bulk: true},
		{Name: "Loaded", Intent: engine.Yes, Means: "returns metadata from the index", Bulk: true},
		{Name: "Check", Intent: engine.Beat, Means: "asks a disk to verify and list its shards", Bulk: true},
		{Name: "Inventory", Intent: engine.Beat, Means: "lists a disk's intact shards", Bulk: true},
		{Name: "Repair", Intent: engine.Order, Means: "asks a disk to rebuild a shard"},
		{Name: "Drop", Intent: engine.Tell, Means: "tells a disk to delete obsolete shards", Bulk: true},
	}
}

// Display limits.
const (
	objectsShown = 12
	piecesShown  = 12
)

// Layout columns. Front ends talk to all other nodes, so they are in the middle.
const (
	tierClients = iota
	tierFronts
	tierDisks
)

// The index and the witness are drawn below the clients.
const (
	placeIndex = 100 + iota
	placeWitness
)

// View draws a front end with its cache size and pending requests.
func (f *front) View(v *engine.View) {
	v.Status("front")
	v.Tier(tierFronts)
	if len(f.requests) > 0 {
		v.Tally("% in flight", len(f.requests))
	}
	if v.Brief() {
		return
	}
	v.Field("cache entries", len(f.cache))
	for i := range f.requests {
		v.Field(f.requests[i].Ask.Kind(), f.requests[i].Ask.Label())
	}
}

// View draws the index with each object's shard locations.
func (x *index) View(v *engine.View) {
	v.Status("index")
	v.Tier(tierClients)
	v.Place(placeIndex)
	if len(x.missing) > 0 {
		v.Tally("% missing", len(x.missing))
	}
	if v.Brief() {
		return
	}
	v.Field("objects", len(x.entries))
	for i := 0; i < len(x.entries) && i < objectsShown; i++ {
		e := x.entries[i]
		row := v.Row(panelObjects)
		row.Name = engine.Plain(e.Key)
		for n, at := range e.At {
			mark := engine.Committed
			for _, m := range x.missing {
				if m.Write == e.Write && m.N == n {
					mark = engine.Undone
				}
			}
			row.Cell(at.String(), 0, mark)
		}
	}
	if more := len(x.entries) - objectsShown; more > 0 {
		v.Row(panelObjects).Cell("and "+strconv.Itoa(more)+" more", 0, engine.Unmarked)
	}
}

// View draws the witness with its write counts.
func (w *witness) View(v *engine.View) {
	v.Status("witness")
	v.Tier(tierClients)
	v.Place(placeWitness)
	if len(w.open) > 0 {
		v.Status("changing")
	}
	if v.Brief() {
		return
	}
	for i := 0; i < len(w.keys) && i < objectsShown; i++ {
		v.Field("writes to "+engine.Plain(w.keys[i].Key), w.keys[i].Count)
	}
}

// View draws a disk with its shards.
func (d *disk) View(v *engine.View) {
	v.Tier(tierDisks)
	v.Place(d.ID.Index())
	switch {
	case len(d.rebuilds) > 0:
		v.Status("makes")
	case len(d.pieces) == 0:
		v.Status("new")
	case d.corrupt > 0:
		v.Status("rotten")
	default:
		v.Status("disk")
	}
	switch len(d.pieces) {
	case 0:
	case 1:
		v.Tally("%", pieceName(d.pieces[0].Key, d.pieces[0].N))
	default:
		v.Tally("% shards", len(d.pieces))
	}
	if v.Brief() {
		return
	}
	for i := 0; i < len(d.pieces) && i < piecesShown; i++ {
		v.Field(pieceName(d.pieces[i].Key, d.pieces[i].N), string(d.pieces[i].Bytes))
	}
}

// View draws a client with its pending request.
func (c *client) View(v *engine.View) {
	v.Status("client")
	v.Tier(tierClients)
	v.Place(c.ID.Index())
	if c.command != nil && !v.Brief() {
		v.Field("pending request", engine.TextOf(c.command))
	}
}
