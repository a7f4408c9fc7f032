package consul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/models/swim"
)

// Protocol declares the Consul engine.
var Protocol = engine.Protocol{
	Name:  "consul",
	Title: "Consul: service discovery with health checks",
	About: "Consul is a service registry in which an agent on each node runs health checks and gossip detects failed nodes. " +
		"The servers replicate the catalog with Raft. On the minority side of a network partition, a read is stale or fails, depending on its consistency mode.",
	RealKeys: []engine.RealKeys{
		{System: "Consul", Names: "checks", Advice: "each instance has one check"},
		{System: "Consul", Names: "limits"},
	},
	Roles: []engine.Role{
		{Name: "server", Letter: fleet.Server, Min: 1, Default: 3, Max: 7, Help: "stores and replicates the catalog",
			NoAdd: "the Raft peer set is fixed: autopilot is not modeled",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} })},
		instances(),
		fleet.Callers(engine.New(func(c engine.Config[Params]) engine.Node { return &caller{Config: c} })),
	},
	Params: defaults(),
	Messages: slices.Concat([]any{request{}, reply{}, try{}, tried{}, verifyLeader{}, verified{}, dial{}, dialed{}, requestPreVote{}, preVoteReply{}, engine.Closed{}},
		fleet.Messages(), swim.Parts().Messages, raftsmall.Parts().Messages),
	Timers: slices.Concat([]any{lease{}, reconcile{}, noLeader{}, noChange{}, delayed{}, check{}, unanswered{}, antiEntropy{}, tooLong{}, reap{}, again{},
		keepAlive{}, lost{}, rpc{}, watchAgain{}, reconnect{}, preVote{}}, fleet.Timers(), swim.Parts().Timers, raftsmall.Parts().Timers),
	Results:    slices.Concat([]any{Told{}, Locked{}}, fleet.Results(), swim.Parts().Results, raftsmall.Parts().Results),
	Facts:      slices.Concat([]any{Checked{}, Says{}, staleRead{}}, swim.Parts().Facts, raftsmall.Parts().Facts),
	Assumes:    engine.Assumptions{FIFO: true, Connections: true},
	Invariants: invariants(),
	Monitors:   slices.Concat(monitors(), swim.Parts().Monitors, raftsmall.Parts().Monitors),
	Goals:      slices.Concat(goals(), fleet.Goals()),
	Audit:      engine.Audit{Lost: lostWrites, Stale: fleet.StaleLookups, Keep: fleet.KeepStop, Unprompted: true},
	Explore:    exploration(),

	Layout:   engine.Tiers,
	Stage:    stage,
	Answer:   answer,
	Sandbox:  sandbox(),
	Minutes:  true,
	Epoch:    raftsmall.Parts().Epoch,
	Statuses: slices.Concat(statuses(), fleet.Statuses()),
	Kinds:    slices.Concat(kinds(), fleet.Kinds(), swim.Parts().Kinds, raftsmall.Parts().Kinds),
	Panels:   panels(),
	Spans:    spans(),
}

// instances returns the shared instance role with Consul's additional commands.
func instances() engine.Role {
	r := fleet.Instances(3, engine.New(func(c engine.Config[Params]) engine.Node { return &agent{Config: c} }))
	r.Commands = append(r.Commands, Health{}, Lock{Key: "leader"})
	return r
}

// Consul's additional instance commands.
type (
	// Health changes an instance's response to /health.
	Health struct {
		Answer string `arg:"true" help:"the HTTP status that /health returns; an instance that hangs responds to no request" oneof:"200 429 503 hangs"`
	}
	// Lock makes an instance retry a lock until it acquires it.
	Lock struct {
		Key string `arg:"true" optional:"true" help:"the lock's key (default: leader)" min:"1" max:"64"`
	}
)

// Waits marks Lock as a command that stays open in a healthy cluster, for as long as another instance holds the lock.
func (Lock) Waits() {}

// Results of these commands.
type (
	// Told acknowledges Health.
	Told struct{}
	// Locked means that the instance has acquired the lock.
	Locked struct{}
)

// hangs is the Health value for an instance that never responds.
const hangs = "hangs"

// statusOf maps an HTTP status code to a check status.
func statusOf(answer string) string {
	switch answer {
	case "200":
		return passing
	case "429": // too many requests
		return warning
	}
	return critical
}

// exploration sets up one server and one instance that becomes unhealthy, without gossip.
func exploration() engine.Exploration {
	p := defaults()
	p.Serf = false
	return engine.Exploration{Counts: map[byte]int{'n': 1, 'i': 1, 'c': 1}, Params: p, Faults: engine.Faults{Timeouts: 3},
		Commands: func([]engine.NodeID) []engine.Asked {
			return []engine.Asked{{To: engine.ID('i', 1), Event: Health{Answer: "503"}}}
		}}
}

// Controls implements [engine.Control].
func (Health) Controls() {}
