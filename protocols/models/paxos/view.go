package paxos

import (
	"strconv"

	"quorumlab/protocols/engine"
)

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "acceptor", Shape: engine.Circle, Means: "responds to proposers and has no active ballot of its own", AtOnce: true},
		{Name: "preparing", Shape: engine.Diamond, Means: "is in phase 1, collecting promises"},
		{Name: "proposing", Label: "proposer", Shape: engine.Double, Means: "is in phase 2: has a majority of promises and has sent Accept"},
		{Name: "learned", Shape: engine.Square, Means: "has learned the chosen value"},
		{Name: "outsider", Label: "non-member", Shape: engine.Dashed, Means: "joined late and is not an acceptor", AtOnce: true},
	}
}

func panels() []engine.Panel {
	return []engine.Panel{{Name: "acceptors", Kind: engine.TablePanel, OnStage: true,
		Legend: "each server's promised ballot, last accepted (ballot, value), and learned value"}}
}

func (s *server) status() string {
	switch {
	case s.outside():
		return "outsider"
	case s.chosen != "":
		return "learned"
	case s.phase == preparing:
		return "preparing"
	case s.phase == proposing:
		return "proposing"
	}
	return "acceptor"
}

// View draws the server.
func (s *server) View(v *engine.View) {
	v.Status(s.status())
	if !s.outside() {
		v.Epoch(int64(s.Promised))
	}
	if s.phase == preparing {
		v.Tally("% of % promises", s.from.size(), s.acceptors)
	}
	if v.Brief() {
		return
	}
	if s.ballot > 0 {
		v.Field("last ballot started", s.ballot)
	}
	if s.own != "" {
		v.Field("own value", s.own)
	}
	row := v.Row("acceptors")
	switch {
	case s.outside():
		row.Cell("not an acceptor", 0, engine.Unmarked)
	case s.Promised == 0:
		row.Cell("no promise", 0, engine.Unmarked)
	default:
		row.Cell("promised "+strconv.Itoa(s.Promised), int64(s.Promised), engine.Unmarked)
	}
	if s.Voted == 0 {
		row.Cell("nothing accepted", 0, engine.Unmarked)
	} else {
		row.Cell("accepted "+vote(s.Value, s.Voted), int64(s.Voted), engine.Unmarked)
	}
	if s.chosen != "" {
		row.Cell("learned "+s.chosen, 0, engine.Committed)
	}
}
