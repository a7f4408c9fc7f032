package kafka

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
)

// groupKey is the key of the group's own records in __consumer_offsets. The value is "GENERATION LEADER", followed by
// ",MEMBER NODE PARTITION…" for each member.
const groupKey = "group"

// storeGroup appends the group's generation and assignment to __consumer_offsets, so that the next coordinator needs no rebalance.
// Members get their assignments once the record is replicated.
func (n *broker) storeGroup(g *group, out *engine.Out) {
	r := &n.commits
	value := strconv.Itoa(g.Generation) + " " + strconv.Itoa(g.Leader)
	for _, m := range g.Members {
		value += "," + strconv.Itoa(m.ID) + " " + strconv.Itoa(m.Node.Index())
		for _, p := range m.Share {
			value += " " + strconv.Itoa(p)
		}
	}
	n.append(offsetsPartition, []Record{{LeaderEpoch: r.Leader.LeaderEpoch, Key: g.id.scope() + groupKey, Value: value}}, out)
	g.Stored = len(r.log)
	n.appended(offsetsPartition, out)
}

// loadGroup restores the group from its last record, and gives each member a full session to find this coordinator.
func (n *broker) loadGroup(g *group, out *engine.Out) {
	log := n.commits.log
	end := len(log)
	for end > 0 && log[end-1].Key != g.id.scope()+groupKey {
		end--
	}
	if end == 0 {
		return
	}
	parts := strings.Split(log[end-1].Value, ",")
	head := integers(parts[0])
	*g = group{id: g.id, Generation: head[0], Leader: head[1], Stored: end, Owners: make([]engine.NodeID, len(n.replicas))}
	for _, part := range parts[1:] {
		fields := integers(part)
		m := member{ID: fields[0], Node: engine.ID('g', fields[1]), Share: fields[2:]}
		g.State, g.Members = groupStable, append(g.Members, m)
		for _, p := range m.Share {
			if p < len(g.Owners) {
				g.Owners[p] = m.Node
			}
		}
		out.SetTimer(memberSession{m.ID}, n.Params.Session)
	}
	if !slices.ContainsFunc(n.groups, func(other group) bool { return other.id != g.id && other.Stored > 0 }) {
		out.Chapter("% becomes coordinator", n.ID)
	}
	generation := strconv.Itoa(g.Generation)
	if g.id != "" {
		generation += " of " + g.name()
	}
	out.Note("% takes over as group coordinator and loads generation %.", n.ID, generation)
}

// integers parses what storeGroup wrote.
func integers(text string) (all []int) {
	for _, word := range strings.Split(text, " ") {
		x, _ := strconv.Atoi(word)
		all = append(all, x)
	}
	return slices.Clip(all)
}

// unload forgets the group when the broker's epoch as coordinator ends. Members that wait for a response must look elsewhere.
func (g *group) unload(out *engine.Out) {
	for _, m := range g.Members {
		out.CancelTimer(memberSession{m.ID})
		switch {
		case m.Joined:
			out.Send(m.Node, JoinGroupResponse{Error: notCoordinator})
		case m.Synced:
			out.Send(m.Node, SyncGroupResponse{Error: notCoordinator})
		}
	}
	if g.State != groupEmpty {
		g.cancelTimer(out)
	}
	*g = group{id: g.id}
}
