package consul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
	raftsmall "quorumlab/protocols/models/raft-small"
)

// A caller keeps its list current with blocking queries. Its local agent would only forward them, so it is not modeled.
type caller struct {
	engine.Config[Params]
	fleet.Caller
	client
	lookups  []lookup
	failures int // consecutive failures of the blocking query
}

// A lookup is a pending Lookup command.
type lookup struct {
	Call int
	Op   engine.OpID
}

// watchAgain restarts the blocking query after an error.
type watchAgain struct{}

func (c *caller) Step(in engine.Input, out *engine.Out) {
	if c.Caller.Step(c.ID, in, out) {
		return
	}
	if ended, mine := c.client.step(&c.Birth, in, out); mine {
		for _, e := range ended {
			c.handleReply(e.request, &e.reply, out)
		}
		return
	}
	switch in.Event.(type) {
	case engine.Start:
		c.client.calls = c.Began()
		c.watch(0, out)
	case watchAgain:
		c.watch(0, out)
	case fleet.Lookup:
		c.lookups = append(c.lookups, lookup{c.calls + 1, in.Op})
		c.ask(&c.Birth, request{change: change{Do: serviceNodes}, Mode: c.Params.Consistency}, out)
	}
}

// watch queries the passing instances, blocking until the catalog has changed since index.
func (c *caller) watch(index int, out *engine.Out) {
	c.ask(&c.Birth, request{change: change{Do: serviceNodes}, Mode: c.Params.Consistency, Index: index, Wait: c.Params.Wait}, out)
}

func (c *caller) handleReply(r request, e *reply, out *engine.Out) {
	if e.Error == eof { // reads are safe to retry
		c.send(r, c.server(&c.Birth), out)
		return
	}
	if r.Wait > 0 {
		if e.Error != "" {
			c.failures++
			pause := min(watchRetry*engine.Duration(c.failures*c.failures), watchRetryMax)
			out.Note("%'s blocking query fails: %. It keeps its cached list and retries in %.", c.ID, e.Error, pause)
			out.SetTimer(watchAgain{}, pause)
			return
		}
		c.failures = 0
		c.Learn(c.ID, e.Passing, out)
		c.watch(e.Index, out)
		return
	}
	at := slices.IndexFunc(c.lookups, func(l lookup) bool { return l.Call == r.Call })
	op := c.lookups[at].Op
	c.lookups = slices.Delete(c.lookups, at, at+1)
	switch {
	case e.Error == noAnswer:
		out.Return(op, fleet.NoAnswer{})
	case e.Error != "":
		out.Return(op, raftsmall.Refused{Why: e.Error})
	default:
		c.Tell(op, e.Passing, out)
		return
	}
	out.Note("%'s lookup fails: %.", c.ID, e.Error)
}
