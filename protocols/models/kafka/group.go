package kafka

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A group is the coordinator's state for one consumer group. The coordinator is the leader of __consumer_offsets; its successor loads the
// last stable generation from that partition.
type group struct {
	id         groupID
	State      groupState
	Generation int
	Members    []member
	Leader     int   // the member that computes the assignment
	Next       int   // counter for member IDs
	Expected   []int // IDs issued to members that have not yet joined with them
	Added      bool
	Owners     []engine.NodeID // by partition, after the last rebalance
	Moved      int             // partitions that changed owner in that rebalance
	Stored     int             // the end offset of the group's last record in __consumer_offsets
}

type groupState uint8

const (
	groupEmpty               groupState = iota
	groupInitialDelay                   // the initial rebalance delay: waiting for more members
	groupPreparingRebalance             // PreparingRebalance: waiting for all members to rejoin
	groupCompletingRebalance            // CompletingRebalance: waiting for the leader's assignment
	groupStable
)

type member struct {
	ID     int
	Node   engine.NodeID
	Owned  []int
	Joined bool // its JoinGroup response is pending
	Synced bool // its SyncGroup response is pending
	Share  []int
}

func (g *group) name() string { return g.id.named("the group") }

func (g *group) member(id int) *member {
	if i := slices.IndexFunc(g.Members, func(m member) bool { return m.ID == id }); i >= 0 {
		return &g.Members[i]
	}
	return nil
}

// coordinate handles the group coordinator's requests and timers.
func (n *broker) coordinate(in engine.Input, out *engine.Out) {
	g := n.groupFor(&in)
	if g == nil {
		return
	}
	switch e := in.Event.(type) {
	case FindCoordinator:
		n.findCoordinator(in.From, out)
	case JoinGroup:
		n.join(g, in.From, e, out)
	case SyncGroup:
		m, refused := n.validateMember(g, e.Member, e.Generation)
		if refused == "" && g.State < groupCompletingRebalance {
			refused = rebalancing
		}
		if refused != "" {
			out.Send(in.From, SyncGroupResponse{Error: refused})
			return
		}
		m.Synced = true
		if e.Member == g.Leader && g.State == groupCompletingRebalance {
			n.applyAssignment(g, e.Shares, out)
		}
		n.sendAssignments(g, out)
	case Heartbeat:
		m, refused := n.validateMember(g, e.Member, e.Generation)
		if m != nil {
			out.SetTimer(memberSession{m.ID}, n.Params.Session)
		}
		if refused == "" && g.State < groupCompletingRebalance {
			refused = rebalancing
		}
		out.Send(in.From, HeartbeatResponse{refused})
	case LeaveGroup:
		g.Expected = slices.DeleteFunc(g.Expected, func(id int) bool { return id == e.Member })
		if m, _ := n.validateMember(g, e.Member, g.Generation); m != nil {
			out.Note("% removes % from % at its request.", n.ID, in.From, g.name())
			n.removeMember(g, e.Member, out)
		}
	case memberSession:
		if m, _ := n.validateMember(g, e.Member, g.Generation); m != nil && !m.Joined {
			out.Note("% removes % from %: no heartbeat for %.", n.ID, m.Node, g.name(), n.Params.Session)
			n.removeMember(g, e.Member, out)
		} else if m != nil {
			out.SetTimer(e, n.Params.Session)
		}
	case rebalance:
		if g.State == groupInitialDelay && g.Added {
			g.Added = false
			g.setTimer(n.Params.InitialRebalanceDelay, out)
			return
		}
		g.Members = slices.DeleteFunc(g.Members, func(m member) bool { return !m.Joined })
		n.tryCompleteJoin(g, out)
	case OffsetCommit:
		n.commit(g, in.From, e, out)
	case OffsetFetch:
		n.committed(g, in.From, out)
	}
}

func (n *broker) coordinates() bool { return n.commits.Leader.ID == n.ID }

func (n *broker) findCoordinator(from engine.NodeID, out *engine.Out) {
	if n.commits.PartitionEpoch == 0 && n.registered { // __consumer_offsets is created on first use
		out.Send(n.controller(), CreateTopics{})
	}
	out.Send(from, FindCoordinatorResponse{n.commits.Leader.ID})
}

// validateMember looks up a member and checks its generation. It returns the member even with ILLEGAL_GENERATION.
func (n *broker) validateMember(g *group, id, generation int) (*member, errorName) {
	if !n.coordinates() {
		return nil, notCoordinator
	}
	m := g.member(id)
	switch {
	case m == nil:
		return nil, unknownMember
	case generation != g.Generation:
		return m, illegalGeneration
	}
	return m, ""
}

// join handles JoinGroup. In a stable group it starts a rebalance, in which every member gives up its partitions and rejoins.
func (n *broker) join(g *group, from engine.NodeID, e JoinGroup, out *engine.Out) {
	m, refused := n.validateMember(g, e.Member, g.Generation)
	expected := slices.Index(g.Expected, e.Member)
	switch {
	case refused == unknownMember && e.Member == 0:
		g.Next++
		id := n.commits.Leader.LeaderEpoch * 1000
		for i := range n.groups { // no two groups share an ID, since it names the member's session timer
			id += n.groups[i].Next
		}
		g.Expected = append(g.Expected, id)
		out.Send(from, JoinGroupResponse{Error: memberRequired, Member: id})
		return
	case refused != "" && expected < 0:
		out.Send(from, JoinGroupResponse{Error: refused})
		return
	}
	if m == nil {
		g.Expected = slices.Delete(g.Expected, expected, expected+1)
		g.Members = append(g.Members, member{ID: e.Member, Node: from})
		m = &g.Members[len(g.Members)-1]
		out.SetTimer(memberSession{m.ID}, n.Params.Session)
		out.Note("% joins %.", from, g.name())
	}
	m.Joined, m.Owned = true, e.Owned
	switch g.State {
	case groupEmpty:
		g.State, g.Added = groupInitialDelay, false
		g.setTimer(n.Params.InitialRebalanceDelay, out)
		return
	case groupInitialDelay:
		g.Added = true
		return
	case groupCompletingRebalance, groupStable:
		n.prepareRebalance(g, out)
	}
	n.tryCompleteJoin(g, out)
}

// prepareRebalance starts a rebalance. Members learn of it from their next heartbeat.
func (n *broker) prepareRebalance(g *group, out *engine.Out) {
	g.State = groupPreparingRebalance
	for i := range g.Members {
		if m := &g.Members[i]; m.Synced {
			m.Synced = false
			out.Send(m.Node, SyncGroupResponse{Error: rebalancing})
		}
	}
	g.setTimer(n.Params.MaxPollInterval, out)
}

// tryCompleteJoin starts the next generation if all members have joined.
func (n *broker) tryCompleteJoin(g *group, out *engine.Out) {
	if slices.ContainsFunc(g.Members, func(m member) bool { return !m.Joined }) {
		return
	}
	g.cancelTimer(out)
	if len(g.Members) == 0 {
		g.State = groupEmpty
		n.storeGroup(g, out)
		return
	}
	g.Generation++
	g.State = groupCompletingRebalance
	if !slices.ContainsFunc(g.Members, func(m member) bool { return m.ID == g.Leader }) {
		g.Leader = g.Members[0].ID
	}
	var all []JoinedMember
	for _, m := range g.Members {
		all = append(all, JoinedMember{m.ID, m.Node, m.Owned})
	}
	if g.Generation > 1 {
		out.Chapter("% rebalances", g.id.named("The group"))
	}
	out.Note("% starts generation % of % with %.", n.ID, g.Generation, g.name(), say.Count(len(all), "member", "members"))
	for i := range g.Members {
		m := &g.Members[i]
		m.Joined, m.Share = false, nil
		r := JoinGroupResponse{Member: m.ID, Generation: g.Generation}
		if m.ID == g.Leader {
			r.Members = all
		}
		out.SetTimer(memberSession{m.ID}, n.Params.Session)
		out.Send(m.Node, r)
	}
}

// applyAssignment records the group leader's assignment.
func (n *broker) applyAssignment(g *group, shares []Share, out *engine.Out) {
	g.State = groupStable
	owners := make([]engine.NodeID, len(n.replicas))
	for i := range g.Members {
		m := &g.Members[i]
		for _, s := range shares {
			if s.Member == m.ID {
				m.Share = s.Partitions
			}
		}
		for _, p := range m.Share {
			if p < len(owners) { // the coordinator may not know of a new partition yet
				owners[p] = m.Node
			}
		}
	}
	g.Moved = 0
	for p, was := range g.Owners {
		if was != 0 && p < len(owners) && owners[p] != was {
			g.Moved++
		}
	}
	if g.Moved > 0 {
		out.Note("The rebalance reassigns %.", say.Count(g.Moved, "partition", "partitions"))
	}
	g.Owners = owners
	n.storeGroup(g, out)
}

// sendAssignments responds to pending SyncGroup requests once the assignment is replicated.
func (n *broker) sendAssignments(g *group, out *engine.Out) {
	if g.State != groupStable || n.commits.hw < g.Stored {
		return
	}
	for i := range g.Members {
		if m := &g.Members[i]; m.Synced {
			m.Synced = false
			out.Send(m.Node, SyncGroupResponse{Partitions: m.Share})
		}
	}
}

// removeMember removes a member and starts a rebalance.
func (n *broker) removeMember(g *group, id int, out *engine.Out) {
	out.CancelTimer(memberSession{id})
	g.Members = slices.DeleteFunc(g.Members, func(m member) bool { return m.ID == id })
	if g.State > groupPreparingRebalance {
		n.prepareRebalance(g, out)
	}
	if g.State == groupPreparingRebalance || len(g.Members) == 0 {
		n.tryCompleteJoin(g, out)
	}
}
