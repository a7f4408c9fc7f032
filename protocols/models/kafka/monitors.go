package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Facts that consumers report to the monitors.
type (
	// Worked means that a consumer has processed a record.
	Worked struct{ Partition, Offset int }
	// Committed means that the group treats all records below Offset as processed.
	Committed struct{ Partition, Offset int }
	// Began means that a consumer has started a partition that had no committed offset.
	Began struct{ Partition, Offset int }
)

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "order", Title: "Each partition's records are first processed in offset order",
			New: func() engine.Observer { return &inOrder{} }, Guaranteed: engine.Unless(skipsRecords)},
		{Name: "every record is worked on", Title: "The group never commits past an unprocessed record",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &inFull{} }, Guaranteed: engine.Unless(skipsRecords)},
	}
}

// A progress tracks which offsets of a partition have been processed.
type progress struct {
	Next    int   // one past the highest offset reached
	Skipped []int // unprocessed offsets below Next
}

// progresses is indexed by partition.
type progresses []progress

func (ps *progresses) of(partition int) *progress {
	for len(*ps) <= partition {
		*ps = append(*ps, progress{})
	}
	return &(*ps)[partition]
}

// begin ignores the records below the group's starting offset.
func (p *progress) begin(offset int) {
	p.Next = max(p.Next, offset)
	p.Skipped = slices.DeleteFunc(p.Skipped, func(x int) bool { return x < offset })
}

// skip advances to an offset, marking the ones in between as skipped.
func (p *progress) skip(to int) {
	for ; p.Next < to; p.Next++ {
		p.Skipped = append(p.Skipped, p.Next)
	}
}

// worked marks an offset as processed, and reports whether it had been skipped.
func (p *progress) worked(offset int) (late bool) {
	if i := slices.Index(p.Skipped, offset); i >= 0 {
		p.Skipped = slices.Delete(p.Skipped, i, i+1)
		return true
	}
	p.skip(offset)
	p.Next = max(p.Next, offset+1)
	return false
}

type inOrder struct{ Partitions progresses }

func (o *inOrder) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Began:
		o.Partitions.of(f.Partition).begin(f.Offset)
	case Worked:
		if o.Partitions.of(f.Partition).worked(f.Offset) {
			return engine.Violated("%v processes offset %d of partition %d out of order: a later offset was processed first", at, f.Offset, f.Partition)
		}
	}
	return nil
}

type inFull struct{ Partitions progresses }

func (o *inFull) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Began:
		o.Partitions.of(f.Partition).begin(f.Offset)
	case Worked:
		o.Partitions.of(f.Partition).worked(f.Offset)
	case Committed:
		p := o.Partitions.of(f.Partition)
		p.skip(f.Offset)
		if i := slices.IndexFunc(p.Skipped, func(x int) bool { return x < f.Offset }); i >= 0 {
			return engine.Violated("%v advances to offset %d of partition %d, but no consumer has processed offset %d", at, f.Offset, f.Partition, p.Skipped[i])
		}
	}
	return nil
}
