package etcd

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/raft"
)

func kinds() []engine.Kind {
	library := raft.Parts().Kinds
	for i := range library { // runs last minutes, so heartbeats are bulk traffic
		library[i].Bulk = library[i].Name == "MsgHeartbeat" || library[i].Name == "MsgHeartbeatResp"
	}
	return slices.Concat([]engine.Kind{
		{Name: "LeaseGrant", Intent: engine.Ask, Means: "a client requests a lease"},
		{Name: "LeaseGrantResponse", Intent: engine.Ack, Means: "returns the lease's ID and TTL"},
		{Name: "Put", Intent: engine.Data, Means: "writes an instance's key and attaches it to a lease"},
		{Name: "PutResponse", Intent: engine.Ack, Means: "the result of the put"},
		{Name: "LeaseKeepAlive", Intent: engine.Beat, Means: "a client renews its lease", Bulk: true},
		{Name: "LeaseKeepAliveResponse", Intent: engine.Ack, Means: "returns the renewed TTL, or 0 if the lease is gone", Bulk: true},
		{Name: "LeaseRenew", Intent: engine.Beat, Means: "a follower forwards a keepalive to the leader", Bulk: true},
		{Name: "LeaseRenewed", Intent: engine.Ack, Means: "the leader's response to a forwarded keepalive", Bulk: true},
		{Name: "LeaseRevoke", Intent: engine.Ask, Means: "a client revokes its lease, which deletes its key"},
		{Name: "LeaseRevokeResponse", Intent: engine.Ack, Means: "the result of the revocation"},
		{Name: "Range", Intent: engine.Ask, Means: "a caller lists the keys of all instances"},
		{Name: "RangeResponse", Intent: engine.Data, Means: "the instances' keys at one revision"},
		{Name: "Watch", Intent: engine.Ask, Means: "a caller subscribes to all events from a given revision"},
		{Name: "WatchCreated", Intent: engine.Ack, Means: "confirms that the watch is established"},
		{Name: "WatchResponse", Intent: engine.Tell, Means: "delivers put and delete events to a watcher"},
		{Name: "Compacted", Intent: engine.No, Means: "cancels a watch whose start revision has been compacted"},
		{Name: "NoLeader", Intent: engine.No, Means: "the server has no leader, so the client should try another one"},
		{Name: "Closed", Intent: engine.Tell, Means: "the connection was reset or refused, or has timed out"},
		{Name: "Ping", Intent: engine.Beat, Means: "checks that a connection is still alive", Bulk: true},
		{Name: "Pong", Intent: engine.Ack, Means: "acknowledges a ping", Bulk: true},
	}, fleet.Kinds(), library, lockKinds())
}

func spans() []engine.Span {
	return append([]engine.Span{{Name: "lease", Means: "believes that its lease is valid", Holds: engine.SpanOf(func(i *instance) (bool, engine.Time) {
		if i.lease == 0 || i.Service.Ended() {
			return false, 0
		}
		return true, i.until
	})}}, raft.Parts().Spans[:1]...)
}

// View draws the server with its keys.
func (n *server) View(v *engine.View) {
	v.Tier(1)
	v.In(scope, &n.raft)
	if v.Brief() {
		return
	}
	v.Field("revision", n.revision)
	if n.compacted > 0 {
		v.Field("compacted revision", n.compacted)
	}
	v.Field("leases", len(n.leases))
	if len(n.Of(fleet.Instance)) == 0 {
		return
	}
	fleet.Show(v, fleet.Registry, n.Of(fleet.Instance), func(id engine.NodeID) (engine.Mark, bool) {
		had, is := n.keys[key(id)]
		if n.expired[had.Lease] {
			return engine.Doubtful, is
		}
		return engine.Committed, is
	})
}
