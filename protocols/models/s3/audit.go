package s3

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/erasure"
	"quorumlab/protocols/kit/keyed"
)

// auditor does not count duplicates, because the index deduplicates requests by ID.
func auditor() engine.Audit { return keyed.Store{Accesses: keyAccesses, Survivors: survivors}.Audit() }

// survivors decodes each indexed object from the intact shards on all disks, and those in flight to one.
func survivors(g *engine.Global) func(key, value string) bool {
	all, readable := pieces(g), map[string]string{}
	for _, e := range indexOf(g).entries {
		parts, count := e.intact(all)
		if count < e.Data {
			count += addInFlight(g, e.Write, parts)
		}
		if count >= e.Data {
			readable[e.Key] = valueOf(string(erasure.Join(parts, e.Data, e.Size)))
		}
	}
	return func(key, value string) bool { return readable[key] == value }
}

// addInFlight fills in the shards of a write that a disk is about to store. It returns how many were missing.
func addInFlight(g *engine.Global, write Request, parts [][]byte) (added int) {
	add := func(n int, bytes []byte) {
		if parts[n] == nil {
			parts[n] = append([]byte{}, bytes...)
			added++
		}
	}
	for _, m := range g.InFlight() {
		if s, ok := m.Body.(Store); ok && s.Piece.Write == write {
			add(s.Piece.N, s.Piece.Bytes)
		}
	}
	return added
}
