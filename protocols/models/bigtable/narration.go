package bigtable

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// narratedOps is how many of a run's first operations are narrated even if they go well.
const narratedOps = 10

// narrates reports whether the routine steps of an operation are narrated. The master's requests have no operation.
func narrates(op engine.OpID, out *engine.Out) bool {
	return out.Explains() && 0 < op && op <= narratedOps
}

// writeText describes a write or a deletion in a sentence.
func writeText(c sstable.Cell) string {
	if c.Deleted {
		return "a tombstone for " + c.Row + " " + c.Column
	}
	return cellText(c)
}

// narrateLookup says what the client has learned at a level of the hierarchy. Retries would only repeat it.
func (c *client) narrateLookup(out *engine.Out) {
	if !narrates(c.request.For.Op, out) || c.timeouts > 0 {
		return
	}
	switch c.level {
	case atChubby:
		out.Note("% learns from Chubby that the root tablet is on %.", c.ID, c.root)
	case atRoot:
		out.Note("% learns from the root tablet that METADATA is on %.", c.ID, c.metadata)
	case atMetadata:
		for _, l := range c.cache {
			if l.Tablet.has(c.request.Cell.Row) {
				out.Note("% learns from METADATA that tablet % is on %.", c.ID, l.Tablet.nameAndRows(), l.At.Server)
			}
		}
	}
}

// narrateResult describes the result of a read or a scan.
func (c *client) narrateResult(out *engine.Out) {
	if !narrates(c.request.For.Op, out) {
		return
	}
	switch c.request.Do {
	case read:
		cells := strings.Join(cellTexts(c.cells, false), ", ")
		out.Note("% reads row % and gets %.", c.ID, c.request.Cell.Row, cmp.Or(cells, "no cells"))
	case scan:
		out.Note("%'s scan returns %.", c.ID, count(len(c.cells), "cell"))
	}
}
