package keyed

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/internal/audit"
)

func (s Store) lost(g *engine.Global, ops []engine.Op) []engine.Harm {
	accesses, stored := s.byKey(ops, false), s.Survivors(withoutNetwork(g))
	lost := audit.LostAccesses(accesses, stored)
	if len(lost) == 0 || g == nil || len(g.InFlight()) == 0 {
		return lost
	}
	// A message may never arrive, so it replaces nothing. It only keeps an acknowledged value alive.
	acknowledged, arriving := map[audit.Write]bool{}, s.Survivors(g)
	for _, a := range accesses {
		if a.Writes && a.Op.Acknowledged() {
			acknowledged[audit.Write{Key: a.Key, Value: a.Values[0]}] = true
		}
	}
	return audit.LostAccesses(accesses, func(key, value string) bool {
		return stored(key, value) || acknowledged[audit.Write{Key: key, Value: value}] && arriving(key, value)
	})
}

func withoutNetwork(g *engine.Global) *engine.Global {
	if g == nil {
		return nil
	}
	nodes := *g
	nodes.Network = nil
	return &nodes
}

func (s Store) stale(_ *engine.Global, ops []engine.Op) []engine.Harm {
	return audit.StaleReads(s.byKey(ops, true))
}

func (s Store) failedButApplied(g *engine.Global, ops []engine.Op) []engine.Harm {
	if !slices.ContainsFunc(ops, func(o engine.Op) bool { return o.Failed() }) {
		return nil
	}
	// A refusal claims that nothing was written. That is what is being checked, so ask what the operation would have written.
	attempts := slices.Clone(ops)
	for i := range attempts {
		if o := &attempts[i]; o.Failed() {
			o.Out, o.Unsure = nil, true
		}
	}
	return audit.FailedAccesses(s.byKey(attempts, true), s.Survivors(withoutNetwork(g)))
}

// byKey returns one access for each key of each operation, without the reads unless they are asked for.
func (s Store) byKey(ops []engine.Op, reads bool) []audit.Access {
	described := make([][]engine.Access, len(ops))
	h := history{all: make([]audit.Access, 0, len(ops))}
	ranges := false
	for i := range ops {
		described[i] = s.Accesses(ops[i].In, ops[i].Out)
		for _, a := range described[i] {
			ranges = ranges || a.Prefix
			if a.Kind == engine.OtherAccess {
				h.skip(a.Key)
			}
		}
	}
	if ranges {
		h.keys = writtenKeys(described)
	}
	for i := range ops {
		h.add(&ops[i], described[i], reads && ops[i].Acknowledged())
	}
	return h.all
}

func isWrite(a engine.Access) bool { return a.Kind == engine.WriteAccess }

// A history turns the accesses that an engine describes into those of single keys, in the order of the operations' calls.
type history struct {
	all       []audit.Access
	unchecked map[string]bool // keys whose reads are left out
	keys      []string        // all that are ever written, sorted; only if some access has a prefix
}

func (h *history) skip(key string) {
	if h.unchecked == nil {
		h.unchecked = map[string]bool{}
	}
	h.unchecked[key] = true
}

func (h *history) add(o *engine.Op, described []engine.Access, reads bool) {
	for _, a := range described {
		switch {
		case !isWrite(a) && !reads, a.Kind == engine.OtherAccess:
		case a.Prefix:
			h.addRange(o, a, described)
		default:
			h.addKey(o, a)
		}
	}
}

func (h *history) addKey(o *engine.Op, a engine.Access) {
	last := len(h.all) - 1
	switch {
	case isWrite(a):
		h.all = append(h.all, audit.Writing(o, a.Key, a.Value))
	case h.unchecked[a.Key]:
	case a.Kind == engine.ExistsAccess:
		h.all = append(h.all, audit.Access{Op: o, Key: a.Key, Exists: true})
	case last >= 0 && h.all[last].Op == o && h.all[last].Key == a.Key && !h.all[last].Writes:
		h.all[last].Values = append(h.all[last].Values, a.Value) // a sibling
	default:
		h.all = append(h.all, audit.Reading(o, a.Key, a.Value))
	}
}

// addRange applies an access to each key with its prefix. That includes keys that are first written by a later call, which may overlap it.
func (h *history) addRange(o *engine.Op, a engine.Access, described []engine.Access) {
	first, _ := slices.BinarySearch(h.keys, a.Key)
	end := first
	for ; end < len(h.keys) && strings.HasPrefix(h.keys[end], a.Key); end++ {
		if key := h.keys[end]; !slices.ContainsFunc(described, func(b engine.Access) bool { return !b.Prefix && b.Key == key }) {
			h.addKey(o, engine.Access{Kind: a.Kind, Key: key, Value: a.Value})
		}
	}
	if end == first && isWrite(a) { // a selection of the operations may lack the writes of its keys
		h.addKey(o, a)
	}
}

func writtenKeys(described [][]engine.Access) []string {
	written := map[string]bool{}
	for _, all := range described {
		for _, a := range all {
			if isWrite(a) && !a.Prefix {
				written[a.Key] = true
			}
		}
	}
	return order.Keys(written)
}
