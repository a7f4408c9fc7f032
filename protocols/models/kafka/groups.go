package kafka

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/internal/backlog"
)

// A groupID is a consumer group's group.id. It is empty if all consumers form one group.
type groupID string

// scope is the prefix of the group's keys in __consumer_offsets, and of its rebalance timer.
func (id groupID) scope() string {
	if id == "" {
		return ""
	}
	return string(id) + "/"
}

// named adds the ID, if any, to a noun: "the group indexer".
func (id groupID) named(noun string) string {
	if id == "" {
		return noun
	}
	return noun + " " + string(id)
}

// A roster says which group each consumer is configured with. Every node has it, so requests need not carry their group.id.
type roster struct {
	canon.Const
	named []backlog.Group
}

// SetGroups makes the node a [backlog.Grouped].
func (r *roster) SetGroups(groups []backlog.Group) { r.named = groups }

func (r *roster) shared() *roster { return r }

// groupIDs lists the groups. There is always at least one.
func (r *roster) groupIDs() []groupID {
	ids := make([]groupID, max(1, len(r.named)))
	for i := range r.named {
		ids[i] = groupID(r.named[i].Name)
	}
	return ids
}

func (r *roster) groupIDOf(consumer engine.NodeID) groupID {
	for i := range r.named {
		if slices.Contains(r.named[i].Members, consumer) {
			return groupID(r.named[i].Name)
		}
	}
	return ""
}

// rosterOf returns the roster of a running node. While all are down, it has one group.
func rosterOf(g *engine.Global) *roster {
	for _, node := range g.Nodes {
		if n, up := node.(interface{ shared() *roster }); up {
			return n.shared()
		}
	}
	return &roster{}
}

// withOnly returns the cluster without the consumers of other groups.
func withOnly(g *engine.Global, id groupID) *engine.Global {
	if id == "" {
		return g
	}
	r, own := rosterOf(g), &engine.Global{Stepped: -1, Network: g.Network}
	for i, node := range g.IDs {
		if node.Letter() != 'g' || r.groupIDOf(node) == id {
			own.IDs, own.Nodes, own.Disks = append(own.IDs, node), append(own.Nodes, g.Nodes[i]), append(own.Disks, g.Disk(i))
		}
	}
	return own
}

// inAnyGroup applies a part of the audit to each group by itself, and reports each send once.
func inAnyGroup(find func(*engine.Global, groupID, []engine.Op) []engine.Harm) func(*engine.Global, []engine.Op) []engine.Harm {
	return func(g *engine.Global, ops []engine.Op) (all []engine.Harm) {
		for _, id := range rosterOf(g).groupIDs() {
			earlier := all
			for _, h := range find(withOnly(g, id), id, ops) {
				if !slices.ContainsFunc(earlier, func(other engine.Harm) bool { return other.Op == h.Op }) {
					all = append(all, h)
				}
			}
		}
		return all
	}
}

// Lag returns how many records are past a consumer group's committed offsets. The name is empty if all consumers form one group.
func Lag(g *engine.Global, group string) int64 {
	return lagOf(g, groupID(group), func(int) bool { return true })
}

func lagOf(g *engine.Global, id groupID, counts func(partition int) bool) (sum int64) {
	for _, b := range engine.Each[*broker](g) {
		for i := range b.replicas {
			if l := leaderOf(g, i); b.coordinates() && l != nil && counts(i) {
				sum += int64(l.replicas[i].hw - max(0, b.commits.committed(id, i)))
			}
		}
	}
	return sum
}

// groupFor returns the group that a consumer's request or a timer is about, or nil.
func (n *broker) groupFor(in *engine.Input) *group {
	id := n.groupIDOf(in.From)
	session, expires := in.Event.(memberSession)
	if _, due := in.Event.(rebalance); due {
		id = groupID(strings.TrimSuffix(in.Scope, "/"))
	}
	for i := range n.groups {
		if g := &n.groups[i]; expires && g.member(session.Member) != nil || !expires && g.id == id {
			return g
		}
	}
	return nil
}

// A rebalanceIn sets the rebalance timer of the scope that it is stepped in. A negative one cancels it.
type rebalanceIn engine.Duration

func (d rebalanceIn) Step(_ engine.Input, out *engine.Out) {
	if d < 0 {
		out.CancelTimer(rebalance{})
	} else {
		out.SetTimer(rebalance{}, engine.Duration(d))
	}
}

func (g *group) setTimer(d engine.Duration, out *engine.Out) {
	out.In(g.id.scope(), rebalanceIn(d), engine.Input{})
}

func (g *group) cancelTimer(out *engine.Out) { g.setTimer(-1, out) }
