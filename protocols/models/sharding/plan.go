package sharding

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A Way is a source and destination shard. It stands for all keys that migrate between them in one change.
type Way struct{ From, To engine.NodeID }

// owners returns the owner of each range or slot.
func (m *Map) owners() (ids []engine.NodeID) {
	for i, p := range m.Parts {
		ids = append(ids, p.Owner)
		for m.By == bySlots && len(ids) < m.end(i) {
			ids = append(ids, p.Owner)
		}
	}
	return ids
}

// end returns the first slot after part i.
func (m *Map) end(i int) int {
	if i+1 < len(m.Parts) {
		return m.Parts[i+1].Slot
	}
	return m.Slots
}

// setOwners sets the owner of each range or slot.
func (m *Map) setOwners(owners []engine.NodeID) {
	if m.By == bySlots {
		m.Parts = nil
	}
	for i, id := range owners {
		switch {
		case m.By == byRange:
			m.Parts[i].Owner = id
		case i == 0 || id != owners[i-1]:
			m.Parts = append(m.Parts, Part{Slot: i, Owner: id})
		}
	}
}

// balance evens out ownership across shards, moving as little as possible.
func balance(owners, shards []engine.NodeID) {
	has, least, more := map[engine.NodeID]int{}, len(owners)/len(shards), len(owners)%len(shards)
	for pass := range 2 { // first release each shard's excess, then assign it to the least loaded
		for i, id := range owners {
			switch {
			case pass == 1 && id == 0:
				for _, to := range shards {
					if owners[i] == 0 || has[to] < has[owners[i]] {
						owners[i] = to
					}
				}
			case pass == 1:
				continue
			case has[id] == least && more > 0:
				more--
			case has[id] >= least:
				owners[i] = 0
				continue
			}
			has[owners[i]]++
		}
	}
}

// ways returns every source and destination between which keys may migrate from m to next.
func (m *Map) ways(next *Map) (ways []Way) {
	add := func(from, to engine.NodeID) {
		for _, w := range ways {
			if w == (Way{from, to}) {
				return
			}
		}
		if from != to {
			ways = append(ways, Way{from, to})
		}
	}
	switch {
	case m.By == byRange || m.By == bySlots:
		was, is := m.owners(), next.owners()
		if len(was) != len(is) {
			return nil // a range was split, and both halves stay with its shard
		}
		for i := range was {
			add(was[i], is[i])
		}
	case slices.Equal(m.Shards, next.Shards):
		return nil
	}
	for _, from := range m.Shards {
		for _, to := range next.Shards {
			if m.By == byMod || !slices.Contains(m.Shards, to) { // ring and jump hashing move keys only to new shards
				add(from, to)
			}
		}
	}
	return ways
}

// nextMap returns the map that results from a command, or nil and the reason that it is invalid.
func (r *router) nextMap(command any) (next *Map, why string) {
	m := r.Now
	m.materialize()
	m.Version++
	owners := m.owners()
	switch e := command.(type) {
	case Rebalance:
		if m.Bound > 0 {
			return nil, whyBounded
		}
		if balance(owners, r.Shards); len(m.Shards) > 0 {
			m.Shards = r.Shards
		}
	case Split:
		at := m.part(e.At)
		switch {
		case m.By != byRange:
			return nil, "only ranges can be split"
		case m.Parts[at].Key == e.At:
			return nil, whyBoundary
		}
		m.Parts = order.Insert(m.Parts, at+1, Part{Key: e.At, Owner: m.Parts[at].Owner})
		return &m, ""
	case Move:
		slot, err := strconv.Atoi(e.Slot)
		if m.By == byRange {
			slot, err = m.part(e.Slot), nil
		}
		switch {
		case !slices.Contains(r.Shards, e.To):
			return nil, "there is no shard " + e.To.String()
		case len(m.Shards) > 0:
			return nil, whyHashed
		case err != nil || slot < 0 || slot >= len(owners):
			return nil, "there is no slot " + engine.Plain(e.Slot)
		}
		owners[slot] = e.To
	}
	m.setOwners(owners)
	return m.materialize(), ""
}
