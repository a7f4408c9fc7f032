package twophase

import (
	"cmp"
	"sync"
)

// A Coordinator decides transactions. One that it has no record of has aborted.
type Coordinator struct {
	Host         Host
	Participants []string // their addresses
	SaveLate     bool     // the bug

	running sync.Map // the IDs of the transactions in progress
}

// A Decision is the coordinator's message in the second phase.
type Decision struct {
	ID      string
	Outcome State
}

// Commit runs both phases. An ID must never be used again, even after an error.
func (c *Coordinator) Commit(id string, outcome *State) error {
	c.running.Store(id, true)
	defer c.running.Delete(id)
	*outcome = c.collectVotes(id)
	if c.SaveLate {
		c.announce(Decision{id, *outcome})
		c.save(id, *outcome)
	} else {
		c.save(id, *outcome)
		c.announce(Decision{id, *outcome})
	}
	return nil
}

func (c *Coordinator) collectVotes(id string) State {
	for _, address := range c.Participants {
		var vote State
		if err := Call(c.Host, timeout, address, "Participant.Prepare", id, &vote); err != nil || vote != Prepared {
			return Aborted
		}
	}
	return Committed
}

func (c *Coordinator) save(id string, outcome State) {
	c.Host.Save(id, []byte(outcome))
	c.Host.Logf("saved that %s %s", id, outcome)
}

// announce doesn't retry: a participant that misses the decision asks for it.
func (c *Coordinator) announce(d Decision) {
	for _, address := range c.Participants {
		if err := Call(c.Host, timeout, address, "Participant.Decide", d, &struct{}{}); err != nil {
			c.Host.Logf("%s may have missed the decision on %s: %v", address, d.ID, err)
		}
	}
}

// Outcome tells a prepared participant what was decided.
func (c *Coordinator) Outcome(id string, outcome *State) error {
	if _, ok := c.running.Load(id); ok {
		*outcome = Undecided
	} else {
		*outcome = cmp.Or(State(c.Host.Load(id)), Aborted)
	}
	return nil
}
