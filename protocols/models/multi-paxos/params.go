package multipaxos

import "quorumlab/protocols/engine"

// Params configure a cluster. Names and defaults match raft-small, so that one scenario can run on both.
type Params struct {
	Election  engine.Dist     `help:"election timeout, chosen at random each time the timer is reset"`
	Heartbeat engine.Duration `help:"interval between the leader's heartbeats" min:"1ms" max:"10s"`
	Timers    bool            `help:"enable timers; when false, there are no heartbeats, and only the campaign command starts a ballot"`

	IgnoresVotes bool `mistake:"a new leader ignores the accepted values reported in promises and fills every slot it has not learned with a no-op"`
}

func defaults() Params {
	const ms = engine.Millisecond
	return Params{Election: engine.Between(150*ms, 300*ms), Heartbeat: 50 * ms, Timers: true}
}
