package roomlog

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/sim"
)

// errDecide keeps the action decide out of logs before PlayingVersion. Their first readers don't know it, and all readers must agree.
var errDecide = say.Errorf("decide needs a room of log version %d; create a new room with Invite, or with room open --from", PlayingVersion)

// admits returns why this room's log can't have an action.
func (r *Room) admits(a sim.Action) error {
	if _, decides := a.(sim.Decide); decides && !r.playing() {
		return errDecide
	}
	return nil
}

// allowsDecide reports whether rules have a budget for the action decide, rather than for a command of that name.
func allowsDecide(p *engine.Protocol, rules *challenge.Rules) bool {
	return slices.ContainsFunc(rules.Budgets, func(b challenge.Budget) bool { return b.Verb == "decide" }) &&
		!slices.ContainsFunc(p.Commands(), func(c any) bool { return engine.Hyphens(engine.KindOf(c)) == "decide" })
}
