package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/sstable"
)

// A client has one statement in flight at a time. It starts with the coordinator that matches its own number, within its region if there
// are regions. On a timeout it resends the request, with the same ID, to the next coordinator, which assigns a write a new timestamp. It
// then stays with the coordinator that responded.
type client struct {
	engine.Config[Params]
	no, try   int
	failovers int // offset of the current coordinator from the initial one
	open      bool
	op        engine.OpID
	statement any
	deletions map[string]sstable.Cell // the last acknowledged delete of each register
}

// retry is the client's request timeout.
type retry struct{}

// diskNo is the storage key of the last request ID. It is persisted so that IDs are not reused after a restart.
const diskNo = "no"

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.deletions = map[string]sstable.Cell{}
		c.no = lives.Resume(e, diskNo, out)
	case Answer:
		if !c.open || e.No != c.no {
			out.Aside("% ignores a response that it is no longer waiting for.", c.ID)
			return
		}
		if d, is := c.statement.(Delete); is && e.Result == (Applied{}) {
			c.deletions[register(d.Key, d.Column)] = sstable.Cell{Row: d.Key, Column: d.Column, Deleted: true, Stamp: e.Stamp}
		}
		all := c.coordinators()
		if at := slices.Index(all, in.From); at >= 0 {
			c.failovers = (at + len(all) - (c.ID.Index()-1)%len(all)) % len(all)
		}
		c.end(c.outcome(e.Result), out)
	case retry:
		if c.try == len(c.coordinators()) {
			out.Note("% has tried every coordinator and gives up with OperationTimedOut.", c.ID)
			c.end(OperationTimedOut{}, out)
			return
		}
		out.Note("%'s request times out, so it retries with % as the coordinator.", c.ID, c.coordinator(c.try+1))
		c.sendQuery(out)
	default:
		c.no, c.try, c.open, c.op, c.statement = c.no+1, 0, true, in.Op, c.Params.withConsistency(e)
		out.Persist(diskNo, c.no)
		c.sendQuery(out)
	}
}

// outcome is the result of the whole statement. A write that is Unavailable on a retry may have been applied by the attempt that timed out.
func (c *client) outcome(last any) any {
	_, unavailable := last.(Unavailable)
	if _, reads := c.statement.(Select); unavailable && !reads && c.try > 1 {
		return OperationTimedOut{}
	}
	return last
}

// coordinators returns the nodes in the client's region, or all nodes if that region has none.
func (c *client) coordinators() []engine.NodeID {
	all := c.Of('n')
	near := slices.DeleteFunc(slices.Clone(all), func(id engine.NodeID) bool {
		return c.Regions != nil && c.Regions[slices.Index(c.Members, id)] != c.Region
	})
	if len(near) == 0 {
		return all
	}
	return near
}

// coordinator returns the node to use for an attempt, counted from 1.
func (c *client) coordinator(try int) engine.NodeID {
	all := c.coordinators()
	return all[(c.ID.Index()+c.failovers+try-2)%len(all)]
}

func (c *client) sendQuery(out *engine.Out) {
	c.try++
	out.Send(c.coordinator(c.try), Query{c.no, c.try, c.statement})
	// The Java driver's timeout is 12 s, against a server timeout of up to 5 s.
	out.SetTimer(retry{}, max(c.Params.ReadTimeout, c.Params.WriteTimeout)*12/5)
}

func (c *client) end(result any, out *engine.Out) {
	out.CancelTimer(retry{})
	out.Return(c.op, result)
	c.open, c.op, c.statement = false, 0, nil
}
