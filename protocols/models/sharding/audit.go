package sharding

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

// auditor counts only losses: clients retry until they succeed, and the model says when stale reads can be measured.
func auditor() engine.Audit {
	a := keyed.Store{Accesses: withTransfers, Survivors: survivors}.Audit()
	a.Stale, a.FailedButApplied = nil, nil
	return a
}

// anyBalance stands for the value that a transfer leaves, which its client doesn't know.
const anyBalance = "\x00"

// withTransfers extends keyAccesses by describing a transfer as a write of both keys.
func withTransfers(in, out any) []engine.Access {
	if t, ok := in.(Transfer); ok {
		return append(keyed.Write(t.From, anyBalance), keyed.Write(t.To, anyBalance)...)
	}
	return keyAccesses(in, out)
}

// survivors accepts the values that some shard has, up or down.
func survivors(g *engine.Global) func(key, value string) bool {
	stored := map[pair]bool{}
	for i := range g.IDs {
		for _, k := range entriesAt(g, i) {
			if stored[pair{k.Key, k.Value}] = true; k.Value != "" {
				stored[pair{k.Key, anyBalance}] = true
			}
		}
	}
	return func(key, value string) bool { return stored[pair{key, value}] }
}

// entriesAt returns the keys of the node at a position, from its disk if it is down.
func entriesAt(g *engine.Global, i int) []Entry {
	if s, up := g.Nodes[i].(*shard); up {
		return s.keys
	}
	var s shard
	if d := g.Disk(i); d != nil && g.IDs[i].Letter() == 'n' {
		for _, k := range engine.Records[Entry](d, onDiskKeys) {
			s.apply(k)
		}
	}
	return s.keys
}
