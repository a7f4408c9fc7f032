package roomlog

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// begin opens the room with a scenario.
func (r *Room) begin(e *Entry) Void {
	if r.version != 0 {
		return void(Duplicate, "The room is already open.")
	}
	version := max(e.V, 1)
	if version > PlayingVersion {
		return void(Malformed, "This build supports room logs up to version %d, not version %d.", PlayingVersion, version)
	}
	if version > 1 && !e.Can.granted() {
		return malformed(errCan)
	}
	for _, rule := range e.Rules {
		if rule != Adopt && rule != Freeze {
			return malformed(say.Errorf("rules: expected %s or %s, not %s", Adopt, Freeze, engine.Quote(rule)))
		}
	}
	r.version = version // it says how long a branch may be
	b, v := r.root(e)
	if v.Reason != "" {
		r.version = 0
		return v
	}
	r.build, r.rules, r.usual = e.Build, slices.Clone(e.Rules), Rights{Can: e.Can &^ server}
	if r.usual.Can == 0 {
		r.usual.Can = CanWatch
	}
	r.branches[0] = b
	r.halt(b.stands)
	r.setSpeed(e)
	return Void{}
}

// goOn lets the room go on with another scenario. Who is here stays, with the rights that he has; what was asked was about the one
// before.
func (r *Room) goOn(e *Entry) Void {
	if e.Build != r.build {
		return void(Stale, "This room runs a different version of the engines. Create a new room.")
	}
	if v := r.full(); v.Reason != "" {
		return v
	}
	b, v := r.root(e)
	if v.Reason != "" {
		return v
	}
	for i := range r.questions {
		if q := &r.questions[i]; q.Closed == 0 {
			q.Closed = r.n
		}
	}
	r.referred, r.tables = 0, Tables{}
	r.grow(b)
	r.setSpeed(e)
	return Void{}
}

// root is the branch that an entry's scenario begins. Before PlayingVersion its actions become acts, and it stands after them.
func (r *Room) root(e *Entry) (b branch, v Void) {
	if e.Num == 0 && e.Den == 0 {
		e.Num, e.Den = 1, 1
	}
	if v := e.speed(); v.Reason != "" {
		return b, v
	}
	b = branch{source: &source{Origin: Origin{r.n, r.n, e.Name}, text: e.Scenario}, parent: -1}
	if !r.playing() {
		if err := r.flatten(&b); err != nil {
			return b, malformed(err)
		}
	}
	b.stands = b.floor()
	if e.At != nil {
		b.stands = *e.At
	}
	switch {
	case b.stands.Before(b.floor()):
		return b, void(Malformed, "Field \"at\" can't be earlier than the scenario's last action.")
	case !r.onBranch(&b.stands):
		return b, void(Malformed, "Field \"at\" must be from 0 to %d.", int(r.most()))
	}
	return b, Void{}
}

// flatten turns the actions of a branch's scenario into acts. What the script expects is about its own lines, and is dropped.
func (r *Room) flatten(b *branch) error {
	s, err := r.parse(b.source.text)
	if err != nil {
		return err
	}
	acts, err := r.placedFrom(s, sim.Position{})
	for _, a := range acts {
		b.add(Act{Placed: a, N: r.n})
	}
	bare := withoutLines(s)
	b.source.parsed, b.source.script, b.source.cluster, b.source.Title = true, bare, bare, s.Cluster.Protocol.Title
	return err
}

// placed reads lines of a scenario that act from a position on.
func (r *Room) placed(of *scenario.Script, lines []string, from sim.Position) ([]sim.Placed, error) {
	s, err := of.Below(lines)
	if err == nil {
		err = asked.Check(s)
	}
	if err != nil {
		return nil, err
	}
	return r.placedFrom(s, from)
}

// placedFrom are the actions of a script, each with its position: where the lines above it have led, if it does not say. Only a
// run knows where a goal is reached, so after run until= an action has to say.
func (r *Room) placedFrom(s *scenario.Script, here sim.Position) (acts []sim.Placed, err error) {
	if len(s.Branches) > 1 {
		return nil, say.Errorf("line %d: a room's scenario can't have branches", s.Branches[1].Line)
	}
	known := true
	for _, it := range s.Branches[0].Items {
		switch do := it.Do.(type) {
		case scenario.Pass:
			here = sim.Position{At: here.At + engine.Time(do.For), Place: All}
		case scenario.Until:
			known = false
		case scenario.Act:
			if sim.AtStart(do.Action) {
				continue
			}
			if err := r.admits(do.Action); err != nil {
				return nil, say.Errorf("line %d: %w", it.Line, err)
			}
			if it.At != nil {
				if it.At.Before(here) {
					return nil, say.Errorf("line %d: the action must be at %v or later", it.Line, here)
				}
				here, known = *it.At, true
			}
			if !known || !r.onBranch(&here) {
				return nil, say.Errorf("line %d: the action needs a time no later than %v, such as \"at 507ms\"", it.Line, r.last().At)
			}
			acts = append(acts, sim.Placed{At: here, Action: do.Action})
		}
	}
	return acts, nil
}
