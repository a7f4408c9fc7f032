package chubby

import "quorumlab/protocols/engine"

type (
	clientForm struct {
		Client engine.NodeID `arg:"true" optional:"true"`
	}
	lockForm struct {
		Client engine.NodeID `arg:"true" optional:"true"`
		Lock   string        `optional:"true" min:"1" max:"16"`
	}
	noForm struct{}
)

func goals() []engine.Goal {
	session := func(name, help, says, label string, is state) engine.Goal {
		return engine.When(name, help, func(g *engine.Global, f clientForm) bool {
			for id, c := range engine.Each[*client](g) {
				if (f.Client == 0 || f.Client == id) && c.state == is {
					return true
				}
			}
			return false
		}).Said(says).Labeled(label).Now()
	}
	return []engine.Goal{
		engine.When("master", "whether the cell has a master", func(g *engine.Global, f noForm) bool { return masterOf(g) != nil }).
			Said("the cell has a master / the cell has no master").Labeled("a master is elected").Now(),
		engine.When("holds", "whether a client holds a lock, according to the master", func(g *engine.Global, f lockForm) bool {
			m := masterOf(g)
			return m != nil && m.cell.held(f.Client, f.Lock)
		}).Said("the master lists {client|a client} as holding the lock[ {lock}] / the master does not list {client|any client} as holding the lock[ {lock}]").
			Labeled("a client holds a lock"),
		engine.When("believes", "whether a client believes that it holds a lock, even if the master disagrees", func(g *engine.Global, f clientForm) bool {
			for id, c := range engine.Each[*client](g) {
				if (f.Client == 0 || f.Client == id) && c.believesHolder() {
					return true
				}
			}
			return false
		}).Said("{client|a client} believes that it holds a lock / no lock is believed to be held[ by {client}]").
			Labeled("a client believes it holds a lock").Now(),
		session("live", "whether a client has a session with a valid lease",
			"{client|a client} has a live session / there is no live session[ for {client}]", "a session is live", live),
		session("jeopardy", "whether a client's local lease has expired, so that it can't tell if its session still exists",
			"{client|a client}'s session is in jeopardy / no session[ of {client}] is in jeopardy", "a session is in jeopardy", jeopardy),
		session("expired", "whether a client knows that its session has expired",
			"{client|a client}'s session has expired / there is no expired session[ for {client}]", "a session expires", expired),
		engine.Measure("taken", "how many writes the file server has accepted", func(g *engine.Global, f noForm) int64 {
			return sum(g, func(s *server) int { return s.Taken })
		}).Said("writes accepted by the file server").Labeled("accepted writes").Aliased("accepted-writes"),
		engine.Measure("stale", "how many writes the file server has rejected because of a stale sequencer", func(g *engine.Global, f noForm) int64 {
			return sum(g, func(s *server) int { return s.Stale })
		}).Said("writes rejected by the file server").Labeled("rejected writes").Aliased("rejected-writes"),
	}
}

// masterOf returns the master with the highest epoch, or nil.
func masterOf(g *engine.Global) (m *replica) {
	for _, n := range engine.Each[*replica](g) {
		if n.isMaster && (m == nil || n.epoch > m.epoch) {
			m = n
		}
	}
	return m
}

func sum(g *engine.Global, of func(*server) int) (all int64) {
	for _, s := range engine.Each[*server](g) {
		all += int64(of(s))
	}
	return all
}
