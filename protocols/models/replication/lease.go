package replication

import "quorumlab/protocols/engine"

// A lease lets a leader accept writes while a majority, including itself, has promised not to grant a lease to another leader. Grants last
// slightly longer than the leader relies on them, because each clock may drift by 1%.
type lease struct {
	// On the leader: the last renewal sent, the last one granted by a majority, and the last one that expired.
	Beat, Held, Over int
	Renews           bool

	To Epoch // the epoch that holds this server's grant; zero if none
}

// acceptsWrites reports whether the server is the leader and holds the lease, if leases are enabled.
func (n *server) acceptsWrites() bool {
	return n.isLeader() && (n.Params.Lease == 0 || n.lease.Held > n.lease.Over && n.lease.To == Epoch{})
}

// renew requests the lease again, well before it expires.
func (n *server) renew(out *engine.Out) {
	l := &n.lease
	l.Renews = n.isLeader() && n.Params.Lease > 0
	if !l.Renews {
		return
	}
	l.Beat++
	out.Broadcast(n.Peers(), Lease{n.epoch(), l.Beat})
	out.SetTimer(expired{l.Beat}, n.Params.Lease)
	out.SetTimer(renew{}, n.Params.Lease/4)
}

// grant grants the lease, unless another leader still holds this server's grant.
func (n *server) grant(from engine.NodeID, e Lease, out *engine.Out) {
	switch {
	case n.promised.after(e.LeaderEpoch):
		out.Send(from, Deposed{n.promised})
	case e.LeaderEpoch != n.epoch():
	case n.lease.To != Epoch{} && n.lease.To != e.LeaderEpoch:
		out.Aside("% can't grant the lease: its previous grant has not expired.", n.ID)
	default:
		n.bind(e.LeaderEpoch, out)
		out.Send(from, Grant(e))
	}
}

func (n *server) bind(to Epoch, out *engine.Out) {
	n.lease.To = to
	out.SetTimer(free{}, n.Params.Lease+n.Params.Lease/40)
}

func (n *server) granted(from engine.NodeID, e Grant, out *engine.Out) {
	f := n.follower(from)
	if f == nil || e.LeaderEpoch != n.epoch() {
		return
	}
	had := n.acceptsWrites()
	f.Beat = max(f.Beat, e.Beat)
	n.lease.Held = n.quorumValue((len(n.Peers())+1)/2, func(f *follower) int { return f.Beat })
	n.noteLease(had, out)
}

// expire marks a renewal as expired.
func (n *server) expire(beat int, out *engine.Out) {
	had := n.acceptsWrites()
	n.lease.Over = max(n.lease.Over, beat)
	n.noteLease(had, out)
}

// free releases this server's grant.
func (n *server) free(out *engine.Out) {
	had := n.acceptsWrites()
	n.lease.To = Epoch{}
	n.noteLease(had, out)
}

func (n *server) noteLease(had bool, out *engine.Out) {
	switch has := n.acceptsWrites(); {
	case has && !had:
		out.Note("% acquires the lease from a majority and starts accepting writes.", n.ID)
	case had && !has:
		out.Chapter("The lease expires")
		out.Note("%'s lease expires, so it stops accepting writes.", n.ID)
	}
}
