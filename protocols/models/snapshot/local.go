package snapshot

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A localSnapshot is what one process records: its own state and the states of its incoming channels.
type localSnapshot struct {
	Snapshot int
	Money    int
	Sent     map[engine.NodeID]int // transfers sent to each process; immutable
	Received map[engine.NodeID]int // transfers received from each process; immutable
	Channels []channel
	Asked    []engine.OpID // commands waiting for completion
}

// A channel is the recorded state of an incoming channel: the transfers that were in flight.
type channel struct {
	From      engine.NodeID
	Open      bool // still recording: its marker has not arrived
	Transfers int
	Money     int
}

// complete reports whether a marker has arrived on every channel.
func (p *localSnapshot) complete() bool {
	return !slices.ContainsFunc(p.Channels, func(c channel) bool { return c.Open })
}

// from returns the channel from a process.
func (p *localSnapshot) from(id engine.NodeID) *channel {
	return &p.Channels[slices.IndexFunc(p.Channels, func(c channel) bool { return c.From == id })]
}

// inFlight returns the money recorded on all channels.
func (p *localSnapshot) inFlight() (money int) {
	for _, c := range p.Channels {
		money += c.Money
	}
	return money
}
