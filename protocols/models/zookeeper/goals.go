package zookeeper

import "quorumlab/protocols/engine"

type (
	serverForm struct {
		Server engine.NodeID `arg:"true" optional:"true"`
	}
	nodeForm struct {
		Server engine.NodeID `arg:"true"`
		Path   string        `arg:"true"`
	}
	noForm struct{}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("leader", "whether a server is the leader and has a quorum of synchronized followers", func(g *engine.Global, f serverForm) bool {
			for id, n := range engine.Each[*server](g) {
				if n.established && (f.Server == 0 || f.Server == id) {
					return true
				}
			}
			return false
		}).Labeled("a leader is elected").Said("{server|a server} is the leader / the leader is not {server|elected}").Now(),
		engine.When("serves", "whether a server is serving clients", func(g *engine.Global, f serverForm) bool {
			for id, n := range engine.Each[*server](g) {
				if n.serves && (f.Server == 0 || f.Server == id) {
					return true
				}
			}
			return false
		}).Labeled("a server is serving clients").Said("{server|a server} is serving clients / {server|every server} is unavailable to clients").Now(),
		engine.When("has", "whether a znode exists on a server", func(g *engine.Global, f nodeForm) bool {
			n, up := engine.Find[*server](g, f.Server)
			if !up {
				return false
			}
			_, is := n.tree.find(f.Path)
			return is
		}).Labeled("a znode exists").Said("{path} exists on {server} / {path} does not exist on {server}").Aliased("exists").Now(),
		engine.Measure("sessions", "how many sessions are active on the leader", func(g *engine.Global, _ noForm) int64 {
			most := 0
			for _, n := range engine.Each[*server](g) {
				if n.established {
					most = len(n.tree.sessions)
				}
			}
			return int64(most)
		}).Labeled("active sessions").Said("active sessions").Now(),
	}
}
