package s3

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

// pageSize is the most objects that one scrub round checks, which bounds the cost of a round.
const pageSize = 500

// A page is the range of writes [From, To). A zero To is unbounded.
type page struct{ From, To Request }

func (p page) has(write Request) bool {
	return write.compare(p.From) >= 0 && (p.To == Request{} || write.compare(p.To) < 0)
}

// startRound asks every disk for its inventory of the next page.
func (x *index) startRound(out *engine.Out) {
	out.Aside("% starts a scrub and asks every disk for its inventory.", x.ID)
	x.round++
	x.reports, x.began, x.page = nil, slices.Clone(x.done), page{From: x.page.To}
	if first, _ := x.findWrite(x.page.From); first+pageSize < len(x.writes) {
		x.page.To = x.writes[first+pageSize].Write
	}
	if x.page == (page{}) {
		out.Broadcast(x.disks, Check{x.round})
	} else {
		out.Broadcast(x.disks, checkPage{x.round, x.page})
	}
	out.SetTimer(repair{}, x.Params.Slow)
	out.SetTimer(scrub{}, x.Params.Repair)
}

func (x *index) handleInventory(from engine.NodeID, e Inventory, out *engine.Out) {
	if !slices.Contains(x.disks, from) {
		x.disks = append(x.disks, from)
		out.Note("% discovers a new disk, %.", x.ID, from)
	}
	if e.Round != x.round || e.Round == 0 || slices.ContainsFunc(x.reports, func(h diskReport) bool { return h.Disk == from }) {
		return
	}
	x.reports = append(x.reports, diskReport{from, e.Has})
	if len(x.reports) == len(x.disks) {
		out.CancelTimer(repair{})
		x.finishRound(out)
	}
}

// A scrubResult is the outcome of a scrub round.
type scrubResult struct {
	Alive   []engine.NodeID
	Objects map[Request]*checked
	Before  map[Held]bool // shards that were already missing in the previous round
}

// checked is an object in the round's page, with the disks that reported its shards.
type checked struct {
	Entry   Entry
	Holders []holder
}

type holder struct {
	N    int
	Disk engine.NodeID
}

// finishRound orders repairs for missing shards and garbage-collects shards that belong to no object.
func (x *index) finishRound(out *engine.Out) {
	f := scrubResult{Objects: map[Request]*checked{}, Before: map[Held]bool{}}
	var objects []*checked
	for i, _ := x.findWrite(x.page.From); i < len(x.writes) && x.page.has(x.writes[i].Write); i++ {
		e := x.entry(x.writes[i].Key)
		f.Objects[e.Write] = &checked{e, make([]holder, 0, len(e.At))}
		objects = append(objects, f.Objects[e.Write])
	}
	order.Sort(len(objects), func(i, j int) bool { return objects[i].Entry.Key < objects[j].Entry.Key },
		func(i, j int) { objects[i], objects[j] = objects[j], objects[i] })
	for _, h := range x.reports {
		f.Alive = append(f.Alive, h.Disk)
		x.take(h, &f, out)
	}
	x.reports = nil
	x.missing = slices.DeleteFunc(x.missing, func(h Held) bool {
		f.Before[h] = true
		_, listed := x.findWrite(h.Write)
		return x.page.has(h.Write) || !listed
	})
	for _, o := range objects {
		if write := o.Entry.Write; write.N <= lastOf(x.began, write.Client) {
			x.repairObject(o, &f, out)
		}
	}
	if x.backToBack = x.backToBack && x.page.To != (Request{}); x.backToBack {
		x.startRound(out)
	}
}

// take adds a disk's inventory to f and tells the disk to delete orphaned shards.
func (x *index) take(h diskReport, f *scrubResult, out *engine.Out) {
	var drop []Request
	for _, p := range h.Has {
		switch o := f.Objects[p.Write]; {
		case o != nil:
			o.Holders = append(o.Holders, holder{p.N, h.Disk})
		case lastOf(x.done, p.Write.Client) >= p.Write.N && !slices.Contains(drop, p.Write):
			drop = append(drop, p.Write)
		}
	}
	if len(drop) > 0 {
		out.Send(h.Disk, Drop{drop})
	}
}

// repairObject orders a rebuild of each missing shard. A shard found on an unexpected disk counts as present.
func (x *index) repairObject(o *checked, f *scrubResult, out *engine.Out) {
	e := o.Entry
	has, at := make([]engine.NodeID, len(e.At)), slices.Clone(e.At)
	found := 0
	for _, h := range o.Holders {
		if has[h.N] == 0 {
			found++
		}
		if has[h.N] == 0 || h.Disk == e.At[h.N] {
			has[h.N], at[h.N] = h.Disk, h.Disk
		}
	}
	x.move(e, at, out)
	source, taken, isNew := e, slices.Clone(has), false
	source.At = has
	for n := range has {
		if has[n] != 0 {
			continue
		}
		lost := Held{e.Key, e.Write, n}
		isNew = isNew || !f.Before[lost]
		x.missing = append(x.missing, lost)
		if to := x.spare(at[n], f.Alive, taken); to != 0 && found >= e.Data {
			if isNew && len(x.missing) == 1 {
				out.Chapter("Repair starts")
			}
			out.Note("% finds shard % of % missing and asks % to rebuild it.", x.ID, n+1, e.Key, to)
			out.Remember(missingTopic, e.Key, int64(n))
			out.Send(to, Repair{source, n})
			taken[n], x.backToBack = to, true
		}
	}
	if found < e.Data {
		out.NoteOne(isNew, "% can't repair %: it finds % and needs %.", x.ID, e.Key, say.Count(found, "shard", "shards"), e.Data)
	}
}

// spare chooses the disk for a rebuilt shard: the original if it is alive, or else one with no shard of the object, preferably in the same zone.
// It returns 0 if there is none.
func (x *index) spare(was engine.NodeID, alive, taken []engine.NodeID) (to engine.NodeID) {
	near := func(id engine.NodeID) bool { return zone(&x.Birth, id) == zone(&x.Birth, was) }
	for _, d := range alive {
		switch {
		case slices.Contains(taken, d):
		case d == was:
			return d
		case to == 0 || near(d) && !near(to):
			to = d
		}
	}
	return to
}

// moved records the location of a rebuilt shard.
func (x *index) moved(from engine.NodeID, e Stored, out *engine.Out) {
	i, listed := x.findWrite(e.Write)
	if !listed {
		return
	}
	o := x.entry(x.writes[i].Key)
	x.missing = slices.DeleteFunc(x.missing, func(h Held) bool { return h.Write == e.Write && h.N == e.N })
	at := slices.Clone(o.At)
	if len(x.missing) == 0 {
		out.Chapter("Repair completes")
	}
	at[e.N] = from
	x.move(o, at, out)
}

func (x *index) move(e Entry, at []engine.NodeID, out *engine.Out) {
	if slices.Equal(e.At, at) {
		return
	}
	e.At = at
	c := change{e, true}
	x.apply(c)
	out.Append(logChanges, c)
}
