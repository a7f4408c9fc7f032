// Package deals connects the tables in a room's log to the rounds that they play. Package roomlog can't, because its fold is
// independent of protocols.
package deals

import (
	"fmt"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roleplay"
	"quorumlab/protocols/play/roomlog"
)

// Protocol returns the protocol with a name, if people can play its nodes.
func Protocol(lookup func(string) *engine.Protocol, name string) (*engine.Protocol, error) {
	switch p := lookup(name); {
	case p == nil:
		return nil, fmt.Errorf("unknown protocol %s", engine.Quote(name))
	case p.Roleplay == nil:
		return nil, fmt.Errorf("%s has no nodes to play", name)
	default:
		return p, nil
	}
}

// Copy returns a table's deal as package roleplay takes it. The copy shares nothing with the room.
func Copy(d roomlog.Deal) roleplay.Deal {
	deal := roleplay.Deal{Round: d.Round, Seed: uint64(d.Seed)}
	for _, p := range d.Players {
		deal.Players = append(deal.Players, roleplay.Player(p))
	}
	for _, a := range d.Answers {
		deal.Answers = append(deal.Answers, roleplay.Answer(a))
	}
	return deal
}
