package sharding

import (
	"slices"
	"strconv"
	"unicode"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/kit/hashring"
)

// A Map is the shard map, which assigns every key to a shard.
type Map struct {
	Version int // from 1
	By      string
	Parts   []Part          // with ranges or slots, in order
	Slots   int             // the number of hash slots
	Shards  []engine.NodeID // with the other schemes: the shards to hash over, in order
	Points  int             // virtual nodes per shard
	Bound   engine.PerMillion

	ring ring
}

// A Part is a key range or a run of slots. It ends where the next part begins.
type Part struct {
	Key   string // the first key of a range; "" is the minimum
	Slot  int    // the first slot
	Owner engine.NodeID
}

// A ring caches the hash ring, which is derived from the map.
type ring struct {
	canon.Const
	places hashring.Ring
}

// initialMap returns the map that a cluster starts with.
func initialMap(p *Params, shards []engine.NodeID) *Map {
	m := &Map{Version: 1, By: p.By}
	switch n := len(shards); p.By {
	case byRange:
		m.Parts = []Part{{Owner: shards[0]}}
		for i, key := range sorted(p.Borders) {
			m.Parts = append(m.Parts, Part{Key: key, Owner: shards[(i+1)%n]})
		}
	case bySlots:
		m.Slots = p.Slots
		for i, id := range shards[:min(n, p.Slots)] {
			m.Parts = append(m.Parts, Part{Slot: (2*i*p.Slots + n) / (2 * n), Owner: id}) // the distribution that redis-cli uses
		}
	default:
		m.Shards = slices.Clone(shards)
		if p.By == byRing {
			m.Points, m.Bound = p.Points, p.Bound
		}
	}
	return m.materialize()
}

// materialize builds the map's ring and clones its slices, so that it shares no mutable state.
func (m *Map) materialize() *Map {
	m.Parts, m.Shards = slices.Clone(m.Parts), slices.Clone(m.Shards)
	if m.By == byRing {
		m.ring.places = hashring.Of(m.Shards, m.Points, hashring.Murmur3)
	}
	return m
}

// owner returns the shard that owns a key, or 0 if the map is empty.
func (m *Map) owner(key string) engine.NodeID {
	switch m.By {
	case byRange, bySlots:
		return m.Parts[m.part(key)].Owner
	case byMod:
		return m.Shards[hashring.Murmur3(key)%uint64(len(m.Shards))]
	case byJump:
		return m.Shards[hashring.Jump(hashring.Murmur3(key), len(m.Shards))]
	}
	return m.ring.places.Owner(hashring.Murmur3(key))
}

// mayHave reports whether a shard can own keys of a group. Only range partitioning can rule a shard out.
func (m *Map) mayHave(id engine.NodeID, group string) bool {
	if m.By != byRange {
		return true
	}
	begin, end := m.part(group+"/"), m.part(group+"/"+string(unicode.MaxRune))
	return slices.ContainsFunc(m.Parts[begin:end+1], func(p Part) bool { return p.Owner == id })
}

// part returns the index of the part that contains a key.
func (m *Map) part(key string) int {
	if m.By == bySlots {
		return m.partOf(hashring.Slot(key, m.Slots))
	}
	return m.last(func(p Part) bool { return !before(key, p.Key) })
}

// partOf returns the index of the part that contains a slot.
func (m *Map) partOf(slot int) int { return m.last(func(p Part) bool { return p.Slot <= slot }) }

func (m *Map) last(begun func(Part) bool) int {
	i := len(m.Parts) - 1
	for i > 0 && !begun(m.Parts[i]) {
		i--
	}
	return i
}

// unit names the smallest unit of migration that contains a key: its range, its slot, or the key itself.
func (m *Map) unit(key string) string {
	switch m.By {
	case byRange:
		return m.Parts[m.part(key)].Key
	case bySlots:
		return strconv.Itoa(hashring.Slot(key, m.Slots))
	}
	return key
}

// share returns the fraction of the hash space that a shard owns, for schemes without parts.
func (m *Map) share(id engine.NodeID) engine.PerMillion {
	if m.By == byRing {
		return m.ring.places.Share(id)
	}
	return engine.PerMillion(1_000_000 / len(m.Shards))
}
