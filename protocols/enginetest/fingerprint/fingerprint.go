// Package fingerprint identifies a run's behavior, for tests that compare it with a release's. Unlike a run's hash, a fingerprint
// doesn't depend on encodings, type numbers or wording. Stored fingerprints can't be recomputed, so their format must not change.
package fingerprint

import (
	"encoding/binary"
	"fmt"
	"hash/fnv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// Of returns the fingerprints of a run's branches, joined by commas, as in "68:1f0c9a7e,71:b2d4403c".
func Of(res *scenario.Result) string {
	var branches []string
	for _, b := range res.Branches {
		branches = append(branches, OfBranch(b.Recording()))
	}
	return strings.Join(branches, ",")
}

// OfBranch returns "EVENTS:DIGEST" for the events computed so far. The digest covers each event's time, kind, node and sender.
func OfBranch(r *sim.Recording) string {
	trace, ids := r.Trace(), r.Head().Global().IDs
	digest := fnv.New32a()
	var buf []byte
	for k := range trace.Len() {
		e := trace.Event(sim.EventID(k + 1))
		var node engine.NodeID
		if e.Node >= 0 {
			node = ids[e.Node]
		}
		buf = append(binary.AppendVarint(buf[:0], int64(e.At)), e.Kind.String()...)
		for _, id := range []engine.NodeID{node, e.From} {
			buf = binary.AppendVarint(append(buf, id.Letter()), int64(id.Index()))
		}
		digest.Write(buf)
	}
	return fmt.Sprintf("%d:%08x", trace.Len(), digest.Sum32())
}
