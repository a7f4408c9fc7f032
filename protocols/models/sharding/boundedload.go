package sharding

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/hashring"
)

// A home records where a key was placed under bounded loads. The placement depends on the loads at that time, so it can't be recomputed.
type home struct {
	Key   string
	Shard engine.NodeID
}

// onDiskHomes is the disk key of the log of homes.
const onDiskHomes = "homes"

// place returns the shard for a key that is about to be written. With bounded loads, a new key goes to the first shard on the ring that has
// room.
func (r *router) place(key string, out *engine.Out) engine.NodeID {
	if _, settled := r.homes[key]; settled || r.Now.Bound == 0 {
		return r.owner(key)
	}
	has := map[engine.NodeID]int{}
	for _, at := range r.homes { // order: they are counted
		has[at]++
	}
	room := hashring.Room(len(r.homes)+1, len(r.Now.Shards), r.Now.Bound)
	at, passed := r.Now.ring.places.Place(hashring.Murmur3(key), func(id engine.NodeID) bool { return has[id] >= room })
	if passed > 0 {
		out.Aside("% places % on %, skipping % already at the bound of %.", r.ID, key, at, say.Count(passed, "shard", "shards"), say.Count(room, "key", "keys"))
	}
	r.homes[key] = at
	out.Append(onDiskHomes, home{key, at})
	return at
}

// displaced returns the percentage of keys that are not on their ring owner.
func (r *router) displaced() int64 {
	var away int64
	for key, at := range r.homes { // order: they are counted
		if r.Now.owner(key) != at {
			away++
		}
	}
	return percent(away, int64(len(r.homes)))
}
