package all

import (
	"encoding/binary"
	"fmt"
	"hash/fnv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// fingerprint stands for a run's behavior. It has "EVENTS:DIGEST" for each branch, joined by commas, as in "68:1f0c9a7e,71:b2d4403c".
// The digest covers each event's time, kind, node and sender. Unlike a hash, it doesn't depend on encodings, type numbers or wording.
func fingerprint(res *scenario.Result) string {
	var branches []string
	for _, b := range res.Branches {
		trace, ids := b.Recording().Trace(), b.Recording().Head().Global().IDs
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
		branches = append(branches, fmt.Sprintf("%d:%08x", trace.Len(), digest.Sum32()))
	}
	return strings.Join(branches, ",")
}
