package keyed

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A Store describes a key-value store once. Its linearizability model, its session guarantees and its audit all follow from that, so
// they can't disagree about what an operation did.
type Store struct {
	// Accesses is [engine.Model.Accesses]. For [Store.Model], a read must name its key even if out is nil.
	Accesses func(in, out any) []engine.Access

	// Survivors returns a function that reports whether a read of key can return value, now or once every node is back. The value ""
	// asks whether a read can find the key absent. Crashed nodes are nil in g, and have their disks. For a write with a Prefix
	// that covers no known key, it is asked about the prefix itself, which then stands for all of its keys.
	//
	// It should treat the writes in [engine.Global.InFlight] as if they had arrived. The audit hides them where they don't count.
	Survivors func(g *engine.Global) func(key, value string) bool

	// Logs replaces Survivors in a store that keeps every write in a log. It returns the logs that reads can be served from, now or once
	// every node is back. A log still shows what has been overwritten, so the audit also finds duplicates, and needs no Discards.
	Logs func(g *engine.Global) []Log
}

// Model returns the model of one independent register for each key. It suits a store in which each operation reads or writes one key;
// one with conditional writes or with operations on several keys needs its own Init and Step.
//
// A read that returns siblings is explained by any of them.
func (s Store) Model() *engine.Model {
	return &engine.Model{
		Accesses: s.Accesses,
		Init:     func() any { return "" },
		Step: func(state, in, out any) (bool, any) {
			all := s.effects(in, out)
			switch {
			case len(all) == 0:
				return true, state
			case isWrite(all[0]):
				return true, all[0].Value
			case out == nil:
				return true, state
			}
			return slices.ContainsFunc(all, func(a engine.Access) bool { return a.Value == state.(string) }), state
		},
		Partition: func(in any) string {
			if all := s.Accesses(in, nil); len(all) > 0 {
				return "key " + all[0].Key
			}
			return ""
		},
		Kind: func(in, out any) engine.OpKind {
			if all := s.effects(in, out); len(all) > 0 && isWrite(all[0]) {
				return engine.WriteOp
			}
			return engine.ReadOp
		},
	}
}

// effects returns the accesses of an operation that was not refused.
func (s Store) effects(in, out any) []engine.Access {
	if _, refused := out.(engine.Refusal); refused {
		return nil
	}
	return s.Accesses(in, out)
}

// Audit returns the audit of lost writes, stale reads and failed writes that took effect. An engine that can tell how often it applied
// a write adds Duplicated. One that can drop data without a crash calls [engine.Out.Discards] in that step.
//
// Reads of a key with an [engine.OtherAccess] are not checked.
func (s Store) Audit() engine.Audit {
	if s.Logs != nil {
		s.Survivors = s.latestInLogs
		return engine.Audit{Lost: s.missingFromLogs, Duplicated: s.repeatedInLogs, Stale: s.stale, FailedButApplied: s.failedButApplied}
	}
	return engine.Audit{Lost: s.lost, Stale: s.stale, FailedButApplied: s.failedButApplied, Overwrites: true}
}
