package voldemort

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/kit/hashring"
)

// A placement maps keys to servers. The ring has equal-sized partitions, which are assigned round-robin; Voldemort lists them in
// cluster.xml.
type placement struct {
	canon.Const
	places hashring.Ring
}

func place(servers []engine.NodeID, each int) (r placement) {
	parts := len(servers) * each
	r.places = make(hashring.Ring, parts)
	for i := range r.places {
		r.places[i] = hashring.Place{At: end(i, parts), Node: servers[i%len(servers)]}
	}
	return r
}

// end returns the last position of partition i.
func end(i, parts int) uint64 {
	if i+1 == parts {
		return ^uint64(0)
	}
	return uint64(i+1) * (^uint64(0) / uint64(parts))
}

// at returns a key's position on the ring: an arbitrary point in the partition that Voldemort would choose.
func (r *placement) at(key string) uint64 {
	parts := len(r.places)
	if parts == 0 {
		return 0
	}
	p := partition(key, parts)
	return end(p, parts) - hashring.Murmur3(key)%(^uint64(0)/uint64(parts))
}

// preferenceList returns the first n distinct servers from a key's partition (ConsistentRoutingStrategy).
func (r *placement) preferenceList(key string, n int) []engine.NodeID {
	return r.places.Prefer(r.at(key), n, nil)
}

// partition returns a key's partition, from 0, using the absolute value of its 32-bit FNV hash (FnvHashFunction).
func partition(key string, parts int) int {
	h := uint32(0x811c9dc5)
	for i := range len(key) {
		h = (h ^ uint32(key[i])) * 0x01000193
	}
	signed := int32(h)
	switch {
	case signed >= 0:
	case signed != -1<<31:
		signed = -signed
	default:
		signed = 1<<31 - 1
	}
	return int(signed) % parts
}
