package s3

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/lives"
)

// An index stores object metadata, including the disk of each shard. Its commit order decides which write wins.
type index struct {
	engine.Config[Params]
	entries []*Entry  // sorted by key
	writes  []Held    // the same objects, sorted by write ID
	done    []Request // each client's last committed write

	disks      []engine.NodeID // every disk that it knows of
	round      int
	page       page         // checked in this round
	backToBack bool         // check the remaining pages back to back
	began      []Request    // done at the start of this round; inventories may lack later writes
	reports    []diskReport // received in this round
	missing    []Held       // shards found missing and not yet rebuilt
}

// A diskReport is one disk's inventory.
type diskReport struct {
	Disk engine.NodeID
	Has  []Held
}

// A change is an entry in the index's log: a committed write, or new locations for an object's shards.
type change struct {
	Entry Entry
	Moved bool
}

const logChanges = "changes"

type (
	scrub  struct{} // starts a scrub round
	repair struct{} // ends a round; disks that have not reported are treated as lost
)

func (x *index) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		x.disks = x.Of('d')
		x.round = lives.Begin(e, out)
		x.load(e.Disk)
		if e.Restart {
			var lists []Listed
			for i := range x.entries {
				lists = append(lists, Listed{x.entries[i].Key, x.entries[i].Write, x.entries[i].Data})
			}
			out.Observe(Restarted{lists})
		}
		out.SetTimer(scrub{}, x.Params.Repair)
	case Commit:
		x.commit(in.From, e, out)
	case Load:
		out.Aside("% sends % the metadata for %.", x.ID, in.From, e.Question.text())
		out.Send(in.From, Loaded{e.Req, e.Question, e.Mark, x.answer(e.Question)})
	case Scrub:
		x.page, x.backToBack = page{}, true
		x.startRound(out)
		out.Return(in.Op, OK{})
	case scrub:
		x.startRound(out)
	case Inventory:
		x.handleInventory(in.From, e, out)
	case repair:
		x.finishRound(out)
	case Stored:
		x.moved(in.From, e, out)
	}
}

func (x *index) load(disk *engine.Disk) {
	for _, c := range engine.Records[change](disk, logChanges) {
		x.apply(c)
		x.disks = distinct(append(x.disks, c.Entry.At...))
	}
}

// commit applies a write at most once. A request older than the client's last committed write is ignored.
func (x *index) commit(from engine.NodeID, e Commit, out *engine.Out) {
	if req := e.Entry.Write; lastOf(x.done, req.Client) < req.N {
		old := x.entry(e.Entry.Key)
		c := change{Entry: e.Entry}
		x.apply(c)
		out.Append(logChanges, c)
		if e.Entry.exists() {
			out.Observe(Listed{e.Entry.Key, req, e.Entry.Data})
			out.NoteOne(few(req), "% commits % to the index.", x.ID, e.Entry.Key)
		} else {
			out.Observe(Listed{Key: e.Entry.Key})
			out.NoteOne(few(req), "% deletes % from the index.", x.ID, e.Entry.Key)
		}
		if old.exists() {
			out.Broadcast(distinct(old.At), Drop{[]Request{old.Write}})
		}
	}
	out.Send(from, Committed{e.Entry.Write})
}

func (x *index) apply(c change) {
	e := c.Entry
	at, has := x.find(e.Key)
	if has && !c.Moved {
		i, _ := x.findWrite(x.entries[at].Write)
		x.writes = slices.Delete(x.writes, i, i+1)
	}
	if i, listed := x.findWrite(e.Write); e.exists() && !listed {
		x.writes = order.Insert(x.writes, i, Held{Key: e.Key, Write: e.Write})
	}
	switch {
	case has && e.exists():
		x.entries[at] = &e
	case has:
		x.entries = slices.Delete(x.entries, at, at+1)
	case e.exists():
		x.entries = order.Insert(x.entries, at, &e)
	}
	if !c.Moved {
		x.done = withLast(x.done, e.Write)
	}
}

func (x *index) find(key string) (at int, has bool) {
	return slices.BinarySearchFunc(x.entries, key, func(e *Entry, key string) int { return strings.Compare(e.Key, key) })
}

func (x *index) findWrite(write Request) (at int, has bool) {
	return slices.BinarySearchFunc(x.writes, write, func(h Held, write Request) int { return h.Write.compare(write) })
}

func (x *index) entry(key string) Entry {
	if at, has := x.find(key); has {
		return *x.entries[at]
	}
	return Entry{}
}

func (x *index) answer(q Question) (a Answer) {
	if !q.List {
		return Answer{Entry: x.entry(q.Name)}
	}
	for i, _ := x.find(q.Name); i < len(x.entries) && q.covers(x.entries[i].Key); i++ {
		a.Keys = append(a.Keys, x.entries[i].Key)
	}
	return a
}

func distinct(ids []engine.NodeID) (all []engine.NodeID) {
	for _, id := range ids {
		if !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	return all
}
