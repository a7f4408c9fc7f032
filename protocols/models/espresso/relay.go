package espresso

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// A relay is the Databus relay. It stores each partition's changes in the order in which its masters logged them.
type relay struct {
	engine.Config[Params]
	timelines   []timeline // by partition
	generations []int      // by partition; changes from earlier generations are rejected
}

const diskGenerations = "generations"

// logOf returns the name of a partition's log on disk.
func logOf(partition int) string { return "partition " + strconv.Itoa(partition) }

func (r *relay) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		r.timelines, r.generations = make([]timeline, r.Params.Partitions), make([]int, r.Params.Partitions)
		for i := range r.timelines {
			r.timelines[i], r.generations[i] = engine.Records[Change](e.Disk, logOf(i+1)), 1
		}
		e.Disk.Get(diskGenerations, &r.generations)
	case ChangeMsg:
		r.record(in.From, e, out)
	case Pull:
		var parts []Part
		for _, of := range e.Of {
			if part := r.changesAfter(of); of.Unsure || len(part.Changes) > 0 {
				parts = append(parts, part)
			}
		}
		if len(parts) > 0 {
			out.Send(in.From, Changes{parts})
		}
	case Drain:
		r.drain(in.From, e, out)
	}
}

// record appends the changes that are new to the relay and acknowledges its last SCN.
func (r *relay) record(from engine.NodeID, e ChangeMsg, out *engine.Out) {
	t := &r.timelines[e.Partition-1]
	if now := r.generations[e.Partition-1]; e.Generation < now {
		out.Note("% fences %: its changes are from generation %, but partition % is in generation %.", r.ID, from, e.Generation, e.Partition, now)
		out.Chapter("% fences %", r.ID, from)
	} else if !e.After.after(t.last()) {
		for _, c := range e.Changes {
			if c.SCN.after(t.last()) {
				*t = append(*t, c)
				out.Append(logOf(e.Partition), c)
			}
		}
	}
	out.Send(from, Recorded{e.Partition, r.generations[e.Partition-1], t.last()})
}

// changesAfter returns the changes that a replica is missing.
func (r *relay) changesAfter(of Position) Part {
	t := r.timelines[of.Partition-1]
	has := t.upTo(of.Last)
	return Part{of.Partition, of.Last, t.at(has), slices.Clone(t[has:])}
}

// drain sends a new master the remaining changes and fences earlier generations.
func (r *relay) drain(from engine.NodeID, e Drain, out *engine.Out) {
	now := &r.generations[e.Of.Partition-1]
	if e.Generation < *now {
		out.Aside("% ignores a drain request from an earlier generation.", r.ID)
		return
	}
	if e.Generation > *now {
		*now = e.Generation
		out.Persist(diskGenerations, r.generations)
	}
	out.Send(from, Drained{e.Generation, r.changesAfter(e.Of)})
}
