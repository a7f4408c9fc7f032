package multipaxos

import "quorumlab/protocols/engine"

// Facts that servers observe. Like messages, they are released only after the step's writes are durable.
type (
	// Voted records that an acceptor accepted a proposal. Of is the number of acceptors.
	Voted struct {
		Vote Vote
		Of   int
	}
	// Settled records that a server learned a slot's value.
	Settled struct {
		Slot  int
		Value string
	}
)

// A poll records the acceptors of one value in one ballot.
type poll struct {
	ballot int
	value  string
	voters set
}

// An outcome is a slot's state according to the acceptors: the chosen value, or all polls so far if none is chosen.
type outcome struct {
	chosen bool
	value  string
	polls  []poll
}

// choices is the agreement monitor. It checks that a slot's chosen value never changes and that servers learn only that value.
type choices struct{ slots []outcome }

// Observe checks one fact.
func (c *choices) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Voted:
		return c.voted(at, f)
	case Settled:
		return c.settled(at, f)
	}
	return nil
}

func (c *choices) at(number int) *outcome {
	for len(c.slots) < number {
		c.slots = append(c.slots, outcome{})
	}
	return &c.slots[number-1]
}

func (c *choices) voted(at engine.NodeID, f Voted) error {
	x := c.at(f.Vote.Slot)
	if x.chosen && x.value == f.Vote.Value {
		return nil
	}
	if !x.count(at, f) {
		return nil
	}
	if x.chosen {
		return engine.Violated("two values were chosen for slot %d: first %s, then %s in ballot %d", f.Vote.Slot, label(x.value), label(f.Vote.Value), f.Vote.Ballot)
	}
	*x = outcome{chosen: true, value: f.Vote.Value}
	return nil
}

// count records a vote and reports whether its poll has a majority.
func (x *outcome) count(at engine.NodeID, f Voted) bool {
	for i := range x.polls {
		if p := &x.polls[i]; p.ballot == f.Vote.Ballot && p.value == f.Vote.Value {
			p.voters = p.voters.with(at)
			return p.voters.size() > f.Of/2
		}
	}
	x.polls = append(x.polls, poll{f.Vote.Ballot, f.Vote.Value, set(0).with(at)})
	return f.Of == 1
}

func (c *choices) settled(at engine.NodeID, f Settled) error {
	switch x := c.at(f.Slot); {
	case !x.chosen:
		return engine.Violated("%v learned %s for slot %d, but no majority accepted it", at, label(f.Value), f.Slot)
	case x.value != f.Value:
		return engine.Violated("%v learned %s for slot %d, but %s was chosen", at, label(f.Value), f.Slot, label(x.value))
	}
	return nil
}

func monitors() []engine.Monitor {
	return []engine.Monitor{{Name: "agreement", Title: "At most one value is chosen per slot, and servers learn only that value",
		New: func() engine.Observer { return &choices{} }}}
}
