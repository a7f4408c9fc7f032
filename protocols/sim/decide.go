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

// check refuses a decision or an option that the protocol does not have.
func (a Decide) check(p *engine.Protocol) error {
	if len(p.Decisions) == 0 {
		return say.Errorf("decide: %s has no decisions", p.Name)
	}
	var names []string
	for _, d := range p.Decisions {
		if d.Name != a.Decision {
			names = append(names, d.Name)
			continue
		}
		if d.Option(a.Option) != nil {
			return nil
		}
		var options []string
		for _, o := range d.Options {
			options = append(options, o.Name)
		}
		return unknownAmong("decide "+d.Name, "option", a.Option, options)
	}
	return unknownAmong("decide", "decision", a.Decision, names)
}

func unknownAmong(verb, what, word string, valid []string) error {
	list := valid[0]
	for _, v := range valid[1:] {
		list += ", " + v
	}
	return say.Errorf("%s: unknown %s %q; expected one of %s", verb, what, word, list)
}

func (a Decide) do(w *World) error {
	_, n, err := w.lookup(a.Node)
	if err == nil {
		err = a.check(w.protocol)
	}
	if err != nil {
		return err
	}
	n.rulings = append(slices.Clip(n.rulings), engine.Ruling{Decision: a.Decision, Option: a.Option, About: a.About})
	w.acts(a, nil)
	return nil
}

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

// noteDecisions uses up the rulings of a step, and waives the invariants that its overrides name.
func (w *World) noteDecisions(n *node) {
	var overrides []engine.Override
	n.rulings, overrides = w.out.Delegated()
	for _, o := range overrides {
		waives := o.Decision.Option(o.Option).Waives
		for k := range w.waivers {
			if name, _ := invariantAt(w.protocol, k); w.waivers[k] == "" && slices.Contains(waives, name) {
				w.waivers = slices.Clone(w.waivers)
				w.waivers[k] = Line(Decide{n.id, o.Decision.Name, o.Option, o.About})
			}
		}
	}
}
