package bank

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// What a coordinator and participants send each other in any such protocol. Tx is what people call the transaction.
type (
	// Prepare asks a participant to get ready to commit, and to vote.
	Prepare struct {
		ID     ID
		Tx     string
		Moves  []Move // at all participants, so that each knows whom it can ask
		Oldest ID     // each transaction that the coordinator opened before this one is over: aborted, or acknowledged by all; nothing is known where it is zero
	}
	// Vote is a participant's answer. After a yes it may not decide alone.
	Vote struct {
		ID    ID
		Tx    string
		Yes   bool
		Moves []Move // of a vote that opens the transaction
	}
	// Commit and Abort tell the outcome.
	Commit struct {
		ID ID
		Tx string
	}
	Abort struct {
		ID ID
		Tx string
	}
)

// What clients and participants send each other. Op numbers a client's reads.
type (
	ReadRequest struct {
		Op      engine.OpID
		Account string
	}
	ReadReply struct {
		Op     engine.OpID
		Amount int64
		None   bool // there is no such account
	}
)

// Intent is that of the answer.
func (m Vote) Intent() engine.Intent {
	if m.Yes {
		return engine.Yes
	}
	return engine.No
}

// Label stands beside a message's name.
func (m Prepare) Label() string     { return m.Tx }
func (m Commit) Label() string      { return m.Tx }
func (m Abort) Label() string       { return m.Tx }
func (m ReadRequest) Label() string { return m.Account }

// Label says what is on the account.
func (m ReadReply) Label() string {
	if m.None {
		return "no such account"
	}
	return strconv.FormatInt(m.Amount, 10)
}

// Label says how it voted.
func (m Vote) Label() string {
	if m.Yes {
		return m.Tx + " yes"
	}
	return m.Tx + " no"
}

// Kinds are what clients send and receive.
func Kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "ReadRequest", Intent: engine.Ask, Means: "a client requests an account's balance"},
		{Name: "ReadReply", Intent: engine.Ack, Means: "the account's balance"},
		{Name: "TransferRequest", Intent: engine.Ask, Means: "a client asks the coordinator to run a transfer"},
		{Name: "TransferReply", Intent: engine.Ack, Means: "whether the transfer committed or aborted"},
	}
}

// What commands are answered with.
type (
	Committed struct{}
	Aborted   struct {
		Why string
	}
	Balance struct {
		Account Account
		Amount  int64
	}
	Refused struct { // nothing was begun
		Why string
	}
)

// Refuses marks it as an answer that says no.
func (Aborted) Refuses() {}

// Refuses marks it as an answer that says no.
func (Refused) Refuses() {}

// Text describes the result for display.
func (a Aborted) Text() string { return "aborted: " + a.Why }

// Text returns the reason.
func (r Refused) Text() string { return r.Why }
