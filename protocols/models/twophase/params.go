package twophase

import "quorumlab/protocols/engine"

// Params are what a cluster line can set.
type Params struct {
	Opens string `help:"who starts a transaction: the coordinator (4N messages), or a participant by sending its vote, with no Acks (3N−1 messages)" alias:"initiator" oneof:"coordinator participant"`

	Votes  engine.Duration `help:"how long the coordinator waits for votes before it aborts" alias:"vote-timeout" min:"1ms" max:"1m"`
	Doubt  engine.Duration `help:"how long a prepared participant waits for the decision before it asks for it, and between retries" alias:"decision-timeout" min:"1ms" max:"1m"`
	Resend engine.Duration `help:"how long the coordinator waits for Acks before it resends Commit" min:"1ms" max:"1m"`
	Retry  engine.Duration `help:"how long a client waits for a response before it retries" min:"1ms" max:"1m"`

	Balance int64 `help:"initial balance of each account" min:"0" max:"1000000000"`

	GivesUp         bool `mistake:"a participant that voted yes aborts unilaterally when it times out" alias:"aborts-on-timeout"`
	GuessesCommit   bool `mistake:"a participant that voted yes commits unilaterally when it times out"`
	ForgetsDecision bool `mistake:"the coordinator does not log its decision"`

	Plain bool `help:"draw transfers between alice and bob in plain language; it does not change the run"`
}

// openedBy are the values of Params.Opens.
const (
	byCoordinator = "coordinator"
	byParticipant = "participant"
)

// defaults let a run read well at the default latency of 8 to 16 ms, at which votes are in after 32 ms at the latest, and
// the outcome is with a participant 48 ms after its vote.
func defaults() Params {
	const ms = engine.Millisecond
	return Params{Opens: byCoordinator, Votes: 100 * ms, Doubt: 200 * ms, Resend: 200 * ms, Retry: 300 * ms, Balance: 100}
}

// Patience is how long a client waits for an answer.
func (p Params) Patience() engine.Duration { return p.Retry }
