package swim

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line.
type Params struct {
	ProbeInterval  engine.Duration `help:"the protocol period: how often a member probes another member" min:"10ms" max:"1h"`
	ProbeTimeout   engine.Duration `help:"how long a member waits for an ack before it requests indirect probes" min:"1ms" max:"1h"`
	IndirectChecks int             `help:"how many members are asked to probe indirectly" min:"0" max:"20"`
	Targets        string          `help:"how probe targets are picked: shuffled probes every member once per round (memberlist); random picks any member each time (the paper's basic protocol)" oneof:"shuffled random"`

	Suspicion     bool `help:"mark an unresponsive member as suspect first, so that it can refute; if false, declare it dead immediately"`
	SuspicionMult int  `help:"the minimum suspicion timeout, in protocol periods; multiplied by log10 of the group size above 10 members" min:"1" max:"20"`
	SuspicionMax  int  `help:"the suspicion timeout without any confirmations, as a multiple of the minimum" min:"1" max:"20" alias:"SuspicionMaxTimeoutMult"`

	GossipInterval engine.Duration `help:"how often a member gossips its queued updates" min:"1ms" max:"1h"`
	GossipNodes    int             `help:"how many members it gossips to each time; with 0, updates are only piggybacked on pings and acks" min:"0" max:"20"`
	RetransmitMult int             `help:"how many times each update is sent; multiplied by the number of digits in the group size" min:"1" max:"20"`
	GossipToDead   engine.Duration `help:"how long a dead member stays in the member list and still receives gossip" min:"1ms" max:"1h" alias:"GossipToTheDeadTime"`

	PushPullInterval engine.Duration `help:"how often a member does a full state sync with another member; longer above 32 members; 0ms disables it" min:"0ms" max:"1h"`

	SameIncarnation bool `mistake:"a member refutes a suspicion without incrementing its incarnation number"`
	AccuserRaises   bool `mistake:"a member increments the incarnation number of the member that it suspects" alias:"suspecter-increments"`
}

// The values of Params.Targets.
const (
	shuffled = "shuffled"
	random   = "random"
)

func defaults() Params {
	const ms, s = engine.Millisecond, engine.Second
	return Params{ProbeInterval: s, ProbeTimeout: 500 * ms, IndirectChecks: 3, Targets: shuffled,
		Suspicion: true, SuspicionMult: 4, SuspicionMax: 6,
		GossipInterval: 200 * ms, GossipNodes: 3, RetransmitMult: 4, GossipToDead: 30 * s, PushPullInterval: 30 * s}
}
