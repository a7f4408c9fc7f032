package multipaxos

import "quorumlab/protocols/engine"

// Status and panel names.
const (
	statusLeader    = "leader"
	statusPreparing = "preparing"
	statusAcceptor  = "acceptor"
	statusOutsider  = "outsider"

	panelSlots = "slots"
)

func statuses() []engine.Status {
	return []engine.Status{
		{Name: statusLeader, Shape: engine.Double, Means: "proposes a value for each slot (phase 2)", AtOnce: true},
		{Name: statusPreparing, Shape: engine.Diamond, Means: "is in phase 1, collecting promises for its ballot"},
		{Name: statusAcceptor, Shape: engine.Circle, Means: "responds to Prepare and Accept requests", AtOnce: true},
		{Name: statusOutsider, Label: "non-member", Shape: engine.Dashed, Means: "is not a cluster member and only learns chosen values", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Prepare", Intent: engine.Ask, Means: "phase 1a: asks acceptors to reject lower ballots"},
		{Name: "Promise", Intent: engine.Yes, Means: "phase 1b: promises to reject lower ballots and reports accepted values"},
		{Name: "Accept", Intent: engine.Data, Means: "phase 2a: asks acceptors to accept a value for each slot"},
		{Name: "Accepted", Intent: engine.Ack, Means: "phase 2b: the acceptor has accepted the values"},
		{Name: "Nack", Intent: engine.No, Means: "rejects a request: the acceptor has promised a higher ballot"},
		{Name: "Beat", Intent: engine.Beat, Means: "the leader's heartbeat, with the slot up to which all values are chosen"},
		{Name: "Learn", Intent: engine.Ask, Means: "asks for chosen values"},
		{Name: "Learned", Intent: engine.Tell, Means: "reports chosen values"},
	}
}

func panels() []engine.Panel {
	return []engine.Panel{{Name: panelSlots, Kind: engine.LogPanel, Widget: engine.GridWidget, OnStage: true,
		Legend: "filled slots are known to be chosen; color shows the ballot in which the value was accepted"}}
}

func spans() []engine.Span {
	return []engine.Span{{Name: "leads", Label: "leader", Means: "considers itself the leader", Costs: engine.Leads,
		Holds: engine.SpanOf(func(s *server) (bool, engine.Time) { return s.status == leader, 0 })}}
}

func (s *server) shown() string {
	switch {
	case s.status == leader:
		return statusLeader
	case s.status == preparing:
		return statusPreparing
	case s.outside():
		return statusOutsider
	}
	return statusAcceptor
}

// View draws the server.
func (s *server) View(v *engine.View) {
	v.Status(s.shown())
	v.Epoch(int64(s.ballot))
	if s.status == preparing {
		v.Tally("% of % promises", s.promises.size(), s.members)
	}
	if v.Brief() {
		return
	}
	v.Field("promised ballot", s.ballot)
	v.Field("last slot", s.last())
	v.Field("chosen up to", s.known)
	s.shownLog().View(v, panelSlots)
}
