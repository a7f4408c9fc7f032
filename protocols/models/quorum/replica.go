package quorum

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/register"
)

// A replica stores a copy of the register. Replicas never contact each other.
type replica struct {
	engine.Config[Params]
	copy Copy // also on disk
}

// onDisk is the disk key of a replica's copy.
const onDisk = "copy"

func (r *replica) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		e.Disk.Get(onDisk, &r.copy)
	case Read:
		out.Note("% responds to % with its stored value: %.", r.ID, in.From, register.Text(r.copy.Value))
		out.Send(in.From, Version{e.Req, r.copy})
	case Write:
		r.write(e.Copy, out)
		if r.Params.Forgets {
			out.SendUnsynced(in.From, Written{e.Req})
			return
		}
		out.Send(in.From, Written{e.Req})
	}
}

// write stores c if it is newer than the replica's copy.
func (r *replica) write(c Copy, out *engine.Out) {
	switch later := r.copy.Number.compare(c.Number); {
	case later == 0:
		out.Aside("% already stores this version.", r.ID)
	case later > 0:
		out.Discards()
		out.Note("% keeps %: its version (%, %) is newer than (%, %).", r.ID, register.Text(r.copy.Value), r.copy.Number.Count, r.copy.Number.By, c.Number.Count, c.Number.By)
	default:
		r.copy = c
		out.Persist(onDisk, c)
		out.Note("% stores % as version %.", r.ID, register.Text(c.Value), c.Number.Count)
	}
}

// Stored returns the replica's value.
func (r *replica) Stored() string { return r.copy.Value }

// spare reports whether the replica is a fallback, outside the N home replicas.
func (r *replica) spare() bool { return r.ID.Index() > r.Params.N }
