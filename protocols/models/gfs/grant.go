package gfs

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// grant increments a chunk's version and grants a lease. Every replica must record the version before a client sees it (§4.5).
func (m *master) grant(k int, out *engine.Out) {
	c := &m.chunks[k]
	if c.Version == 0 && len(c.has) == 0 {
		c.has = m.place(nil, m.Params.Replicas)
	}
	held := c.Primary != 0 && m.leases.MayHold(c.Primary)
	switch {
	case len(c.has) == 0:
		return // wait for a chunkserver to report a replica
	case held && !slices.Contains(c.has, c.Primary) && !m.Params.GrantsAnew:
		if !c.blocked {
			out.Note("% may still hold the lease on chunk %, so % waits for it to expire before granting a new one.", c.Primary, k, m.ID)
		}
		c.blocked = true
		return
	case !held || !slices.Contains(c.has, c.Primary):
		c.Primary = m.choose(c)
	}
	if c.Tried++; m.Params.NoVersions {
		c.Tried = 1
	}
	m.write(k, out)
	m.leases.Grant(c.Primary, m.Params.terms(), out)
	c.holders = with(c.holders, c.Primary)
	c.blocked, c.cloning, c.granting, c.missing = false, false, c.has, c.has
	c.targets = slices.DeleteFunc(slices.Clone(c.targets), func(id engine.NodeID) bool { return slices.Contains(c.has, id) })
	for _, id := range c.targets {
		c.granting = with(c.granting, id)
	}
	out.Broadcast(c.has, Grant{k, c.Tried, c.Primary, m.beats[c.Primary], c.granting})
	out.SetTimer(noGrant{k}, m.Params.Timeout)
}

// place extends has to want replicas, choosing the chunkservers with the fewest chunks (§4.3).
func (m *master) place(has []engine.NodeID, want int) []engine.NodeID {
	for len(has) < want {
		best, fewest := engine.NodeID(0), 0
		for _, id := range m.alive {
			if n := m.count(func(c *chunk) bool { return slices.Contains(c.has, id) }); !slices.Contains(has, id) && (best == 0 || n < fewest) {
				best, fewest = id, n
			}
		}
		if best == 0 {
			break
		}
		has = with(has, best)
	}
	return has
}

// choose returns the replica that holds the fewest leases. One that failed to acknowledge its last grant is the last resort.
func (m *master) choose(c *chunk) (best engine.NodeID) {
	fewest := 0
	for _, id := range c.has {
		n := m.count(func(c *chunk) bool { return c.Primary == id })
		if id == c.unresponsive {
			n += len(m.chunks)
		}
		if best == 0 || n < fewest {
			best, fewest = id, n
		}
	}
	return best
}

func (m *master) count(is func(*chunk) bool) (n int) {
	for k := range m.chunks {
		if is(&m.chunks[k]) {
			n++
		}
	}
	return n
}

// granted records a replica's acknowledgment of a version. Clients are notified once all replicas have acknowledged it.
func (m *master) granted(from engine.NodeID, e Granted, out *engine.Out) {
	c := &m.chunks[e.Chunk]
	if e.Version != c.Tried || !slices.Contains(c.missing, from) {
		return
	}
	if c.missing = without(c.missing, from); len(c.missing) > 0 {
		return
	}
	if len(c.targets) > 0 && !c.cloning {
		m.clone(e.Chunk, out)
		return
	}
	m.copies += len(c.targets)
	c.Version, c.has, c.targets, c.unresponsive = c.Tried, c.granting, nil, 0
	m.write(e.Chunk, out)
	out.CancelTimer(noGrant{e.Chunk})
	out.Note("% is the primary for chunk %. Its replicas have all acknowledged version %.", c.Primary, e.Chunk, c.Version)
	m.notifyClients(e.Chunk, out)
	m.finish(out)
}

// retry drops the replicas that did not acknowledge a version and grants again.
func (m *master) retry(k int, out *engine.Out) {
	c := &m.chunks[k]
	silent := c.missing
	for _, id := range silent {
		if c.has = without(c.has, id); id == c.Primary {
			c.unresponsive = id
		}
	}
	c.missing, c.targets = nil, nil
	m.finish(out)
	if len(c.has) == 0 {
		out.Note("No replica of chunk % responds to the master.", k)
		return // wait for a client to retry or a chunkserver to report a replica
	}
	for _, id := range silent {
		out.Note("% does not acknowledge the new version, so % drops its replica of chunk %.", id, m.ID, k)
		out.Chapter("% drops %'s replica", m.ID, id)
		out.Remember(memoDropped, id.String(), 0)
	}
	m.grant(k, out)
}

// leaseExpired ends a chunkserver's lease and regrants the chunks that clients are waiting for.
func (m *master) leaseExpired(e lease.Over, out *engine.Out) {
	m.leases.End(e)
	for k := range m.chunks {
		c := &m.chunks[k]
		if c.holders = without(c.holders, e.Holder); c.Primary != e.Holder {
			continue
		}
		c.Primary = 0
		if len(c.waiting) > 0 && len(c.missing) == 0 {
			out.Note("% expires %'s lease on chunk % and can grant a new one.", m.ID, e.Holder, k)
			out.Chapter("%'s lease expires", e.Holder)
			out.Remember(memoExpired, e.Holder.String(), 0)
			m.grant(k, out)
		}
	}
}

// rereplicate restores missing replicas. Mutations are blocked during the copy.
func (m *master) rereplicate(op engine.OpID, out *engine.Out) {
	m.op, m.copies = op, 0
	for k := range m.chunks {
		c := &m.chunks[k]
		if len(c.has) == 0 || len(c.missing) > 0 {
			continue
		}
		for _, id := range m.place(c.has, m.Params.Replicas) {
			if !slices.Contains(c.has, id) {
				c.targets = with(c.targets, id)
			}
		}
		if len(c.targets) > 0 {
			m.grant(k, out)
		}
	}
	m.finish(out)
}

// clone starts copying a chunk. Its replicas have a version that no client knows, so they can't be mutated.
func (m *master) clone(k int, out *engine.Out) {
	c := &m.chunks[k]
	at := slices.IndexFunc(c.granting, func(id engine.NodeID) bool { return !slices.Contains(c.targets, id) })
	from := c.granting[at]
	out.Note("% re-replicates chunk % by cloning it from %.", m.ID, k, from)
	out.Chapter("Chunk % is cloned", k)
	out.Remember(memoCloned, "", int64(k))
	out.Broadcast(c.targets, Clone{k, c.Tried, from})
	c.cloning, c.missing = true, c.targets
	out.SetTimer(noGrant{k}, m.Params.Timeout)
}

// finish completes ReReplicate once no copy is in progress.
func (m *master) finish(out *engine.Out) {
	if m.op != 0 && m.count(func(c *chunk) bool { return len(c.targets) > 0 }) == 0 {
		out.Return(m.op, Replicated{m.copies})
		m.op = 0
	}
}
