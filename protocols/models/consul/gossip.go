package consul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/swim"
)

// serfScope is the scope of each agent's embedded memberlist member.
const serfScope = "serf/"

// A gossip is an agent's Serf layer. Memberlist forgets dead members, so the two sides of a long partition would never merge. Serf adds
// periodic reconnection attempts.
type gossip struct {
	serf   *swim.Member // nil if gossip is disabled
	failed []engine.NodeID
}

type (
	// reconnect starts an attempt to reach a failed member.
	reconnect struct{}
	// dial probes a failed member, and dialed is its response.
	dial   struct{}
	dialed struct{}
)

func (dial) Kind() string   { return "Reconnect" }
func (dialed) Kind() string { return "Reconnected" }

// begin joins the gossip pool of all instances and servers.
func (g *gossip) begin(b engine.Birth, in engine.Input, out *engine.Out) {
	g.serf = swim.NewMember(b, swim.Defaults(), slices.Concat(b.Of('i'), b.Of('n')))
	out.In(serfScope, g.serf, in)
}

// step handles gossip's inputs and returns the resulting membership changes. mine is false for any other input.
func (g *gossip) step(b *engine.Birth, in engine.Input, out *engine.Out) (changes []swim.Change, mine bool) {
	switch in.Event.(type) {
	case reconnect:
		g.reconnect(b, out)
	case dial:
		out.Send(in.From, dialed{})
	case dialed:
		if slices.Contains(g.failed, in.From) {
			out.In(serfScope, g.serf, engine.Input{Event: swim.Join{With: in.From}, Now: in.Now})
		}
	default:
		if !in.For(serfScope) {
			return nil, false
		}
		out.In(serfScope, g.serf, in)
	}
	changes = g.serf.Changes()
	for _, c := range changes {
		g.failed = slices.DeleteFunc(g.failed, func(id engine.NodeID) bool { return id == c.Member })
		if c.State == swim.Dead {
			if g.failed = append(g.failed, c.Member); len(g.failed) == 1 {
				out.SetTimerIn(reconnect{}, engine.Between(0, reconnectInterval))
			}
		}
	}
	return changes, true
}

// reconnect dials a random failed member, with a probability such that the cluster as a whole tries each one about once per interval.
func (g *gossip) reconnect(b *engine.Birth, out *engine.Out) {
	if len(g.failed) == 0 {
		return
	}
	out.SetTimer(reconnect{}, reconnectInterval)
	if alive := max(1, len(b.Of('i'))+len(b.Of('n'))-len(g.failed)); out.Choose(alive) < len(g.failed) {
		out.Send(g.failed[out.Choose(len(g.failed))], dial{})
	}
}
