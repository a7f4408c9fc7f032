package paxos

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// Messages between servers. The phases are those of section 2.2 of the paper.
type (
	// Prepare asks for a promise (phase 1a).
	Prepare struct{ Ballot int }
	// Promise commits its sender to rejecting lower ballots (phase 1b). Voted and Value are its last accepted proposal; Voted is 0 if
	// there is none.
	Promise struct {
		Ballot, Voted int
		Value         string
	}
	// Accept asks acceptors to accept a value (phase 2a).
	Accept struct {
		Ballot int
		Value  string
	}
	// Accepted reports that its sender accepted the value (phase 2b).
	Accepted struct {
		Ballot int
		Value  string
	}
	// Nack rejects a Prepare or an Accept, because its sender has promised a higher ballot.
	Nack struct{ Ballot, Promised int }

	// Learn requests the chosen value, and Learned returns it. Servers that joined late need them, because they receive no Accepted
	// messages.
	Learn   struct{}
	Learned struct{ Value string }
)

// preempts reports whether a higher ballot is the reason for the rejection. It always is, unless a person decided to reject.
func (m Nack) preempts() bool { return m.Promised > m.Ballot }

// Label is shown next to the message's name.
func (m Prepare) Label() string { return strconv.Itoa(m.Ballot) }
func (m Promise) Label() string {
	if m.Voted == 0 {
		return strconv.Itoa(m.Ballot)
	}
	return strconv.Itoa(m.Ballot) + ", " + vote(m.Value, m.Voted)
}
func (m Accept) Label() string   { return vote(m.Value, m.Ballot) }
func (m Accepted) Label() string { return vote(m.Value, m.Ballot) }
func (m Nack) Label() string     { return strconv.Itoa(m.Promised) }
func (m Learned) Label() string  { return engine.Plain(m.Value) }

func vote(value string, ballot int) string {
	return "(" + strconv.Itoa(ballot) + ", " + engine.Plain(value) + ")"
}

// Epoch returns the ballot, which determines the message's color.
func (m Prepare) Epoch() int64  { return int64(m.Ballot) }
func (m Promise) Epoch() int64  { return int64(m.Ballot) }
func (m Accept) Epoch() int64   { return int64(m.Ballot) }
func (m Accepted) Epoch() int64 { return int64(m.Ballot) }
func (m Nack) Epoch() int64     { return int64(m.Promised) }

// Propose asks a server to get a value chosen.
type Propose struct {
	Value string `min:"1" max:"64" help:"the value to propose" required:"true"`
}

// Results of Propose: the chosen value, which may be another proposer's, or the reason for a rejection.
type (
	Chosen  struct{ Value string }
	Refused struct{ Why string }
)

func (c Chosen) Text() string  { return engine.Plain(c.Value) + " is chosen" }
func (r Refused) Text() string { return r.Why }

// Refuses marks the result as a rejection.
func (Refused) Refuses() {}

// again is the retry timer: a proposer starts a new ballot, and a server that joined late resends Learn.
type again struct{}

// Voted is the fact that an acceptor accepted a proposal.
type Voted struct {
	Ballot int
	Value  string
	Of     int // number of acceptors
}
