package multileader

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/kit/version"
)

// A leader acknowledges writes immediately and replicates them asynchronously.
type leader struct {
	engine.Config[Params]
	objects  []*entry               // sorted by key
	changed  []string               // keys changed by the last step; the invariant rechecks only these
	pending  []string               // sorted: the keys of the objects with Unacked > 0
	added    map[string]version.Dot // for the monitor: the last local add of each LWW set item, which an older add with a later timestamp can hide
	clients  []lastWrite
	latest   engine.Time // the last timestamp issued; with stamps=hybrid, the latest seen
	timerSet bool        // the merge timer is set
}

// entry is an object and the leaders that have not acknowledged its current state.
type entry struct {
	Object
	Unacked uint64 // one bit per leader, by index
}

func bit(id engine.NodeID) uint64 { return 1 << (id.Index() % 64) }

// others returns the bit mask of all other leaders.
func (n *leader) others() (all uint64) {
	for _, id := range n.Peers() {
		all |= bit(id)
	}
	return all
}

// lastWrite is the response to a client's latest write, kept to deduplicate retries.
type lastWrite struct {
	Client engine.NodeID
	Answer Answer
}

// Disk keys: the list of keys, one object per key, and each client's last response.
const (
	diskKeys    = "keys"
	diskObject  = "object "
	diskClients = "clients"
)

func (n *leader) Step(in engine.Input, out *engine.Out) {
	n.changed = nil
	wasBehind := len(n.pending) > 0
	switch e := in.Event.(type) {
	case engine.Start:
		n.start(e.Disk, out)
	case Ask:
		n.handleRequest(in.From, e, in.Now, out)
	case State:
		n.mergeState(in.From, e, out)
	case Seen:
		for _, k := range e.Keys {
			if o := n.object(k.Key); k.Seen.Covers(o.Seen) {
				n.setUnacked(o, o.Unacked&^bit(in.From))
			}
		}
		out.Aside("% records which changes % has acknowledged.", n.ID, in.From)
	case merge:
		n.timerSet = false
		n.replicate(out)
	}
	if behind := len(n.pending) > 0; behind != wasBehind {
		out.Remember(backlogTopic, "", int64(len(n.pending)))
	}
	n.scheduleMerge(out)
}

func (n *leader) start(disk *engine.Disk, out *engine.Out) {
	n.added = map[string]version.Dot{}
	disk.Get(diskClients, &n.clients)
	for _, key := range engine.Records[string](disk, diskKeys) {
		o := &entry{}
		disk.Get(diskObject+key, &o.Object)
		n.setUnacked(o, n.others())
		at, _ := n.find(key)
		n.objects = order.Insert(n.objects, at, o)
		if n.Params.Stamps != clock {
			n.latest = max(n.latest, o.timestamp())
		}
	}
	if len(n.objects) > 0 {
		out.Note("% recovers its data from disk and will resend it to the other leaders.", n.ID)
	}
}

// find returns the index of key, or the index at which to insert it.
func (n *leader) find(key string) (at int, has bool) {
	low, high := 0, len(n.objects)
	for low < high {
		if mid := (low + high) / 2; n.objects[mid].Key < key {
			low = mid + 1
		} else {
			high = mid
		}
	}
	return low, low < len(n.objects) && n.objects[low].Key == key
}

// object returns the entry for key. For an unknown key it returns an empty entry without storing it.
func (n *leader) object(key string) *entry {
	if at, has := n.find(key); has {
		return n.objects[at]
	}
	return &entry{Object: Object{Key: key}}
}

// store persists an object and records which leaders need it.
func (n *leader) store(o Object, unacked uint64, out *engine.Out) {
	out.Remember(changeTopic, "", 0)
	at, has := n.find(o.Key)
	if !has {
		n.objects = order.Insert(n.objects, at, &entry{})
		out.Append(diskKeys, o.Key)
	}
	n.objects[at] = &entry{Object: o}
	n.setUnacked(n.objects[at], unacked)
	out.Persist(diskObject+o.Key, o)
	n.changed = append(n.changed, o.Key)
}

// setUnacked records which leaders have yet to acknowledge an object.
func (n *leader) setUnacked(o *entry, unacked uint64) {
	o.Unacked = unacked
	switch at, found := slices.BinarySearch(n.pending, o.Key); {
	case unacked > 0 && !found:
		n.pending = order.Insert(n.pending, at, o.Key)
	case unacked == 0 && found:
		n.pending = slices.Delete(n.pending, at, at+1)
	}
}

// handleRequest executes a client's request. For a duplicate write, it only resends the response.
func (n *leader) handleRequest(client engine.NodeID, e Ask, now engine.Time, out *engine.Out) {
	at := 0
	for at < len(n.clients) && n.clients[at].Client != client {
		at++
	}
	if at == len(n.clients) {
		n.clients = append(n.clients, lastWrite{Client: client})
	}
	if done := &n.clients[at].Answer; e.No <= done.No {
		out.Note("% recognizes a duplicate request from % and doesn't apply it again.", n.ID, client)
		if e.No == done.No {
			out.Send(client, *done)
		}
		return
	}
	o := n.object(key(e.What)).Object
	result, change := n.apply(&o, e.What, now, out)
	answer := Answer{e.No, result, change}
	if change.N > 0 {
		n.store(o, n.others(), out)
		n.clients[at].Answer = answer
		out.Persist(diskClients, n.clients)
	}
	storeanswer.Respond(out, client, "")
	out.Send(client, answer)
}

// mergeState merges another leader's state and acknowledges it.
func (n *leader) mergeState(from engine.NodeID, e State, out *engine.Out) {
	seen := make([]Reached, len(e.Objects))
	for i := range e.Objects {
		theirs, mine := &e.Objects[i], n.object(e.Objects[i].Key)
		m := n.Params.merged(&mine.Object, theirs)
		seen[i] = Reached{m.Key, m.Seen}
		n.observe(&mine.Object, theirs, &m, out)
		if n.Params.Stamps == hybrid {
			n.latest = max(n.latest, theirs.timestamp())
		}
		upToDate := uint64(0)
		if theirs.Seen.Covers(m.Seen) {
			upToDate = bit(from)
		}
		if mine.Seen.Covers(theirs.Seen) && !n.Params.AddsUp {
			out.Aside("% already has all of %'s changes to %.", n.ID, from, m.Key)
			n.setUnacked(mine, mine.Unacked&^upToDate)
			continue
		}
		n.explain(from, &mine.Object, &m, out)
		rememberMerge(&mine.Object, theirs, out)
		n.store(m, n.others()&^upToDate, out)
	}
	out.Send(from, Seen{seen})
}

// replicate sends each peer the keys that it has not acknowledged. Keys are sent whole, because a partial set would imply that the other
// items were removed.
func (n *leader) replicate(out *engine.Out) {
	for _, p := range n.Peers() {
		var s State
		for _, key := range n.pending {
			if o := n.object(key); o.Unacked&bit(p) > 0 {
				s.Objects = append(s.Objects, o.Object)
			}
		}
		if len(s.Objects) > 0 {
			out.Aside("% sends % the keys that it has not acknowledged.", n.ID, p)
			out.Send(p, s)
		}
	}
}

// scheduleMerge keeps the merge timer set while any key is unacknowledged.
func (n *leader) scheduleMerge(out *engine.Out) {
	owes := len(n.pending) > 0
	switch {
	case owes && !n.timerSet:
		out.SetTimer(merge{}, n.Params.Merge)
	case !owes && n.timerSet:
		out.CancelTimer(merge{})
	}
	n.timerSet = owes
}

// explain narrates the result of a merge.
func (n *leader) explain(from engine.NodeID, mine, m *Object, out *engine.Out) {
	if len(m.Siblings) > 1 && len(mine.Siblings) == 1 {
		out.Chapter("% keeps siblings", n.ID)
	}
	was, is := &mine.Last.Write, &m.Last.Write
	switch {
	case !out.Explains():
	case was.Name.N > 0 && !is.Seen.Has(was.Name):
		out.Chapter("The last write wins")
		rememberDiscard(m, mine.Last.Stamp, out)
		advantage := "has the later timestamp,"
		if m.Last.Stamp == mine.Last.Stamp {
			advantage = "wins the tie at timestamp"
		}
		out.Note("% discards %: the last write wins, and % from % % %.", n.ID, formatWrite(was.Values), formatWrite(is.Values), from, advantage, m.Last.Stamp.String())
	case m.same(mine):
		out.Note("% merges %'s state, with no change: %.", n.ID, from, m.describe())
	default:
		out.Note("% merges %'s state: %.", n.ID, from, m.describe())
	}
}
