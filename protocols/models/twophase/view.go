package twophase

import (
	"math/bits"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
)

const statusCoordinator = "coordinator"

func statuses() []engine.Status {
	return append([]engine.Status{{Name: statusCoordinator, Shape: engine.Hexagon, Means: "collects the votes, decides and announces the decision"}}, bank.Statuses()...)
}

func kinds() []engine.Kind {
	return append([]engine.Kind{
		{Name: "Prepare", Intent: engine.Ask, Means: "phase 1: asks a participant to prepare and vote"},
		{Name: "Vote", Intent: engine.Yes, Means: "yes: prepared, and will follow the decision; no: aborted"},
		{Name: "Commit", Intent: engine.Order, Means: "phase 2: the decision is to commit"},
		{Name: "Abort", Intent: engine.Order, Means: "phase 2: the decision is to abort"},
		{Name: "Ack", Intent: engine.Ack, Means: "the participant has committed and will not ask again"},
		{Name: "Inquire", Intent: engine.Ask, Means: "an in-doubt participant asks for the outcome"},
	}, bank.Kinds()...)
}

// View draws the coordinator: how many answers it has for the first transaction under way.
func (c *coordinator) View(v *engine.View) {
	v.Status(statusCoordinator)
	if len(c.txs) > 0 {
		t := &c.txs[0]
		all := len(bank.Participants(nil, t.Moves))
		if have := all - bits.OnesCount32(t.Missing); t.Committed {
			v.Tally("% of % Acks", have, all)
		} else {
			v.Tally("% of % votes", have, all)
		}
	}
	if v.Brief() {
		return
	}
	v.Field("incarnation", c.life)
	for i := range c.txs {
		t := &c.txs[i]
		doing := "undecided: waiting for votes from"
		if t.Committed {
			doing = "committed: waiting for Acks from"
		}
		v.Fieldf(engine.Plain(t.Name), "%, % %", bank.MovesInWords(t.Moves), doing, bank.NamesOf(c.missing(nil, t)))
	}
	c.known.View(v)
	bank.ViewLog(c.log, v.Row(bank.PanelLog))
}

// Knows tells whether a transaction that matches has ended like that, as far as the coordinator remembers.
func (c *coordinator) Knows(committed bool, match func(tx string) bool) bool {
	if c.known.Has(committed, match) {
		return true
	}
	for i := range c.txs {
		if committed && c.txs[i].Committed && match(c.txs[i].Name) {
			return true
		}
	}
	return false
}

// Busy tells whether a transaction is under way.
func (c *coordinator) Busy() bool { return len(c.txs) > 0 }

// Progress describes the coordinator for the stage.
func (c *coordinator) Progress() commitstage.Progress {
	p := commitstage.Progress{Log: c.log}
	for i := range c.txs {
		t := &c.txs[i]
		p.Open = append(p.Open, commitstage.Open{ID: t.ID, Moves: t.Moves, Voting: !t.Committed, Missing: c.missing(nil, t)})
	}
	return p
}
