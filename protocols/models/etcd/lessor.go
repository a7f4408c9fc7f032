package etcd

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/internal/discovery"
)

// expire is the leader's expiry timer for a lease. Its jitter models etcd's scan for expired leases every 500 ms.
type expire struct {
	Lease int `arg:"true"`
}

const expiryScanInterval = 500 * engine.Millisecond

// promote makes a new leader the primary lessor, once it has applied all entries from earlier terms. It does not know when each lease was last
// renewed, so it resets each to its full TTL plus one election timeout.
func (n *server) promote(term uint64, out *engine.Out) {
	n.primary, n.expired = term, map[int]bool{}
	out.Chapter("% is elected", n.ID)
	out.Remember(discovery.Elected, "", 0)
	leases := n.granted()
	for _, id := range leases {
		n.scheduleExpiry(id, n.Params.ElectionTimeout, out)
	}
	if len(leases) > 0 {
		out.Note("% takes over lease expiry. It does not know when each lease was last renewed, so it resets them all to their full TTL.", n.ID)
	}
}

// demote stops tracking lease expiry after a loss of leadership.
func (n *server) demote(out *engine.Out) {
	for _, id := range n.granted() {
		out.CancelTimer(expire{id})
	}
	n.primary, n.expired = 0, nil
}

// granted returns the sorted IDs of all leases.
func (n *server) granted() (ids []int) {
	for id := range n.leases { // order: sorted below
		ids = append(ids, id)
	}
	order.Sort(len(ids), func(i, j int) bool { return ids[i] < ids[j] }, func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return ids
}

// scheduleExpiry restarts a lease's TTL, extended by more.
func (n *server) scheduleExpiry(id int, more engine.Duration, out *engine.Out) {
	over := n.leases[id] + more
	out.SetTimerIn(expire{id}, engine.Between(over, over+expiryScanInterval))
}

// expire proposes revoking an expired lease, and retries until the revocation is applied.
func (n *server) expire(e expire, in engine.Input, out *engine.Out) {
	if n.primary == 0 {
		return
	}
	if n.Params.RevokesAlone {
		out.Note("Lease % expires without a keepalive. % deletes its keys locally, bypassing the Raft log.", e.Lease, n.ID)
		out.Chapter("Lease % expires", e.Lease)
		n.revoke(e.Lease)
		n.notify(n.since(n.revision), out)
		return
	}
	if !n.expired[e.Lease] {
		n.explainExpiry(e.Lease, out)
		n.remember(discovery.Noticed, e.Lease, out)
		n.expired[e.Lease] = true
	}
	out.SetTimer(expire{e.Lease}, n.Params.requestTimeout())
	n.enter(engine.Print(LeaseRevoke{Lease: e.Lease}), "", in, out)
}

// keepAlive renews a lease, or forwards the renewal to the leader.
func (n *server) keepAlive(client engine.NodeID, e LeaseKeepAlive, out *engine.Out) {
	switch lead := n.raft.Leader(); {
	case lead == 0:
		if !n.hasStream(client) {
			out.Send(client, NoLeader{})
		}
		return // an existing stream waits for a leader
	case lead == n.ID && n.primary == 0, n.expired[e.Lease]:
		// No response until the leader has caught up, or until an expired lease has been revoked. The client retries.
	case lead == n.ID:
		out.Send(client, LeaseKeepAliveResponse{e.Lease, n.renew(e.Lease, out)})
	default:
		out.Send(lead, LeaseRenew{e.Lease, client})
	}
	if !n.hasStream(client) {
		n.streams = append(n.streams, stream{For: client})
	}
}

// renew restarts a lease's TTL and returns it, or 0 if the lease does not exist.
func (n *server) renew(id int, out *engine.Out) engine.Duration {
	ttl := n.leases[id]
	if ttl > 0 {
		n.scheduleExpiry(id, 0, out)
	}
	return ttl
}

func (n *server) hasStream(client engine.NodeID) bool {
	return slices.ContainsFunc(n.streams, func(s stream) bool { return s.For == client })
}
