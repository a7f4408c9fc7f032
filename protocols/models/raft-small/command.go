package raftsmall

import (
	"strings"

	"quorumlab/protocols/engine"
)

// The commands of a server.
type (
	// Propose puts a value into the leader's log. It is done when that server applies the entry, whoever leads by then, and
	// refused by a server that does not lead, or learns that the entry is lost.
	Propose struct {
		Value string `min:"1" max:"64" help:"the entry's value" required:"true"`
	}
	// Campaign lets a server ask for votes now, as if its election timer had fired.
	Campaign struct{}
	// Reconfigure makes other servers the members: the leader takes the cluster there through C_old,new (§6). It is done
	// when C_new is committed, as far as the server that took it learns that.
	Reconfigure struct {
		Members []engine.NodeID `min:"1" max:"9" help:"the members of the new configuration" required:"true"`
	}
)

// The results of commands.
type (
	Done    struct{}
	Refused struct{ Why string }
)

func (Done) Text() string      { return "done" }
func (r Refused) Text() string { return reason(r.Why) }

// Refuses marks it as an answer that says no.
func (Refused) Refuses() {}

// A pending operation waits for the entry of its index and term to be applied.
type pending struct {
	Index, Term int
	Op          engine.OpID
}

// reason returns the display text for a Refused.Why. The stored strings are part of run hashes, so they cannot change.
func reason(why string) string {
	switch why {
	case "it leads already":
		return "it is already the leader"
	case "it is no member of the cluster":
		return "it is not a cluster member"
	case "a change of membership is under way":
		return "a membership change is already in progress"
	case "these are the members":
		return "the cluster already has exactly these members"
	case "a later leader has replaced its entry":
		return "a later leader overwrote its entry"
	}
	if id, ok := strings.CutSuffix(why, " is no server"); ok {
		return id + " is not a server"
	}
	return why
}
