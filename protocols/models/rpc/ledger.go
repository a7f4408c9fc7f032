package rpc

import "quorumlab/protocols/engine"

// The logs and values on a service's disk.
const (
	diskCharges = "charges"
	diskVersion = "version"
)

// An entry is a charge in the ledger, with its idempotency key.
type entry struct {
	Key   Key
	Card  string
	Price int
}

// A ledger is the last service's data: the charges, and one row that clients update.
type ledger struct {
	charges []entry
	known   table[bool] // the idempotency keys of completed charges
	version int         // of the row
	applied []write     // charges and puts since the process started, for the audit
}

// read loads the ledger from disk.
func (b *ledger) read(d *engine.Disk) {
	b.charges = engine.Records[entry](d, diskCharges)
	for _, e := range b.charges {
		if e.Key.Of != 0 {
			b.known.add(e.Key, true)
		}
	}
	d.Get(diskVersion, &b.version)
}

// apply executes a job's method.
func (b *ledger) apply(s *service, j *job, out *engine.Out) Response {
	switch j.Ask.Method {
	case charge:
		b.charge(s, j, out)
	case read:
		return Response{Version: b.version}
	case put:
		if j.Ask.Version != b.version {
			return Response{Status: statusAborted}
		}
		b.version++
		b.applied = append(b.applied, write{rowEffect, j.source()})
		out.Persist(diskVersion, b.version)
	}
	return Response{}
}

// charge charges a card, unless the job's idempotency key has been seen before.
func (b *ledger) charge(s *service, j *job, out *engine.Out) {
	if j.Key.Of != 0 && !b.known.add(j.Key, true) {
		out.NoteOne(narrated(len(b.charges)), "% recognizes the idempotency key and does not charge % again.", s.ID, j.Ask.Card)
		return
	}
	out.NoteOne(narrated(len(b.charges)), "% charges $% to %.", s.ID, j.Ask.Price, j.Ask.Card)
	e := entry{j.Key, j.Ask.Card, j.Ask.Price}
	b.charges = append(b.charges, e)
	if s.Params.Keys != onDisk || s.Params.KeysInMemory {
		e.Key = Key{}
	}
	source := j.source()
	b.applied = append(b.applied, write{effect{e.Card, e.Price}, source})
	out.Observe(Charged{source.Of, source.Call})
	out.Append(diskCharges, &e)
}
