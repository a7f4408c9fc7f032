package threephase

import "quorumlab/protocols/engine"

// Params are what a cluster line can set.
type Params struct {
	Votes  engine.Duration `help:"how long the coordinator waits for votes before it aborts" alias:"vote-timeout" min:"1ms" max:"1m"`
	Acks   engine.Duration `help:"how long the sender of PreCommit waits for Acks before it assumes that the remaining participants have crashed" alias:"ack-timeout" min:"1ms" max:"1m" fixed:"atomicity depends on this timeout exceeding a round trip"`
	Doubt  engine.Duration `help:"how long a prepared participant waits for the next message before it starts the termination protocol" alias:"decision-timeout" min:"1ms" max:"1m"`
	Gather engine.Duration `help:"how long the termination protocol waits for state reports before it assumes that the remaining nodes have crashed" alias:"state-timeout" min:"1ms" max:"1m" fixed:"atomicity depends on this timeout exceeding a round trip"`
	Retry  engine.Duration `help:"how long a client waits for a response before it retries" min:"1ms" max:"1m"`

	Balance int64 `help:"initial balance of each account" min:"0" max:"1000000000"`

	AsksNobody bool `mistake:"a participant that times out skips the termination protocol, and commits if it has PreCommit or aborts if not" alias:"skips-termination"`
	SkipsAcks  bool `mistake:"the coordinator commits without waiting for Acks"`
}

// Patience is how long a client waits for an answer.
func (p Params) Patience() engine.Duration { return p.Retry }

// defaults are safe at the default latency of 8 to 16 ms: a message and its answer take 32 ms at the most.
func defaults() Params {
	const ms = engine.Millisecond
	return Params{Votes: 100 * ms, Acks: 100 * ms, Doubt: 200 * ms, Gather: 50 * ms, Retry: 300 * ms, Balance: 100}
}
