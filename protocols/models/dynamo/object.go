package dynamo

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/version"
)

// An object is a node's state for one key.
type object struct {
	record

	// The object's contribution to the Merkle trees and hint counts when it was last saved.
	leaf       uint64
	hintCounts []hintCount
}

// A hintCount is the number of hinted versions held for a node.
type hintCount struct {
	For      engine.NodeID
	Versions int
}

// A record is the persisted part of an object. It is written atomically.
type record struct {
	Key      string
	At       uint64    // position on the ring
	Versions []Version // versions stored as a replica of the key
	Hints    []hint    // sorted by target node
	Hinted   int       // number of hints ever created
	Count    int       // this node's last clock counter for the key; outlives the versions
}

// A hint holds versions for another node until it acknowledges them.
type hint struct {
	For      engine.NodeID
	N        int // sequence number, so that an ack for an earlier hint does not match this one
	Versions []Version
}

// Storage keys: the membership history, the initial clock counter, the list of keys, and one object per key.
const (
	diskMembers = "members"
	diskFirst   = "first"
	diskKeys    = "keys"
	diskObject  = "object "
)

// objectsOn reads the objects from a disk, sorted by key.
func objectsOn(disk *engine.Disk) (objects []*object) {
	keys := engine.Records[string](disk, diskKeys)
	order.Strings(keys)
	for _, key := range keys {
		o := &object{record: record{Key: key, At: hashring.MD5(key)}}
		disk.Get(diskObject+key, &o.record)
		objects = append(objects, o)
	}
	return objects
}

func (n *node) load(disk *engine.Disk) {
	n.objects = objectsOn(disk)
	for _, o := range n.objects {
		n.summarize(o)
	}
}

// at returns the index of a key's object, or where to insert it.
func (n *node) at(key string) (at int, has bool) {
	return slices.BinarySearchFunc(n.objects, key, func(o *object, key string) int { return strings.Compare(o.Key, key) })
}

// open returns the object for a key, creating it if necessary. The caller saves any changes.
func (n *node) open(key string, out *engine.Out) *object {
	at, has := n.at(key)
	if !has {
		n.objects = order.Insert(n.objects, at, &object{record: record{Key: key, At: hashring.MD5(key), Count: n.first}})
		out.Append(diskKeys, key)
	}
	return n.objects[at]
}

func (n *node) save(o *object, out *engine.Out) {
	out.Persist(diskObject+o.Key, o.record)
	n.summarize(o)
}

// summarize updates the Merkle trees and the counts of hints after an object has changed.
func (n *node) summarize(o *object) {
	leaf := o.hash()
	n.forest.add(o.At, o.leaf^leaf)
	o.leaf = leaf
	for _, d := range o.hintCounts {
		n.countHints(d.For, -d.Versions)
	}
	o.hintCounts = nil
	for _, h := range o.Hints {
		o.hintCounts = append(o.hintCounts, hintCount{h.For, len(h.Versions)})
		n.countHints(h.For, len(h.Versions))
	}
}

func (n *node) countHints(id engine.NodeID, versions int) {
	i := 0
	for i < len(n.hintCounts) && n.hintCounts[i].For < id {
		i++
	}
	if i == len(n.hintCounts) || n.hintCounts[i].For != id {
		n.hintCounts = order.Insert(n.hintCounts, i, hintCount{For: id})
	}
	if n.hintCounts[i].Versions += versions; n.hintCounts[i].Versions == 0 {
		n.hintCounts = slices.Delete(n.hintCounts, i, i+1)
	}
}

// all returns the object's versions, including hinted ones.
func (o *object) all() []Version {
	all := o.Versions
	for i := range o.Hints {
		all = merge(all, o.Hints[i].Versions)
	}
	return all
}

// has returns all local versions of a key.
func (n *node) has(key string) []Version {
	if at, has := n.at(key); has {
		return n.objects[at].all()
	}
	return nil
}

// take stores versions of a key: as a replica if this node is one, and otherwise as hints for all of the replicas.
func (n *node) take(key string, vs []Version, out *engine.Out) {
	o := n.open(key, out)
	changed := n.spread(o, vs, out)
	if changed {
		n.save(o, out)
	}
	observeKept(key, vs, out)
	n.scheduleHandoff(out)
}

// spread adds versions to the object's own set or to its hints, according to the preference list.
func (n *node) spread(o *object, vs []Version, out *engine.Out) (changed bool) {
	homes := n.ring.prefer(o.At, n.Params.N, nil)
	if n.owns(homes) {
		return o.add(&o.Versions, vs, out)
	}
	for _, h := range homes {
		changed = o.add(o.hint(h), vs, out) || changed
	}
	return changed
}

// owns reports whether the node stores a key as a replica: it is in the preference list, or the list has fewer than N nodes.
func (n *node) owns(homes []engine.NodeID) bool {
	return slices.Contains(homes, n.ID) || len(homes) < n.Params.N
}

// hint returns the hinted versions for a node, creating the hint if necessary.
func (o *object) hint(whose engine.NodeID) *[]Version {
	i := 0
	for i < len(o.Hints) && o.Hints[i].For < whose {
		i++
	}
	if i == len(o.Hints) || o.Hints[i].For != whose {
		o.Hinted++
		o.Hints = order.Insert(o.Hints, i, hint{For: whose, N: o.Hinted})
	}
	return &o.Hints[i].Versions
}

// add merges versions into a set.
func (o *object) add(set *[]Version, vs []Version, out *engine.Out) (changed bool) {
	was := *set
	*set = merge(was, vs)
	if out.Observes() {
		observeDropped(o.Key, was, vs, *set, out)
	}
	return !same(was, *set)
}

// dots returns the dot of each version.
func dots(vs []Version) []version.Dot {
	all := make([]version.Dot, len(vs))
	for i := range vs {
		all[i] = vs[i].Dot
	}
	return all
}
