package sharding

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
)

// Panel names.
const (
	panelRanges  = "ranges"
	panelWaiting = "waiting"
)

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelRanges, Label: "shard map", Kind: engine.KeyspacePanel, Legend: "the part of the key space that each shard owns"},
		{Name: panelWaiting, Label: "request queues", Kind: engine.QueuePanel, Legend: "requests queued at each shard"},
	}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "router", Shape: engine.Hexagon, Means: "maintains the shard map", AtOnce: true},
		{Name: "idle", Shape: engine.Circle, Means: "a shard with no request to process", AtOnce: true},
		{Name: "busy", Shape: engine.Circle, Means: "a shard that is processing a request", AtOnce: true},
		{Name: "importing", Shape: engine.Dashed, Means: "the destination of a key migration"},
		{Name: "migrating", Shape: engine.Diamond, Means: "the source of a key migration"},
		{Name: "client", Shape: engine.Pill, Means: "reads and writes keys", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Put", Intent: engine.Data, Means: "writes a key", Bulk: true},
		{Name: "Get", Intent: engine.Ask, Means: "reads a key", Bulk: true},
		{Name: "Stored", Intent: engine.Yes, Means: "the write is durable", Bulk: true},
		{Name: "Value", Intent: engine.Yes, Means: "the key's value", Bulk: true},
		{Name: "Sum", Intent: engine.Ask, Means: "requests the sum of all values with a key prefix"},
		{Name: "Gather", Intent: engine.Ask, Means: "requests one shard's partial sum"},
		{Name: "Total", Intent: engine.Yes, Means: "a partial or complete sum"},
		{Name: "Transfer", Intent: engine.Order, Means: "moves an amount from one key to another"},
		{Name: "Add", Intent: engine.Order, Means: "the debit or the credit of a non-atomic transfer"},
		{Name: "Done", Intent: engine.Yes, Means: "the operation succeeded"},
		{Name: "TryAgain", Intent: engine.No, Means: "the operation conflicted with another and can be retried"},
		{Name: "Impossible", Intent: engine.No, Means: "the operation is invalid"},
		{Name: "Prepare", Intent: engine.Ask, Means: "asks a shard to lock a key and vote on a transfer"},
		{Name: "Prepared", Intent: engine.Yes, Means: "a yes vote: the key is locked"},
		{Name: "Refused", Intent: engine.No, Means: "a no vote: the key has a conflict"},
		{Name: "Commit", Intent: engine.Order, Means: "tells a shard to commit its part of a transfer"},
		{Name: "Abort", Intent: engine.Order, Means: "tells a shard to abort its part of a transfer"},
		{Name: "Committed", Intent: engine.Ack, Means: "the shard has committed"},
		{Name: "Ask", Intent: engine.No, Means: "temporary redirect: send only this request to another shard"},
		{Name: "Moved", Intent: engine.No, Means: "permanent redirect: another shard owns the key"},
		{Name: "Locate", Intent: engine.Ask, Means: "asks the router which shard owns a key"},
		{Name: "SetSlot", Intent: engine.Order, Means: "sets a shard's migration state"},
		{Name: "OK", Intent: engine.Ack, Means: "the shard has completed the migration step"},
		{Name: "Migrate", Intent: engine.Data, Means: "transfers a key to the destination shard"},
		{Name: "Migrated", Intent: engine.Ack, Means: "the destination has stored the key"},
		{Name: "Update", Intent: engine.Tell, Means: "the new shard map"},
		{Name: "Meet", Intent: engine.Tell, Means: "a new shard joins the cluster"},
	}
}

// View shows the shard map.
func (r *router) View(v *engine.View) {
	v.Status("router")
	v.Tier(1)
	v.Epoch(int64(r.Now.Version))
	if v.Brief() {
		return
	}
	for _, id := range r.Shards {
		row := v.Row(panelRanges)
		row.Name = id.String()
		r.Now.show(row, id)
	}
}

// show adds a shard's ranges, slots or fraction of the hash space to its row.
func (m *Map) show(row *engine.Row, id engine.NodeID) {
	if at := slices.Index(m.Shards, id); at >= 0 {
		begin, share := engine.PerMillion(0), m.share(id)
		for _, other := range m.Shards[:at] {
			begin += m.share(other)
		}
		row.Stretch(int(begin)+1, int(begin+share)+1, strconv.Itoa(int(share+5000)/10_000)+"%", engine.Unmarked)
		return
	}
	for i, part := range m.Parts {
		if part.Owner != id {
			continue
		}
		at, end, text := i+1, i+2, m.span(i)
		if m.By == bySlots {
			at, end, text = part.Slot+1, m.end(i)+1, strconv.Itoa(part.Slot)+"–"+strconv.Itoa(m.end(i)-1)
		}
		row.Stretch(at, end, text, engine.Unmarked)
	}
}

// span formats range i: A–F, 1001–2000, 2001 onward.
func (m *Map) span(i int) string {
	from := m.Parts[i].Key
	if i+1 == len(m.Parts) {
		if letter(from) {
			return from + "–Z"
		}
		return from + " onward"
	}
	next := m.Parts[i+1].Key
	switch {
	case letter(next):
		if from == "" {
			from = "A"
		}
		return from + "–" + string(next[0]-1)
	case isNumber(next):
		if from == "" {
			from = "1"
		}
		n, _ := strconv.Atoi(next)
		return from + "–" + strconv.Itoa(n-1)
	case from == "":
		return "before " + next
	}
	return from + " to " + next
}

// letter reports whether a key is a single letter from B to Z.
func letter(key string) bool { return len(key) == 1 && 'B' <= key[0] && key[0] <= 'Z' }

// View shows a shard's keys and request queue.
func (s *shard) View(v *engine.View) {
	v.Tier(2)
	v.Place(s.ID.Index())
	v.Status("idle")
	if s.station.Busy() > 0 {
		v.Status("busy")
	}
	for _, p := range s.Parts {
		switch {
		case p.State == importing:
			v.Status("importing")
		case p.State == migrating || p.State == sending:
			v.Status("migrating")
		}
	}
	if len(s.keys) == 1 {
		v.Tally("1 key")
	} else {
		v.Tally("% keys", len(s.keys))
	}
	if v.Brief() {
		return
	}
	v.Field("requests served", s.served)
	for _, k := range s.keys[:min(len(s.keys), keysShown)] {
		v.Field(engine.Plain(k.Key), valueText(k.Value))
	}
	s.showRing(v)
	row := v.Row(panelWaiting)
	for _, w := range s.station.Queue() {
		row.Cell(labelOf(w.Job.What), 0, engine.Unmarked)
	}
}

// labelOf formats a message as its kind and label.
func labelOf(m any) string {
	s := engine.KindOf(m)
	if l, is := m.(engine.Labeler); is {
		s += " " + l.Label()
	}
	return s
}

// showRing shows a shard's virtual nodes and keys on the ring.
func (s *shard) showRing(v *engine.View) {
	m := &s.Now
	if s.Next.Version > 0 {
		m = &s.Next
	}
	if len(m.ring.places) > maxRingPoints {
		return
	}
	for _, p := range m.ring.places {
		if p.Node == s.ID {
			v.Places(hashring.Around(p.At))
		}
	}
	if len(m.ring.places) > maxKeyedRingPoints {
		return
	}
	for _, k := range s.keys[:min(len(s.keys), keysShown)] {
		v.Key(k.Key, hashring.Around(hashring.Murmur3(k.Key)))
	}
}

// The ring is drawn for up to maxRingPoints virtual nodes, and with its keys for up to maxKeyedRingPoints.
const (
	maxRingPoints      = 1200
	maxKeyedRingPoints = 100
)

// keysShown limits the keys listed in the inspector.
const keysShown = 20

// View shows the client's current request.
func (c *client) View(v *engine.View) {
	v.Status("client")
	if c.open != nil {
		v.Field("current request", labelOf(c.open.Request))
	}
}
