package etcd

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/raft"
)

// scope is the scope of each server's embedded Raft node.
const scope = "raft/"

// A server is a cluster member. Any server accepts writes and proposes them through Raft.
type server struct {
	engine.Config[Params]
	raft raft.Server
	store
	applied uint64 // index of the last applied log entry

	started       engine.Time // start time on its own clock, which keeps request tags unique across restarts
	number        int         // ID of its last request
	waits         []wait      // requests not yet applied
	readBatch                 // pending linearizable lookups
	streams       []stream
	deleteWatches []deleteWatch
	leaderless    bool // it has no known leader

	primary uint64       // the term in which it is the primary lessor, or 0
	expired map[int]bool // leases whose revocation it has proposed
}

// A wait is a client request that is waiting to be proposed or applied.
type wait struct {
	Number  int
	For     engine.NodeID
	Request int
	Op      engine.OpID // set if the request is a command
	Text    string      // the log entry; cleared once proposed
	Since   engine.Time // on the server's own clock
}

func newServer(c engine.Config[Params]) engine.Node {
	return &server{Config: c, raft: raft.NewServer(c.Birth, c.Params.raft()), store: newStore()}
}

// Raft returns the embedded Raft node.
func (n *server) Raft() *raft.Server { return &n.raft }

// Ended reports whether the Raft library has stopped because it cannot recover from the disk.
func (n *server) Ended() bool { return n.raft.Ended() }

func (n *server) Step(in engine.Input, out *engine.Out) {
	if n.Ended() {
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		n.started = in.Now
		out.In(scope, &n.raft, in)
	case LeaseGrant:
		n.request(in, e.Request, LeaseGrant{TTL: max(e.TTL, n.Params.minLeaseTTL())})
	case Put:
		n.request(in, e.Request, Put{Key: e.Key, Value: e.Value, Lease: e.Lease})
	case LeaseRevoke:
		n.request(in, e.Request, LeaseRevoke{Lease: e.Lease})
	case Txn:
		entry := e
		entry.Request = 0
		n.request(in, e.Request, entry)
	case Compaction:
		n.request(in, 0, e)
	case Range:
		n.lookup(in, lookup{Range: e}, out)
	case RangeKey:
		n.lookup(in, lookup{Key: e}, out)
	case WatchDelete:
		n.watchDelete(deleteWatch{in.From, e}, out)
	case readAgain:
		n.readAgain(in, out)
	case Watch:
		n.watch(in.From, e, out)
	case noLeader:
		n.endStreams(out)
	case LeaseKeepAlive:
		n.keepAlive(in.From, e, out)
	case LeaseRenew:
		if n.primary != 0 && !n.expired[e.Lease] { // otherwise the client retries
			out.Send(in.From, LeaseRenewed{e.Lease, n.renew(e.Lease, out), e.For})
		}
	case LeaseRenewed:
		out.Send(e.For, LeaseKeepAliveResponse{e.Lease, e.TTL})
	case expire:
		n.expire(e, in, out)
	case Ping:
		out.Send(in.From, Pong{n.started, n.sent(in.From)})
		out.Stays()
		return
	case engine.Closed:
		n.forget(in.From)
	default:
		out.In(scope, &n.raft, in)
		if n.raft.Stayed() && n.applied == n.raft.Applied() && (n.raft.Leader() == 0) == n.leaderless && !n.asking {
			out.Stays()
			return
		}
	}
	n.advance(in, out)
}

// advance proposes pending requests, applies committed entries and handles leadership changes.
func (n *server) advance(in engine.Input, out *engine.Out) {
	n.propose(in, out)
	for n.applied < n.raft.Applied() {
		n.applied++
		e, term := n.raft.Entry(n.applied)
		if e.Text != "" {
			n.apply(e, out)
		} else if n.raft.Leads() && term == n.raft.Term() {
			n.promote(term, out)
		}
	}
	if n.primary != 0 && (!n.raft.Leads() || n.primary != n.raft.Term()) {
		n.demote(out)
	}
	n.answerLookups(in, out)
	n.monitorLeader(out)
}

// request queues a write. It replaces any earlier write from the same instance.
func (n *server) request(in engine.Input, request int, entry any) {
	if in.From.Letter() == fleet.Instance {
		n.waits = slices.DeleteFunc(n.waits, func(w wait) bool { return w.For == in.From })
	}
	n.number++
	n.waits = append(n.waits, wait{n.number, in.From, request, in.Op, engine.Print(entry), in.Now})
}

// propose proposes the queued writes once there is a leader, and drops those that have timed out.
func (n *server) propose(in engine.Input, out *engine.Out) {
	if n.raft.Leader() == 0 {
		return
	}
	n.waits = slices.DeleteFunc(n.waits, func(w wait) bool {
		late := (w.Text != "" || w.For.Letter() == applicationLetter) && in.Now-w.Since > engine.Time(n.Params.requestTimeout())
		if late && w.Op != 0 {
			out.Return(w.Op, Refused{"request timed out"})
		}
		return late
	})
	for i := range n.waits {
		if w := &n.waits[i]; w.Text != "" {
			n.enter(w.Text, n.tag(w.Number), in, out)
			w.Text = ""
		}
	}
}

func (n *server) enter(text, tag string, in engine.Input, out *engine.Out) {
	out.In(scope, &n.raft, engine.Input{Event: raft.Enter{Text: text, Tag: tag}, From: n.ID, Now: in.Now})
}

// tag returns a cluster-wide unique ID for a request.
func (n *server) tag(number int) string {
	return n.ID.String() + "/" + strconv.FormatInt(int64(n.started), 36) + "/" + strconv.Itoa(number)
}

// apply applies a log entry and responds to the client, if it is waiting on this server.
func (n *server) apply(e raft.Enter, out *engine.Out) {
	var w wait
	if i := slices.IndexFunc(n.waits, func(w wait) bool { return n.tag(w.Number) == e.Tag }); i >= 0 {
		w = n.waits[i]
		n.waits = slices.Delete(n.waits, i, i+1)
	}
	before := n.revision
	answer := n.execute(e.Text, &w, out)
	if w.For != 0 {
		out.Send(w.For, answer)
	} else if w.Op != 0 {
		out.Return(w.Op, answer)
	}
	if n.revision > before {
		n.notify(n.since(n.revision), out)
	}
}

// execute applies an entry to the store and returns the response.
func (n *server) execute(text string, w *wait, out *engine.Out) (answer any) {
	switch e := parse(text).(type) {
	case LeaseGrant:
		id := int(n.applied)
		n.leases[id] = e.TTL
		if n.primary != 0 {
			n.scheduleExpiry(id, 0, out)
		}
		return LeaseGrantResponse{w.Request, id, e.TTL}
	case Put:
		return PutResponse{w.Request, n.revision + 1, n.put(e)}
	case Txn:
		r := n.txn(e)
		r.Request = w.Request
		return r
	case LeaseRevoke:
		n.remember(discovery.Removed, e.Lease, out)
		err := n.revoke(e.Lease)
		delete(n.expired, e.Lease)
		if n.primary != 0 {
			out.CancelTimer(expire{e.Lease})
		}
		return LeaseRevokeResponse{w.Request, err}
	case Compaction:
		if err := n.compact(e.Revision); err != "" {
			out.NoteOne(w.Op != 0, "% rejects the compaction at revision %: %.", n.ID, e.Revision, err)
			return Refused{err}
		}
		out.NoteOne(w.Op != 0, "% compacts the history before revision %. Every server applies the same compaction.", n.ID, e.Revision)
		return Done{}
	}
	panic("etcd: " + text)
}

// parse decodes a log entry.
func parse(text string) any {
	words, err := engine.Words(text)
	if err == nil {
		var e any
		if e, err = engine.Parse([]any{LeaseGrant{}, Put{}, LeaseRevoke{}, Compaction{}, Txn{}}, words); err == nil {
			return e
		}
	}
	panic(say.Sprintf("etcd: malformed log entry %q: %v", text, err))
}

// forget drops the requests and streams of a client whose process has exited.
func (n *server) forget(client engine.NodeID) {
	n.waits = slices.DeleteFunc(n.waits, func(w wait) bool { return w.For == client })
	n.lookups = slices.DeleteFunc(n.lookups, func(l lookup) bool { return l.For == client })
	n.streams = slices.DeleteFunc(n.streams, func(s stream) bool { return s.For == client })
	n.deleteWatches = slices.DeleteFunc(n.deleteWatches, func(w deleteWatch) bool { return w.For == client })
}
