package sim

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Decide settles a node's next decision of a name: decide n2 vote no about=t1. It waits until the node comes to that decision, even
// across a restart.
type Decide struct {
	Node     engine.NodeID `arg:"true"`
	Decision string        `arg:"true" help:"one of the protocol's decisions"`
	Option   string        `arg:"true" help:"one of the decision's options"`
	About    string        `help:"the subject, such as a transaction; default: any"`
}

// spelled returns the action with its decision and option in their declared spelling, or refuses one that the protocol does not have.
func (a Decide) spelled(p *engine.Protocol) (Decide, error) {
	if len(p.Decisions) == 0 {
		return a, say.Errorf("decide: %s has no decisions", p.Name)
	}
	var names []string
	for _, d := range p.Decisions {
		names = append(names, d.Name)
	}
	i := engine.Match(a.Decision, names)
	if i < 0 {
		return a, say.Errorf("decide: decision: %w", engine.Unknown("decision", a.Decision, names))
	}
	options := p.Decisions[i].OptionNames()
	k := engine.Match(a.Option, options)
	if k < 0 {
		return a, say.Errorf("decide %s: option: %w", names[i], engine.Unknown("option", a.Option, options))
	}
	a.Decision, a.Option = names[i], options[k]
	return a, nil
}

func (a Decide) do(w *World) error {
	_, n, err := w.lookup(a.Node)
	if err == nil {
		a, err = a.spelled(w.protocol)
	}
	if err != nil {
		return err
	}
	n.rulings = append(slices.Clip(n.rulings), engine.Ruling{Decision: a.Decision, Option: a.Option, About: a.About})
	w.acts(a, nil)
	return nil
}

// Undecided returns the decide actions that still wait for their decision, in the order of the nodes.
func (w *World) Undecided() (all []Decide) {
	for i := range w.nodes {
		if n := &w.nodes[i]; !n.removed {
			for _, r := range n.rulings {
				all = append(all, Decide{n.id, r.Decision, r.Option, r.About})
			}
		}
	}
	return all
}

// Overruled returns the decisions so far that went against the protocol's own choice, in order.
func (w *World) Overruled() []Decide { return slices.Clip(w.overruled) }

// delegate lets rulings, or the hooks, make a node's decisions in the coming step. It reports whether there are any.
func (w *World) delegate(n *node) bool {
	var ask func(*engine.Question) string
	if w.hooks != nil {
		ask = w.hooks.Ask
	}
	if ask == nil && len(n.rulings) == 0 {
		return false
	}
	w.out.Delegate(w.protocol, n.rulings, ask)
	return true
}

// noteDecisions uses up the rulings of a step, records its overrides, and waives the invariants that they name.
func (w *World) noteDecisions(n *node) {
	var overrides []engine.Override
	n.rulings, overrides = w.out.Delegated()
	for _, o := range overrides {
		w.overruled = append(slices.Clip(w.overruled), Decide{n.id, o.Decision.Name, o.Option, o.About})
		waives := o.Decision.Option(o.Option).Waives
		for k := range w.waivers {
			if name, _ := invariantAt(w.protocol, k); w.waivers[k] == "" && slices.Contains(waives, name) {
				w.waivers = slices.Clone(w.waivers)
				w.waivers[k] = say.Sprintf("%v choosing %q in its %q decision", n.id, o.Option, o.Decision.Name)
			}
		}
	}
}
