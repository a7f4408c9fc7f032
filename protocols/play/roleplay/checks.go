package roleplay

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A checker applies a Roleplay's checks to one run.
type checker struct {
	declared []engine.RoundCheck
	checks   []func(*engine.Global) error // one for each of declared
	failed   []Violation                  // the first failure of each check, oldest first
}

func newChecker(declared []engine.RoundCheck) *checker {
	c := &checker{declared: declared}
	for _, d := range declared {
		c.checks = append(c.checks, d.New())
	}
	return c
}

// check looks at every node as it is now, or as it was when it crashed.
func (c *checker) check(w *sim.World) {
	if len(c.failed) == len(c.checks) {
		return
	}
	g := *w.Global()
	g.Stepped = -1
	g.Nodes = make([]engine.Node, len(g.IDs))
	for slot := range g.Nodes {
		g.Nodes[slot] = w.LastEngine(slot)
	}
	for i, d := range c.declared {
		if includes(c.failed, d.Name) {
			continue
		}
		if err := c.checks[i](&g); err != nil {
			c.failed = append(c.failed, Violation{d.Name, d.Title, err.Error()})
		}
	}
}

func includes(violations []Violation, name string) bool {
	return slices.ContainsFunc(violations, func(v Violation) bool { return v.Name == name })
}
