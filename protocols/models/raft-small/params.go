package raftsmall

import "quorumlab/protocols/engine"

// How nextIndex steps back after a refusal.
const (
	probeOneByOne = "one-by-one"
	probeTerms    = "terms"
)

// Params are the parameters of a cluster.
type Params struct {
	Election  engine.Dist     `help:"election timeout, chosen at random each time the timer is reset"`
	Heartbeat engine.Duration `help:"interval between the leader's heartbeats" min:"1ms" max:"10s"`
	Timers    bool            `help:"enable timers; when false, there are no heartbeats, and only the campaign command starts an election"`

	Probe   string `help:"how the leader backs up nextIndex after a rejection: by one entry, or past the whole conflicting term" oneof:"one-by-one terms"`
	NoOp    bool   `help:"a new leader appends a no-op entry; when false, entries from earlier terms stay uncommitted until the next proposal"`
	Members int    `help:"number of initial members, counting from n1; 0 means all" min:"0" max:"9"`

	AskWhileWriting bool `help:"a candidate sends RequestVote in parallel with persisting its own vote; when false, it persists first"`

	CountOldTerms bool `mistake:"a leader commits entries from earlier terms by counting replicas"`
	SwitchAtOnce  bool `mistake:"membership changes in one step, without the joint configuration C_old,new"`

	AcksBeforeFsync bool `mistake:"a follower acknowledges entries before they are on disk"`
}

// defaults have the paper's election timeouts (§9.3), and three heartbeats in the shortest of them.
func defaults() Params {
	const ms = engine.Millisecond
	return Params{Election: engine.Between(150*ms, 300*ms), Heartbeat: 50 * ms, Timers: true, Probe: probeOneByOne, NoOp: true}
}

// explored is Figure 2 to the letter: without no-ops a search has fewer states, and each has a name in the paper.
func explored() Params {
	p := defaults()
	p.NoOp = false
	return p
}
