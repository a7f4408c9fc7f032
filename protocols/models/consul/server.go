package consul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/models/swim"
)

// raftScope is the scope of each server's embedded Raft node.
const raftScope = "raft/"

// Timers of servers.
type (
	// lease fires when the leader has had no contact with a follower for the leader lease timeout.
	lease struct {
		With engine.NodeID `arg:"true"`
	}
	// reconcile makes the leader compare the catalog with the gossip pool, even without a membership event.
	reconcile struct{}
	// noLeader is the timeout of a request that is waiting for a leader. noChange is the timeout of a blocking query.
	noLeader struct {
		By   engine.NodeID `arg:"true"`
		Call int           `arg:"true" id:"true"`
	}
	noChange struct {
		By   engine.NodeID `arg:"true"`
		Call int           `arg:"true" id:"true"`
	}
	// delayed ends a lock's lock-delay.
	delayed struct {
		Lock string `arg:"true"`
	}
)

// A server stores the catalog and serves RPCs.
type server struct {
	engine.Config[Params]
	catalog
	gossip
	client  // forwards requests to the leader
	raft    *raftsmall.Server
	applied int // index of the last applied log entry
	candidacy

	timeout   engine.Duration // Raft's HeartbeatTimeout, read at start-up
	restarted bool

	follows    engine.NodeID // the known leader of leaderTerm
	leaderTerm int
	inContact  []engine.NodeID // leader only: followers that have responded within the lease
	ready      bool            // leader only: it has applied all entries from earlier terms

	held          []request      // waiting for a leader
	blocked       []request      // blocking queries
	writes        []request      // proposed but not yet applied
	verifications []verification // consistent reads waiting for a quorum to confirm leadership
	round         int
}

// A verification is a consistent read and the servers that have confirmed this leader since it arrived.
type verification struct {
	Read  request
	Round int
	By    []engine.NodeID
}

func (n *server) Step(in engine.Input, out *engine.Out) {
	if changes, mine := n.gossip.step(&n.Birth, in, out); mine {
		if !n.ready || len(changes) == 0 {
			out.Stays()
			return
		}
		n.handleMemberEvents(changes, out)
		n.advance(out)
		return
	}
	if _, gone := in.Event.(engine.Closed); gone {
		n.dropQueries(in.From, out)
	}
	if ended, mine := n.client.step(&n.Birth, in, out); mine {
		for _, e := range ended {
			n.relayReply(e, out)
		}
		if len(ended) > 0 {
			n.advance(out)
		}
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		n.restarted = e.Restart
		n.start(in, out)
	case raftsmall.ElectionTimeout:
		n.electionTimeout(in.Now, out)
	case preVote:
		n.askPreVotes(out)
	case requestPreVote:
		n.answerPreVote(in.From, e, out)
	case preVoteReply:
		n.countPreVote(in.From, e, out)
	case request:
		n.route(e, out)
	case try:
		out.Send(in.From, tried{n.pendingFrom(in.From)})
		out.Stays()
		return
	case verifyLeader:
		if e.Term == n.raft.Term {
			out.Send(in.From, verified(e))
		}
		out.Stays()
		return
	case verified:
		n.countVerification(in.From, e, out)
	case lease:
		n.inContact = slices.DeleteFunc(n.inContact, func(id engine.NodeID) bool { return id == e.With })
		if n.raft.Leads() && !n.leads() {
			out.Note("%'s leader lease expires: no contact with a quorum for %. It stops serving as leader.", n.ID, n.lease())
		}
	case reconcile:
		out.SetTimer(reconcile{}, reconcileInterval)
		n.reconcile(out)
	case noLeader:
		n.reply(removeRequest(&n.held, e.By, e.Call), reply{Error: noClusterLeader}, out)
	case noChange:
		n.answer(removeRequest(&n.blocked, e.By, e.Call), out)
	case delayed:
		n.Locks.Open(e.Lock)
	default:
		n.trackContact(in, out)
		out.In(raftScope, n.raft, in)
	}
	n.advance(out)
}

// start recovers from disk, where the only state is Raft's.
func (n *server) start(in engine.Input, out *engine.Out) {
	n.timeout = engine.Duration(n.Params.RaftMultiplier) * heartbeatTimeout
	p := raftsmall.Defaults()
	p.Election = engine.Between(n.timeout, 2*n.timeout)
	p.Heartbeat = n.timeout / 10
	n.raft = raftsmall.NewServer(n.Birth, p)
	out.In(raftScope, n.raft, in)
	if n.Params.Serf {
		n.gossip.begin(n.Birth, in, out)
	}
}

// lease is Raft's LeaderLeaseTimeout.
func (n *server) lease() engine.Duration { return n.timeout / 2 }

// trackContact updates the known leader or, on the leader, the followers that it can reach.
func (n *server) trackContact(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case raftsmall.AppendEntries:
		if e.Term >= n.raft.Term {
			n.follows, n.leaderTerm, n.lastContact = in.From, e.Term, in.Now
			n.endPreVote(out)
		}
	case raftsmall.AppendEntriesReply:
		if e.Term == n.raft.Term && n.raft.Leads() {
			n.reached(in.From, out)
		}
	}
}

func (n *server) reached(id engine.NodeID, out *engine.Out) {
	led := n.leads()
	if !slices.Contains(n.inContact, id) {
		n.inContact = append(n.inContact, id)
	}
	if n.ready && !led && n.leads() { // it has its lease back
		out.Remember(discovery.Elected, "", 0)
	}
	out.SetTimer(lease{id}, n.lease())
}

// leads reports whether the server is the Raft leader and holds its leader lease.
func (n *server) leads() bool {
	return n.raft.Leads() && 2*(len(n.inContact)+1) > len(n.Of('n'))
}

// leader returns the leader that this server knows of, or 0.
func (n *server) leader() engine.NodeID {
	switch {
	case n.leads():
		return n.ID
	case !n.raft.Leads() && n.leaderTerm == n.raft.Term:
		return n.follows
	}
	return 0
}

// advance applies newly committed entries and handles a gain or loss of leadership.
func (n *server) advance(out *engine.Out) {
	if !n.raft.Leads() && (n.ready || len(n.inContact) > 0) {
		n.revokeLeadership(out)
	}
	if n.raft.Leads() && n.leaderTerm != n.raft.Term { // it has just been elected
		n.follows, n.leaderTerm = n.ID, n.raft.Term
		n.endPreVote(out)
		for _, id := range n.Peers() {
			n.reached(id, out)
		}
	}
	was := n.applied
	for log := n.raft.Committed(); n.applied < len(log); log = n.raft.Committed() { // with a single server, applying can commit more entries
		e := &log[n.applied]
		n.applied++
		if e.Value != "" {
			n.applyAndRemember(e.Value, out)
		}
		if !n.ready && n.raft.Leads() && e.Term == n.raft.Term {
			n.ready = true
			out.Chapter("% is elected", n.ID)
			out.Remember(discovery.Elected, "", 0)
			out.SetTimer(reconcile{}, reconcileInterval)
			n.reconcile(out)
		}
	}
	if n.applied > was {
		n.wake(out)
	}
	if len(n.held) > 0 && n.leader() != 0 {
		all := n.held
		n.held = nil
		for _, r := range all {
			out.CancelTimer(noLeader{r.By, r.Call})
			n.route(r, out)
		}
	}
}

// revokeLeadership stops the leader's timers and fails its pending writes and consistent reads.
func (n *server) revokeLeadership(out *engine.Out) {
	for _, id := range n.inContact {
		out.CancelTimer(lease{id})
	}
	out.CancelTimer(reconcile{})
	for i := range n.writes {
		n.reply(n.writes[i], reply{Error: "leadership lost while committing log"}, out)
	}
	for i := range n.verifications {
		n.reply(n.verifications[i].Read, reply{Error: "leadership lost"}, out)
	}
	n.inContact, n.ready, n.writes, n.verifications = nil, false, nil, nil
}

// handleMemberEvents updates the catalog for nodes that gossip reports as failed or alive.
func (n *server) handleMemberEvents(changes []swim.Change, out *engine.Out) {
	for _, c := range changes {
		if c.State != swim.Suspect && c.Member.Letter() == 'i' {
			n.reconcileMember(c.Member, out)
		}
	}
}

// reconcile brings every node's serfHealth check in line with gossip.
func (n *server) reconcile(out *engine.Out) {
	if n.serf == nil || !n.leads() {
		return
	}
	for _, id := range n.Of('i') {
		n.reconcileMember(id, out)
	}
	for _, m := range slices.Clone(n.Machines) {
		if !slices.Contains(n.Members, m.ID) { // added since this server started
			n.reconcileMember(m.ID, out)
		}
	}
}

// reconcileMember proposes a serfHealth update if gossip and the catalog disagree about a node.
func (n *server) reconcileMember(id engine.NodeID, out *engine.Out) {
	status := passing
	if n.serf.StateOf(id) == swim.Dead {
		status = critical
	}
	m := n.machine(id)
	switch {
	case m.Serf == status, m.ID == 0 && status == critical:
		return
	case status == critical:
		out.Note("% marks %'s serfHealth check critical: gossip reports that the node has failed.", n.ID, id)
		out.Chapter("% declares % dead", n.ID, id)
		out.Remember(discovery.Noticed, id.String(), 0)
	case m.Serf == critical:
		out.Note("% marks %'s serfHealth check passing: gossip reports that the node is alive again.", n.ID, id)
		out.Chapter("% rejoins", id)
	}
	n.propose(&change{Do: register, Node: id, Check: serfHealth, Status: status}, out)
}

// propose appends a change to the Raft log.
func (n *server) propose(c *change, out *engine.Out) {
	out.In(raftScope, n.raft, engine.Input{Event: raftsmall.Propose{Value: string(engine.AppendForm(nil, *c)[1:])}, From: n.ID})
}
