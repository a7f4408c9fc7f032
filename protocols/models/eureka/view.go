package eureka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

func statuses() []engine.Status {
	return append([]engine.Status{
		{Name: "serving", Shape: engine.Circle, Means: "a server that is operating normally and evicts expired instances", AtOnce: true},
		{Name: "preserving", Label: "self-preservation", Shape: engine.Diamond, Means: "a server that has stopped evicting because it receives too few renewals", AtOnce: true},
		{Name: syncing, Shape: engine.Dashed, Means: "a server that is trying to copy a peer's registry", AtOnce: true},
	}, fleet.Statuses()...)
}

func kinds() []engine.Kind {
	return append([]engine.Kind{
		{Name: "Register", Intent: engine.Ask, Means: "an instance registers"},
		{Name: "Renew", Intent: engine.Beat, Means: "an instance renews its lease (heartbeat)", Bulk: true},
		{Name: "Cancel", Intent: engine.Ask, Means: "an instance cancels its lease at shutdown"},
		{Name: "Fetch", Intent: engine.Ask, Means: "requests the full registry or a delta", Bulk: true},
		{Name: "Status", Intent: engine.Ack, Means: "an HTTP status code", Bulk: true},
		{Name: "Applications", Intent: engine.Data, Means: "the full registry"},
		{Name: "Delta", Intent: engine.Data, Means: "recent registry changes, with an instance count as the hash code", Bulk: true},
		{Name: "Replicate", Intent: engine.Tell, Means: "replicates a registration, renewal or cancellation to a peer", Bulk: true},
		{Name: "Missing", Intent: engine.No, Means: "the peer has no lease for the renewed instance"},
	}, fleet.Kinds()...)
}

func spans() []engine.Span {
	return []engine.Span{{Name: "preserving", Label: "self-preservation", Means: "is in self-preservation mode and evicts no instances", Holds: engine.SpanOf(func(s *server) (bool, engine.Time) {
		return s.phase != syncing && s.preserves(&s.Params), 0
	})}}
}

// View draws the server with its registry.
func (s *server) View(v *engine.View) {
	v.Tier(1)
	switch {
	case s.phase == syncing:
		v.Status(syncing)
		return
	case s.preserves(&s.Params):
		v.Status("preserving")
	default:
		v.Status("serving")
	}
	v.Tally("% registered", len(s.leases))
	v.Field("renews (last min)", s.last)
	v.Field("renews threshold", s.Params.threshold(s.expected))
	v.Field("evicted", s.evicted)
	fleet.Show(v, fleet.Registry, s.Of(fleet.Instance), func(id engine.NodeID) (engine.Mark, bool) {
		at, found := s.find(id)
		if found && s.leases[at].Expired {
			return engine.Doubtful, true
		}
		return engine.Committed, found
	})
}
