package paxos

import "quorumlab/protocols/engine"

// Values of the learn parameter: who receives Accepted messages.
const (
	learnAll      = "all"
	learnProposer = "proposer"
)

// Params are the parameters of a cluster.
type Params struct {
	Patience engine.Dist `help:"how long a proposer waits for a ballot to succeed before it starts a higher one; chosen at random each time"`
	Backoff  engine.Dist `help:"how long a rejected proposer waits before it starts a higher ballot; chosen at random each time"`
	Learn    string      `help:"who receives Accepted messages: all servers, or only the proposer" oneof:"all proposer"`

	HideCrashed bool `help:"for exercises: the page hides what crashed servers have accepted until a running server learns the chosen value"`

	ForgetsPromise bool `mistake:"an acceptor does not persist its promises, so it forgets them in a crash"`
	IgnoresVotes   bool `mistake:"a proposer ignores the accepted values reported in promises and proposes its own"`
	HalfQuorum     bool `mistake:"half of the acceptors count as a quorum, so two disjoint halves can choose different values"`
}

func defaults() Params {
	const ms = engine.Millisecond
	return Params{Patience: engine.Between(200*ms, 400*ms), Backoff: engine.Between(50*ms, 250*ms), Learn: learnAll}
}

// explored sends fewer messages, to shrink the state space. The agreement monitor sees every accepted proposal regardless.
func explored() Params {
	p := defaults()
	p.Learn = learnProposer
	return p
}
