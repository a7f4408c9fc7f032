package threephase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// What nodes send each other besides Prepare, Vote, Commit and Abort. Tx is what people call the transaction.
type (
	// PreCommit says that all have voted yes, and that a commit will follow.
	PreCommit struct {
		ID bank.ID
		Tx string
	}
	// Ack says that a participant has written that down.
	Ack struct {
		ID bank.ID
		Tx string
	}
	// StateRequest asks how far a node is with a transaction, on behalf of one that has heard nothing for too long.
	StateRequest struct {
		ID bank.ID
		Tx string
	}
	// State is the answer.
	State struct {
		ID  bank.ID
		Tx  string
		Is  Stage
		Was bool // it was down since it voted, so that its knowledge may be old
	}
)

// A Stage is how far a node is with a transaction.
type Stage uint8

// The stages, in the words of Bernstein et al.
const (
	Uncertain   Stage = iota + 1 // it has voted yes, and knows no more
	Committable                  // it has the PreCommit, or has sent it
	Committed
	Aborted    // or it has not voted yes, and never will
	Collecting // it is the coordinator, and will decide
)

func (s Stage) String() string {
	return [...]string{"nothing", "uncertain", "committable", "committed", "aborted", "collecting"}[s]
}

// Label stands beside a message's name.
func (m PreCommit) Label() string    { return m.Tx }
func (m Ack) Label() string          { return m.Tx }
func (m StateRequest) Label() string { return m.Tx }
func (m State) Label() string        { return m.Tx + " " + m.Is.String() }

// Intent is yes or no where the answer settles the question.
func (m State) Intent() engine.Intent {
	switch m.Is {
	case Committed:
		return engine.Yes
	case Aborted:
		return engine.No
	}
	return engine.Ack
}

// The timers. Each is armed once for a transaction.
type (
	// voteTimeout ends the coordinator's patience with votes.
	voteTimeout struct {
		ID bank.ID `arg:"true"`
	}
	// ackTimeout ends the patience of whoever has sent PreCommit: those who have not answered are down.
	ackTimeout struct {
		ID bank.ID `arg:"true"`
	}
	// inDoubt lets a node that does not know the outcome ask how far the others are.
	inDoubt struct {
		ID bank.ID `arg:"true"`
	}
	// gathered ends the wait for their answers.
	gathered struct {
		ID bank.ID `arg:"true"`
	}
)
