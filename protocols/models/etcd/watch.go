package etcd

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// noLeader is the timer after which a server without a leader closes its clients' streams.
type noLeader struct{}

// A stream is a client's long-lived watch or lease keepalive stream.
type stream struct {
	For   engine.NodeID
	Watch string // the watched prefix; "" for a keepalive stream
	Next  int    // the first revision not yet sent
	Sent  int    // responses sent
}

// watch creates a watch and replays the events since its start revision.
func (n *server) watch(client engine.NodeID, w Watch, out *engine.Out) {
	n.streams = slices.DeleteFunc(n.streams, func(s stream) bool { return s.For == client })
	switch {
	case n.raft.Leader() == 0:
		out.Send(client, NoLeader{})
		return
	case w.StartRevision != 0 && w.StartRevision < n.compacted:
		out.Note("% cancels %'s watch: the history before revision % has been compacted.", n.ID, client, n.compacted)
		out.Send(client, Compacted{n.compacted})
		return
	}
	next := w.StartRevision
	if next == 0 {
		next = n.revision + 1
	}
	n.streams = append(n.streams, stream{For: client, Watch: w.Prefix, Next: next})
	out.Send(client, WatchCreated{n.revision})
	n.notifyOne(&n.streams[len(n.streams)-1], n.since(next), out)
}

// sent returns how many responses have been sent on a client's watch.
func (n *server) sent(client engine.NodeID) int {
	if i := slices.IndexFunc(n.streams, func(s stream) bool { return s.For == client }); i >= 0 {
		return n.streams[i].Sent
	}
	return 0
}

// notify sends events to all watchers.
func (n *server) notify(events []Event, out *engine.Out) {
	for _, e := range events {
		out.Observe(Changed{e})
	}
	n.notifyDeletes(events, out)
	for i := range n.streams {
		if s := &n.streams[i]; s.Watch != "" {
			n.notifyOne(s, events, out)
		}
	}
}

func (n *server) notifyOne(s *stream, events []Event, out *engine.Out) {
	events = slices.DeleteFunc(slices.Clone(events), func(e Event) bool { return e.Revision < s.Next || !strings.HasPrefix(e.Key, s.Watch) })
	if len(events) == 0 {
		return
	}
	s.Next = events[len(events)-1].Revision + 1
	s.Sent++
	out.Send(s.For, WatchResponse{s.Sent, events})
}

// monitorLeader starts or cancels the noLeader timer. Streams survive a brief election, because reopening them is expensive for clients.
func (n *server) monitorLeader(out *engine.Out) {
	was := n.leaderless
	n.leaderless = n.raft.Leader() == 0
	switch {
	case n.leaderless && !was && len(n.streams) > 0:
		out.SetTimerIn(noLeader{}, engine.Between(3*n.Params.ElectionTimeout, 4*n.Params.ElectionTimeout))
	case !n.leaderless && was:
		out.CancelTimer(noLeader{})
	}
}

func (n *server) endStreams(out *engine.Out) {
	out.Note("% has had no leader for 3 election timeouts, so it closes its clients' streams.", n.ID)
	for _, s := range n.streams {
		out.Send(s.For, NoLeader{})
	}
	n.streams = nil
}
