package replication

import "quorumlab/protocols/engine"

type (
	anyServer struct {
		Server engine.NodeID `arg:"true" optional:"true"`
	}
	oneServer struct {
		Server engine.NodeID `arg:"true"`
	}
	anyClient struct {
		Client engine.NodeID `arg:"true" optional:"true"`
	}
	hasForm struct {
		Server engine.NodeID `arg:"true"`
		Key    string        `arg:"true" min:"1" max:"16"`
		Value  string        `arg:"true" max:"16"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("leader", "whether the newest leader accepts writes; optionally, whether it is the given server", func(g *engine.Global, f anyServer) bool {
			l := newestLeader(g)
			return l != nil && l.acceptsWrites() && (f.Server == 0 || f.Server == l.ID)
		}).Said("{server|a server} is the leader / the leader is not {server|available}").
			Labeled("a leader accepts writes").Now(),
		engine.Measure("writers", "how many servers accept writes; more than one is split brain", func(g *engine.Global, _ struct{}) (count int64) {
			for _, s := range engine.Each[*server](g) {
				if s.acceptsWrites() {
					count++
				}
			}
			return count
		}).Said("servers that accept writes").
			Labeled("servers accepting writes").Now(),
		engine.Measure("lag", "how many of the newest leader’s records a server has not applied yet", func(g *engine.Global, f oneServer) int64 {
			s, up := engine.Find[*server](g, f.Server)
			if l := newestLeader(g); up && l != nil {
				return int64(max(0, len(l.log)-s.applied))
			}
			return 0
		}).Said("{server}'s replication lag in records").
			Labeled("replication lag").Now(),
		engine.When("has", "whether a read from the server would return the value", func(g *engine.Global, f hasForm) bool {
			s, up := engine.Find[*server](g, f.Server)
			if !up {
				return false
			}
			at := lastIndex(s.log[:s.applied], f.Key)
			return at > 0 && s.log[at-1].Value == f.Value || at == 0 && f.Value == ""
		}).Said("{server} has applied {key}={value} / {server} does not have {key}={value}").
			Labeled("a server applies a value"),
		engine.Measure("lost", "how many acknowledged writes are missing from the newest leader’s log", func(g *engine.Global, _ struct{}) (count int64) {
			l := newestLeader(g)
			if l == nil {
				return 0
			}
			for id, c := range engine.Each[*client](g) {
				for _, w := range c.acked {
					if findWrite(l.log, Write{id, w}) == 0 {
						count++
					}
				}
			}
			return count
		}).Said("acknowledged writes missing from the leader's log").
			Labeled("writes lost in failover"),
		engine.Measure("went-back", "how many reads returned an older value than the client had already seen", func(g *engine.Global, f anyClient) (count int64) {
			for id, c := range engine.Each[*client](g) {
				if f.Client == 0 || f.Client == id {
					count += int64(c.nonMonotonic)
				}
			}
			return count
		}).Said("non-monotonic reads[ by {client}]").
			Labeled("non-monotonic reads").Aliased("non-monotonic-reads").Now(),
		engine.Measure("missed-own", "how many reads missed the client’s own write", func(g *engine.Global, f anyClient) (count int64) {
			for id, c := range engine.Each[*client](g) {
				if f.Client == 0 || f.Client == id {
					count += int64(c.missedOwn)
				}
			}
			return count
		}).Said("reads[ by {client}] that missed the client's own write").
			Labeled("read-your-writes violations").Aliased("missed-own-writes").Now(),
	}
}

// newestLeader returns the running leader with the highest epoch, or nil.
func newestLeader(g *engine.Global) (leader *server) {
	for _, s := range engine.Each[*server](g) {
		if s.isLeader() && (leader == nil || s.epoch().after(leader.epoch())) {
			leader = s
		}
	}
	return leader
}
