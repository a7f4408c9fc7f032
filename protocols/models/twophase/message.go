package twophase

import "quorumlab/protocols/kit/bank"

// What coordinator and participants send each other besides Prepare, Vote, Commit and Abort.
type (
	// Ack says that a participant has committed: it won't ask any more.
	Ack struct {
		ID bank.ID
		Tx string
	}
	// Inquire asks for the outcome, on behalf of a participant in doubt.
	Inquire struct {
		ID    bank.ID
		Tx    string
		Again bool // it was asked before
	}
)

// Label stands beside a message's name.
func (m Ack) Label() string     { return m.Tx }
func (m Inquire) Label() string { return m.Tx }

// The timers. Each is armed once for a transaction.
type (
	// voteTimeout ends the coordinator's patience with votes.
	voteTimeout struct {
		ID bank.ID `arg:"true"`
	}
	// resend lets the coordinator send Commit again to whoever has not acknowledged it.
	resend struct {
		ID bank.ID `arg:"true"`
	}
	// inDoubt lets a participant that voted yes ask for the outcome.
	inDoubt struct {
		ID bank.ID `arg:"true"`
	}
)
